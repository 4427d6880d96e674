/** Checks the clients' operations for linearizability, with one register for each key. */
import type { SimulatedViolation } from "../../invariants/index.ts";
import type { Operation } from "../world/operation.ts";
import { inMilliseconds } from "../inputs/time.ts";

/**
 * Returns a violation for the first key, alphabetically, whose operations are not linearizable. A
 * history that is too long to decide counts as linearizable, so check often enough.
 */
export function linearizabilityViolation(
  operations: readonly Operation[],
): SimulatedViolation | undefined {
  const keys = [...new Set(operations.map(({ key }) => key))].toSorted();
  for (const key of keys) {
    const result = findOrder(operations.filter((operation) => operation.key === key));
    if (result.type !== "refuted") continue;

    const [read] = result.stuck.toSorted((a, b) => (a.returned ?? 0) - (b.returned ?? 0));
    if (read === undefined) continue;

    const place = result.value === "" ? "it had no value" : `its value was "${result.value}"`;
    const [from, to] = [read.called, read.returned ?? 0].map(inMilliseconds);
    const when = from === to ? `at ${to} ms` : `from ${from} ms to ${to} ms`;
    const got = read.result === undefined ? "nothing" : `"${read.result}"`;

    return {
      invariant: "Linearizability",
      sentence:
        `A client asked node-${read.node} for ${key} ${when} ` +
        `and got ${got}, but by then ${place}: ` +
        "no order of what the clients did explains the answer.",
      nodes: [read.node],
      at: read.returned ?? read.called,
    };
  }

  return undefined;
}

type LinearizabilityResult =
  | { readonly type: "linearizable" | "undecided" }
  /** The reads that contradict the longest order found, and the register's value there. */
  | { readonly type: "refuted"; readonly stuck: readonly Operation[]; readonly value: string };

/** An operation, and its place in the order of calls. */
type Numbered = readonly [place: number, operation: Operation];

/** The search gives up after this many attempts, plus four for each operation. */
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
  /** The order so far, with the register's value before each operation. */
  readonly #frames: { readonly taken: Numbered; readonly before: string }[] = [];
  readonly #seen = new Set<string>();
  /** All operations before this index are already placed in the order. */
  #first = 0;
  /** The highest index of an operation that the search has ever placed. */
  #last = -1;
  #value = "";
  #answered: number;

  constructor(operations: readonly Operation[]) {
    // An unanswered operation can be ignored, unless it is a write whose value somebody read.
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
    let longest = { length: -1, stuck: [] as readonly Operation[], value: "" };
    const maxAttempts = MAX_ATTEMPTS + 4 * this.#operations.length;
    for (let attempts = 0; attempts < maxAttempts; attempts++) {
      if (this.#answered === 0) return { type: "linearizable" };
      const open = this.#open();
      const found = open.find(([place, operation]) => place >= next && this.#fits(operation));
      if (found !== undefined && this.#put(found)) {
        next = 0;
        continue;
      }

      if (found === undefined && next === 0 && this.#frames.length > longest.length) {
        const stuck = open.map(([, operation]) => operation);
        longest = { length: this.#frames.length, stuck, value: this.#value };
      }

      const place = this.#takeBack();
      if (place === undefined) return { type: "refuted", ...longest };

      next = place + 1;
    }

    return { type: "undecided" };
  }

  /** The operations that can be placed next: no unplaced operation returned before their call. */
  #open(): readonly Numbered[] {
    const open: Numbered[] = [];
    let earliest = Number.POSITIVE_INFINITY;
    for (let place = this.#first; ; place++) {
      const operation = this.#operations[place];
      if (operation === undefined || operation.called > earliest) return open;
      if (this.#isPlaced[place] === true) continue;
      open.push([place, operation]);
      earliest = Math.min(earliest, operation.returned ?? earliest);
    }
  }

  #fits({ kind, result }: Operation): boolean {
    return kind === "write" || (result ?? "") === this.#value;
  }

  /**
   * Places the operation next in the order. Returns false if the resulting state was seen before.
   */
  #put(taken: Numbered): boolean {
    const [place, operation] = taken;
    this.#frames.push({ taken, before: this.#value });
    this.#isPlaced[place] = true;
    this.#last = Math.max(this.#last, place);
    while (this.#isPlaced[this.#first] === true) this.#first++;
    if (operation.kind === "write") this.#value = operation.value;
    if (operation.returned !== undefined) this.#answered--;
    const { size } = this.#seen;
    return this.#seen.add(`${this.#placed()} ${this.#value}`).size > size;
  }

  /** Undoes the last `#put`, and returns its place. */
  #takeBack(): number | undefined {
    const frame = this.#frames.pop();
    if (frame === undefined) return undefined;
    const [place, operation] = frame.taken;
    this.#isPlaced[place] = false;
    this.#first = Math.min(this.#first, place);
    this.#value = frame.before;
    if (operation.returned !== undefined) this.#answered++;
    return place;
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
}
