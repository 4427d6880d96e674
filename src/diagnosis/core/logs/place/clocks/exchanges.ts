/**
 * Finds vote requests and votes that both ends logged. No message arrives before it was sent, so
 * each bounds the offset between two clocks. For example, these three facts give two exchanges:
 *
 *     index  time    fact                        sent  received  mostMs
 *     0      10.000  a asks b for its vote
 *     1      10.050  a receives b's vote         2     1         -1,980
 *     2      12.030  b votes for a               0     2          2,030
 *
 * So b's clock is between 1,980 and 2,030 ms ahead of a's.
 */
import { entryOf } from "#viewer/core/base/index.ts";
import type { LogMember, MemberFact, LogMembers } from "../members/members.ts";
import { type Ballot, isBallot } from "../../read/records/fact-kinds.ts";
import { PerMember } from "../members/per-member.ts";

/**
 * The messages that both ends logged, to be read with `eachExchange`. Long logs have very many, so
 * they are kept in columns: each array has one item per message.
 */
export interface Exchanges {
  /** The index of the sender's fact among all facts. `received` has that of the receiver's. */
  readonly sent: Int32Array;
  readonly received: Int32Array;
  /** The receiver's clock was ahead of the sender's by at most this much. */
  readonly mostMs: Float64Array;
}

/** What one member sent to another: for each round, the index of its first request and vote. */
type Sent = Readonly<Record<"requested" | "voted", (number | undefined)[]>>;

export function exchangesOf(members: LogMembers): Exchanges {
  const { facts } = members;
  const findSending = sendingFinder(members);
  const capacity = facts.reduce((sum, { fact }) => (showsArrival(fact) ? sum + 1 : sum), 0);
  const sent = new Int32Array(capacity);
  const received = new Int32Array(capacity);
  const mostMs = new Float64Array(capacity);
  let count = 0;

  facts.forEach((arrival, arrivalIndex) => {
    const sendingIndex = findSending(arrival);
    if (sendingIndex === undefined) return;
    const sending = facts[sendingIndex];
    if (sending === undefined || sending.owner === arrival.owner) return;
    sent[count] = sendingIndex;
    received[count] = arrivalIndex;
    mostMs[count] = arrival.time.at + vaguenessOf(arrival) - sending.time.at;
    count += 1;
  });

  return {
    sent: sent.subarray(0, count),
    received: received.subarray(0, count),
    mostMs: mostMs.subarray(0, count),
  };
}

/** Calls `take` for each message. `runs` has the clock run of each fact. */
export function eachExchange<Run>(
  { sent, received, mostMs }: Exchanges,
  runs: readonly Run[],
  take: (sender: Run, receiver: Run, mostMs: number, sent: number, received: number) => void,
): void {
  sent.forEach((sentIndex, row) => {
    const receivedIndex = received[row] ?? 0;
    const sender = runs[sentIndex] as Run;
    const receiver = runs[receivedIndex] as Run;
    take(sender, receiver, mostMs[row] ?? 0, sentIndex, receivedIndex);
  });
}

/** Whether the fact shows that a message arrived. A vote does: the voter got the request. */
function showsArrival(fact: MemberFact["fact"]): fact is Ballot {
  return isBallot(fact) && fact.type !== "requested";
}

/** Returns a function that gives, for an arrival, the index of the fact that sent the message. */
function sendingFinder({ facts, named }: LogMembers): (arrival: MemberFact) => number | undefined {
  const links = new PerMember(() => new PerMember((): Sent => ({ requested: [], voted: [] })));
  const sentBy = (from: LogMember, to: LogMember): Sent => links.of(from).of(to);
  const roundOf = roundNumbering();

  facts.forEach(({ fact, term, owner, group }, index) => {
    if ((fact.type !== "requested" && fact.type !== "voted") || term === undefined) return;
    const { requested, voted } = sentBy(owner, named(fact.other));
    const byRound = fact.type === "voted" ? voted : requested;
    byRound[roundOf(term, group)] ??= index;
  });

  return ({ fact, term, owner, group }) => {
    if (!showsArrival(fact) || term === undefined) return undefined;
    const { requested, voted } = sentBy(named(fact.other), owner);
    const byRound = fact.type === "received-vote" ? voted : requested;
    return byRound[roundOf(term, group)];
  };
}

/**
 * Returns a function that numbers the rounds, which are pairs of term and group, as 0, 1, 2 and so
 * on. It caches the last one.
 */
function roundNumbering(): (term: number, group: string | undefined) => number {
  const rounds = new Map<number | string, number>();
  const nextRound = (): number => rounds.size;
  let lastKey: number | string = "";
  let round = 0;

  return (term, group) => {
    const key = group === undefined ? term : `${term} ${group}`;
    if (key === lastKey) return round;
    lastKey = key;
    round = entryOf(rounds, key, nextRound);
    return round;
  };
}

/** How much later than its timestamp a fact may be. Only timestamps in whole seconds count. */
function vaguenessOf({ time }: MemberFact): number {
  return time.precisionMs >= 1_000 ? time.precisionMs : 0;
}
