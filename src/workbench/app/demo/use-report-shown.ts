/** Tells the demo's server that its cluster is on the screen. The first crash waits for that. */
import { useEffect } from "react";
import { fetchFromServer, serverFacts } from "../sources/index.ts";
import { isDemo } from "../store/session-title.ts";
import { useAppStore } from "../ui/page/index.ts";

export function useReportShown(): void {
  const showsDemo = useAppStore(isDemo);
  useEffect(() => {
    const path = serverFacts().shown;
    if (!showsDemo || path === undefined) return undefined;
    // A failure needs no message: the script then goes on by itself.
    const report = (): void => void fetchFromServer(path, { method: "POST" }).catch(() => {});
    // The second animation frame begins once the first is painted. A hidden tab has neither.
    let frame = requestAnimationFrame(() => {
      frame = requestAnimationFrame(report);
    });
    return () => cancelAnimationFrame(frame);
  }, [showsDemo]);
}
