/** Turns the store's state into what the graph shows of one session, frame by frame. */
import type { Shown } from "#viewer/core/picture/scene/index.ts";
import { timersOfStep } from "#workbench/core/history/tell/election-replay/index.ts";
import { Drawing, shareDrawing } from "../store/drawing.ts";
import { type AppState, type Session, ongoingProblems, stepInView } from "../store/index.ts";
import { drawnMomentOf } from "./moment.ts";

export class SessionPicture {
  readonly session: Session;
  readonly #drawing: Drawing;
  readonly #hasClicker: () => boolean;
  /** The problems that were ongoing in the last frame. */
  #problems: ReturnType<typeof ongoingProblems> | undefined;

  constructor(session: Session, hasClicker: () => boolean) {
    this.session = session;
    this.#hasClicker = hasClicker;
    this.#drawing = new Drawing(session);
  }

  /** Returns the drawn moment, or the true one unless the picture may wait for its packets. */
  show(state: AppState, mayWait: boolean): Shown {
    if (mayWait) {
      shareDrawing(this.session, this.#drawing);
    } else {
      this.interrupt();
    }

    const moment = drawnMomentOf(this.session, mayWait ? this.#drawing.read(state) : { state });
    this.#problems = ongoingProblems(state, moment.at);

    // A class may be asked whether an old leader is followed. The refusal of its call is the answer.
    const step = stepInView(state);
    const mayAsk = step !== undefined && (step.leavesOut !== undefined || this.#hasClicker());

    return {
      ...moment,
      hidesOutdated: mayAsk && step.write?.return?.phase !== "refuses",
      hidesRefusals: state.showsBallots,
      selected: state.selected,
      selectedLink: state.demo && !moment.step ? state.selectedLink?.ends : undefined,
      isDemo: state.demo !== undefined,
      hiddenKinds: state.hiddenKinds,
      timers: step?.timers ?? this.#findTimers(state),
    };
  }

  /** Has the next frame show the true moment, and until then the sentence and the log too. */
  interrupt(): void {
    this.#drawing.restart();
    shareDrawing(this.session, undefined);
  }

  /** Whether the ongoing problems have changed since the last frame. */
  haveProblemsChanged(state: AppState): boolean {
    return ongoingProblems(state) !== this.#problems;
  }

  #findTimers({ slowMotion }: AppState): Shown["timers"] {
    const { timers } = this.session;
    if (timers === undefined || slowMotion === undefined) return timers;
    return timersOfStep(slowMotion.replay.steps, slowMotion.step, timers);
  }
}
