/** Follows the candidates of an election, and counts its rounds. */
import { type Instant, entryOf } from "../../base/index.ts";
import { type ClusterChange, isCandidate, isCutOff } from "../../stream/cluster/index.ts";
import { type ClusterUpdate, uuidOfChange } from "./incident-detector.ts";

export interface Candidacy {
  readonly uuid: string;
  readonly at: Instant;
  /** The term that the node reported when it became a candidate. */
  readonly term?: number;
}

/** The most candidacies that one incident lists. Later ones still count towards its rounds. */
const CANDIDACIES_LIMIT = 1_000;

/** A candidate's vote requests to one voter. */
interface VoteRequests {
  /** Requests of earlier rounds that may still be answered. */
  old: number;
  /** Requests of this round that arrived, and the replies to them. */
  sent: number;
  answered: number;
  /** When the first reply arrived that can't belong to an earlier round. */
  answeredAt: Instant | undefined;
}

type RequestsByVoter = Map<string, VoteRequests>;

/**
 * Counts candidacies and rounds of elections while there is no leader. A candidate repeats a vote
 * request only until it is answered. If it asks again after the answer, it must have started
 * another election. A node that is reported as candidate counts even if nobody saw its requests.
 */
export class ElectionRounds {
  candidacies: Candidacy[] = [];
  /** By candidate, the requests to each voter. */
  readonly #requests = new Map<string, RequestsByVoter>();
  /** The current candidates. */
  readonly #open = new Set<string>();
  /** The candidates of the current round. */
  #round = new Set<string>();
  /** How often each node has been a candidate. */
  readonly #attempts = new Map<string, number>();
  #rounds = 0;
  #firstTerm = Infinity;
  #lastTerm = -Infinity;

  /** The number of rounds. It is a lower bound, since rounds can't always be told apart. */
  get count(): number {
    if (this.#firstTerm === Infinity) return this.#rounds;
    // Count by terms where they are known. Nodes may campaign in one term at different times, so
    // counting by their order could count that term twice.
    return Math.max(this.#lastTerm - this.#firstTerm + 1, ...this.#attempts.values());
  }

  /** The newest term in which a candidate was seen. */
  get lastTerm(): number {
    return this.#lastTerm;
  }

  /** Notes that a node was reported as candidate. `term` is the last term that it reported. */
  becomeCandidate(candidacy: Candidacy, term: number | undefined): void {
    if (!this.#open.has(candidacy.uuid)) this.#begin(candidacy);
    if (term === undefined) return;
    // Count from the first candidate's term, since lower terms began before this election.
    if (this.#firstTerm === Infinity) this.#firstTerm = term;
    this.#lastTerm = Math.max(this.#lastTerm, term);
  }

  /** Notes a vote request. Even a lost one shows a candidacy, but no reply is expected to it. */
  requestVote(uuid: string, target: string, at: Instant, arrives: boolean): void {
    const answeredAt = this.#requests.get(uuid)?.get(target)?.answeredAt ?? Infinity;
    if (!this.#open.has(uuid) || at >= answeredAt) this.#begin({ uuid, at });
    if (!arrives) return;
    const byVoter = this.#requests.get(uuid);
    const requests = byVoter?.get(target);
    if (requests) requests.sent += 1;
    else byVoter?.set(target, { old: 0, sent: 1, answered: 0, answeredAt: undefined });
  }

  /** Notes that the reply of the voter `uuid` reaches the candidate `target` at `at`. */
  receiveVote(uuid: string, target: string, at: Instant): void {
    const requests = this.#requests.get(target)?.get(uuid);
    if (requests === undefined) return;
    if (requests.old > 0) {
      requests.old -= 1;
    } else if (requests.sent > 0) {
      requests.answered += 1;
      requests.answeredAt ??= at;
    }
  }

  /** Drops the candidacies of nodes that are still cut off: they had no part in the election. */
  dropCutOff({ nodes }: ClusterUpdate["members"]): void {
    this.candidacies = this.candidacies.filter(({ uuid }) => {
      const node = nodes.get(uuid);
      return node === undefined || !isCutOff(node);
    });
  }

  stopCandidacy(uuid: string): void {
    this.#open.delete(uuid);
  }

  #begin(candidacy: Candidacy): void {
    const { uuid } = candidacy;
    this.#open.add(uuid);
    this.#attempts.set(uuid, (this.#attempts.get(uuid) ?? 0) + 1);
    const byVoter = entryOf(this.#requests, uuid, () => new Map<string, VoteRequests>());
    for (const requests of byVoter.values()) {
      requests.old += Math.max(0, requests.sent - requests.answered);
      requests.sent = 0;
      requests.answered = 0;
      requests.answeredAt = undefined;
    }
    if (this.#round.has(uuid) || this.#rounds === 0) {
      this.#rounds += 1;
      this.#round = new Set();
    }
    this.#round.add(uuid);
    if (this.candidacies.length < CANDIDACIES_LIMIT) this.candidacies.push(candidacy);
  }
}

/** Since when each node has been a candidate. That may be before the leader was lost. */
export type Candidates = Map<string, Omit<Candidacy, "uuid">>;

export function followCandidates(
  { at, changes, members }: ClusterUpdate,
  candidates: Candidates,
  rounds: ElectionRounds | undefined,
): void {
  for (const change of changes) {
    const uuid = uuidOfChange(change);
    const { after } = change;
    if (after === undefined || !isCandidate(after) || after.isInactive || after.isStale) {
      candidates.delete(uuid);
      rounds?.stopCandidacy(uuid);
    } else if (!candidates.has(uuid) || (rounds === undefined && newTermOf(change) !== undefined)) {
      // While there is a leader, keep only a node's latest candidacy: no earlier one can belong to
      // the next election.
      const term = newTermOf(change);
      candidates.set(uuid, { at, ...(term !== undefined && { term }) });
    }
  }
  if (rounds === undefined) return;
  for (const [uuid, candidacy] of candidates) {
    const { role, raft } = members.get(uuid) ?? {};
    // Pass no term for a pre-candidate: it still has the old leader's term, which is no new round.
    rounds.becomeCandidate({ uuid, ...candidacy }, role === "candidate" ? raft?.term : undefined);
  }
}

/** Returns the node's term if this change altered it. An unchanged term may be out of date. */
function newTermOf({ before, after }: ClusterChange): number | undefined {
  const term = after?.raft?.term;
  return term === before?.raft?.term ? undefined : term;
}
