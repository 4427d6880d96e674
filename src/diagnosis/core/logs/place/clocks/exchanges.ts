/**
 * Finds vote requests and votes that both ends logged. They bound the offset between two clocks.
 */
import type { LogMember, MemberFact, LogMembers } from "../members/members.ts";
import { isBallot } from "../../read/records/fact-kinds.ts";
import { PerMember } from "../members/per-member.ts";

/** The messages that both ends logged, in columns: each array has one item per message. */
export interface Exchanges {
  /** The index of the sender's fact among all facts. `received` has that of the receiver's. */
  readonly sent: Int32Array;
  readonly received: Int32Array;
  /** The receiver's clock was ahead of the sender's by at most this much. */
  readonly mostMs: Float64Array;
}

/**
 * For each round, the fact index of the first request and the first vote from one member to
 * another.
 */
type Sent = Readonly<Record<"requested" | "voted", (number | undefined)[]>>;

/**
 * Returns a function that gives each pair of term and group a round number. It caches the last one.
 */
function rounds(): (term: number, group: string | undefined) => number {
  const all = new Map<number | string, number>();
  let lastKey: number | string = "";
  let round = 0;
  return (term, group) => {
    const key = group === undefined ? term : `${term} ${group}`;
    if (key === lastKey) return round;
    lastKey = key;
    round = all.get(key) ?? all.set(key, all.size).size - 1;
    return round;
  };
}

export function exchangesOf({ facts, named }: LogMembers): Exchanges {
  const links = new PerMember(() => new PerMember((): Sent => ({ requested: [], voted: [] })));
  const sentBy = (from: LogMember, to: LogMember): Sent => links.of(from).of(to);
  const roundOf = rounds();
  let length = 0;
  facts.forEach(({ fact, term, owner, group }, index) => {
    if (isBallot(fact) && fact.type !== "requested") length += 1;
    if ((fact.type !== "requested" && fact.type !== "voted") || term === undefined) return;
    const { requested, voted } = sentBy(owner, named(fact.other));
    (fact.type === "voted" ? voted : requested)[roundOf(term, group)] ??= index;
  });
  const all = {
    sent: new Int32Array(length),
    received: new Int32Array(length),
    mostMs: new Float64Array(length),
  };
  let count = 0;
  facts.forEach((logged, received) => {
    const { fact, term, owner, group } = logged;
    if (!isBallot(fact) || fact.type === "requested" || term === undefined) return;
    const { requested, voted } = sentBy(named(fact.other), owner);
    // A member that votes has received the request.
    const sent = (fact.type === "received-vote" ? voted : requested)[roundOf(term, group)];
    const before = sent === undefined ? undefined : facts[sent];
    if (sent === undefined || before === undefined || before.owner === owner) return;
    all.sent[count] = sent;
    all.received[count] = received;
    all.mostMs[count] = logged.time.at + vaguenessOf(logged) - before.time.at;
    count += 1;
  });
  return {
    sent: all.sent.subarray(0, count),
    received: all.received.subarray(0, count),
    mostMs: all.mostMs.subarray(0, count),
  };
}

export function eachExchange<Run>(
  { sent, received, mostMs }: Exchanges,
  runs: readonly Run[],
  take: (sender: Run, receiver: Run, mostMs: number, sent: number, received: number) => void,
): void {
  sent.forEach((first, index) => {
    const second = received[index] ?? 0;
    take(runs[first] as Run, runs[second] as Run, mostMs[index] ?? 0, first, second);
  });
}

/** How much later than its timestamp a fact may be. Only timestamps in whole seconds count. */
function vaguenessOf({ time }: MemberFact): number {
  return time.precisionMs >= 1_000 ? time.precisionMs : 0;
}
