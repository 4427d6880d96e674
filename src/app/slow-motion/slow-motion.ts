/** Starts, plays and ends the slow motion of an election of the open source. */
import {
  type ElectionReplay,
  type ElectionSpan,
  findElections,
  replayElection,
} from "../../core/history/replay/index.ts";
import { memberNames, sessionHistory } from "../ui/session-history.ts";
import type { Session, AppStore } from "../store/index.ts";
import { slowMotionText } from "./slow-motion.text.ts";

export function sessionElections(session: Session): readonly ElectionSpan[] {
  return findElections(sessionHistory(session));
}

export function replayOf(session: Session, span: ElectionSpan): ElectionReplay | undefined {
  const { cluster } = session.journal.observer;
  return replayElection(session.fullEventLog, cluster, span, memberNames(session, cluster));
}

/** With `step` it waits there, as it does for a viewer who wants reduced motion. */
export function watchElection(view: AppStore, span: ElectionSpan | undefined, step?: number): void {
  const { session } = view.getState();
  const replay = session && span && replayOf(session, span);
  if (replay === undefined) return view.setState({ errorMessage: slowMotionText.gone });
  session?.playhead?.pause();
  const isPlaying = step === undefined && !matchMedia("(prefers-reduced-motion: reduce)").matches;
  const last = replay.steps.length - 1;
  view.setState({
    slowMotion: { replay, step: Math.min(step ?? 0, last), isPlaying: isPlaying && last > 0 },
    isSharing: false,
  });
}

/** Adds what has arrived since: the election may go on, and votes may be reported after the win. */
export function updateReplay(view: AppStore): void {
  const { session, slowMotion } = view.getState();
  if (session === undefined || slowMotion === undefined || slowMotion.replay.isComplete) return;
  const { span, steps } = slowMotion.replay;
  const newer = sessionElections(session).find(({ after }) => after === span.after);
  const replay = newer && replayOf(session, newer);
  // Once steps are left out, a new one would move the step in view.
  if (replay !== undefined && replay.steps.length > steps.length)
    view.setState({ slowMotion: { ...slowMotion, replay } });
  else if (replay?.isComplete !== false)
    view.setState({
      slowMotion: { ...slowMotion, replay: { ...slowMotion.replay, isComplete: true } },
    });
}

/** At the end, it begins again. */
export function togglePlaying(view: AppStore): void {
  const { slowMotion } = view.getState();
  if (slowMotion === undefined) return;
  const { replay, step, isPlaying } = slowMotion;
  const last = replay.steps.length - 1;
  view.setState({
    slowMotion: { replay, step: step === last ? 0 : step, isPlaying: !isPlaying && last > 0 },
  });
}

export function playNextStep(view: AppStore): void {
  const { slowMotion } = view.getState();
  if (slowMotion?.isPlaying !== true) return;
  const { replay } = slowMotion;
  const step = slowMotion.step + 1;
  view.setState({ slowMotion: { replay, step, isPlaying: step < replay.steps.length - 1 } });
}

export function leaveSlowMotion(view: AppStore): void {
  const { session } = view.getState();
  view.setState({ slowMotion: undefined });
  if (session?.name.type === "live") session.playhead?.goLive();
}
