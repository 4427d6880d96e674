/** Turns findings of any kind into problems, and sorts problems for an answer. */
import { causesFirst, kindRank } from "../stream/analysis/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import type { Setup } from "./finding.ts";
import { KINDS } from "./kinds.ts";
import { type ProblemFinding, wordProblem } from "./word-problem.ts";

export function problemOf(finding: ProblemFinding, setup: Setup): Problem {
  return wordProblem(finding, setup, KINDS[finding.kind]);
}

/** Sorts problems: first the ongoing ones, causes before effects, then the ended ones by time. */
export function inAnswerOrder(problems: readonly Problem[]): readonly Problem[] {
  const ongoing = problems.filter(({ until }) => until === undefined);
  const ended = problems.filter(({ until }) => until !== undefined);
  ended.sort((a, b) => a.from - b.from || kindRank(a) - kindRank(b));

  // If a member's failure was noticed only during a lack of majority, list it first, as the cause.
  for (const [index, cause] of ended.entries()) {
    const before = ended[index - 1];
    if (before?.kind !== "no-majority" || cause.from >= (before.until ?? 0)) continue;
    if (cause.beganUnseen && cause.effect === "no-vote") ended.splice(index - 1, 2, cause, before);
  }

  return [...causesFirst(ongoing), ...ended];
}
