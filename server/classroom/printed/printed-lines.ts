/** Reads the messages that Raft programs print, and skips their other output. */
import { instant } from "#viewer/core/base/index.ts";
import { LineSplitter } from "#workbench/core/inputs/index.ts";
import { EMPTY_CLUSTER, apply, openDraft, snapshotFrame } from "#viewer/core/cluster/index.ts";
import { PrintedLineReader } from "#classroom/core/printed/index.ts";
import { ORIGIN_FRAME, decode, encode } from "#viewer/core/protocol/index.ts";
import { type Past, writePast } from "#viewer/core/relay/index.ts";
import type { LiveLines } from "../../exporter/live-exporter.ts";

const ORIGIN = { madeBy: "program", kind: "Raft program" } as const;
/**
 * The most characters in all sources' unfinished lines together. Beyond it, the longest is skipped.
 */
const HELD_LIMIT = 32_000_000;
const TOO_MUCH_HELD =
  `Skipped a line: the unfinished lines of all connections reached the limit of ` +
  `${HELD_LIMIT / 1e6} MB. End each message with a newline.`;
/**
 * How many recent frames, and how many characters of them, are kept for a page that opens later.
 */
const PAST_LIMIT = { frames: 100_000, length: 24_000_000 };
/** While a program prints only other output, viewers are told at this interval that it is alive. */
const SIGN_OF_LIFE_MS = 1_000;

/** One stream of lines: stdin, or a connection. */
interface PrintedSource {
  readonly add: (part: string) => void;
  /** Call this when the program exits or disconnects. Its nodes are then shown as unreachable. */
  readonly end: () => void;
}

interface TimedFrame {
  /** Unix time. */
  at: number;
  readonly wire: string;
}

export class PrintedLines implements LiveLines {
  /** Called once for each reason why lines are skipped. */
  onSkip: (sentence: string) => void = () => {};
  readonly #reasons = new Set<string>();
  readonly #splitters = new Set<LineSplitter>();
  /** The total length of all sources' unfinished lines. */
  #held = 0;
  readonly #unixTime: () => number;
  readonly #cluster = openDraft(EMPTY_CLUSTER);
  readonly #stdin: PrintedSource;
  readonly #reader = new PrintedLineReader();
  /** The clocks of the open sources that have written a message. */
  readonly #writers = new Set<ProgramClock>();
  /** For each node's uuid, the clock of the source that last reported its role. */
  readonly #reporters = new Map<string, ProgramClock>();
  /** How far the times in the lines have run ahead of our clock. */
  #ahead = 0;
  #newestAt: number | undefined;
  /**
   * When a `state` message last replaced the cluster. Later lines are never sorted before that
   * time.
   */
  #replacedAt = 0;
  /**
   * The first `state`, which lists the members. It is backdated to stay before all other frames.
   */
  #firstState: TimedFrame | undefined;
  #lineCount = 0;
  #messageCount = 0;
  /** The line count and the time at the last update that was sent to viewers. */
  #told = { lines: 0, at: 0 };
  #new: TimedFrame[] = [];
  #past: TimedFrame[] = [];
  #pastLength = 0;
  /** A `state` message with the cluster as it was before the first frame in `#past`. */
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
        // Before its first message, stdin may be a log, to which this limit on line length doesn't
        // apply.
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

    // Count all lines as reported. A later sign of life for them could overtake lines that a
    // program still has in its buffer.
    this.#told = { lines: this.#lineCount, at: now };
    this.#new = [];
    return frames.length === 0
      ? this.stateAsPast()
      : { ...this.#pastOf(frames, now), continues: true };
  }

  greeting(): string {
    return writePast(this.stateAsPast());
  }

  /** The current state as a `Past` of one frame, which has the time of the newest line. */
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

  /** Builds a `Past`. It sorts the frames by time, because each process buffers its own output. */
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
    if (frames !== undefined) this.#messageCount += 1;
    // Until then, stdin may be a log.
    if (this.#messageCount > 0) for (const note of this.#reader.notes) this.#tell(note);
    if (frames === undefined) return;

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
      if (each.type === "nodechange" && each.node.state !== undefined) {
        this.#reporters.set(each.node.uuid, clock);
      }
    }

    const [message] = messages;
    const arrival = this.#unixTime();
    const time = clock.timeOf(message?.ts, arrival, arrival + this.#ahead);
    if (message?.type === "state" && this.#newestAt !== undefined) {
      this.#replacedAt = Math.max(this.#newestAt, time);
    }

    const frame = { at: Math.max(time, this.#replacedAt), wire };
    if (message?.type === "state" && this.#newestAt === undefined) this.#firstState = frame;

    if (this.#firstState !== undefined) {
      this.#firstState.at = Math.min(this.#firstState.at, frame.at);
    }

    this.#newestAt = Math.max(this.#newestAt ?? 0, frame.at);
    this.#ahead = Math.max(this.#ahead, frame.at - arrival);
    this.#past.push(frame);
    this.#pastLength += wire.length;
    this.#new.push(frame);
  }
}

/** A timestamp that is this close to its line's arrival is taken to be Unix time. */
const NEAR_MS = 600_000;
/** Milliseconds per unit: many programs print seconds, microseconds or nanoseconds. */
const UNITS = [1, 1e3, 1e-3, 1e-6];
/** A clock that doesn't show Unix time counts as restarted if it goes back by more than this. */
const RESTART_MS = 1_000;
/** A timestamp that jumps further ahead than this is a mistake, or comes from another clock. */
const STEP_LIMIT_MS = 86_400_000;

/**
 * Converts one program's timestamps to Unix time. The arrival time won't do, because buffered lines
 * arrive late.
 */
class ProgramClock {
  #unit: number | undefined;
  #offset = 0;
  #last: number | undefined;

  /**
   * The Unix time of a line. `arrival` is when we received it. `present` is the stream's current
   * time, which is later if a simulated clock has run ahead.
   */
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
