/** Groups pre-votes and candidacies that log no term. Each shows that a member has no leader. */
import type { Reign, TimedFact } from "../log-history.ts";
import type { LogMember } from "../members/members.ts";

/** If nobody wins, the next election starts within this time. */
export const AGAIN_MS = 30_000;
/** A member that has just started, or missed some heartbeats, finds its leader within this time. */
const BRIEF_MS = 10_000;

/** Consecutive candidacies with no win in between. */
export interface Campaign {
  readonly at: number;
  lastAt: number;
  readonly candidates: Set<LogMember>;
  /** The first reign that begins after it. */
  readonly next: Reign | undefined;
  /** There were only pre-votes, and the candidate soon had a leader again. */
  isBrief: boolean;
}

export function campaignsIn(
  facts: readonly TimedFact[],
  leaders: readonly Reign[],
): readonly Campaign[] {
  const campaigns: Campaign[] = [];
  let open: Campaign | undefined;
  let place = 0;
  for (const { fact, owner, at } of facts) {
    if (fact.type === "follows" && fact.leader !== undefined && open?.candidates.has(owner)) {
      open.isBrief = at - open.at < BRIEF_MS && open.next?.from !== at;
      open = undefined;
    }
    if (fact.type !== "role") continue;
    const isPreVote = fact.role === "pre-candidate";
    if (!isPreVote && (fact.role !== "candidate" || fact.term !== undefined)) continue;
    while ((leaders[place]?.from ?? Infinity) < at) place += 1;
    const next = leaders[place];
    if (open === undefined || open.next !== next || at - open.lastAt > AGAIN_MS) {
      open = { at, lastAt: at, candidates: new Set(), next, isBrief: false };
      campaigns.push(open);
    }
    open.lastAt = at;
    open.candidates.add(owner);
  }
  return campaigns;
}
