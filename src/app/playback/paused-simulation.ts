/** Pauses a simulation while its past is in view, and lets it continue from there. */
import type { Instant } from "../../core/base/index.ts";
import type { PastView, Session } from "../store/index.ts";

export class PausedSimulation {
  readonly #live: Session;
  #last: PastView | undefined;
  #isForking = false;

  /** Does nothing for a source that is no simulation. */
  constructor(live: Session) {
    this.#live = live;
  }

  /** `past`: the observer's state at the instant in view; `onReady`: the simulation is there. */
  fork(playsOn: boolean, past: Session["journal"]["observer"], onReady: () => void): void {
    if (this.#isForking) return;
    this.#isForking = true;
    const observer = past.copy();
    const { controls, journal } = this.#live;
    controls?.fork(playsOn, () => {
      // The simulation has sent a complete state, but only the observer knows since when it holds.
      journal.observer.copyFrom(observer);
      journal.cut(this.#live.liveTime());
      onReady();
    });
  }

  /** Shows the simulation's true state at the instant in view. */
  showPast(at: Instant, playing: boolean): void {
    if (this.#isForking || (at === this.#last?.at && playing === this.#last.playing)) return;
    this.#last = { at, playing };
    this.#live.controls?.viewPast(this.#last);
  }
}
