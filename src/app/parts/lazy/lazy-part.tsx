/**
 * Loads a component when it is first shown, so that the first picture needs little script.
 * React's Suspense would show the loaded part only once no other update is pending, which never
 * happens on a slow machine with a busy cluster.
 */
import { Component, type ComponentType, type ReactNode, useEffect, useState } from "react";
import { pageText } from "../page.text.ts";

/** `StandIn` is shown until the part is loaded, and if that fails. */
export function lazyPart<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  StandIn?: ComponentType<Props>,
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
    const standIn = StandIn === undefined ? null : <StandIn {...props} />;
    if (isMissing) return standIn ?? <Missing />;
    if (Loaded === undefined) return standIn;
    return (
      <ErrorBoundary standIn={standIn}>
        <Loaded {...props} />
      </ErrorBoundary>
    );
  };
}

function Missing() {
  return (
    <p className="missing" role="alert">
      {pageText.partMissing}
    </p>
  );
}

/** Keeps the rest of the page alive. */
class ErrorBoundary extends Component<
  { standIn: ReactNode; children: ReactNode },
  { isMissing: boolean }
> {
  override state = { isMissing: false };

  static getDerivedStateFromError(): { isMissing: boolean } {
    return { isMissing: true };
  }

  override render(): ReactNode {
    return this.state.isMissing ? (this.props.standIn ?? <Missing />) : this.props.children;
  }
}
