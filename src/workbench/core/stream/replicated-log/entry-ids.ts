/**
 * Tells by their ids whether two members hold the same entry. This is needed where followers store
 * entries under their own term, as in pfsd, so that terms can't be compared. There, a member's
 * entry 10 of term 3 is the one that it sent or received during term 3.
 */
import { readCall } from "../journal/index.ts";
import { START } from "#viewer/core/base/index.ts";
import { type EventMessage, type NodeReport, parseNodeState } from "#viewer/core/protocol/index.ts";

/** An entry in one member's log, by the term under which that member keeps it. */
export interface HeldEntry {
  readonly node: string;
  readonly index: number;
  readonly term: number;
}

export type Sameness = "same" | "different" | "unknown";

/** The most entries that each map remembers. The oldest are dropped first. */
const KEPT_LIMIT = 4_096;

export class EntryIds {
  readonly #ids = new Map<string, number>();
  /** For a leader's entry of an older term: the term in which it leads, and so sends that entry. */
  readonly #sentIn = new Map<string, number>();

  onReport({ uuid: node, state = "", raft = {} }: NodeReport): void {
    const { term, lastLogIndex: index, lastLogTerm } = raft;
    if (term === undefined || index === undefined || lastLogTerm === undefined) return;
    if (lastLogTerm < term && parseNodeState(state).role === "leader") {
      keep(this.#sentIn, { node, index, term: lastLogTerm }, term);
    }
  }

  onSent(event: EventMessage): void {
    if (event.details !== "append-entries" && event.details !== "heartbeat") return;
    const call = readCall(event, START, event.source, event.target);
    if (call === undefined) return;

    const { leader, member, term, previous, previousTerm } = call;
    if (previousTerm < term) {
      keep(this.#sentIn, { node: leader, index: previous, term: previousTerm }, term);
    }

    for (const { index, id } of call.entries) {
      if (id === undefined) continue;
      keep(this.#ids, { node: leader, index, term }, id);
      keep(this.#ids, { node: member, index, term }, id);
    }
  }

  /**
   * Compares two entries by their ids. The result is `unknown` if an id is missing or the indexes
   * differ.
   */
  compare(one: HeldEntry, other: HeldEntry): Sameness {
    const first = this.#idOf(one);
    const second = this.#idOf(other);
    if (one.index !== other.index || first === undefined || second === undefined) return "unknown";
    return first === second ? "same" : "different";
  }

  #idOf(entry: HeldEntry): number | undefined {
    const key = keyOf(entry);
    const term = this.#sentIn.get(key) ?? entry.term;
    return this.#ids.get(key) ?? this.#ids.get(keyOf({ ...entry, term }));
  }
}

function keyOf({ node, index, term }: HeldEntry): string {
  return `${index} ${term} ${node}`;
}

function keep(map: Map<string, number>, entry: HeldEntry, value: number): void {
  map.set(keyOf(entry), value);
  if (map.size <= KEPT_LIMIT) return;
  // Dropping half at once keeps the cost of each entry constant.
  for (const key of [...map.keys()].slice(0, KEPT_LIMIT / 2)) map.delete(key);
}
