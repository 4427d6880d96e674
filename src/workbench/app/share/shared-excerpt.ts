/** Cuts the recording for a link or a file, and says where that opens. */
import type { Instant } from "#viewer/core/base/index.ts";
import { captureOf } from "../capture/capture.ts";
import type { Excerpt } from "../capture/excerpt.ts";
import type { StoredRecording } from "../files/open/index.ts";
import { sharedReplayParameters } from "../slow-motion/index.ts";
import { type AppState, type AppStore, type Session, sessionHistory } from "../store/index.ts";
import { type TimeRange, beforeElection } from "./time-range.ts";

interface ExcerptChoice {
  readonly store: AppStore;
  readonly session: Session;
  readonly timeRange: TimeRange;
  readonly title: string;
}

export function sharedExcerpt(
  shared: ExcerptChoice,
  loops: boolean,
  run?: StoredRecording,
): Promise<Excerpt | undefined> {
  const { store, session, timeRange, title } = shared;
  const from = beforeElection(timeRange.from, sessionHistory(session).elections);
  return captureOf(store).excerpt({ from, to: timeRange.to, title, loops }, run);
}

/**
 * The parameters with which a recording that begins at `from` opens: at the step of slow motion in
 * view, or else at the election that was won at `wonAt`.
 */
export function openingParameters(
  state: AppState,
  { from, to }: { readonly from: number; readonly to: Instant },
  wonAt: Instant | undefined,
) {
  const won = wonAt === undefined ? undefined : `${Math.round(wonAt - from)}`;
  return { ...sharedReplayParameters(state, from, to), won };
}
