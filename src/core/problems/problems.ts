/** Makes problems of findings of any kind, and puts them in the order of an answer. */
import { causesFirst, kindRank } from "../stream/analysis/index.ts";
import type { Problem } from "../stream/protocol/index.ts";
import type { Setup } from "./finding.ts";
import { KINDS } from "./kinds.ts";
import { type ProblemFinding, wordProblem } from "./word-problem.ts";

export function problemOf(finding: ProblemFinding, setup: Setup): Problem {
  return wordProblem(finding, setup, KINDS[finding.kind]);
}

/** Those that last come first, causes before their effects; then those that ended, by time. */
export function inAnswerOrder(problems: readonly Problem[]): readonly Problem[] {
  const lasting = problems.filter(({ until }) => until === undefined);
  const ended = problems.filter(({ until }) => until !== undefined);
  ended.sort((a, b) => a.from - b.from || kindRank(a) - kindRank(b));
  // A cause that was noticed late still comes before its effect.
  for (const [index, cause] of ended.entries()) {
    const before = ended[index - 1];
    if (before?.kind !== "no-majority" || cause.from >= (before.until ?? 0)) continue;
    if (cause.beganUnseen && cause.effect === "no-vote") ended.splice(index - 1, 2, cause, before);
  }
  return [...causesFirst(lasting), ...ended];
}
