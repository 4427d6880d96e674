/**
 * Plays one simulation up to its next caption: keeps the engine a little ahead of the clock,
 * delivers its results when they are due, and turns the viewer's commands into requests.
 */
import {
  type Duration,
  type Instant,
  clamp,
  instant,
  later,
  since,
} from "../../../core/base/index.ts";
import {
  MAX_RUN_TIME,
  type Microseconds,
  type Run,
  inMilliseconds,
} from "../../core/simulation/index.ts";
import type { Close, Sink, BrowserEnvironment } from "../../../app/sources/index.ts";
import type { PastView, SavedRun } from "../../../app/store/index.ts";
import type { ViewerAction, SimulationView } from "../simulation-view.ts";
import { SimulationClock } from "./simulation-clock.ts";
import type {
  EngineResponse,
  EngineRequest,
  OpenJob,
  OpenPort,
  EnginePort,
} from "./engine-protocol.ts";
import { PastState } from "./past-state.ts";
import { instantOf, simulatedTimeOf } from "./simulation-time.ts";
import { ScheduledDelivery } from "./scheduled-delivery.ts";

export interface SimulationDeps {
  readonly environment: Pick<BrowserEnvironment, "now" | "timer">;
  readonly openPort: OpenPort;
  readonly openJob: OpenJob;
  /** Called a few times a second, and after each command. */
  readonly onView: (view: SimulationView) => void;
  readonly onClose?: () => void;
}

export interface RunStart {
  readonly run: Run;
  readonly at: Microseconds;
  readonly isPlaying: boolean;
}

/** Interval between two deliveries. What moves has its own clock, and each wake-up costs. */
const TICK_MS = 34;
/** How far ahead of the clock the engine works, in real time. */
const AHEAD_MS = 100;
/** Interval between two updates of the state, which people read. */
const STATE_INTERVAL_MS = 100;
const MAX_SPEED = 100;

export class SimulationPlayer {
  readonly replaced = new ReplacedRuns();
  readonly #deps: SimulationDeps;
  readonly #requests: RequestQueue;
  readonly #delivery: ScheduledDelivery;
  readonly #clock: SimulationClock;
  #stopTimer: Close | undefined;
  #isClosed = false;
  /** Number of the last request that did more than advance. */
  #lastJump = 0;
  /** How far the engine was asked to advance. */
  #requestedUntil: Microseconds = 0;
  #stateRequestedAt = -Infinity;
  /** Starts playing when the pending request is done. */
  #playsWhenReady = false;
  #stopAt: Instant | undefined;
  #playsFrom: Microseconds = 0;
  #speedBeforeRun: number | undefined;
  #refusal: string | undefined;
  #chosenMessage: number | undefined;
  /** The simulation is paused meanwhile. */
  readonly #past = new PastState((at) =>
    this.#requests.send({ type: "get-state", at }, ({ status }) => {
      this.#past.onResponse(status);
      this.#publish();
    }),
  );
  /** Set if it was playing before the viewer looked at the past, with the time to stop at. */
  #resumeAs: { readonly stopAt: Instant | undefined } | undefined;

  constructor({ run, at, isPlaying }: RunStart, deps: SimulationDeps, sink: Sink) {
    this.#deps = deps;
    this.#delivery = new ScheduledDelivery(sink);
    this.#clock = new SimulationClock(() => deps.environment.now());
    this.#requests = new RequestQueue(deps.openPort, (sentence) => this.#onFailure(sentence));
    sink.onStatus({ type: "open", at: this.now });
    this.#playsWhenReady = isPlaying;
    this.#jump({ type: "begin-run", run, at });
  }

  get now(): Instant {
    return this.#clock.now();
  }

  get isPlaying(): boolean {
    return this.#clock.isPlaying;
  }

  act(action: ViewerAction): void {
    this.#jump({ type: "act", at: this.isPlaying ? this.#time : undefined, action });
  }

  play(): void {
    if (this.#isClosed || this.isPlaying) return;
    this.#playsFrom = this.#time;
    this.#reach(this.#requestedUntil);
    this.#clock.play(this.#deps.environment.now());
    this.#stateRequestedAt = -Infinity;
    this.#tick();
    this.#publish();
  }

  pause(): void {
    this.#playsWhenReady = false;
    if (!this.isPlaying) return;
    this.#stopClock();
    this.#jump({ type: "stop-at", at: this.#time });
    this.#publish();
  }

  pauseAndSend(request: EngineRequest): void {
    this.pause();
    this.#jump(request);
  }

  setSpeed(speed: number): void {
    this.#clock.now();
    if (Number.isFinite(speed)) this.#clock.speed = clamp(speed, 0, MAX_SPEED);
    this.#publish();
  }

  setSpeedOfRun(speed: number): void {
    this.#speedBeforeRun ??= this.#clock.speed;
    this.setSpeed(speed);
  }

  chooseMessage(id: number | undefined): void {
    this.#chosenMessage = id;
    this.#publish();
  }

  viewPast(past: PastView | undefined, goesOn = true): void {
    if (past !== undefined) {
      if (this.#past.view === undefined) {
        this.#resumeAs =
          this.isPlaying || this.#playsWhenReady ? { stopAt: this.#stopAt } : undefined;
        this.pause();
      }
      if (!this.#isClosed) this.#past.show(past);
    } else {
      const resumeAs = goesOn ? this.#resumeAs : undefined;
      this.#past.end();
      this.#resumeAs = undefined;
      if (resumeAs?.stopAt !== undefined) this.playFor(since(this.now, resumeAs.stopAt));
      else if (resumeAs !== undefined) this.play();
    }
    this.#publish();
  }

  fork(playsOn: boolean, done: () => void): void {
    const at = this.#past.view?.at ?? this.now;
    this.viewPast(undefined, false);
    this.#playsWhenReady = playsOn;
    const until = this.#time;
    this.#jump(
      { type: "fork", at: Math.min(simulatedTimeOf(at), until), saveRunUntil: until },
      at,
      done,
    );
  }

  playFor(duration: Duration): void {
    this.#stopAt = later(this.now, duration);
    // Stops exactly there, even if the engine has already simulated more.
    this.#reach(0);
    this.play();
  }

  /** Requests the run so far. */
  requestRun(onRun: (run: Run) => void): void {
    this.#requests.send({ type: "get-run", until: this.#time }, ({ run }) => run && onRun(run));
  }

  /** Replaces this run with another one. `savesReplaced` keeps it in the list of saved runs. */
  begin({ run, at, isPlaying }: RunStart, savesReplaced = false): void {
    this.viewPast(undefined, false);
    this.#stopClock();
    this.#playsWhenReady = isPlaying;
    this.#chosenMessage = undefined;
    if (savesReplaced) {
      this.#clock.speed = this.#speedBeforeRun ?? this.#clock.speed;
      this.#speedBeforeRun = undefined;
    }
    this.#jump({ type: "begin-run", run, at, ...(savesReplaced && { saveRunUntil: this.#time }) });
  }

  close(): void {
    this.#isClosed = true;
    this.#stopClock();
    this.#requests.close();
  }

  get #time(): Microseconds {
    return simulatedTimeOf(this.now);
  }

  get #nextStop(): number {
    return Math.min(this.#stopAt ?? Infinity, this.#delivery.captionAfter(this.#playsFrom));
  }

  #stopClock(): void {
    this.#clock.now();
    this.#clock.pause();
    this.#stopAt = undefined;
    this.#stopTimer?.();
    this.#stopTimer = undefined;
  }

  #tick(): void {
    this.#deliver();
    if (this.#isClosed || !this.isPlaying) return;
    if (this.now >= this.#nextStop || this.#time >= MAX_RUN_TIME) return this.pause();
    this.#requestAhead();
    this.#stopTimer = this.#deps.environment.timer(TICK_MS, () => this.#tick());
  }

  #requestAhead(): void {
    if (this.#requests.isBusy) return;
    const real = this.#deps.environment.now();
    const wantsState = real - this.#stateRequestedAt >= STATE_INTERVAL_MS;
    const until = simulatedTimeOf(instant(this.now + AHEAD_MS * this.#clock.speed));
    if (!wantsState && until < this.#requestedUntil) return;
    if (wantsState) this.#stateRequestedAt = real;
    this.#requests.send({ type: "advance", until, wantsState }, (response) => {
      if (response.number < this.#lastJump) return;
      this.#take(response);
      this.#reach(response.quietUntil);
      this.#deliver();
      // The engine could not do all of it in one request.
      if (!response.isComplete && this.isPlaying) this.#requestAhead();
    });
  }

  /** Sends a request that invalidates what the engine has simulated ahead. */
  #jump(request: EngineRequest, forkedAt?: Instant, done?: () => void): void {
    if (request.type !== "stop-at") this.#refusal = undefined;
    if (this.#isClosed) return;
    this.#deliver();
    this.#delivery.drop();
    this.#clock.limit(this.now);
    this.#lastJump = this.#requests.send(request, (response) => {
      if (response.run !== undefined) this.replaced.save(response.run, forkedAt);
      this.#arrive(response, "at" in request ? request.at : undefined);
      done?.();
    });
  }

  #onFailure(sentence: string): void {
    this.pause();
    this.#refusal = sentence;
    this.#publish();
  }

  /** The engine has reached the requested time, or needs another request to get to `at`. */
  #arrive(response: EngineResponse, at: Microseconds = 0): void {
    this.#take(response);
    this.#refusal = response.refusal ?? this.#refusal;
    const isLast = response.number === this.#lastJump;
    if (!this.isPlaying) this.#clock.seek(instantOf(response.at));
    this.#requestedUntil = 0;
    if (isLast) this.#reach(response.quietUntil);
    this.#deliver();
    if (this.#isClosed) return;
    if (!response.isComplete && isLast) {
      this.#lastJump = this.#requests.send({ type: "seek", at }, (next) => this.#arrive(next, at));
      return;
    }
    this.#publish();
    if (isLast && this.#playsWhenReady) {
      this.#playsWhenReady = false;
      this.play();
    }
  }

  #reach(time: Microseconds): void {
    this.#clock.limit(Math.min(inMilliseconds(time), this.#nextStop));
    this.#requestedUntil = time;
  }

  #take(response: EngineResponse): void {
    const { discardAfter: to } = response;
    if (to !== undefined) {
      const at = instant(to < 0 ? -1 : inMilliseconds(to));
      this.#clock.now();
      this.#clock.seek(instant(Math.max(0, at)));
      this.#delivery.cut(at);
    }
    this.#delivery.add(response);
  }

  #deliver(): void {
    if (this.#delivery.deliver(this.#time, () => this.#isClosed)) this.#publish();
  }

  #publish(): void {
    const { status: present, explanations } = this.#delivery;
    if (present === undefined || this.#isClosed) return;
    const { at: _, end, completeFrom, ...status } = this.#past.statusOr(present);
    this.#deps.onView({
      ...status,
      playing: this.#past.view?.playing ?? (this.isPlaying || this.#playsWhenReady),
      speed: this.#clock.speed,
      end: instantOf(end),
      explanations: this.#past.explanationsOf(explanations.entries),
      allExplanations: explanations.entries,
      droppedUntil: explanations.droppedUntil,
      refusal: this.#refusal,
      chosenMessage: this.#chosenMessage,
      completeFrom: instantOf(completeFrom),
      savedRuns: this.replaced.list,
    });
  }
}

/** Sends numbered requests to the engine, and passes each response to whoever asked. */
class RequestQueue {
  readonly #port: EnginePort;
  /** By request number. */
  readonly #waiting = new Map<number, (response: EngineResponse) => void>();
  #last = 0;

  constructor(openPort: OpenPort, onFailure: (sentence: string) => void) {
    const onResponse = (response: EngineResponse): void => {
      const listener = this.#waiting.get(response.number);
      this.#waiting.delete(response.number);
      listener?.(response);
    };
    this.#port = openPort({ onResponse, onFailure });
  }

  get isBusy(): boolean {
    return this.#waiting.size > 0;
  }

  /** Returns the request's number, which is higher than all before. */
  send(request: EngineRequest, onResponse: (response: EngineResponse) => void): number {
    this.#last += 1;
    this.#waiting.set(this.#last, onResponse);
    this.#port.send({ number: this.#last, request });
    return this.#last;
  }

  close(): void {
    this.#waiting.clear();
    this.#port.close();
  }
}

const SAVED_RUN_LIMIT = 10;

/** The last few runs that were replaced by others, and can be opened again. */
class ReplacedRuns {
  /** Newest first. */
  list: readonly (SavedRun & { readonly run: Run })[] = [];
  #ids = 0;

  /** Removes the run from the list and returns it. */
  take(id: number): Run | undefined {
    const taken = this.list.find((saved) => saved.id === id);
    this.list = this.list.filter((saved) => saved !== taken);
    return taken?.run;
  }

  /** `forkedAt`: the run was replaced from there on; undefined when all of it was. */
  save(run: Run, forkedAt: Instant | undefined): void {
    // Nothing has happened in it.
    if (run.until === 0) return;
    const from = forkedAt === undefined ? -1 : simulatedTimeOf(forkedAt);
    const actionCount = run.actions.filter(({ at }) => at > from).length;
    this.#ids += 1;
    const saved = { id: this.#ids, run, forkedAt, until: instantOf(run.until), actionCount };
    this.list = [saved, ...this.list].slice(0, SAVED_RUN_LIMIT);
  }
}
