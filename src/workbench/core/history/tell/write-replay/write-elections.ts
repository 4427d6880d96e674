/** Puts the elections that decide an entry's fate between the steps of its write. */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import type { WriteFacts } from "../../../stream/replicated-log/index.ts";
import { latest } from "../slide/index.ts";
import { type WriteDraft, copiesOf, initialCopies } from "./write-steps.ts";

export interface WonElection {
  readonly winner: string;
  readonly term: number;
  readonly at: Instant;
}

/**
 * Adds the election of each leader under which something happens to the uncommitted entry, and that
 * of its rival's author. An entry whose fate is open also gets the newest election.
 */
export function withElections(
  drafts: readonly WriteDraft[],
  facts: WriteFacts,
  elections: readonly WonElection[],
): readonly WriteDraft[] {
  if (drafts.some(({ isCounted }) => isCounted)) return drafts;
  let untold = elections.flatMap((election) => draftElection(election, facts));
  const steps: WriteDraft[] = [];
  for (const draft of drafts) {
    const { phase, moment } = draft;
    // A report may show a winner together with its copy, which it must have had before.
    const limit = phase === "stored" ? moment.order - 1 : moment.order;
    const isOpen = phase === "open" && !facts.lost;
    const due = untold.filter((each) => isOpen || each.moment.order <= limit);
    const last = due.at(-1);
    untold = phase === "committed" ? [] : untold.filter((each) => !due.includes(each));
    steps.push(...due.filter((each) => each === last || each.wonTerm === facts.lost?.to.term));
    steps.push({ ...draft, moment: latest(moment, last?.moment) });
  }

  return steps;
}

/**
 * Places an election at its winner's first message. It gets no step if that came before the entry,
 * or after what the election led to.
 */
function draftElection({ winner, term, at }: WonElection, facts: WriteFacts): WriteDraft | [] {
  const { leaders, appended, stored, lost, overwritten } = facts;
  const seen = leaders.get(term);
  const start = appended ?? initialCopies(facts).at(-1) ?? stored[0];
  if (seen?.member !== winner || start === undefined || seen.order < start.order) return [];

  const isOfRival = term === lost?.to.term;
  const effects = [
    ...overwritten.filter(({ by }) => by?.term === term),
    ...(isOfRival ? [lost] : []),
  ];
  if (effects.some(({ order }) => order < seen.order)) return [];

  // A leader that shows together with the entry matters only if it is why the entry is lost.
  if (seen.at === start.at && !isOfRival) return [];
  const delay = Math.max(0, seen.at - at);
  const moment = { ...seen, at: instant(seen.at - delay), ts: seen.ts && seen.ts - delay };
  const firstCopy = copiesOf(facts)[0];
  const isUnnumbered = !isOfRival || seen.order < (firstCopy?.order ?? 0);

  return { phase: "elected", moment, acts: [moment], wonTerm: term, isUnnumbered };
}
