/** Reads the messages that Raft programs print, and skips their other output. */
import { instant } from "../../../src/core/base/index.ts";
import { LineSplitter } from "../../../src/core/inputs/index.ts";
import {
  EMPTY_CLUSTER,
  apply,
  openDraft,
  snapshotFrame,
} from "../../../src/core/stream/cluster/index.ts";
import { PrintedLineReader } from "../../../src/classroom/core/printed/index.ts";
import { ORIGIN_FRAME, decode, encode } from "../../../src/core/stream/protocol/index.ts";
import { type Past, writePast } from "../../../src/core/stream/relay/index.ts";
import type { LiveLines } from "../../exporter/live-exporter.ts";

const ORIGIN = { kind: "Raft program" };
/** The unfinished lines of all sources together. Beyond it, the longest is skipped. */
const HELD_LIMIT = 32_000_000;
const TOO_MUCH_HELD =
  `Skipped a line: the unfinished lines of all connections reached the limit of ` +
  `${HELD_LIMIT / 1e6} MB. End each message with a newline.`;
/** A page that opens later gets so much of the newest frames. */
const PAST_LIMIT = { frames: 100_000, length: 24_000_000 };
/** Any line shows that its writer is alive: the page hears of that at this interval. */
const SIGN_OF_LIFE_MS = 1_000;

/** One stream of lines: stdin, or a connection. */
interface PrintedSource {
  readonly add: (part: string) => void;
  /** Its program is gone, or no longer connected: what its nodes do is not known any more. */
  readonly end: () => void;
}

interface TimedFrame {
  /** Unix time. */
  at: number;
  readonly wire: string;
}

export class PrintedLines implements LiveLines {
  /** Gets each reason for which lines are skipped, once. */
  onSkip: (sentence: string) => void = () => {};
  readonly #reasons = new Set<string>();
  readonly #splitters = new Set<LineSplitter>();
  /** The length of their unfinished lines. */
  #held = 0;
  readonly #unixTime: () => number;
  readonly #cluster = openDraft(EMPTY_CLUSTER);
  readonly #stdin: PrintedSource;
  readonly #reader = new PrintedLineReader();
  /** The clocks of the open sources that have written a message. */
  readonly #writers = new Set<ProgramClock>();
  /** By node: the source that reported its role last. */
  readonly #reporters = new Map<string, ProgramClock>();
  /** How far the times in the lines have run ahead of our clock. */
  #ahead = 0;
  #newestAt: number | undefined;
  /** When the last cluster replaced another. No later line is sorted before that. */
  #replacedAt = 0;
  /** The first state names the members, and stays before all lines, however early they are. */
  #firstState: TimedFrame | undefined;
  #lineCount = 0;
  #messageCount = 0;
  /** How many lines there were when viewers last heard of them, and when. */
  #told = { lines: 0, at: 0 };
  #new: TimedFrame[] = [];
  #past: TimedFrame[] = [];
  #pastLength = 0;
  /** The cluster before the first frame of the past. */
  #before: string | undefined;

  constructor(unixTime: () => number) {
    this.#unixTime = unixTime;
    this.#stdin = this.open();
  }

  get lineCount(): number {
    return this.#lineCount;
  }

  get messageCount(): number {
    return this.#messageCount;
  }

  open(): PrintedSource {
    const splitter = new LineSplitter();
    this.#splitters.add(splitter);
    const clock = new ProgramClock();
    const source: PrintedSource = {
      add: (part) => {
        const { held, skipped } = splitter;
        for (const line of splitter.add(part)) this.#take(line, clock);
        this.#held += splitter.held - held;
        // Until a message comes, stdin may be a log, which has its own limit.
        const isPrinted = source !== this.#stdin || this.#messageCount > 0;
        if (skipped === 0 && isPrinted) this.#tell(splitter.note);
        while (this.#held > HELD_LIMIT) this.#dropLongest();
      },
      end: () => {
        this.#held -= splitter.held;
        this.#splitters.delete(splitter);
        for (const line of splitter.end()) this.#take(line, clock);
        for (const frame of this.#reader.flush()) this.#frame(frame, clock);
        this.#writers.delete(clock);
        for (const [uuid, reporter] of this.#reporters) {
          if (reporter !== clock) continue;
          const node = { uuid, state: "unreachable" };
          this.#frame(encode({ type: "nodechange", action: "update", node }), new ProgramClock());
        }
      },
    };
    return source;
  }

  add(part: string): void {
    this.#stdin.add(part);
  }

  news(): Past | undefined {
    const frames = this.#new;
    const now = this.#unixTime();
    const isAlive = this.#lineCount > this.#told.lines && now - this.#told.at >= SIGN_OF_LIFE_MS;
    if (frames.length === 0 && !isAlive) return undefined;
    // A later sign of life for these lines would overtake those that are still in a buffer.
    this.#told = { lines: this.#lineCount, at: now };
    this.#new = [];
    return frames.length === 0
      ? this.stateAsPast()
      : { ...this.#pastOf(frames, now), continues: true };
  }

  greeting(): string {
    return writePast(this.stateAsPast());
  }

  /** `state`, at the time of the newest line. */
  stateAsPast(): Past {
    const now = this.#unixTime();
    const frame = { at: this.#newestAt ?? now, wire: this.state() };
    return { ...this.#pastOf([frame], now), continues: true };
  }

  state(): string {
    return snapshotFrame(this.#cluster, ORIGIN);
  }

  past(): Past {
    const past = this.#pastOf(this.#past, this.#unixTime());
    if (past.frames.length === 0) return past;
    const first = { at: instant(0), wire: this.#before ?? ORIGIN_FRAME };
    return { ...past, frames: [first, ...past.frames] };
  }

  /** Sorted, because each process has a buffer of its own. */
  #pastOf(timed: readonly TimedFrame[], unixTime: number): Past {
    const sorted = timed.toSorted((a, b) => a.at - b.at);
    const present = Math.max(unixTime + this.#ahead, this.#newestAt ?? 0);
    const start = sorted[0]?.at ?? present;
    const frames = sorted.map(({ at, wire }) => ({ at: instant(at - start), wire }));
    return { start, now: instant(present - start), frames };
  }

  #dropLongest(): void {
    const longest = [...this.#splitters].reduce((a, b) => (a.held >= b.held ? a : b));
    this.#held -= longest.held;
    longest.drop();
    this.#tell(TOO_MUCH_HELD);
  }

  #tell(reason: string | undefined): void {
    if (reason === undefined || this.#reasons.has(reason)) return;
    this.#reasons.add(reason);
    this.onSkip(reason);
  }

  #take(line: string, clock: ProgramClock): void {
    this.#lineCount += 1;
    const isJoining = this.#writers.size > 0 && !this.#writers.has(clock);
    const frames = this.#reader.read(line, isJoining);
    if (frames === undefined) return;
    this.#messageCount += 1;
    this.#writers.add(clock);
    for (const frame of frames) this.#frame(frame, clock);
  }

  #frame(wire: string, clock: ProgramClock): void {
    if (this.#past.length >= PAST_LIMIT.frames || this.#pastLength >= PAST_LIMIT.length) {
      // A state message replaces the frames that are left out.
      this.#before = this.state();
      this.#past = [];
      this.#pastLength = 0;
    }
    const messages = decode(wire).flatMap((read) => (read.ok ? read.value : []));
    for (const each of messages) {
      apply(this.#cluster, each, instant(0));
      if (each.type === "nodechange" && each.node.state !== undefined)
        this.#reporters.set(each.node.uuid, clock);
    }
    const [message] = messages;
    const arrival = this.#unixTime();
    const time = clock.timeOf(message?.ts, arrival, arrival + this.#ahead);
    if (message?.type === "state" && this.#newestAt !== undefined)
      this.#replacedAt = Math.max(this.#newestAt, time);
    const frame = { at: Math.max(time, this.#replacedAt), wire };
    if (message?.type === "state" && this.#newestAt === undefined) this.#firstState = frame;
    if (this.#firstState !== undefined)
      this.#firstState.at = Math.min(this.#firstState.at, frame.at);
    this.#newestAt = Math.max(this.#newestAt ?? 0, frame.at);
    this.#ahead = Math.max(this.#ahead, frame.at - arrival);
    this.#past.push(frame);
    this.#pastLength += wire.length;
    this.#new.push(frame);
  }
}

/** A time this close to its line's arrival is the time of day. */
const NEAR_MS = 600_000;
/** Milliseconds per unit: many programs print seconds, microseconds or nanoseconds. */
const UNITS = [1, 1e3, 1e-3, 1e-6];
/** Any other clock that goes back by more has restarted. */
const RESTART_MS = 1_000;
/** A longer step is a mistake, or a line with another clock. */
const STEP_LIMIT_MS = 86_400_000;

/** Turns the times in one program's lines into Unix times: buffered lines come long after them. */
class ProgramClock {
  #unit: number | undefined;
  #offset = 0;
  #last: number | undefined;

  /** `arrival`: by our clock. `present`: later than that, if a simulated clock has run ahead. */
  timeOf(ts: number | undefined, arrival: number, present: number): number {
    // As in a file, a line without its time came right after the one before.
    if (ts === undefined) return this.#last ?? present;
    const step = this.#convert(ts) - (this.#last ?? Infinity);
    if (step < -(this.#unit === undefined ? RESTART_MS : NEAR_MS) || step > STEP_LIMIT_MS) {
      this.#unit = UNITS.find((unit) => Math.abs(ts * unit - arrival) < NEAR_MS);
      this.#offset = present - (this.#unit === undefined ? ts : Math.max(arrival, ts * this.#unit));
    }
    this.#last = this.#convert(ts);
    return this.#last;
  }

  #convert(ts: number): number {
    return ts * (this.#unit ?? 1) + this.#offset;
  }
}
