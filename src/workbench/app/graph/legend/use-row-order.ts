/** Measures the legend's row, and lets idle entries give way while it is too short for the others. */
import { type RefObject, useLayoutEffect, useMemo, useRef, useState } from "react";
import type { SourceName } from "../../store/index.ts";
import {
  type GivenWay,
  type RowPlace,
  NONE_GIVEN,
  giveWay,
  hasGivenWay,
  nextStepInMs,
} from "./give-way.ts";
import type { LegendEntry } from "./legend-entries.ts";
import { type Marks, isGuest, keyOf } from "./steady-entries.ts";

/** A timer may fire a little early by the page's clock. */
const SLACK_MS = 100;

interface RowContent {
  readonly source: SourceName | undefined;
  readonly isDemo: boolean;
  readonly entries: readonly LegendEntry[];
  readonly marks: Marks;
}

/** Returns the entries in the order in which to render them, as the children of `row`. */
export function useRowOrder(
  row: RefObject<HTMLElement | null>,
  { source, isDemo, entries, marks }: RowContent,
): readonly LegendEntry[] {
  const [state, setState] = useState({ source, given: NONE_GIVEN });
  const given: GivenWay = state.source === source ? state.given : NONE_GIVEN;

  const ordered = useMemo(() => {
    const isBehind = (entry: LegendEntry): number => Number(hasGivenWay(given, keyOf(entry)));
    return entries.toSorted((a, b) => isBehind(a) - isBehind(b));
  }, [entries, given]);

  const activeUntil = useRef(new Map<string, number>());

  useLayoutEffect(() => {
    const element = row.current;
    if (element === null) return undefined;

    const needed = new Set(marks.needed.map(keyOf));
    const residents = marks.drawn.filter((entry) => !isGuest(entry, isDemo));
    const active = new Set([...needed, ...residents.map(keyOf)]);
    const until = activeUntil.current;
    let timer: number | undefined;

    const measure = (): readonly RowPlace[] => {
      const fitting = countFitting(element);
      const now = performance.now();

      return ordered.map((entry, index) => {
        const key = keyOf(entry);
        return {
          key,
          fits: index < fitting,
          needsRoom: needed.has(key),
          isGuest: isGuest(entry, isDemo),
          isVote: entry.type === "vote",
          idleMs: active.has(key) ? 0 : now - (until.get(key) ?? -Infinity),
        };
      });
    };

    const makeRoom = (): void => {
      const places = measure();
      const next = giveWay(places, given);
      if (next !== given) setState({ source, given: next });

      const waitMs = nextStepInMs(places, given);
      window.clearTimeout(timer);
      if (waitMs < Infinity) timer = window.setTimeout(makeRoom, waitMs + SLACK_MS);
    };

    makeRoom();
    const observer = new ResizeObserver(makeRoom);
    observer.observe(element);

    return () => {
      observer.disconnect();
      window.clearTimeout(timer);
      const now = performance.now();
      for (const key of active) until.set(key, now);
    };
  }, [row, source, isDemo, ordered, marks, given]);

  return ordered;
}

/** Counts the children in the row's visible lines. The others have wrapped below them. */
function countFitting(row: HTMLElement): number {
  const { bottom } = row.getBoundingClientRect();
  const boxes = [...row.children].map((child) => child.getBoundingClientRect());
  return boxes.filter(({ top, height }) => top + height / 2 <= bottom).length;
}
