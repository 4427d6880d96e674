/**
 * Counts candidacies and rounds of elections while there is no leader. A candidate repeats a vote
 * request only until it is answered. If it asks again after the answer, it must have started
 * another election. A node that is reported as candidate counts even if nobody saw its requests.
 */
import type { Instant } from "../../base/index.ts";

export interface Candidacy {
  readonly uuid: string;
  readonly at: Instant;
  /** The term that the node reported when it became a candidate. */
  readonly term?: number;
}

/** The most candidacies in one incident; later ones only count. */
export const CANDIDACIES_LIMIT = 1_000;

/** A candidate's vote requests to one voter. */
interface VoteRequests {
  /** Requests of earlier rounds that may still be answered. */
  old: number;
  /** Requests of this round that arrived, and the replies to them. */
  sent: number;
  answered: number;
  /** The first answer that can't belong to an earlier round. */
  answeredAt: Instant | undefined;
}

type RequestsByVoter = Map<string, VoteRequests>;

export class ElectionRounds {
  readonly candidacies: Candidacy[] = [];
  /** By candidate, the requests to each voter. */
  readonly #requests = new Map<string, RequestsByVoter>();
  /** The current candidates. */
  readonly #open = new Set<string>();
  /** The candidates of the current round. */
  #round = new Set<string>();
  #rounds = 0;
  #firstTerm = Infinity;
  #lastTerm = -Infinity;

  /** Never too high. Too low if rounds can't be distinguished. */
  get count(): number {
    return Math.max(this.#rounds, this.#lastTerm - this.#firstTerm + 1);
  }

  /** The newest term in which a candidate was seen. */
  get lastTerm(): number {
    return this.#lastTerm;
  }

  /** The node was reported as candidate; `term`: the last one that it reported. */
  becomeCandidate(candidacy: Candidacy, term: number | undefined): void {
    if (!this.#open.has(candidacy.uuid)) this.#begin(candidacy);
    if (term === undefined) return;
    this.#firstTerm = Math.min(this.#firstTerm, term);
    this.#lastTerm = Math.max(this.#lastTerm, term);
  }

  /** A request counts as a candidacy even if it is lost; then it is never answered. */
  requestVote(uuid: string, target: string, at: Instant, arrives: boolean): void {
    const answeredAt = this.#requests.get(uuid)?.get(target)?.answeredAt ?? Infinity;
    if (!this.#open.has(uuid) || at >= answeredAt) this.#begin({ uuid, at });
    if (!arrives) return;
    const byVoter = this.#requests.get(uuid);
    const requests = byVoter?.get(target);
    if (requests) requests.sent += 1;
    else byVoter?.set(target, { old: 0, sent: 1, answered: 0, answeredAt: undefined });
  }

  /** The reply of the voter `uuid` reaches the candidate `target` at this instant. */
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

  stopCandidacy(uuid: string): void {
    this.#open.delete(uuid);
  }

  #begin(candidacy: Candidacy): void {
    const { uuid } = candidacy;
    this.#open.add(uuid);
    const byVoter = this.#requests.get(uuid) ?? new Map<string, VoteRequests>();
    this.#requests.set(uuid, byVoter);
    for (const requests of byVoter.values()) {
      requests.old += Math.max(0, requests.sent - requests.answered);
      requests.sent = requests.answered = 0;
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
