/** Times the legend's entries whose marks are no longer drawn. */
import { useEffect, useEffectEvent, useRef } from "react";
import type { LegendEntry } from "./legend-entries.ts";
import { keyOf } from "./steady-entries.ts";

const FORGET_MS = 60_000;

/** Calls `forget` with the key of each listed entry that has not been drawn for a minute. */
export function useForgetting(
  listed: readonly LegendEntry[],
  drawn: readonly LegendEntry[],
  forget: (key: string) => void,
): void {
  const idleSince = useRef(new Map<string, number>());
  const onIdle = useEffectEvent(forget);

  useEffect(() => {
    const now = performance.now();
    const drawnKeys = new Set(drawn.map(keyOf));
    const idle = listed.map(keyOf).filter((key) => !drawnKeys.has(key));
    idleSince.current = new Map(idle.map((key) => [key, idleSince.current.get(key) ?? now]));

    const timers = [...idleSince.current].map(([key, since]) =>
      window.setTimeout(() => onIdle(key), since + FORGET_MS - now),
    );
    return () => {
      for (const timer of timers) window.clearTimeout(timer);
    };
  }, [listed, drawn]);
}
