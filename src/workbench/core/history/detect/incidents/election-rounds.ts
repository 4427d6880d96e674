/** Follows the candidates of an election, and counts its rounds. */
import { type Instant, entryOf } from "#viewer/core/base/index.ts";
import {
  type ClusterChange,
  isCandidate,
  isCutOff,
  isUnreachable,
} from "#viewer/core/cluster/index.ts";
import { type ClusterUpdate, uuidOfChange } from "./incident-detector.ts";

export interface Candidacy {
  readonly uuid: string;
  readonly at: Instant;
  /** The term that the node reported when it became a candidate. */
  readonly term?: number;
}

/** A term, and when its first candidate stood. Each term begins with an election. */
export interface ElectionTerm {
  readonly term: number;
  readonly at: Instant;
}

/**
 * `isFound`: the node stood already when it came into sight, so that round may be an older
 * election's.
 */
type SeenCandidacy = Candidacy & { readonly isFound: boolean };

/** The most candidacies that one incident lists. */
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
  /** Each is higher than the one before: a member that lags may repeat an old term. */
  readonly terms: ElectionTerm[] = [];
  /** By candidate, the requests to each voter. */
  readonly #requests = new Map<string, RequestsByVoter>();
  /** The current candidates. */
  readonly #open = new Set<string>();
  /** The candidates of the current round. */
  #round = new Set<string>();
  #rounds = 0;
  /** Who stood in which term, in the order of time. */
  readonly #stands = new Map<string, { readonly uuid: string; readonly term: number }>();
  #lastTerm = -Infinity;
  #wonTerm: number | undefined;
  #winner: string | undefined;
  readonly #since: number;
  readonly #ledTerm: number;

  /** A candidacy is left over from earlier if it began before `since`, or in `ledTerm` or before. */
  constructor(since: number, ledTerm: number) {
    this.#since = since;
    this.#ledTerm = ledTerm;
  }

  /** The number of rounds. It is a lower bound, since rounds can't always be told apart. */
  get count(): number {
    const terms = Math.max(1, (this.#wonTerm ?? Infinity) - this.#ledTerm);
    if (this.#lastTerm === -Infinity) return Math.min(this.#rounds, terms);

    // Where terms are known, a round begins when somebody stands in a higher one than all before.
    // A node that comes back with a high term skips those in between.
    const won = this.#wonTerm ?? this.#lastTerm;
    let rounds = 1;
    let newest = -Infinity;
    for (const { uuid, term } of this.#stands.values()) {
      // A member that is cut off may reach the winner's term long before the others do.
      const isRival = term === won && uuid !== (this.#winner ?? uuid);
      if (term <= newest || term > won || isRival) continue;
      newest = term;
      if (term < won) rounds += 1;
    }

    return rounds;
  }

  /** The newest term in which a candidate was seen. */
  get lastTerm(): number {
    return this.#lastTerm;
  }

  /** Notes that a node was reported as candidate. `term` is the last term that it reported. */
  becomeCandidate({ isFound, ...candidacy }: SeenCandidacy, term: number | undefined): void {
    if (candidacy.at < this.#since || (term ?? Infinity) <= this.#ledTerm) return;
    if (!this.#open.has(candidacy.uuid)) this.#begin(candidacy);
    if (term === undefined) return;

    const { uuid, at } = candidacy;
    if (!isFound && term > this.#lastTerm && this.terms.length < CANDIDACIES_LIMIT) {
      this.terms.push({ term, at });
    }

    // With no leader's term to compare, one that keeps its term may only be sounding the others out.
    const isRound = !isFound && (this.#ledTerm > 0 || candidacy.term !== undefined);
    if (isRound && this.#stands.size < CANDIDACIES_LIMIT) {
      this.#stands.set(`${term} ${uuid}`, { uuid, term });
    }

    this.#lastTerm = Math.max(this.#lastTerm, term);
  }

  /** Notes a vote request. Even a lost one shows a candidacy, but no reply is expected to it. */
  requestVote(uuid: string, target: string, at: Instant, arrives: boolean): void {
    const answeredAt = this.#requests.get(uuid)?.get(target)?.answeredAt ?? Infinity;
    if (!this.#open.has(uuid) || at >= answeredAt) this.#begin({ uuid, at });
    if (!arrives) return;

    const byVoter = this.#requests.get(uuid);
    const requests = byVoter?.get(target);
    if (requests) {
      requests.sent += 1;
    } else {
      byVoter?.set(target, { old: 0, sent: 1, answered: 0, answeredAt: undefined });
    }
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

  /** Notes the win. Nodes that are still cut off had no part in it, so their candidacies go. */
  win(winner: string, { nodes }: ClusterUpdate["members"]): void {
    // A leader that comes back in its old term has won none of these rounds.
    if (nodes.get(winner)?.raft?.term === this.#ledTerm) return;
    const hadPart = (uuid: string): boolean => {
      const node = nodes.get(uuid);
      return node === undefined || !isCutOff(node);
    };
    this.candidacies = this.candidacies.filter(({ uuid }) => hadPart(uuid));
    for (const [key, { uuid }] of this.#stands) if (!hadPart(uuid)) this.#stands.delete(key);
    this.#wonTerm = nodes.get(winner)?.raft?.term;
    this.#winner = winner;
  }

  stopCandidacy(uuid: string): void {
    this.#open.delete(uuid);
  }

  #begin(candidacy: Candidacy): void {
    const { uuid } = candidacy;
    this.#open.add(uuid);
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
export type Candidates = Map<string, Omit<SeenCandidacy, "uuid">>;

export function followCandidates(
  { at, changes, members, origin }: ClusterUpdate,
  candidates: Candidates,
  rounds: ElectionRounds | undefined,
): void {
  for (const change of changes) {
    const uuid = uuidOfChange(change);
    const { after } = change;
    if (after === undefined || !isCandidate(after) || after.isInactive || after.isStale) {
      candidates.delete(uuid);
      rounds?.stopCandidacy(uuid);
    } else if (!candidates.has(uuid) || newTermOf(change) !== undefined) {
      // Keep only a node's latest candidacy: no earlier one can belong to the next election.
      const term = newTermOf(change);
      const { before } = change;
      // In merged local views, a role without a term was only another member's word.
      const wasHearsay = origin?.witnesses !== undefined && before?.raft === undefined;
      const isFound = before === undefined || wasHearsay || before.isStale || isUnreachable(before);
      candidates.set(uuid, { at, isFound, ...(term !== undefined && { term }) });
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
