/** Gives each finding its test, and each test that failed the finding to look at first. */
import type { TestResult } from "../history/rules/index.ts";
import type { CheckResult } from "./findings.ts";

export interface CheckedTest extends Readonly<TestResult> {
  /** Of a test that failed: the finding that most likely says why. */
  readonly cause?: CheckResult;
}

/** Notes that may cost safety. The others tell less than where progress stopped. */
const GRAVE: ReadonlySet<string> = new Set([
  "unelected-leader",
  "stale-vote",
  "lost-entry",
  "early-commit",
  "old-term-commit",
  "old-term-accepted",
  "forgotten-term",
  "applied-out-of-order",
]);
const LATE: readonly string[] = ["stuck-commit", "failed-elections", "stalled"];

/** `findings`: sorted by time. */
export function withTests(
  findings: readonly CheckResult[],
  results: readonly TestResult[],
): { readonly findings: readonly CheckResult[]; readonly tests: readonly CheckedTest[] } {
  const own = results.map((): CheckResult[] => []);
  const named = findings.map((finding) => {
    const index = results.findLastIndex(({ from }) => from <= finding.at);
    const test = results[index]?.name ?? "";
    const placed = test === "" ? finding : { ...finding, test };
    own[index]?.push(placed);
    return placed;
  });
  const tests = results.flatMap((result, index) => {
    const cause = result.passed === true ? undefined : causeIn(own[index] ?? [], result);
    const isTest = result.name !== "" || result.passed !== undefined;
    return isTest ? [{ ...result, ...(cause && { cause }) }] : [];
  });
  return { findings: named, tests };
}

function causeIn(
  findings: readonly CheckResult[],
  { isBlocked }: TestResult,
): CheckResult | undefined {
  // No broken rule keeps a node from answering.
  if (isBlocked === true) return findings.find(({ kind }) => kind === "stalled");
  const first = findings.find(({ level, kind }) => level === "wrong" || GRAVE.has(kind));
  // If the test went on until another rule was broken, it did not mind the order.
  const isOrder = ({ kind }: CheckResult): boolean => kind === "applied-out-of-order";
  const other = findings.find((each) => each.level === "wrong" && !isOrder(each));
  const grave = first !== undefined && isOrder(first) ? (other ?? first) : first;
  const [late] = LATE.flatMap((each) => findings.filter(({ kind }) => kind === each));
  // The note on the same elections also says why they fail.
  return grave?.kind === "endless-elections" ? (late ?? grave) : (grave ?? late);
}
