/**
 * Tells a retry from a new election, for vote requests that carry no term. A retry keeps the votes
 * so far, and a new election counts from the start.
 *
 * If the candidate reports its term, that decides. Otherwise the voters do: a retry goes to those
 * that haven't answered, and a new election to all.
 */
import { firstIndexWhere, groupBy } from "#viewer/core/base/index.ts";
import { LATE_REPORT_MS } from "#viewer/core/protocol/index.ts";
import type { ChangeRecord, MessageRecord, TimedRecord } from "./read-election.ts";

export class RepeatedRequests {
  readonly #changes: ReadonlyMap<string, readonly ChangeRecord[]>;
  readonly #requests: ReadonlyMap<string, readonly MessageRecord[]>;

  constructor(changes: readonly ChangeRecord[], requests: readonly MessageRecord[]) {
    this.#changes = groupBy(changes, ({ node }) => node);
    this.#requests = groupBy(requests, ({ source }) => source);
  }

  /** `voters` are those that the sender's campaign has asked, in order, and `term` is its term. */
  beginsElection(
    request: MessageRecord,
    voters: readonly string[],
    term: number | undefined,
  ): boolean {
    if (term !== undefined && !this.#mayHaveLeft(term, request)) return false;
    // A candidate that waits for each answer takes long to ask all, but keeps to its order.
    const until = request.target === voters[0] ? Infinity : request.at + LATE_REPORT_MS;
    const own = this.#requests.get(request.source) ?? [];
    const start = indexFrom(own, request);
    const asked = new Set<string>();
    for (let index = start; index < own.length; index += 1) {
      const next = own[index];
      if (next === undefined || next.at > until || asked.has(next.target)) break;
      asked.add(next.target);
    }

    return voters.every((voter) => asked.has(voter) || this.#isGone(voter, request));
  }

  /** Whether the sender's next term was reported just after this request, or not at all. */
  #mayHaveLeft(term: number, request: MessageRecord): boolean {
    const own = this.#changes.get(request.source) ?? [];
    const next = own[indexFrom(own, request)];
    const nextTerm = next?.after?.raft?.term ?? term;
    if (next === undefined || nextTerm <= term) return false;
    const isNextCandidacy = next.after?.role === "candidate" && nextTerm === term + 1;
    return !isNextCandidacy || next.at - request.at < LATE_REPORT_MS;
  }

  /** Whether the voter was down or removed, so that even a new election may pass it over. */
  #isGone(voter: string, request: MessageRecord): boolean {
    const own = this.#changes.get(voter) ?? [];
    const last = own[indexFrom(own, request) - 1];
    return last !== undefined && (last.after?.isInactive ?? true);
  }
}

/** The index of the first of `all` that is not older than the given record. */
function indexFrom(all: readonly TimedRecord[], { record }: TimedRecord): number {
  return firstIndexWhere(0, all.length, (index) => (all[index]?.record ?? 0) >= record);
}
