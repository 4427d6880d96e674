/** Matches a leader's new entry with the write request that caused it, if only one request fits. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { RequestFact } from "../../../stream/journal/index.ts";
import type { MemberMoment } from "../../../stream/replicated-log/index.ts";
import { POLL_DELAY_MS } from "./rebuild-logs.ts";

interface Request {
  readonly fact: RequestFact;
  readonly moment: MemberMoment;
  isOpen: boolean;
  overlaps: boolean;
}

const REQUESTS_LIMIT = 64;

export class WriteRequests {
  readonly #recent: Request[] = [];

  add(fact: RequestFact, moment: MemberMoment): void {
    const open = this.#openAt(fact.leader, fact.at);
    for (const other of open) other.overlaps = true;
    const request = { fact, moment, isOpen: true, overlaps: open.length > 0 };
    this.#recent.push(request);
    if (this.#recent.length > REQUESTS_LIMIT) this.#recent.shift();
  }

  /**
   * Closes the oldest open requests, because the leader has appended `count` entries. Returns the
   * request if there is exactly one entry, and one request from another member that can explain it.
   */
  take(leader: string, count: number, at: Instant): MemberMoment | undefined {
    const taken = this.#openAt(leader, at).slice(0, count);
    for (const request of taken) request.isOpen = false;
    const [first] = taken;
    return count === 1 && first?.overlaps === false && first.fact.member !== leader
      ? first.moment
      : undefined;
  }

  withId(entryId: number): MemberMoment | undefined {
    return this.#recent.find(({ fact }) => fact.entryId === entryId)?.moment;
  }

  #openAt(leader: string, at: Instant): readonly Request[] {
    return this.#recent.filter(
      ({ fact, isOpen }) =>
        isOpen && fact.leader === leader && at - fact.at < fact.latencyMs + POLL_DELAY_MS,
    );
  }
}
