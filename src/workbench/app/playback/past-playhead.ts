/** Shows the open source as of an earlier instant, until the viewer goes live again. */
import type { Instant } from "#viewer/core/base/index.ts";
import { isLeading } from "#viewer/core/cluster/index.ts";
import {
  type SeekableRange,
  type StepUnit,
  stepFrom,
} from "#workbench/core/history/playhead/index.ts";
import type { BrowserEnvironment } from "#viewer/app/socket/index.ts";
import {
  type Playhead,
  type Session,
  type TimeView,
  type AppState,
  type AppStore,
  type Connection,
  createAnnouncer,
  outdatedAt,
  type PastView,
} from "../store/index.ts";
import { ClockPlayhead } from "./clock-playhead.ts";
import { PlayheadState } from "./playhead-state.ts";

/** Tables are updated this often, because people can't read faster. */
const TABLE_UPDATE_MS = 200;
/** The tables' interval while a recording is loading, because rendering them slows the loading. */
const READING_UPDATE_MS = 1_000;
/** While playing, the store is updated at least this often, so that displayed ages keep up. */
const AGE_MS = 50;
/** After a jump forwards, only the leader changes in this many last records are announced. */
const ANNOUNCED_RECORDS = 1_000;

/** The playhead of the open session; undefined where nothing is open. */
export function openPlayhead(
  store: AppStore,
  clock: Pick<BrowserEnvironment, "now">,
): Playhead | undefined {
  const { session } = store.getState();
  if (session === undefined) return undefined;
  return session.playhead ?? new PastPlayhead(store, session, () => clock.now());
}

class PastPlayhead extends ClockPlayhead {
  readonly #store: AppStore;
  readonly #live: Session;
  readonly #past: PlayheadState;
  readonly #announcer = createAnnouncer();
  /** The sequence number of the first record not yet checked for a leader change to announce. */
  #announcedUntil = 0;
  #at: Instant | undefined;
  /** Where the recording ended when the viewer went to its end, unless they have moved since. */
  #followedEnd: Instant | undefined;
  #tablesUpdatedAt = -Infinity;
  #isDirty = false;
  readonly #simulation: PausedSimulation;

  /**
   * Enters the past: in the store, replaces the session `live` with a copy whose time and event log
   * follow this playhead.
   */
  constructor(store: AppStore, live: Session, wall: () => number) {
    super(live.liveTime(), wall);
    this.#store = store;
    this.#live = live;
    this.#past = new PlayheadState(live);
    this.#simulation = new PausedSimulation(live);

    store.getState().showSession({
      ...live,
      eventLog: this.#past.eventLog,
      playheadTime: () => this.clock.at,
      isPaused: () => !this.clock.isPlaying,
      retry: () => this.#replay(),
      playhead: this,
    });

    this.show();
  }

  override play(): void {
    if (this.#hasLive && this.isAtEnd) {
      this.#playOn();
    } else {
      super.play();
    }
  }

  override seek(at: Instant): void {
    // To seek beyond the newest instant of a simulation, the simulator must run up to there.
    const { controls } = this.#live;
    if (controls !== undefined && at > this.#live.liveTime()) {
      controls.seek(at);
    } else {
      super.seek(at);
    }
  }

  override step(by: 1 | -1, to: StepUnit): boolean {
    const isSimulated = by > 0 && to === "message" && this.#live.controls !== undefined;
    if (!isSimulated || this.nextStep(by, to) !== undefined) return super.step(by, to);
    // No later message exists yet. Return to the paused simulation, whose own step button runs its
    // next event.
    this.pauseLive();
    return false;
  }

  override goLive(): void {
    if (this.#hasLive) {
      this.#return(true);
    } else {
      this.#followedEnd = this.#live.liveTime();
      this.seek(this.#followedEnd);
    }
  }

  override pauseLive(): void {
    this.#return(false);
  }

  override fork(playsOn = this.clock.isPlaying && this.clock.speed > 0): void {
    this.pause();
    if (!this.#isOpen) return;
    this.#simulation.fork(playsOn, this.#past.streamState, () => this.pauseLive());
  }

  publish(wall: number): number {
    this.advance();
    if (!this.#isOpen) return 0;

    const everyMs = this.#isRead ? TABLE_UPDATE_MS : READING_UPDATE_MS;
    this.#update(wall, wall - this.#tablesUpdatedAt >= everyMs);
    const announced = this.#announcer.due(wall);
    if (announced.text !== undefined) this.#store.getState().announce(announced.text);
    const isCountOld = this.#past.newMessages !== this.#store.getState().time?.newMessages;
    const list = this.#isDirty || isCountOld ? everyMs - (wall - this.#tablesUpdatedAt) : Infinity;
    const age = this.clock.isPlaying ? AGE_MS : Infinity;

    return Math.max(0, Math.min(list, age, announced.nextMs));
  }

  /** Goes live, and plays a simulation even if it was paused there. */
  #playOn(): void {
    this.goLive();
    this.#live.controls?.play();
  }

  #return(goesOn: boolean): void {
    this.clock.pause();
    if (!this.#isOpen) return;
    this.#store.getState().leavePast(this.#live);
    this.#live.controls?.viewPast(undefined, goesOn);
    this.#live.showLive();
  }

  get #isOpen(): boolean {
    return this.#store.getState().session?.playhead === this;
  }

  /** Whether the source has a live time to return to. A recording has an end instead. */
  get #hasLive(): boolean {
    return this.#live.name.type !== "recording";
  }

  protected get range(): SeekableRange {
    const { from } = this.#past;
    if (this.#hasLive) return { from, to: this.#live.liveTime() };
    return { from, to: this.#isRead ? this.#live.liveTime() : (Infinity as Instant) };
  }

  /** Whether the source is fully loaded. It is false only while a recording is being read. */
  get #isRead(): boolean {
    return this.#hasLive || this.#live.journal.streamState.status?.type === "ended";
  }

  /** Keeps the playhead from running ahead of what has been read. */
  #waitForReading(before: Instant): void {
    const end = this.#live.liveTime();
    if (this.clock.at > end && this.clock.at > before) {
      this.clock.seek(end > before ? end : before);
    }
  }

  /** Keeps a playhead that was sent to the end there, while more of the recording is read. */
  #followEnd(): void {
    const isThere = this.clock.at === this.#followedEnd && !this.clock.isPlaying;
    this.#followedEnd = isThere ? this.#live.liveTime() : undefined;
    if (this.#followedEnd !== undefined) this.clock.seek(this.#followedEnd);
  }

  protected advance(): void {
    this.#followEnd();
    const before = this.clock.at;
    const end = this.clock.advance(this.wall(), this.range);
    if (!this.#isRead) this.#waitForReading(before);
    if (end === "to" && this.#hasLive) {
      this.goLive();
    } else if (end !== undefined) {
      this.clock.pause();
    }
  }

  protected nextStep(by: 1 | -1, to: StepUnit): Instant | undefined {
    return stepFrom(this.#live.fullEventLog, this.clock.at, by, to);
  }

  #replay(): void {
    this.clock.speed = 1;
    this.play();
  }

  protected show(): void {
    this.advance();
    if (this.#isOpen) this.#update(this.wall(), true);
  }

  #update(wall: number, isDue: boolean): void {
    const { at } = this.clock;
    const past = this.#past;
    past.moveTo(at);
    const state = this.#store.getState();
    const { observed } = past;
    const hasChanged = hasDifference(observed, state);

    // The tables are out of date if the time, the state or the event log changed. The last can
    // happen even at a fixed instant, while a recording is being read.
    if (at !== this.#at || hasChanged || past.eventLog.next !== state.version) this.#isDirty = true;
    if (at !== this.#at) this.#announceLeaders();
    this.#at = at;
    const time = this.#timeNow(state, isDue);
    const outdated = outdatedAt({ ...state, ...observed, time }, at);

    const update = {
      ...(hasChanged && observed),
      ...(isDue && this.#isDirty && past.tables),
      ...(hasDifference(time, state.time) && { time }),
      ...(hasDifference(outdated, state) && outdated),
    };
    if (isDue) {
      this.#tablesUpdatedAt = wall;
      this.#isDirty = false;
    }

    if (Object.keys(update).length > 0) this.#store.getState().publishPast(update);
    this.#simulation.showPast(at, time.playing);
  }

  #timeNow(state: AppState, isDue: boolean): TimeView {
    const { isPlaying, speed, loop, at } = this.clock;
    const { from, to } = this.range;
    const then = this.#past.connection(state);
    const isPlain = !this.#hasLive && ((isPlaying && speed === 1) || at >= to);
    const next = isPlain ? then : pastConnection(then, isPlaying, speed);
    const last = state.time?.connection;

    return {
      playing: isPlaying,
      speed,
      loop,
      newMessages:
        isDue || state.time === undefined ? this.#past.newMessages : state.time.newMessages,
      from,
      connection: hasDifference(next, last) ? next : (last ?? next),
    };
  }

  /** Announces changes of leader to screen readers while playing forwards. */
  #announceLeaders(): void {
    const { eventLog } = this.#past;
    const { next } = eventLog;
    // After a move backwards, the last news is yet to happen.
    if (next < this.#announcedUntil) {
      this.#announcer.say("");
      this.#store.getState().announce("");
    }

    for (let seq = Math.max(this.#announcedUntil, next - ANNOUNCED_RECORDS); seq < next; seq += 1) {
      const note = eventLog.noteAt(seq);
      if (note?.type !== "change" || note.sentence === "") continue;
      const { before, after } = note.change;
      const wasLeading = before !== undefined && isLeading(before);
      if (wasLeading !== (after !== undefined && isLeading(after))) {
        this.#announcer.say(note.sentence);
      }
    }

    this.#announcedUntil = next;
  }
}

/** Whether any field of `next` differs from that of `last`, or there is no `last`. */
export function hasDifference<T extends object>(next: T, last: T | undefined): boolean {
  if (last === undefined) return true;
  return Object.keys(next).some(
    (key) => !Object.is(Reflect.get(next, key), Reflect.get(last, key)),
  );
}

/**
 * The connection status to show while the past is in view. `then` is the status that the connection
 * had at that instant.
 */
function pastConnection(then: Connection, playing: boolean, speed: number): Connection {
  const badge = badgeOf(playing, speed);
  return {
    state: "past",
    badge: then.badge === "simulation" ? `simulation ${badge}` : badge,
    sentence: "The picture is of the past.",
    advice: "",
    canRetry: false,
    retryLabel: then.retryLabel,
    isStale: then.isStale,
  };
}

function badgeOf(playing: boolean, speed: number): string {
  if (!playing) return "paused";
  return speed < 0 ? "rewinding" : "replay";
}

/** Pauses a simulation while its past is in view, and lets it continue from there. */
class PausedSimulation {
  readonly #live: Session;
  #last: PastView | undefined;
  #isForking = false;

  /** `live` may be any session. If it is not a simulation, the methods have no effect. */
  constructor(live: Session) {
    this.#live = live;
  }

  /**
   * Makes the simulation continue from the instant in view, and drops what came later. `past` is
   * the stream state at that instant. `onReady` is called once the simulation has gone back
   * there.
   */
  fork(playsOn: boolean, past: Session["journal"]["streamState"], onReady: () => void): void {
    if (this.#isForking) return;
    this.#isForking = true;
    const streamState = past.copy();
    const { controls, journal } = this.#live;

    controls?.fork(playsOn, () => {
      // Restore the earlier stream state. The simulation has sent the nodes' states again, but
      // not how long each has been in its state.
      journal.streamState.copyFrom(streamState);
      journal.cut(this.#live.liveTime());
      onReady();
    });
  }

  /** Tells the simulation which instant is in view, so that it shows its own state as of then. */
  showPast(at: Instant, playing: boolean): void {
    if (this.#isForking || (at === this.#last?.at && playing === this.#last.playing)) return;
    this.#last = { at, playing };
    this.#live.controls?.viewPast(this.#last);
  }
}
