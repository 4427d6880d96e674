/** Collects what a check found: the first findings of each kind, and the total. */
import type { Instant } from "../base/index.ts";
import { type Evidence, type RuleKind, evidenceText } from "../history/violations/violation.ts";

export type FindingKind =
  | RuleKind
  | "role-out-of-turn"
  | "raft-rule"
  | "no-leader"
  | "gap"
  | "refusal"
  | "unreadable";

export interface CheckResult {
  /** `wrong`: should never happen. `noted`: unusual, but may be right. */
  readonly level: "wrong" | "noted";
  readonly kind: FindingKind;
  /** Since the first frame. */
  readonly at: Instant;
  readonly sentence: string;
  /** The uuids of the nodes concerned. */
  readonly nodes: readonly string[];
  /** The section of the Raft paper, if the rule is from there. */
  readonly section?: string;
  readonly title?: string;
  /** What to look for in the program. */
  readonly advice?: string;
  /** The messages that prove it. */
  readonly proof?: readonly Evidence[];
  /** The name of the test in which it happened. */
  readonly test?: string;
}

export interface Findings {
  readonly list: readonly CheckResult[];
  /** The total, listed or not. */
  readonly wrong: number;
  readonly noted: number;
  readonly add: (finding: CheckResult) => void;
  /** Takes back the findings on rules of the paper. */
  readonly withdrawRules: () => void;
}

/** At most this many findings of one kind are listed. */
export const LISTED_LIMIT = 100;

export function createFindings(): Findings {
  let list: CheckResult[] = [];
  const listed = new Map<FindingKind, number>();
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

/** Writes a finding for the terminal: what is wrong, and below it the messages that prove it. */
export function findingLines(
  finding: CheckResult,
  names: ReadonlyMap<string, string>,
): readonly string[] {
  const { level, at, sentence, section, kind } = finding;
  const source = section === undefined || kind === "stalled" ? "" : ` (Raft paper, ${section})`;
  return [
    `${level} ${timeText(at)}  ${sentence}${source}`,
    ...proofLines(finding, names).map(
      ({ atMs, message }) => `      ${timeText(atMs)}    ${message}`,
    ),
  ];
}

/** Without `names`, nodes are called by their uuids. */
export function proofLines(
  { proof = [] }: Pick<CheckResult, "proof">,
  names?: ReadonlyMap<string, string>,
): readonly { atMs: number; message: string }[] {
  const nameOf = (uuid: string): string => names?.get(uuid) ?? uuid;
  return proof.map((evidence) => ({ atMs: evidence.at, message: evidenceText(evidence, nameOf) }));
}

function timeText(ms: number): string {
  return `${(ms / 1_000).toFixed(3)} s`.padStart(12);
}
