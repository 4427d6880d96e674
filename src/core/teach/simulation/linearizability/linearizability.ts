/** Checks the clients' operations for linearizability, with one register for each key. */
import type { Violation } from "../../invariants/index.ts";
import type { Operation } from "../clients/operation.ts";
import { inMilliseconds } from "../world/time.ts";

/**
 * Returns a violation for the first key, in alphabetical order, whose answers no order of the
 * operations explains. Histories that are too long to decide count as linearizable, so check often
 * enough.
 */
export function linearizabilityViolation(operations: readonly Operation[]): Violation | undefined {
  const keys = [...new Set(operations.map(({ key }) => key))].toSorted();
  for (const key of keys) {
    const verdict = findOrder(operations.filter((operation) => operation.key === key));
    if (verdict.type !== "refuted") continue;
    const [read] = verdict.stuck.toSorted((a, b) => (a.returned ?? 0) - (b.returned ?? 0));
    if (read === undefined) continue;
    const place = verdict.value === "" ? "it had no value" : `its value was "${verdict.value}"`;
    return {
      invariant: "Linearizability",
      sentence:
        `Client ${read.client} asked node-${read.node} for ${key} from ${timeText(read.called)} ` +
        `to ${timeText(read.returned ?? 0)} and got ${valueText(read.result)}, but by then ` +
        `${place}: no order of what the clients did explains the answer.`,
      nodes: [read.node],
      at: read.returned ?? read.called,
    };
  }
  return undefined;
}

function valueText(value: string | undefined): string {
  return value === undefined ? "nothing" : `"${value}"`;
}

function timeText(at: number): string {
  return `${inMilliseconds(at)} ms`;
}

type LinearizabilityResult =
  | { readonly type: "linearizable" | "undecided" }
  /** The reads that contradict the longest order found, and the register's value there. */
  | { readonly type: "refuted"; readonly stuck: readonly Operation[]; readonly value: string };

interface SearchFrame {
  readonly taken: number;
  readonly before: string;
}

/** Gives up after this many attempts, plus a few for each operation. */
const MAX_ATTEMPTS = 200_000;

/**
 * Checks whether the operations on one key have a total order that explains every answer, with each
 * operation between its call and its return. This is the search of Wing and Gong with Lowe's cache
 * of visited states, for a register. An operation without an answer may have happened at any time
 * after its call, or never. All values written to one key must differ.
 */
export function findOrder(operations: readonly Operation[]): LinearizabilityResult {
  return new OrderSearch(operations).run();
}

class OrderSearch {
  /** Sorted by the time of the call. */
  readonly #operations: readonly Operation[];
  readonly #isPlaced: boolean[];
  readonly #frames: SearchFrame[] = [];
  readonly #seen = new Set<string>();
  /** All operations before this index are placed. */
  #first = 0;
  /** The highest index that was ever placed. */
  #last = -1;
  #value = "";
  #answered: number;
  #most = -1;
  #stuck: readonly Operation[] = [];
  #stuckValue = "";

  constructor(operations: readonly Operation[]) {
    // Without an answer, only a write that somebody read must have happened.
    const read = new Set(operations.map(({ result }) => result));
    this.#operations = operations
      .filter(({ kind, value, returned }) => {
        return returned !== undefined || (kind === "write" && read.has(value));
      })
      .toSorted((a, b) => a.called - b.called);
    this.#isPlaced = this.#operations.map(() => false);
    this.#answered = this.#operations.filter(({ returned }) => returned !== undefined).length;
  }

  run(): LinearizabilityResult {
    let next = 0;
    const maxAttempts = MAX_ATTEMPTS + 4 * this.#operations.length;
    for (let attempts = 0; attempts < maxAttempts; attempts++) {
      if (this.#answered === 0) return { type: "linearizable" };
      const place = this.#candidate(next);
      if (place !== undefined) {
        next = this.#put(place) ? 0 : place + 1;
        continue;
      }
      const frame = this.#frames.pop();
      if (frame === undefined) {
        return { type: "refuted", stuck: this.#stuck, value: this.#stuckValue };
      }
      this.#takeBack(frame);
      next = frame.taken + 1;
    }
    return { type: "undecided" };
  }

  /** The next operation from `from` on that can come now: no other returned before its call. */
  #candidate(from: number): number | undefined {
    const earliest = this.#earliestReturn();
    for (let place = Math.max(from, this.#first); place < this.#operations.length; place++) {
      const operation = this.#operations[place];
      if (operation === undefined || operation.called > earliest) break;
      if (this.#isPlaced[place] !== true && this.#fits(operation)) return place;
    }
    if (from === 0) this.#noteStuck(earliest);
    return undefined;
  }

  #earliestReturn(): number {
    let earliest = Number.POSITIVE_INFINITY;
    for (let place = this.#first; place < this.#operations.length; place++) {
      const operation = this.#operations[place];
      if (operation === undefined || operation.called > earliest) break;
      if (this.#isPlaced[place] === true || operation.returned === undefined) continue;
      earliest = Math.min(earliest, operation.returned);
    }
    return earliest;
  }

  #fits({ kind, result }: Operation): boolean {
    return kind === "write" || (result ?? "") === this.#value;
  }

  /** Returns false when another order of the same operations has already led to this state. */
  #put(place: number): boolean {
    const operation = this.#operations[place];
    if (operation === undefined) return false;
    const before = this.#value;
    const first = this.#first;
    this.#isPlaced[place] = true;
    this.#last = Math.max(this.#last, place);
    while (this.#isPlaced[this.#first] === true) this.#first++;
    if (operation.kind === "write") this.#value = operation.value;
    const key = `${this.#placed()} ${this.#value}`;
    if (this.#seen.has(key)) {
      this.#isPlaced[place] = false;
      this.#first = first;
      this.#value = before;
      return false;
    }
    this.#seen.add(key);
    this.#frames.push({ taken: place, before });
    if (operation.returned !== undefined) this.#answered--;
    return true;
  }

  #takeBack({ taken, before }: SearchFrame): void {
    this.#isPlaced[taken] = false;
    this.#first = Math.min(this.#first, taken);
    this.#value = before;
    if (this.#operations[taken]?.returned !== undefined) this.#answered++;
  }

  /** Encodes which operations are placed: the first that is not, then one bit for each after it. */
  #placed(): string {
    const bits: number[] = [];
    for (let place = this.#first; place <= this.#last; place++) {
      if (this.#isPlaced[place] !== true) continue;
      const word = (place - this.#first) >> 4;
      while (bits.length <= word) bits.push(0);
      bits[word] = (bits[word] ?? 0) | (1 << ((place - this.#first) & 15));
    }
    return `${this.#first} ${String.fromCharCode(...bits)}`;
  }

  #noteStuck(earliest: number): void {
    if (this.#frames.length <= this.#most) return;
    this.#most = this.#frames.length;
    this.#stuckValue = this.#value;
    this.#stuck = this.#readsUpTo(earliest);
  }

  #readsUpTo(latest: number): readonly Operation[] {
    const reads: Operation[] = [];
    for (let place = this.#first; place < this.#operations.length; place++) {
      const operation = this.#operations[place];
      if (operation === undefined || operation.called > latest) break;
      if (this.#isPlaced[place] !== true && operation.kind === "read") reads.push(operation);
    }
    return reads;
  }
}
