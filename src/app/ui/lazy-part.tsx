/**
 * Loads a screen when it is first shown. What most visits show is imported statically instead.
 * React's Suspense would show the loaded part only once no other update is pending, which never
 * happens on a slow machine with a busy cluster.
 */
import { Component, type ComponentType, type ReactNode, useEffect, useState } from "react";
import { pageText } from "./page.text.ts";

export function lazyPart<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): (props: Props) => ReactNode {
  let Loaded: ComponentType<Props> | undefined;
  let loading: Promise<void> | undefined;
  const begin = (): Promise<void> =>
    (loading ??= load().then((component) => void (Loaded = component)));
  return (props) => {
    const [isMissing, setMissing] = useState(false);
    const [, setLoaded] = useState(() => {
      if (Loaded === undefined) begin().catch(() => {});
      return Loaded !== undefined;
    });
    useEffect(() => {
      let isShown = true;
      const then = (show: (is: true) => void) => () => isShown && show(true);
      begin().then(then(setLoaded), then(setMissing));
      return () => void (isShown = false);
    }, []);
    if (isMissing) return <Missing />;
    if (Loaded === undefined) return null;
    return (
      <ErrorBoundary>
        <Loaded {...props} />
      </ErrorBoundary>
    );
  };
}

/** For a screen of several components: returns the function that picks one of them. */
export function lazyParts<Screen>(load: () => Promise<Screen>) {
  return <Props extends object>(pick: (screen: Screen) => ComponentType<Props>) =>
    lazyPart(() => load().then(pick));
}

function Missing() {
  return (
    <p className="missing" role="alert">
      {pageText.partMissing}
    </p>
  );
}

/** Keeps the rest of the page alive. */
export class ErrorBoundary extends Component<{ children: ReactNode }, { isMissing: boolean }> {
  override state = { isMissing: false };

  static getDerivedStateFromError(): { isMissing: boolean } {
    return { isMissing: true };
  }

  override render(): ReactNode {
    return this.state.isMissing ? <Missing /> : this.props.children;
  }
}
