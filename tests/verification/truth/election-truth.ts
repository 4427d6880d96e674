/** What the members really did in each term, and which sentences of a replay contradict it. */
import { entryOf } from "#viewer/core/base/index.ts";
import type {
  ElectionReplay,
  ReplayStep,
} from "#workbench/core/history/tell/election-replay/index.ts";
import type { Message } from "#viewer/core/protocol/index.ts";
import { lastIndex, lastTerm } from "#classroom/core/raft/index.ts";
import type { FactListener } from "#classroom/core/simulation/index.ts";

interface TermTruth {
  /** By voter: whom it chose, or nobody. */
  readonly votes: Map<string, string>;
  isWon: boolean;
  /** Only from the simulator: the candidates' last entries, and the most hosts that were down. */
  readonly candidateLogs: number[];
  newestLog: number;
  down?: number;
}

export class ElectionTruth {
  readonly #terms = new Map<number, TermTruth>();

  /** Reads the simulator's own state, and nothing that it reports. */
  readonly onFact: FactListener = (fact, { hosts }) => {
    if (fact.type !== "stepped") return;
    const { term, vote, role, log } = fact.output.node;

    const truth = this.#note(
      term,
      `node-${fact.host}`,
      vote ? `node-${vote}` : "",
      role === "leader",
    );

    const last = lastTerm(log) * 1e6 + lastIndex(log);
    if (role === "candidate") truth.candidateLogs.push(last);

    truth.newestLog = Math.max(
      truth.newestLog,
      ...hosts.map(({ raft }) => lastTerm(raft.log) * 1e6 + lastIndex(raft.log)),
    );

    truth.down = Math.max(
      truth.down ?? 0,
      hosts.filter(({ status }) => status !== "running").length,
    );
  };

  /** Reads `votedFor` in a real recording. A candidate may report its vote after its term. */
  onMessage(message: Message): void {
    if (message.type === "event") return;
    for (const { uuid, raft, state = "" } of message.type === "state"
      ? message.nodes
      : [message.node]) {
      if (raft?.term && (raft.votedFor || /follower|leader/.test(state))) {
        this.#note(raft.term, uuid, raft.votedFor ?? "", state.includes("leader"));
      }
    }
  }

  contradictions({ steps, folded }: ElectionReplay): readonly string[] {
    return [...steps, ...folded]
      .filter((step) => !this.#hasTrueVotes(step) || !this.#hasTrueReason(step))
      .map(({ headline, explanation }) => `untrue: ${headline} ${explanation}`);
  }

  #note(term: number, voter: string, vote: string, isLeader: boolean): TermTruth {
    const truth = this.#of(term);
    truth.votes.set(voter, truth.votes.get(voter) || vote || (isLeader ? voter : ""));
    truth.isWon ||= isLeader;
    return truth;
  }

  #of(term: number): TermTruth {
    return entryOf(this.#terms, term, () => ({
      votes: new Map(),
      isWon: false,
      candidateLogs: [],
      newestLog: 0,
    }));
  }

  /** A recording may lack a member's report, or have no `votedFor` at all. */
  #mayHaveVoted(term: number, voter: string, candidate: string): boolean {
    const { votes, down } = this.#of(term);
    const isKnown = down !== undefined || (votes.has(voter) && [...votes.values()].some(Boolean));
    return !isKnown || votes.get(voter) === candidate;
  }

  #hasTrueVotes({ tallies, explanation, messages, parts }: ReplayStep): boolean {
    const [, own] = (!parts && /already voted for itself in term (\d+)/.exec(explanation)) || [];
    return (
      messages.every(({ source }) => !own || this.#mayHaveVoted(Number(own), source, source)) &&
      tallies.every(
        ({ term, candidate, text }) =>
          !term || text.includes("pre-vote") || this.#mayHaveVoted(term, candidate, candidate),
      )
    );
  }

  #hasTrueReason({ headline, explanation }: ReplayStep): boolean {
    const [, first, last = first] = /^Nobody wins terms? (\d+)(?:–(\d+))?/.exec(headline) ?? [];
    for (let term = Number(first); term <= Number(last); term++) {
      if (this.#of(term).isWon) return false;
    }

    const [, term] = /terms? (\d+)/i.exec(`${explanation} ${headline}`) ?? [];
    const { votes, isWon, down, candidateLogs, newestLog } = this.#of(Number(term));
    if (/were split|did not get/.test(explanation) && isWon) return false;
    if (down === undefined) return true;

    if (/were split|Each candidate voted for itself/.test(explanation)) {
      return [...votes].filter(([voter, vote]) => voter === vote).length > 1;
    }

    if (explanation.includes("log was behind")) return Math.min(...candidateLogs) < newestLog;
    return Number(/(\d+) of \d+ voters \w+ down/.exec(explanation)?.[1] ?? 0) <= down;
  }
}
