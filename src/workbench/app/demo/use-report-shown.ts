/**
 * Tells the demo's server that its cluster is on the screen. The first crash waits for that, so a
 * page that waits for a clicker, and ends the script, doesn't say it.
 */
import { useEffect } from "react";
import { fetchFromServer, serverFacts } from "../sources/index.ts";
import { isDemo } from "../store/session-title.ts";
import { useAppStore } from "../ui/page/index.ts";
import { useWaitsForClicker } from "../ui/projector.ts";

export function useReportShown(): void {
  const showsDemo = useAppStore(isDemo);
  const waitsForClicker = useWaitsForClicker();
  useEffect(() => {
    const path = serverFacts().shown;
    if (!showsDemo || waitsForClicker || path === undefined) return undefined;
    // A failure needs no message: the script then goes on by itself.
    const report = (): void => void fetchFromServer(path, { method: "POST" }).catch(() => {});
    // The second animation frame begins once the first is painted. A hidden tab has neither.
    let frame = requestAnimationFrame(() => {
      frame = requestAnimationFrame(report);
    });
    return () => cancelAnimationFrame(frame);
  }, [showsDemo, waitsForClicker]);
}
