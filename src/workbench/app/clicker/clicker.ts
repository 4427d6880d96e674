/** Opens each stop in slow motion, and leads through the stops as a clicker leads through slides. */
import { createStore } from "zustand/vanilla";
import type { EventLogHistory } from "#workbench/core/history/intake/index.ts";
import type { Instant } from "#viewer/core/base/index.ts";
import {
  type OwnKeys,
  leaveSlowMotion,
  sessionElections,
  watchElection,
  watchRequest,
  watchReturn,
  watchWrite,
  withWrites,
} from "../slow-motion/index.ts";
import { type AppStore, type Session, type SlowMotion, sessionHistory } from "../store/index.ts";
import { sumUpBurst } from "./burst-step.ts";
import { clickerText } from "./clicker.text.ts";
import type { Quiz } from "./quiz.ts";
import { type Stop, StopFinder, isSameWin } from "./stops.ts";

/** A recording that is this far ahead of where its speed would have brought it was sought. */
const SEEK_MS = 1_000;
const LOOK_EVERY_MS = 250;

interface Stops {
  /** The stops that were opened, the latest last. */
  readonly shown: readonly Stop[];
  readonly waiting: readonly Stop[];
  /** The stops that waited when the lecturer left. Only their button opens them. */
  readonly putOff: readonly Stop[];
}

const NO_STOPS: Stops = { shown: [], waiting: [], putOff: [] };

export class Clicker {
  readonly stops = createStore<Stops>(() => NO_STOPS);
  declare readonly keys?: OwnKeys;
  readonly #store: AppStore;
  #finder: StopFinder | undefined;
  #quiz: Quiz | undefined;
  /** “Start afresh” replaces the history, and its stops go with it. */
  #history: EventLogHistory | undefined;
  /** The playhead came to `at` with a frame after the real time `since`. */
  #lastLook = { at: 0, since: 0, wall: 0, speed: 1 };

  constructor(store: AppStore) {
    this.#store = store;
  }

  /**
   * Looks for stops until the returned function is called. It also looks with each report, and has
   * the replays of writes loaded, so that a write's outcome is not drawn before its first step.
   */
  start(): () => void {
    const look = (): void => this.#look(performance.now());
    withWrites(this.#store, () => undefined);
    void this.#loadQuiz();
    look();

    const timer = setInterval(look, LOOK_EVERY_MS);
    const unsubscribe = this.#store.subscribe(({ cluster, slowMotion }, before) => {
      if (cluster !== before.cluster) queueMicrotask(look);
      if (before.slowMotion && !slowMotion) this.#putOff();
    });

    return () => {
      clearInterval(timer);
      unsubscribe();
    };
  }

  async #loadQuiz(): Promise<void> {
    // The replays work without their questions.
    const loaded = await import("./quiz.ts").catch(() => undefined);
    this.#quiz ??= loaded && new loaded.Quiz(this.#store);
  }

  /** Begins to look anew, so that nothing which a seek has passed becomes a stop. */
  protected forgetStops(): void {
    this.#finder = undefined;
  }

  /** Looks for new stops. `wall` is the real time. */
  #look(wall: number): void {
    const { session, time, slowMotion, isSharing } = this.#store.getState();
    if (session === undefined || session.isReplaying?.()) return;
    if (!session.journal.streamState.cluster.isDescribed) return;

    const isRecording = session.name.type === "recording";
    const at = isRecording ? session.playheadTime() : session.liveTime();
    const look = { at, wall, speed: time?.speed ?? 1 };
    const history = sessionHistory(session);
    if (!this.#finder || history !== this.#history || this.#wasSought(session, look)) {
      this.#history = history;
      this.#finder = new StopFinder(session, at);
      this.stops.setState(NO_STOPS);
      this.#lastLook = { ...look, since: wall };
    }

    // The playhead moves only with a frame. After a stall it catches up, and that is no seek.
    const last = this.#lastLook;
    const awaitsFrame = time?.playing === true && at === last.at;
    this.#lastLook = awaitsFrame ? { ...last, wall } : { ...look, since: last.wall };

    const isRunning = !slowMotion && !isSharing && (isRecording ? time?.playing : !time);
    if (isRunning) this.#putOff();

    const found = this.#finder.take(session, at);
    if (found.length === 0) return;
    this.stops.setState(({ waiting }) => ({ waiting: [...waiting, ...found] }));
    if (isRunning) this.#openNext();
  }

  /**
   * Goes to the next step, or else to the next stop, or else lets the picture run. Returns whether
   * any of that was left to do.
   */
  goOn(): boolean {
    if (this.#quiz?.goOn()) return true;
    this.#sumUpBurst();
    const { slowMotion, time, showStep, showNotice } = this.#store.getState();
    const { waiting, putOff } = this.stops.getState();
    if (slowMotion && slowMotion.step < slowMotion.replay.steps.length - 1) {
      showStep(slowMotion.step + 1);
    } else if (waiting.length > 0) {
      this.#openNext();
    } else {
      const isRunning = slowMotion === undefined && (time?.playing ?? true);
      if (isRunning) showNotice(putOff.length > 0 ? clickerText.onlyButton : clickerText.noNext);
      this.#resume();
      const hasResumed = this.#store.getState().time?.playing ?? true;
      return slowMotion !== undefined || (!isRunning && hasResumed);
    }

    return true;
  }

  /** Opens the oldest stop that was put off. */
  openPutOff(): void {
    const { shown, putOff } = this.stops.getState();
    const [next, ...rest] = putOff;
    if (next === undefined) return;
    this.stops.setState({ shown: [...shown, next], putOff: rest });
    this.#open(next, "first");
  }

  /** Pauses a recording, and returns any other source to the present. */
  escape(): void {
    const { session } = this.#store.getState();
    if (session?.name.type === "recording") {
      session.playhead?.pause();
    } else {
      this.#putOff();
      this.#resume();
    }
  }

  /** Goes to the previous step, or else to the last step of the previous stop, if there is one. */
  goBack(): boolean {
    if (this.#quiz?.goBack()) return true;
    const { slowMotion, showStep, showNotice } = this.#store.getState();
    if (slowMotion && slowMotion.step > 0) {
      showStep(slowMotion.step - 1);
      return true;
    }

    const { shown, waiting } = this.stops.getState();
    const latest = shown.at(-1);
    const inView = latest && slowMotion && isReplayOf(latest, slowMotion) ? [latest] : [];
    const earlier = shown.slice(0, shown.length - inView.length);
    const previous = earlier.at(-1);
    if (previous === undefined) {
      showNotice(clickerText.noPrevious);
      return false;
    }

    this.stops.setState({ shown: earlier, waiting: [...inView, ...waiting] });
    this.#open(previous, "last");
    return true;
  }

  #wasSought({ name }: Session, look: { at: Instant; wall: number; speed: number }): boolean {
    const last = this.#lastLook;
    if (name.type !== "recording") return name.type === "simulation" && look.at < last.at;
    const played = (look.wall - last.since) * Math.max(look.speed, last.speed);
    return look.at < last.at || look.at > last.at + played + SEEK_MS;
  }

  #putOff(): void {
    const { waiting, putOff } = this.stops.getState();
    if (waiting.length > 0) this.stops.setState({ waiting: [], putOff: [...putOff, ...waiting] });
  }

  /** At the end of a write that began a burst, adds a step for all its writes. */
  #sumUpBurst(): void {
    const { session, slowMotion, replaceReplay } = this.#store.getState();
    if (session === undefined || slowMotion?.replay.type !== "write") return;

    const { replay, step } = slowMotion;
    const { entry, steps } = replay;
    const last = this.#finder?.endOfBurst(entry) ?? entry.index;
    const isSummedUp = steps[step]?.write?.entry.index !== entry.index;
    if (step < steps.length - 1 || last === entry.index || isSummedUp) return;
    if (this.stops.getState().shown.at(-1)?.type === "waiting write") return;

    withWrites(this.#store, ({ writeReplayOf }) => {
      const end = writeReplayOf(session, { ...entry, index: last })?.steps.at(-1);
      const sum = end && sumUpBurst(replay, last, end, session.journal.streamState.cluster);
      if (sum) replaceReplay({ ...replay, steps: [...steps, sum], isComplete: true });
    });
  }

  #openNext(): void {
    const { shown, waiting } = this.stops.getState();
    const [next, ...rest] = waiting;
    if (next === undefined) return;
    this.stops.setState({ shown: [...shown, next], waiting: rest });
    this.#open(next, "first");
  }

  #open(stop: Stop, end: "first" | "last"): void {
    const store = this.#store;
    const pause = (): void => {
      const { slowMotion, replaceReplay, showStep } = store.getState();
      if (slowMotion === undefined || !isReplayOf(stop, slowMotion)) return;

      let { steps } = slowMotion.replay;
      if (stop.type === "waiting write") {
        // What comes later belongs to later stops.
        steps = steps.filter(({ at }) => at <= stop.at);
        replaceReplay({ ...slowMotion.replay, steps, isComplete: true });
      }

      showStep(end === "first" ? this.#firstStepOf(stop, slowMotion) : steps.length - 1);
    };

    if (stop.type === "election") {
      const { session } = store.getState();
      const all = session ? sessionElections(session) : [];
      watchElection(store, all.findLast((each) => isSameWin(each, stop.election)) ?? stop.election);
      pause();
    } else if (stop.type === "request") {
      watchRequest(store, stop.at);
      pause();
    } else {
      withWrites(store, () => {
        if (stop.type === "return") {
          watchReturn(store, stop.at);
        } else {
          watchWrite(store, stop.entry);
        }
        pause();
      });
    }
  }

  /** A write that the class has seen waiting goes on from the time of the stop before. */
  #firstStepOf(stop: Stop, slowMotion: SlowMotion): number {
    const earlier = this.stops.getState().shown.filter((each) => each !== stop);
    if (!earlier.some((each) => each.type === "waiting write" && isReplayOf(each, slowMotion))) {
      return 0;
    }

    const since = earlier.at(-1)?.at ?? 0;
    const step = slowMotion.replay.steps.findIndex(({ at }) => at >= since);
    return Math.max(0, step);
  }

  #resume(): void {
    leaveSlowMotion(this.#store);
    const { session } = this.#store.getState();
    if (session?.name.type !== "recording") {
      session?.playhead?.goLive();
      session?.controls?.play();
    } else if (session.playheadTime() < session.liveTime()) {
      session.playhead?.play();
    }
  }
}

function isReplayOf(stop: Stop, { replay }: SlowMotion): boolean {
  if (stop.type === "election") {
    return replay.type === "election" && isSameWin(replay.span, stop.election);
  }
  if (stop.type === "request") return replay.type === "request" && replay.at === stop.at;
  if (stop.type === "return") return replay.type === "return" && replay.found.at === stop.at;
  const { index, term } = stop.entry;
  return replay.type === "write" && replay.entry.index === index && replay.entry.term === term;
}
