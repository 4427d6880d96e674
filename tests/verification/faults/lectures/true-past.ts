/** What really happened in a lecture. It is read from the cluster itself, and from no stream. */
import {
  type FactListener,
  type World,
  inMilliseconds,
  isCut,
} from "#classroom/core/simulation/index.ts";
import {
  type LogEntry,
  type NodeChange,
  type RaftMessage,
  type RaftNode,
  entriesBetween,
  lastIndex,
  lastTerm,
} from "#classroom/core/raft/index.ts";
import { nameOf } from "../simulated-cluster.ts";
import { WARM_UP_MS } from "../views/trace.ts";

/** The cluster at one instant. Members go by their names. */
export interface TrueMoment {
  readonly at: number;
  readonly voters: readonly string[];
  /** How many voters each member counts by its own log. Only the simulator knows that. */
  readonly voterCounts?: ReadonlyMap<string, number>;
  readonly running: readonly string[];
  readonly frozen: readonly string[];
  /** Each is the names of a sender and a receiver. */
  readonly cuts: ReadonlySet<string>;
  /** The running members that think that they lead. */
  readonly claimants: readonly string[];
  /** The deposed leaders that still give their role as leader, as pfsd's do. */
  readonly lingering?: readonly string[] | undefined;
  readonly terms: ReadonlyMap<string, number>;
  readonly commits: ReadonlyMap<string, number>;
  readonly logEnds: ReadonlyMap<string, number>;
}

export interface TrueEvent {
  /** A member is `added` or `removed` twice: when that is proposed, and when it is committed. */
  readonly type:
    | "added"
    | "removed"
    | "entered term"
    | "stood"
    | "sounded out"
    | "won"
    | "stepped down"
    | "handed over"
    | "installed";
  readonly at: number;
  readonly member: string;
  readonly term: number;
}

/** An answer to a candidate. `term` is the one that the candidate wants to lead. */
export interface TrueVote {
  readonly at: number;
  readonly voter: string;
  readonly candidate: string;
  readonly term: number;
  readonly isPreVote: boolean;
  readonly isGranted: boolean;
  /** Whether the candidate's log was behind the voter's. */
  readonly isBehind?: boolean;
  /** What the voter knew as it answered, in a pre-vote too. */
  readonly voterState?: {
    readonly term: number;
    readonly votedFor: string | undefined;
    readonly hasNewerLog: boolean;
  };
  /** False for the answer as it is sent, and true once the candidate has got a yes in time. */
  readonly isCounted: boolean;
}

export interface TrueMessage {
  readonly at: number;
  readonly source: string;
  readonly target: string;
  readonly isReply: boolean;
  /** The message itself, if this is its arrival. */
  readonly arrived?: RaftMessage;
}

export interface TrueFault {
  readonly kind: string;
  readonly members: readonly string[];
  readonly from: number;
  readonly until: number;
}

export interface TruePast {
  readonly moments: readonly TrueMoment[];
  readonly events: readonly TrueEvent[];
  readonly faults: readonly TrueFault[];
  /** Only the simulator knows them. */
  readonly votes?: readonly TrueVote[];
  /** Each message as it leaves, and again as it arrives. Only the simulator knows them. */
  readonly messages?: readonly TrueMessage[];
}

export function isLinked({ cuts }: TrueMoment, a: string, b: string): boolean {
  return cuts.size === 0 || (!cuts.has(`${a} ${b}`) && !cuts.has(`${b} ${a}`));
}

export function reaches(moment: TrueMoment, a: string, b: string): boolean {
  return moment.running.includes(a) && moment.running.includes(b) && isLinked(moment, a, b);
}

export function reachesMajority(moment: TrueMoment, member: string): boolean {
  const { voters } = moment;
  return 2 * voters.filter((voter) => reaches(moment, member, voter)).length > voters.length;
}

/** Whether the member would accept a call of this leader. */
export function follows(moment: TrueMoment, member: string, leader: string): boolean {
  const { terms } = moment;
  return reaches(moment, member, leader) && terms.get(member)! <= terms.get(leader)!;
}

export function canCommit(moment: TrueMoment, leader: string): boolean {
  const { voters, claimants } = moment;
  const following = voters.filter((voter) => follows(moment, voter, leader));
  return claimants.includes(leader) && 2 * following.length > voters.length;
}

export function momentOf({ hosts, network }: World, at: number): TrueMoment {
  type Host = (typeof hosts)[number];
  const namesOf = (fits: (host: Host) => boolean): string[] =>
    hosts.filter(fits).map(({ id }) => nameOf(id));
  const byName = (read: (raft: Host["raft"]) => number): Map<string, number> =>
    new Map(hosts.map(({ id, raft }) => [nameOf(id), read(raft)]));
  const [newest] = hosts.toSorted((a, b) => b.raft.commitIndex - a.raft.commitIndex);

  const cuts = hosts.flatMap(({ id: from }) =>
    namesOf(({ id }) => id !== from && isCut(network, from, id)).map(
      (to) => `${nameOf(from)} ${to}`,
    ),
  );

  return {
    at,
    voters: newest!.raft.membership.voters.map(nameOf),
    voterCounts: byName(({ membership }) => membership.voters.length),
    running: namesOf(({ status }) => status === "running"),
    frozen: namesOf(({ status }) => status === "paused"),
    cuts: new Set(cuts),
    claimants: namesOf(({ status, raft }) => status === "running" && raft.role === "leader"),
    terms: byName(({ term }) => term),
    commits: byName(({ commitIndex }) => commitIndex),
    logEnds: byName(({ log }) => lastIndex(log)),
  };
}

/** Returns a listener that adds each vote to `votes`, when it is cast and when it is counted. */
export function voteCollector(votes: TrueVote[]): FactListener {
  return (fact) => {
    if (fact.type !== "stepped" || !("message" in fact.input)) return;
    const { message } = fact.input;
    const { term } = message;
    const { node } = fact.output;
    const at = inMilliseconds(fact.at) - WARM_UP_MS;
    const own = nameOf(fact.host);
    const other = nameOf(message.from);
    for (const reply of fact.output.messages) {
      if (!("granted" in reply)) continue;
      const isPreVote = reply.type === "pre-vote-reply";

      votes.push({
        at,
        voter: own,
        candidate: other,
        term,
        isPreVote,
        isGranted: reply.granted,
        isBehind: message.type === "request-vote" && isBehind(message, fact.before),
        voterState: {
          term: node.term,
          votedFor: node.vote ? nameOf(node.vote) : undefined,
          hasNewerLog: "lastLogTerm" in message && isBehind(message, fact.before),
        },
        isCounted: false,
      });
    }

    const isWanted = fact.before.role === "candidate" && fact.before.term === term;
    if (message.type === "request-vote-reply" && message.granted && isWanted) {
      votes.push({
        at,
        voter: other,
        candidate: own,
        term,
        isPreVote: false,
        isGranted: true,
        isCounted: true,
      });
    }
  };
}

function isBehind(
  request: { lastLogIndex: number; lastLogTerm: number },
  { log }: RaftNode,
): boolean {
  if (request.lastLogTerm !== lastTerm(log)) return request.lastLogTerm < lastTerm(log);
  return request.lastLogIndex < lastIndex(log);
}

function changesIn({ data }: LogEntry): readonly NodeChange[] {
  return data.type === "change-members" ? data.change.changes : [];
}

/** Returns a listener that adds to `events` what the simulator's members do. */
export function eventCollector(events: TrueEvent[]): FactListener {
  let committed = 0;
  return (fact) => {
    if (fact.type !== "stepped") return;
    const {
      before,
      input,
      output: { node, messages },
    } = fact;

    const add = (type: TrueEvent["type"], host = fact.host): void => {
      const at = inMilliseconds(fact.at) - WARM_UP_MS;
      events.push({ type, at, member: nameOf(host), term: node.term });
    };
    if (node.term > before.term) add("entered term");
    if (node.role === "candidate" && node.term > before.term) add("stood");
    if (node.role === "pre-candidate" && before.role !== node.role) add("sounded out");
    if (node.role === "leader" && before.role !== "leader") add("won");
    if (node.role !== "leader" && before.role === "leader") add("stepped down");
    if (messages.some(({ type }) => type === "timeout-now")) add("handed over");
    const isSnapshot = "message" in input && input.message.type === "install-snapshot";
    if (isSnapshot && node.commitIndex > before.commitIndex) add("installed");
    if (before.role !== "leader") return;

    const entries = [
      ...entriesBetween(node.log, lastIndex(before.log) + 1, lastIndex(node.log)),
      ...entriesBetween(node.log, committed + 1, node.commitIndex),
    ];

    committed = Math.max(committed, node.commitIndex);
    for (const change of entries.flatMap(changesIn)) {
      add(change.type === "remove" ? "removed" : "added", change.node);
    }
  };
}
