/**
 * The controls of a simulation while its past is in view. An action forks the run: it happens at
 * the instant in view, and everything after that is replaced. All other commands return to the live
 * simulation first.
 */
import { type Duration, duration, later, since } from "../../../../core/base/index.ts";
import type { Session } from "../../../store/index.ts";
import type { SimulationControls } from "../../simulation-view.ts";

/** `session`: that of this simulation; undefined once another source is open. */
export function forkOnAction(
  present: SimulationControls,
  session: () => Session | undefined,
): SimulationControls {
  const past = () => session()?.playhead;
  const leaving =
    <Args extends readonly unknown[], T>(act: (...args: Args) => T) =>
    (...args: Args): T => {
      past()?.pauseLive();
      return act(...args);
    };
  return {
    ...present,
    act(action) {
      past()?.fork();
      present.act(action);
    },
    play: () => (past() ?? present).play(),
    pause() {
      past()?.pause();
      // It may be about to continue from there.
      present.pause();
    },
    step: () => void (past()?.step(1, "message") ?? present.step()),
    seek: leaving((at) => present.seek(at)),
    restart: leaving((setup) => present.restart(setup)),
    openRun: leaving((text, from) => present.openRun(text, from)),
    openSavedRun: leaving((id) => present.openSavedRun(id)),
    playFor: (length) => playFor(length, present, session()),
  };
}

/** Plays up to the same end as seen from the past, if that is still ahead. */
function playFor(length: Duration, present: SimulationControls, session?: Session): void {
  if (session?.playhead === undefined) return present.playFor(length);
  const until = later(session.playheadTime(), length);
  session.playhead.pauseLive();
  const left = since(session.liveTime(), until);
  if (left > 0) present.playFor(duration(left));
  return undefined;
}
