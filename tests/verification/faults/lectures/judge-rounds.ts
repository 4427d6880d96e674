/** Holds what a folded step of an election says of its members against the true past. */
import type { ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";
import { type Hearing, momentsIn } from "./judge-claims.ts";
import { type TrueMoment, isLinked, reaches, reachesMajority } from "./true-past.ts";

export function* roundFaults(
  {
    inReachAgain = [],
    withoutMajority = [],
    spoiler,
    away,
  }: Pick<ReplayStep, "inReachAgain" | "withoutMajority" | "spoiler" | "away">,
  { truth, delayMs }: Pick<Hearing, "truth" | "delayMs">,
): Generator<string> {
  for (const { node, at } of inReachAgain) {
    const wasAway = momentsIn(truth, 0, at).some((moment) => isAway(moment, node));
    const isBack = momentsIn(truth, at - delayMs, at + delayMs).some((moment) =>
      moment.running.some((other) => other !== node && reaches(moment, node, other)),
    );
    if (!wasAway || !isBack) yield `${node} is not in reach again at ${(at / 1_000).toFixed(1)}`;
  }

  if (away !== undefined) {
    const { node, since, until } = away;
    const moments =
      since + delayMs < until - delayMs ? momentsIn(truth, since + delayMs, until - delayMs) : [];
    if (!moments.every((moment) => isAway(moment, node))) {
      yield `${node} was not away all that time`;
    }
  }

  for (const { node, at } of withoutMajority) {
    if (momentsIn(truth, at - delayMs, at + delayMs).every((each) => reachesMajority(each, node))) {
      yield `${node} could reach a majority at ${(at / 1_000).toFixed(1)}`;
    }
  }

  if (spoiler === undefined || truth.votes === undefined) return;
  // A voter that answers in another term has refused without comparing the logs.
  const refusals = truth.votes.filter(
    ({ candidate, isBehind, term, voterState }) =>
      candidate === spoiler.node && isBehind && (voterState?.term ?? term) === term,
  );
  for (const term of spoiler.terms) {
    if (!refusals.some((vote) => vote.term === term)) {
      yield `the log of ${spoiler.node} was not behind in term ${term}`;
    }
  }
}

function isAway(moment: TrueMoment, member: string): boolean {
  const { running, voters } = moment;
  return !running.includes(member) || voters.some((each) => !isLinked(moment, member, each));
}
