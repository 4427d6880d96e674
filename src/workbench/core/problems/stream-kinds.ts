/**
 * The kinds of problem that can be found in an exporter's stream. They are listed apart from
 * `KINDS`, so that the live page need not load the words of all the others.
 */
import type { Problem } from "#viewer/core/protocol/index.ts";
import type { KindOfProblem, Setup } from "./finding.ts";
import type { ProblemKind } from "./kinds.ts";
import { CANNOT_FORWARD } from "./kinds/cannot-forward.ts";
import { CHURN } from "./kinds/churn.ts";
import { NO_COMMIT } from "./kinds/no-commit.ts";
import { NO_MAJORITY } from "./kinds/no-majority.ts";
import { SPLIT_BRAIN } from "./kinds/split-brain.ts";
import { REPORTED_QUOTA } from "./kinds/reported-quota.ts";
import { BEHIND } from "./kinds/behind.ts";
import { UNREACHABLE } from "./kinds/unreachable.ts";
import { type ProblemFinding, wordProblem } from "./word-problem.ts";

const STREAM_KINDS = {
  "split-brain": SPLIT_BRAIN,
  unreachable: UNREACHABLE,
  "cannot-forward": CANNOT_FORWARD,
  behind: BEHIND,
  "no-majority": NO_MAJORITY,
  "no-commit": NO_COMMIT,
  quota: REPORTED_QUOTA,
  churn: CHURN,
} as const satisfies Partial<Record<ProblemKind, KindOfProblem>>;

export type StreamKind = keyof typeof STREAM_KINDS;

/** A problem that was found in a stream. Its kind must be in the table above, to have words. */
export interface StreamFinding<Kind extends StreamKind = StreamKind> extends ProblemFinding {
  readonly kind: Kind;
}

export function streamProblemOf(finding: StreamFinding, setup: Setup): Problem {
  return wordProblem(finding, setup, STREAM_KINDS[finding.kind]);
}
