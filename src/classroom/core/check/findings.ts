/** The report of a check: its findings, and the tests that they belong to. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { MessageEvidence, RuleKind } from "#workbench/core/history/detect/violation.ts";
import type { CheckedRule, TestResult } from "../rules/index.ts";

type CheckResultKind =
  | RuleKind
  | "role-out-of-turn"
  | "raft-rule"
  | "no-leader"
  | "gap"
  | "refusal"
  | "field"
  | "unreadable";

export interface CheckResult {
  /** `wrong`: should never happen. `noted`: unusual, but may be right. */
  readonly level: "wrong" | "noted";
  readonly kind: CheckResultKind;
  /** The time since the stream's first frame. */
  readonly at: Instant;
  readonly sentence: string;
  /** The uuids of the nodes concerned. */
  readonly nodes: readonly string[];
  /** The section of the Raft paper, if the rule is from there. */
  readonly section?: string;
  readonly title?: string;
  /** What to look for in the program. */
  readonly advice?: string;
  /** The messages that prove the finding. */
  readonly proof?: readonly MessageEvidence[];
  /** The name of the test that the finding belongs to. */
  readonly test?: string;
}

export interface CheckResults {
  readonly list: readonly CheckResult[];
  /** How many findings there are of each level, including those beyond `LISTED_LIMIT`. */
  readonly wrong: number;
  readonly noted: number;
  readonly add: (finding: CheckResult) => void;
  /** Removes all findings about the Raft paper's rules, so that they can be checked again. */
  readonly withdrawRules: () => void;
}

/** At most this many findings of one kind are listed. */
export const LISTED_LIMIT = 100;

export function createCheckResults(): CheckResults {
  let list: CheckResult[] = [];
  const listed = new Map<CheckResultKind, number>();
  let ofRules = { wrong: 0, noted: 0 };
  const others = { wrong: 0, noted: 0 };

  return {
    get list() {
      return list;
    },
    get wrong() {
      return ofRules.wrong + others.wrong;
    },
    get noted() {
      return ofRules.noted + others.noted;
    },
    add(finding) {
      (finding.section === undefined ? others : ofRules)[finding.level] += 1;
      const before = listed.get(finding.kind) ?? 0;
      listed.set(finding.kind, before + 1);
      if (before < LISTED_LIMIT) list.push(finding);
    },
    withdrawRules() {
      ofRules = { wrong: 0, noted: 0 };
      list = list.filter(({ section }) => section === undefined);
      listed.clear();
      for (const { kind } of list) listed.set(kind, (listed.get(kind) ?? 0) + 1);
    },
  };
}

/** The result of checking a stream. */
export interface CheckReport {
  readonly frames: number;
  readonly messages: number;
  readonly refusals: number;
  /** How many members are known at the end. */
  readonly nodes: number;
  /** The members' names by uuid, including members that have left. */
  readonly names: ReadonlyMap<string, string>;
  /** How often a node became leader. */
  readonly leaders: number;
  /** The time from the first frame to the end of the stream. */
  readonly lastAt: Instant;
  readonly wrong: number;
  readonly noted: number;
  /** Sorted by time, with at most `LISTED_LIMIT` findings of each kind. */
  readonly findings: readonly CheckResult[];
  /** The rules of Raft, and whether the messages allowed each to be checked. */
  readonly rules: readonly CheckedRule[];
  /** The kinds of message that were not understood. */
  readonly notUnderstood: readonly string[];
  /** The stream comes from somebody's own Raft, and not from a system that is being monitored. */
  readonly isOwnRaft: boolean;
  /** The stream comes from an exporter, whose author can add fields to it. */
  readonly isExporter: boolean;
  /** The findings count entries from 1, but the program does not. */
  readonly isRenumbered?: true;
  /** The program's replies carry the term that the node had before the request. */
  readonly hasLaggingTerms?: true;
  readonly tests: readonly CheckedTest[];
  /** What was skipped or converted when the file was read. */
  readonly notes?: readonly string[];
}

/** A test's result, with the finding to look at first if it failed. */
export interface CheckedTest extends Readonly<TestResult> {
  /** The finding that most likely explains why the test failed. */
  readonly cause?: CheckResult;
}

/** The kinds that may break safety. Even as notes, they explain a failure better than a stall. */
const SAFETY_KINDS: ReadonlySet<string> = new Set([
  "unelected-leader",
  "too-few-votes",
  "stale-vote",
  "lost-entry",
  "early-commit",
  "old-term-commit",
  "old-term-accepted",
  "forgotten-term",
  "applied-out-of-order",
]);
const STALL_KINDS: readonly string[] = ["stuck-commit", "failed-elections", "stalled"];

/**
 * Gives each finding its test, and each failed test its likely cause. `findings` must be sorted by
 * time.
 */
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
  // If a node stopped answering, the stall is the cause: no broken rule explains that.
  if (isBlocked === true) return findings.find(({ kind }) => kind === "stalled");
  const first = findings.find(({ level, kind }) => level === "wrong" || SAFETY_KINDS.has(kind));

  // Prefer any other error to "applied-out-of-order", since the test evidently went on after it.
  const isOrder = ({ kind }: CheckResult): boolean => kind === "applied-out-of-order";
  const other = findings.find((each) => each.level === "wrong" && !isOrder(each));
  const grave = first !== undefined && isOrder(first) ? (other ?? first) : first;
  const [late] = STALL_KINDS.flatMap((each) => findings.filter(({ kind }) => kind === each));

  // Prefer a note on the stall to "endless-elections", because it also says why they fail.
  return grave?.kind === "endless-elections" ? (late ?? grave) : (grave ?? late);
}
