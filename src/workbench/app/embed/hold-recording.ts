/** Keeps a recording from playing in a frame that nobody has seen yet. */
import { isLecture } from "../slow-motion/index.ts";
import { whenSeen } from "../browser/index.ts";
import type { AppStore, Session } from "../store/index.ts";

export function holdRecordingUntilSeen(store: AppStore): void {
  let held: Session["playhead"];
  const stopHolding = store.subscribe(({ session, time }) => {
    if (session?.name.type !== "recording" || time?.playing !== true) return;
    held = session.playhead;
    held?.pause();
  });

  whenSeen(() => {
    stopHolding();
    // A replay has paused the recording for itself.
    const { session, slowMotion } = store.getState();
    if (session?.playhead === held && slowMotion === undefined && !isLecture(session)) held?.play();
  });
}
