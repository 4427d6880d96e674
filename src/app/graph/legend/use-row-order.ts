/** Measures the legend's row, and lets idle entries give way while it is too short for the others. */
import { type RefObject, useLayoutEffect, useMemo, useRef, useState } from "react";
import type { SourceName } from "../../store/index.ts";
import { IDLE_MS, giveWay } from "./give-way.ts";
import type { LegendEntry } from "./legend-entries.ts";
import { keyOf } from "./steady-entries.ts";

/** A timer may fire a little early by the page's clock. */
const RECHECK_MS = IDLE_MS + 100;
const NONE: readonly string[] = [];

interface RowContent {
  readonly source: SourceName | undefined;
  readonly entries: readonly LegendEntry[];
  /** The entries whose marks are being drawn. */
  readonly inView: readonly LegendEntry[];
}

/** Returns the entries in the order in which to render them, as the children of `row`. */
export function useRowOrder(
  row: RefObject<HTMLElement | null>,
  { source, entries, inView }: RowContent,
): readonly LegendEntry[] {
  const [givenWay, setGivenWay] = useState({ source, keys: NONE });
  const behind = givenWay.source === source ? givenWay.keys : NONE;
  const ordered = useMemo(() => {
    const isBehind = (entry: LegendEntry): number => Number(behind.includes(keyOf(entry)));
    return entries.toSorted((a, b) => isBehind(a) - isBehind(b));
  }, [entries, behind]);
  const drawnUntil = useRef(new Map<string, number>());

  useLayoutEffect(() => {
    const element = row.current;
    if (element === null) return undefined;
    const drawn = new Set(inView.map(keyOf));
    const until = drawnUntil.current;

    const makeRoom = (): void => {
      const fitting = countFitting(element);
      const now = performance.now();
      const places = ordered.map(keyOf).map((key, index) => ({
        key,
        fits: index < fitting,
        isDrawn: drawn.has(key),
        idleMs: drawn.has(key) ? 0 : now - (until.get(key) ?? -Infinity),
      }));
      const keys = giveWay(places, behind);
      if (keys !== behind) setGivenWay({ source, keys });
    };

    makeRoom();
    const observer = new ResizeObserver(makeRoom);
    observer.observe(element);
    const timer = window.setTimeout(makeRoom, RECHECK_MS);

    return () => {
      observer.disconnect();
      window.clearTimeout(timer);
      for (const key of drawn) until.set(key, performance.now());
    };
  }, [row, source, ordered, inView, behind]);

  return ordered;
}

/** Counts the children in the row's visible lines. The others have wrapped below them. */
function countFitting(row: HTMLElement): number {
  const { bottom } = row.getBoundingClientRect();
  const boxes = [...row.children].map((child) => child.getBoundingClientRect());
  return boxes.filter(({ top, height }) => top + height / 2 <= bottom).length;
}
