/** Reports the simulator's messages as a caller's exporter does: requests it sends, replies it gets. */
import type { NodeId, RaftMessage } from "#classroom/core/raft/index.ts";
import { type WorldFact, inMilliseconds } from "#classroom/core/simulation/index.ts";
import type { EventMessage } from "#viewer/core/protocol/index.ts";
import { EPOCH, nameOf } from "./simulated-cluster.ts";

export interface ReportedCall {
  readonly reporter: NodeId;
  readonly event: EventMessage;
}

const ENTRY_KINDS = { normal: "write", "no-op": "no-op" } as Readonly<Record<string, string>>;
const LAST_ENTRIES = 4;

export class SimulatedCalls {
  /** A reply's id is made from that of its request. */
  readonly #ids = new WeakMap<RaftMessage, string>();
  readonly #calls: ReportedCall[] = [];

  hear(fact: WorldFact): void {
    if (fact.type === "sent" && !isReply(fact.packet.message)) {
      const { id, message } = fact.packet;
      this.#ids.set(message, `${id}`);
      this.#report(message.from, message, fact.at);
    } else if (fact.type === "stepped" && "message" in fact.input) {
      const { message } = fact.input;
      if (isReply(message)) this.#report(message.to, message, fact.at);
      const reply = fact.output.messages.find((each) => isReply(each) && each.to === message.from);
      if (reply !== undefined) this.#ids.set(reply, `${this.#ids.get(message)}-reply`);
    }
  }

  /** The calls since it was last asked. */
  take(): readonly ReportedCall[] {
    return this.#calls.splice(0);
  }

  #report(reporter: NodeId, message: RaftMessage, at: number): void {
    const id = this.#ids.get(message);
    const event: EventMessage = {
      type: "event",
      source: nameOf(message.from),
      target: nameOf(message.to),
      details: message.type,
      ...(id !== undefined && { id }),
      payload: payloadOf(message),
      ts: EPOCH + inMilliseconds(at),
    };

    this.#calls.push({ reporter, event });
  }
}

function isReply({ type }: RaftMessage): boolean {
  return type.endsWith("-reply");
}

/** The fields that the Go exporter has, and no more. */
export function payloadOf(message: RaftMessage): Readonly<Record<string, unknown>> {
  const { term } = message;
  if ("entries" in message) {
    const { prevLogIndex, prevLogTerm, leaderCommit, entries } = message;
    const lastEntries = entries.slice(-LAST_ENTRIES).map((entry) => ({
      index: entry.index,
      term: entry.term,
      kind: ENTRY_KINDS[entry.data.type] ?? "members",
    }));
    const entryCount = entries.length;
    return { term, prevLogIndex, prevLogTerm, leaderCommit, entryCount, lastEntries };
  }

  if ("success" in message) {
    const { success, lastLogIndex } = message;
    return success ? { term, success } : { term, success, lastLogIndex };
  }

  if ("granted" in message) return { term, granted: message.granted };
  if ("snapshot" in message) {
    const { snapshot } = message;
    return { term, lastIncludedIndex: snapshot.index, lastIncludedTerm: snapshot.term };
  }

  if (!("transfer" in message)) return { term };
  const { lastLogIndex, lastLogTerm, transfer } = message;
  return { term, lastLogIndex, lastLogTerm, ...(transfer && { leadershipTransfer: true }) };
}
