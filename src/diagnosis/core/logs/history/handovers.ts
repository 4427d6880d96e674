/** Finds the handover that is the last thing known of a Raft group's leadership. */
import type { LogMembers, TimedFact } from "../place/members/members.ts";
import { CLOCK_ERROR_MS, NOTICED_MS, NOTICE_MS, SETTLE_MS } from "../read/times.ts";

export interface Handover {
  readonly from: string;
  /** The chosen successor, if a line names it. */
  readonly to: string | undefined;
  readonly at: number;
  /** The leader has stepped down, or its successor has been told to start an election. */
  readonly isDone: boolean;
  /** The only line about it may also mean something else. */
  readonly isLikely: boolean;
}

/** Follows one group's facts, which must be sorted by time. */
export class HandoverTracker {
  #open: Handover | undefined;
  #leader: string | undefined;
  /** When a member last asked for votes since the handover. */
  #stoodAt = -Infinity;

  add({ fact, owner: { name }, at }: TimedFact, named: LogMembers["named"]): void {
    const open = this.#open;
    if (fact.role === "leader" || (fact.type === "follows" && fact.leader !== undefined)) {
      this.#leader = fact.leader === undefined ? name : named(fact.leader).name;
      this.#open = undefined;
    } else if (fact.type === "transfer") {
      const to = fact.to && named(fact.to).name;
      this.#begin({ from: name, to, at, isDone: false, isLikely: fact.isLikely === true });
    } else if (fact.type === "was-handed") {
      this.#begin({ from: named(fact.other).name, to: name, at, isDone: true, isLikely: false });
    } else if (fact.type === "transferred") {
      // An application may report its success after the successor has won.
      if ((this.#leader ?? name) !== name) return;
      this.#begin({ from: name, to: undefined, at, isDone: true, isLikely: false });
    } else if (open === undefined) {
      return;
    } else if (fact.lost !== undefined && named(fact.lost).name !== open.from) {
      this.#open = undefined;
    } else if (fact.type === "role" && name === open.from && !open.isDone) {
      // A leader that steps down later had given up its attempt, as it does after an election timeout.
      this.#open = at - open.at <= CLOCK_ERROR_MS ? { ...open, isDone: true } : undefined;
    } else if (fact.type === "role" && fact.role !== "follower") {
      // Candidates retry at once, so a pause hides a leader.
      if (at - Math.max(open.at, this.#stoodAt) > NOTICED_MS) this.#open = undefined;
      this.#stoodAt = at;
    }
  }

  /** The handover that no known leader has followed by `end`. An attempt lapses after a while. */
  openAt(end: number): Handover | undefined {
    const open = this.#open;
    return open && (open.isDone || end - open.at <= NOTICE_MS) ? open : undefined;
  }

  /** Several lines may tell of one handover. */
  #begin(next: Handover): void {
    const open = this.#open;
    const isSame = open?.from === next.from && next.at - open.at <= SETTLE_MS;
    this.#open = isSame
      ? { ...next, at: open.at, to: next.to ?? open.to, isDone: next.isDone || open.isDone }
      : next;
  }
}

/** The open handover at the end of one group's facts. */
export function openHandoverIn(
  facts: readonly TimedFact[],
  named: LogMembers["named"],
  end: number,
): Handover | undefined {
  // Only the facts since the last win matter.
  const won = facts.findLastIndex(({ fact }) => fact.role === "leader");
  const tracker = new HandoverTracker();
  for (const timed of facts.slice(Math.max(0, won))) tracker.add(timed, named);
  return tracker.openAt(end);
}
