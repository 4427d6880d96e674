/** Starts, plays and ends the slow motion of an election or a write of the open source. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { Election } from "#workbench/core/history/explain/index.ts";
import {
  type ElectionReplay,
  type Replay,
  replayElection,
  withOffsetBounds,
  withTimerStep,
} from "#workbench/core/history/tell/election-replay/index.ts";
import type { EntryId } from "#workbench/core/stream/replicated-log/index.ts";
import type { StepLink } from "../browser/index.ts";
import { pageText } from "../ui/page.text.ts";
import { memberNames } from "../ui/session-history.ts";
import { type Session, type AppStore, sessionHistory } from "../store/index.ts";
import { foldAround, foldingOf, singlesOf, unfoldedStepIndex } from "./folding.ts";
import { requestReplayOf } from "./requests.ts";
import { findStep, linkClock, numberAcrossGaps } from "./step-links.ts";
import type * as Writes from "./writes.ts";
import { slowMotionText } from "./slow-motion.text.ts";

export function sessionElections(session: Session): readonly Election[] {
  return sessionHistory(session).elections;
}

export function replayOf(session: Session, span: Election): ElectionReplay | undefined {
  const { cluster } = session.journal.streamState;
  const nameOf = memberNames(session, cluster);
  const { wasReadLate } = sessionHistory(session).silences;
  const replay = replayElection(session.fullEventLog, cluster, span, nameOf, wasReadLate);
  if (replay === undefined) return undefined;

  const timed = session.timers && withTimerStep(replay, session.timers, nameOf, wasReadLate);
  return withOffsetBounds(timed ?? replay, wasReadLate);
}

/**
 * Starts the slow motion of an election. It starts paused if a `step` is given, or if the viewer
 * prefers reduced motion.
 */
export function watchElection(
  store: AppStore,
  span: Election | undefined,
  step?: StepLink,
  linkedTime = -Infinity,
): void {
  const { session } = store.getState();
  const replay = session && span && replayOf(session, span);
  if (replay === undefined) return store.getState().showError(slowMotionText.gone);
  const clock = linkClock(session);
  play(
    store,
    replay,
    typeof step === "number" ? numberAcrossGaps(replay, step, linkedTime, clock) : step,
  );
}

export function play(store: AppStore, replay: Replay, step: StepLink | undefined): void {
  const { session } = store.getState();
  session?.playhead?.pause();
  const isPlaying = step === undefined && !matchMedia("(prefers-reduced-motion: reduce)").matches;
  const index = step === undefined ? undefined : findStep(replay.steps, step, linkClock(session));
  const place = foldAround(replay, index);
  store.getState().startSlowMotion({ replay: place.replay, step: place.step, isPlaying });
}

let writes: typeof Writes | undefined;

/** Calls `action` with the code that replays writes, at once if that is already loaded. */
export function withWrites(store: AppStore, action: (loaded: typeof Writes) => void): void {
  if (writes !== undefined) return action(writes);
  import("./writes.ts").then(
    (loaded) => {
      writes = loaded;
      action(loaded);
    },
    () => store.getState().showError(pageText.partMissing),
  );
}

/** Replays the write that made this entry. */
export function watchWrite(store: AppStore, entry: EntryId, step?: StepLink): void {
  withWrites(store, ({ writeReplayOf }) => {
    const { session, showError } = store.getState();
    const replay = session && writeReplayOf(session, entry);
    if (replay === undefined) return showError(slowMotionText.writeGone(entry.index));
    play(store, replay, step);
  });
}

/** Replays the write whose request was received at this instant. */
export function watchRequest(store: AppStore, at: Instant | undefined, step?: StepLink): void {
  const { session, showError } = store.getState();
  const replay = session && at !== undefined ? requestReplayOf(session, at) : undefined;
  if (replay === undefined) return showError(slowMotionText.requestGone);
  play(store, replay, step);
}

/**
 * Rebuilds an unfinished replay with the messages that have arrived since. The election or write
 * may still be going on, and votes may be reported after the win.
 */
export function updateReplay(store: AppStore): void {
  const { session, slowMotion } = store.getState();
  if (session === undefined || slowMotion === undefined || slowMotion.replay.isComplete) return;

  if (slowMotion.replay.type === "request") {
    // There is none if another request has come to overlap it.
    const replay = requestReplayOf(session, slowMotion.replay.at);
    store.getState().replaceReplay(replay ?? { ...slowMotion.replay, isComplete: true });
    return;
  }

  if (slowMotion.replay.type === "write") {
    const { entry, steps } = slowMotion.replay;
    const replay = writes?.writeReplayOf(session, entry);

    // Keep the old replay if the new one starts later: its first messages have left the event log.
    if (
      replay &&
      replay.steps[0]?.write?.since === steps[0]?.write?.since &&
      !isSame(replay, slowMotion.replay)
    ) {
      store.getState().replaceReplay(replay);
    }

    return;
  }

  if (slowMotion.replay.type !== "election") return;
  const { span, steps } = slowMotion.replay;
  const newer = sessionElections(session).find(({ after }) => after === span.after);
  const replay = newer && replayOf(session, newer);

  // Take the new replay if it has more steps, or the reports that followed the win. One that has
  // reached its limit leaves steps out, so taking it would change the step in view.
  const added = (replay?.steps.length ?? 0) - singlesOf(steps).length;
  if (replay && (added > 0 || (added === 0 && replay.isComplete && replay.notes.length === 0))) {
    const place = foldAround(
      replay,
      unfoldedStepIndex(slowMotion),
      foldingOf(slowMotion) === "unfolded",
    );
    store.getState().replaceReplay(place.replay, place.step);
  } else if (replay?.isComplete !== false) {
    store.getState().replaceReplay({ ...slowMotion.replay, isComplete: true });
  }
}

function isSame({ steps }: Replay, other: Replay): boolean {
  return (
    steps.length === other.steps.length &&
    steps.every(({ label }, index) => label === other.steps[index]?.label)
  );
}

export function leaveSlowMotion(store: AppStore): void {
  const { session } = store.getState();
  store.getState().endSlowMotion();
  if (session?.name.type === "live") session.playhead?.goLive();
}
