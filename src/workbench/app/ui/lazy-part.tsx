/**
 * Loads a whole feature when it is first shown. All that the live view needs is imported statically
 * instead. We don't use React's Suspense, because it shows the loaded component only once no other
 * update is pending, which never happens on a slow machine with a busy cluster.
 */
import { type ComponentType, type ReactNode, useEffect, useState } from "react";
import { reportFailure } from "../browser/index.ts";
import { ErrorBoundary, Missing } from "./ErrorBoundary.tsx";

export function lazyPart<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): (props: Props) => ReactNode {
  let Loaded: ComponentType<Props> | undefined;
  let loading: Promise<void> | undefined;

  const begin = (): Promise<void> => {
    loading ??= load().then((component) => {
      Loaded = component;
    });
    return loading;
  };

  return (props) => {
    const [cause, setCause] = useState<string | undefined>(undefined);
    const [, setLoaded] = useState(() => {
      if (Loaded === undefined) begin().catch(() => {});
      return Loaded !== undefined;
    });

    useEffect(() => {
      let isShown = true;
      begin().then(
        () => isShown && setLoaded(true),
        (error: unknown) => setCause(reportFailure(error)),
      );
      return () => {
        isShown = false;
      };
    }, []);

    if (cause !== undefined) return <Missing cause={cause} />;
    if (Loaded === undefined) return null;

    return (
      <ErrorBoundary>
        <Loaded {...props} />
      </ErrorBoundary>
    );
  };
}

/**
 * Like `lazyPart`, for a module with several components. Returns a function that makes a lazy
 * component of one of them.
 */
export function lazyParts<Screen>(load: () => Promise<Screen>) {
  return <Props extends object>(pick: (screen: Screen) => ComponentType<Props>) =>
    lazyPart(() => load().then(pick));
}
