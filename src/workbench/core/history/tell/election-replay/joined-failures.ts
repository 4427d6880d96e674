/**
 * Joins the failed rounds of an election into one beat, which names their terms and gives one reason.
 *
 * For example, terms 2 to 6 fail, and become "Nobody wins terms 2–6". Rounds in which nobody could
 * reach a majority end a beat, because what ends them is the next thing to tell.
 */
import { groupBy, plural } from "#viewer/core/base/index.ts";
import type { NameOfUuid } from "../../detect/incidents/index.ts";
import { type Beat, type Single, beatOf } from "./beats.ts";
import { type RoundReason, explainFailure } from "./failure-reasons.ts";
import type { Phase } from "./phases.ts";
import { PFSD_FOLLOWERS } from "./refusals.ts";
import type { ReplayStep, Spoiler } from "./replay.ts";
import { type WordingContext, briefNames, listNames, termText } from "./step-text.ts";

/** A round of voting that is not the winner's. */
export interface Round extends Partial<RoundReason> {
  readonly term: number | undefined;
  /** Its last step of the voting. */
  readonly last: Single;
  readonly candidates: readonly string[];
  /** It is still going on, or its term is the winner's or later. */
  readonly isOpen: boolean;
  /** Whether it is certain that nobody won it. */
  readonly isLost: boolean;
  /** The candidates that were refused by a voter with a more recent log. */
  readonly behind: readonly string[];
}

/** Judges a round by what is known at its end. `isOpen` says that the election is still in it. */
export function judgeRound(
  { campaign }: Phase,
  singles: readonly Single[],
  isOpen: boolean,
  context: WordingContext,
): Round | undefined {
  const { state } = context;
  const term = campaign?.term;
  // Leave out pre-votes, and campaigns for other terms that happened at the same time.
  const own = singles.filter(
    ({ draft }) => draft.campaign?.isPreVote === false && draft.campaign.term === term,
  );
  const campaigns = [...new Set(own.flatMap(({ draft }) => draft.campaign ?? []))];
  const last = singles.findLast(({ draft }) => draft.kind === "message" || draft.campaign);
  if (last === undefined) return undefined;

  return {
    term,
    last,
    candidates: campaigns.map(({ node }) => node),
    isOpen: isOpen || (term ?? 0) >= (state.records.win?.after?.raft?.term ?? Infinity),
    isLost: term !== undefined && state.isLost(term),
    behind: campaigns.filter((each) => state.ahead.has(each)).map(({ node }) => node),
    ...(term !== undefined && explainFailure(term, context)),
  };
}

/** Puts the beats of the rounds among the other `beats`, which are in order. */
export function withRounds(
  beats: readonly Beat[],
  rounds: readonly Round[],
  singles: readonly Single[],
  nameOf: NameOfUuid,
): readonly Beat[] {
  const all = [...beats];
  let run: Round[] = [];
  for (const [n, round] of rounds.entries()) {
    const next = rounds[n + 1];
    run.push(round);
    const endsShortage = round.withoutMajority && round.reason !== next?.reason;
    if (next && next.isOpen === round.isOpen && !endsShortage) continue;

    const words = round.isOpen ? describeOpen(round, nameOf) : describeRun(run, nameOf);
    const { last } = round;
    const place = all.findLastIndex(({ first }) => first <= last.index);
    const before = all[place];
    const first = singles.find(({ index }) => index > (before?.last ?? -1));
    const own = { ...words, kind: "role", changes: [], messages: [] } as const;
    run = [];

    if (first && first.index <= last.index) {
      all.splice(place + 1, 0, beatOf(first, last, own));
      continue;
    }

    // The round is only its request. That it deposed the leader, or that its candidate is back, says more.
    const isNews = before?.step.timedOut || all[place + 1]?.step.messages[0]?.isReply;
    if (before === undefined || isNews || round.isOpen) continue;
    if (before.first < last.index) {
      all.splice(place + 1, 0, beatOf(last, last, own));
    } else {
      all[place] = { ...before, step: { ...before.step, ...words } };
    }
  }

  return all;
}

function describeOpen({ candidates, term }: Round, nameOf: NameOfUuid): Partial<ReplayStep> {
  const are = plural(candidates.length, "is a candidate", "are candidates");
  return {
    label: `${briefNames(candidates, nameOf)} ${are}`,
    headline: `${listNames(candidates, nameOf)} ${are}${termText(" in", term)}.`,
    explanation: "No winner is seen yet.",
  };
}

export function describeRun(run: readonly Round[], nameOf: NameOfUuid): Partial<ReplayStep> {
  // It says "nobody wins" only if that is certain for every term from the first to the last: a term
  // that was skipped may have had a winner.
  const first = run[0]?.term ?? 0;
  const areAllLost = run.every(({ isLost, term }, n) => isLost && term === first + n);
  const which = nameRounds(run);
  const show = run.length > 1 && run[0]?.term !== undefined ? "show" : "shows";

  return {
    label: `${which}: ${areAllLost ? "nobody wins" : "no winner seen"}`,
    headline: areAllLost ? `Nobody wins ${which.toLowerCase()}.` : `${which} ${show} no winner.`,
    ...explainRun(run, nameOf),
  };
}

function nameRounds(run: readonly Round[]): string {
  const first = run[0]?.term;
  const last = run.at(-1)?.term;
  // Without terms, a step may hold several of the ballot table's rounds, so it doesn't count them.
  if (first === undefined || last === undefined) return "The voting";
  return run.length === 1 ? `Term ${first}` : `Terms ${first}–${last}`;
}

/**
 * Chooses one reason. That nobody could win matters most, then a member that kept standing with an
 * old log, pfsd's habit, and the commonest reason. If that holds for some rounds only, it says which.
 */
function explainRun(run: readonly Round[], nameOf: NameOfUuid): Partial<ReplayStep> {
  const last = run.at(-1);
  const byReason = groupBy(run, ({ reason }) => reason ?? "");
  const spoiler = byReason.size > 1 ? findSpoiler(run) : undefined;
  if (!last?.withoutMajority && spoiler) {
    const times = `at least ${spoiler.terms.length} times`;
    return { spoiler, explanation: `${nameOf(spoiler.node)}’s log was behind ${times}.` };
  }
  if (!last?.withoutMajority && byReason.has(PFSD_FOLLOWERS)) {
    return { explanation: PFSD_FOLLOWERS };
  }

  byReason.delete("");
  const [commonest = []] = [...byReason.values()].toSorted((a, b) => b.length - a.length);
  const { reason = "" } = (last?.withoutMajority ? last : commonest[0]) ?? {};
  const end = run.findLastIndex((round) => round.reason === reason) + 1;
  const begin = run.findLastIndex((round, n) => n < end && round.reason !== reason) + 1;
  const rounds = run.slice(begin, end);
  const isPart = reason !== "" && rounds.length < run.length;

  return {
    explanation: isPart ? `${nameRounds(rounds)}: ${reason}` : reason,
    withoutMajority: rounds.flatMap(({ withoutMajority = [] }) => withoutMajority),
  };
}

/**
 * Finds the *spoiler*: the member that was most often a candidate with a log that was behind, if
 * that happened more than once.
 */
function findSpoiler(run: readonly Round[]): Spoiler | undefined {
  const candidates = [...new Set(run.flatMap(({ behind }) => behind))].map((node) => ({
    node,
    terms: run.filter(({ behind }) => behind.includes(node)).flatMap(({ term }) => term ?? []),
  }));
  const [first] = candidates.toSorted((a, b) => b.terms.length - a.terms.length);
  return first !== undefined && first.terms.length > 1 ? first : undefined;
}
