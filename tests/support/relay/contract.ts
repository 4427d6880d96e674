/**
 * Checks the relay's promises on the logs of its clients: ordered, unique, reliable, atomic,
 * resumable, bookmarkable. Returns a sentence for each broken promise.
 */
import { type StreamPosition, positionText } from "#viewer/core/relay/index.ts";
import type { RingLimits } from "#server/relay/feed.ts";
import type { ClientLog, ClientLogEntry } from "./client-log.ts";
import { type RelayHistory, describedState, fold } from "./history.ts";

export function breachesOf(
  logs: readonly ClientLog[],
  history: RelayHistory,
  limits: RingLimits,
): readonly string[] {
  return logs.flatMap((log) => new ContractCheck(log, history, limits).run());
}

class ContractCheck {
  readonly #log: ClientLog;
  readonly #history: RelayHistory;
  readonly #limits: RingLimits;
  readonly #breaches: string[] = [];
  /** Positions of all frames that the client has received on any connection. */
  readonly #received = new Set<string>();
  /** The last position on this connection. */
  #at: StreamPosition | undefined;
  /** The position from which this connection resumed. */
  #since: StreamPosition | undefined;
  /** A bookmark or a state has arrived on this connection. */
  #isSettled = false;
  /** Frames that arrived before any position. */
  #unnumbered: string[] = [];

  constructor(log: ClientLog, history: RelayHistory, limits: RingLimits) {
    this.#log = log;
    this.#history = history;
    this.#limits = limits;
  }

  run(): readonly string[] {
    for (const entry of this.#log.entries) this.#check(entry);
    return this.#breaches;
  }

  #breach(promise: string, what: string): void {
    const { name, format } = this.#log;
    this.#breaches.push(`${promise}: client ${name} (${format}) ${what}`);
  }

  #check(entry: ClientLogEntry): void {
    switch (entry.type) {
      case "connected":
        this.#at = entry.since;
        this.#since = entry.since;
        this.#isSettled = false;
        this.#unnumbered = [];
        return;
      case "unreadable":
        this.#breach("atomic", `could not read ${JSON.stringify(entry.text.slice(0, 200))}`);
        return;
      case "frame":
        this.#frame(entry.text, entry.at);
        return;
      case "bookmark":
        this.#bookmark(entry.at);
        return;
      case "state":
        this.#state(entry);
        break;
    }
  }

  #frame(text: string, position: StreamPosition | undefined): void {
    const at = this.#at === undefined ? position : { epoch: this.#at.epoch, seq: this.#at.seq + 1 };
    if (at === undefined) {
      this.#unnumbered.push(text);
      return;
    }

    if (
      position !== undefined &&
      (this.#at === undefined || positionText(position) !== positionText(at))
    ) {
      this.#breach("reliable", `went on at ${positionText(position)} after ${this.#here()}`);
    }

    this.#receive(position ?? at, text);
    this.#at = position ?? at;
  }

  /** Checks that the frame is the one at that position, and that it arrives for the first time. */
  #receive(at: StreamPosition, text: string): void {
    const name = positionText(at);
    if (this.#received.has(name)) this.#breach("unique", `received ${name} again`);
    this.#received.add(name);
    const sent = this.#history.text(at);

    // Server-sent events know one kind of line end.
    const isSame = sent === text || (this.#log.format === "sse" && lined(sent) === text);
    if (!isSame) {
      const was = sent?.slice(0, 100) ?? "nothing";
      this.#breach("ordered", `received ${text.slice(0, 100)} as ${name}, which is ${was}`);
    }
  }

  #bookmark(at: StreamPosition): void {
    // The first on a connection may say where the numbers begin.
    const begins = !this.#isSettled && this.#at?.epoch !== at.epoch;
    if (!begins && (this.#at === undefined || positionText(this.#at) !== positionText(at))) {
      this.#breach("bookmarkable", `received the bookmark ${positionText(at)} at ${this.#here()}`);
    }
    this.#at = at;
    this.#isSettled = true;
  }

  #state({ at, text, why, dropped }: ClientLogEntry & { readonly type: "state" }): void {
    this.#number(at, why);
    if (describedState(fold([text])) !== this.#history.stateAt(at)) {
      this.#breach("atomic", `received a state that is not that of ${positionText(at)}: ${text}`);
    }
    this.#checkWhy(at, why, dropped);
    this.#at = at;
    this.#isSettled = true;
  }

  /** Finds the positions of frames that a plain client received before its first state. */
  #number(greeting: StreamPosition, why: string | undefined): void {
    const { epoch } = greeting;
    const [first, ...more] = this.#unnumbered;
    if (first === undefined) return;

    const { texts = [] } = this.#history.epochs.get(epoch) ?? {};
    const until = why === "slow" ? texts.indexOf(first) + 1 + more.length : greeting.seq;
    for (const [index, frame] of this.#unnumbered.entries()) {
      this.#receive({ epoch, seq: until - more.length + index }, frame);
    }

    this.#at = { epoch, seq: until };
    this.#unnumbered = [];
  }

  #checkWhy(at: StreamPosition, why: string | undefined, dropped: number): void {
    const here = this.#at;
    const isHere = here?.epoch === at.epoch && here.seq === at.seq;
    if (why === "slow") {
      if (here === undefined) return;
      const missed =
        here.epoch === at.epoch && here.seq <= at.seq
          ? this.#history.eventsBetween(at.epoch, here.seq, at.seq)
          : Number.NaN;
      if (missed !== dropped) {
        this.#breach("reliable", `received a count of ${dropped} dropped events, not ${missed}`);
      }
    } else if (why === "lost") {
      this.#checkLost(at);
    } else if (why === "resumed") {
      if (!isHere) this.#breach("resumable", `resumed to ${positionText(at)} at ${this.#here()}`);
    } else if (here !== undefined && !isHere) {
      this.#breach("reliable", `jumped to ${positionText(at)} at ${this.#here()} without a reason`);
    }
  }

  /** Checks that the relay lost only frames that are beyond the limits of its memory. */
  #checkLost(at: StreamPosition): void {
    const since = this.#since;
    if (since === undefined || since.epoch !== at.epoch) return;
    const { texts = [] } = this.#history.epochs.get(at.epoch) ?? {};
    const missed = texts.slice(since.seq, at.seq);
    const bytes = missed.reduce((sum, text) => sum + Buffer.byteLength(text), 0);
    if (missed.length <= this.#limits.frames && bytes <= this.#limits.bytes) {
      this.#breach("resumable", `lost ${missed.length} frames that should be held`);
    }
  }

  #here(): string {
    return this.#at === undefined ? "the beginning" : positionText(this.#at);
  }
}

function lined(text: string | undefined): string | undefined {
  return text?.replace(/\r\n?/g, "\n");
}
