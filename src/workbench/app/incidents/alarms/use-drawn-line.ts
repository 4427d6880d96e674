/** The status line of the drawn moment, so that the header names no winner before the graph does. */
import { useCallback, useMemo } from "react";
import type { Instant } from "#viewer/core/base/index.ts";
import type { AppState } from "../../store/index.ts";
import { useConnection, useDrawn } from "../../ui/page/index.ts";
import type { StatusLine } from "../../ui/status/index.ts";
import { isSameLine, useConnectionFailure } from "../../ui/use-status-line.ts";
import { type ExplainedLine, lineWithCause } from "./use-explained-line.ts";

export function useDrawnLine(truth: ExplainedLine): ExplainedLine {
  const present = useConnection();
  const connection = useConnectionFailure() ?? present;
  const read = useCallback(
    (state: AppState, now: Instant, isHeld: boolean) =>
      isHeld ? lineWithCause(state, now, connection) : undefined,
    [connection],
  );

  const held = useDrawn(read, isSameLine);
  return useMemo(() => chooseLine(truth, held), [truth, held]);
}

/** An alarm doesn't wait for the picture. Its words do, if the held moment has an outage to tell. */
export function chooseLine(truth: ExplainedLine, held: StatusLine | undefined): ExplainedLine {
  if (held === undefined || (truth.isAlarm && !held.isBad)) return truth;

  const isAlarm = truth.isAlarm || held.isAlarm;
  return { ...truth, ...held, isAlarm, advice: truth.advice, warning: truth.alarm ?? held.warning };
}
