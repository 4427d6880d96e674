/**
 * Hides the page's stalls from the merger. After a stall, the browser delivers what has waited
 * socket by socket, and fires overdue timers anywhere in between. The backlog holds all of that
 * until the sockets are read. Then it runs each task in the order, and at the time, at which it was
 * due. Without a stall, everything passes at once.
 *
 * For example, the page stalls from second 10 to 13. The browser then delivers a's frames of
 * seconds 11 and 12, fires the merger's timer of second 11.5, and only then delivers b's frames. In
 * that order, b would seem silent. The backlog runs both frames of second 11, then the timer, and
 * then the frames of second 12.
 */
import { type Instant, START, instant } from "#viewer/core/base/index.ts";
import type { Frame } from "#viewer/core/protocol/index.ts";
import type { BrowserEnvironment } from "#viewer/app/socket/environment.ts";
import type { Sink } from "./source.ts";
import type { Close } from "#viewer/app/socket/connection.ts";

interface BacklogDeps {
  readonly environment: Pick<BrowserEnvironment, "timer" | "delay">;
  readonly now: () => Instant;
  /** Whether several exporters are merged. If not, nothing is held: the inbox dates late frames. */
  readonly isMerging: () => boolean;
}

/** A frame, a status or a timer that waits. */
interface Task {
  /** Its socket or timer. The tasks of one owner keep their order. */
  readonly owner: object;
  readonly run: (at: Instant) => void;
  dueAt: number;
}

/** A shorter pause between two tasks is no stall, and a frame with less delay is on time. */
const PAUSE_MS = 500;
/** The hold is counted in turns of the event loop, so that a slow page too reads every socket. */
const HOLD_TURNS = { min: 4, max: 25, ms: 40 };
/** With this many tasks waiting, the hold ends early. */
const TASKS_LIMIT = 10_000;

export class Backlog {
  /** The end of the last stall whose frames were all read and dated. A silence in it was real. */
  sortedUntil = START;
  readonly #deps: BacklogDeps;
  /** The open sockets and pending timers. */
  readonly #owners = new WeakSet<object>();
  /** For each socket, when its last frame was due. */
  readonly #readUntil = new Map<Sink, number>();
  #state: "passing" | "holding" | "releasing" = "passing";
  #tasks: Task[] = [];
  #cancelTurn: Close | undefined;
  /** When the last task came. */
  #cameAt = START;
  /** The instant that the last task was given when it ran. */
  #ranAt = START;

  constructor(deps: BacklogDeps) {
    this.#deps = deps;
  }

  /** The merger's clock. It stands still during a hold, and then follows the waiting tasks. */
  readonly now = (): Instant => (this.#state === "passing" ? this.#deps.now() : this.#ranAt);

  /** A timer that waits its turn among the frames, if it fires during a hold. */
  readonly timer = (milliseconds: number, fire: () => void): Close => {
    const task = { owner: {}, dueAt: this.now() + milliseconds, run: fire };
    this.#owners.add(task.owner);

    const cancel = this.#deps.environment.timer(milliseconds, () => {
      if (this.#mustWait(this.#deps.now())) {
        this.#tasks.push(task);
      } else if (this.#owners.has(task.owner)) {
        fire();
      }
    });

    return () => {
      this.#owners.delete(task.owner);
      cancel();
    };
  };

  /** Wraps a socket's sink. `estimateDueAt` says when a frame should have come. */
  wrap(sink: Sink, estimateDueAt: (frame: Frame) => number | undefined): Sink {
    this.#owners.add(sink);

    const runOrHold = (cameAt: Instant, run: Task["run"]): void => {
      if (this.#mustWait(cameAt)) {
        this.#tasks.push({ owner: sink, run, dueAt: cameAt });
      } else if (this.#owners.has(sink)) {
        run(this.#ranAt);
      }
    };

    return {
      ...sink,
      onFrame: (frame) => {
        if (this.#mustWait(frame.at)) {
          const dueAt = Math.min(frame.at, estimateDueAt(frame) ?? Infinity);
          const run = (at: Instant): void => sink.onFrame({ at, wire: frame.wire });
          this.#tasks.push({ owner: sink, run, dueAt });
          this.#readUntil.set(sink, dueAt);
        } else if (this.#owners.has(sink)) {
          if (this.#isFromStall(sink, () => estimateDueAt(frame))) this.sortedUntil = START;
          this.#readUntil.set(sink, frame.at);
          sink.onFrame(frame);
        }
      },
      onRefusal: (cameAt, ...refused) => runOrHold(cameAt, (at) => sink.onRefusal(at, ...refused)),
      onStatus: (status) =>
        runOrHold(this.#deps.now(), (at) =>
          sink.onStatus(at < status.at ? { ...status, at } : status),
        ),
    };
  }

  /** Discards what waits for a socket that we have closed. */
  drop(sink: Sink): void {
    this.#owners.delete(sink);
    this.#readUntil.delete(sink);
  }

  /** Whether a frame shows that its socket had not been read when the last hold ended. */
  #isFromStall(sink: Sink, dueAt: () => number | undefined): boolean {
    const stalledUntil = this.sortedUntil - PAUSE_MS;
    const wasQuiet = (this.#readUntil.get(sink) ?? Infinity) <= stalledUntil;
    return wasQuiet && (dueAt() ?? Infinity) < stalledUntil;
  }

  /** Notes that a task has come at `at`, and returns whether it must wait. */
  #mustWait(at: Instant): boolean {
    if (this.#state === "releasing") return false;

    const { environment, isMerging } = this.#deps;
    const pause = at - this.#cameAt;
    this.#cameAt = at;
    const wasStalled = pause > PAUSE_MS && isMerging() && environment.delay.lostWithin(pause) > 0;

    if (wasStalled || this.#tasks.length >= TASKS_LIMIT) this.#release();
    if (wasStalled) this.#hold(at, 0);

    if (this.#state === "passing") this.#ranAt = at;
    return this.#state === "holding";
  }

  /** Waits until each socket has caught up with the stall's end, or has had its time to do so. */
  #hold(wokeAt: Instant, turn: number): void {
    this.#state = "holding";

    const areAllRead = [...this.#readUntil.values()].every((until) => until > wokeAt - PAUSE_MS);
    if (turn < (areAllRead ? HOLD_TURNS.min : HOLD_TURNS.max)) {
      this.#cancelTurn = this.#deps.environment.timer(HOLD_TURNS.ms, () =>
        this.#hold(wokeAt, turn + 1),
      );
      return;
    }

    this.sortedUntil = wokeAt;
    this.#release();
  }

  /** Runs the waiting tasks in the order in which they were due. */
  #release(): void {
    const tasks = this.#tasks;
    this.#tasks = [];
    this.#cancelTurn?.();

    // What has no date of its own, such as a socket's opening, was due before what follows it.
    const nextAt = new Map<object, number>();
    for (const task of tasks.toReversed()) {
      task.dueAt = Math.min(task.dueAt, nextAt.get(task.owner) ?? Infinity);
      nextAt.set(task.owner, task.dueAt);
    }

    this.#state = "releasing";
    try {
      for (const { owner, dueAt, run } of tasks.toSorted((a, b) => a.dueAt - b.dueAt)) {
        this.#ranAt = instant(Math.max(this.#ranAt, dueAt));
        if (this.#owners.has(owner)) run(this.#ranAt);
      }
    } finally {
      this.#state = "passing";
    }
  }
}
