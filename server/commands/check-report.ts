/** What `raftglass check` prints: the whole report, its JSON, or one line among several files. */
import { countOf, listOf } from "../../src/core/base/index.ts";
import {
  type CheckReport,
  type CheckedTest,
  findingLines,
  proofLines,
} from "../../src/core/check/index.ts";
import { RAFT_PAPER } from "../../src/core/history/violations/violation.ts";

export function linesOf(source: string, checked: CheckReport): readonly string[] {
  const { frames, lastAt, nodes, leaders, wrong, noted, findings, tests } = checked;
  const parts = [
    countOf(frames, "frame"),
    `${(lastAt / 1_000).toFixed(1)} s`,
    countOf(nodes, "node"),
    countOf(leaders, "leader"),
  ];
  const unlisted = wrong + noted - findings.length;
  const hasSections = findings.some(({ section }) => section !== undefined);
  return [
    `${source}: ${parts.join(", ")}`,
    ...findings.flatMap((finding, n) => {
      const isFirst = finding.test !== undefined && finding.test !== findings[n - 1]?.test;
      return [...(isFirst ? [`In ${finding.test}:`] : []), ...findingLines(finding, checked.names)];
    }),
    ...(unlisted > 0 ? [`… and ${unlisted} more like these.`] : []),
    ...(hasSections ? [`The Raft paper: ${RAFT_PAPER}`] : []),
    ...(hasSections && checked.isRenumbered
      ? ["The findings count entries from 1. The quoted lines keep the program's own numbers."]
      : []),
    ...coverageLines(checked),
    ...tests.flatMap((test) => failureLines(test, checked.names)),
    wrong === 0 ? calmVerdict(checked) : `${countOf(wrong, "thing is", "things are")} wrong.`,
  ];
}

function calmVerdict({ findings, isOwnRaft, rules }: CheckReport): string {
  const hasNotes = findings.some(
    ({ kind, section }) => section !== undefined || kind === "no-leader",
  );
  if (!isOwnRaft)
    return hasNotes ? "Nothing is proved wrong, but see the notes." : "Nothing is wrong.";
  if (!rules.some(({ isChecked }) => isChecked)) return "No rule of Raft could be checked.";
  return `No checked rule was broken${hasNotes ? ", but see the notes" : ""}.`;
}

function coverageLines({ rules, notUnderstood, isOwnRaft }: CheckReport): readonly string[] {
  const namesOf = (isKept: (rule: (typeof rules)[number]) => boolean): readonly string[] =>
    rules.filter(isKept).map(({ name }) => name);
  const checked = [
    ...(isOwnRaft ? [] : ["messages", "gaps", "roles"]),
    ...namesOf(({ isChecked }) => isChecked),
  ];
  const missing = [...new Set(rules.flatMap((rule) => rule.missing ?? []))];
  // Whoever watches another system can't add to its messages.
  const others = isOwnRaft
    ? missing.map(
        (need) => `Not checked: ${listOf(namesOf((rule) => rule.missing === need))}. ${need}`,
      )
    : missing.slice(0, 1).map(() => {
        const isNone = rules.every(({ isChecked }) => !isChecked);
        const which = isNone ? "rules of Raft" : "other rules of Raft";
        return `Not checked: the ${which}. The stream lacks the fields that they need.`;
      });
  const kinds = listOf(notUnderstood.map((kind) => JSON.stringify(kind.slice(0, 48))));
  return [
    ...(checked.length > 0 ? [`Checked: ${checked.join(", ")}.`] : []),
    ...others,
    ...(notUnderstood.length > 0
      ? [`Not checked: messages of kind ${kinds} are not understood. Use the paper's field names.`]
      : []),
  ];
}

function failureLines(test: CheckedTest, names: CheckReport["names"]): readonly string[] {
  const { name, failure, cause, lastMessages: proof = [] } = test;
  if (failure === undefined && cause === undefined) return [];
  const seconds = (ms: number): string => `${(ms / 1_000).toFixed(3)} s`;
  const why = failure?.text ? `: ${failure.text}` : ".";
  const end =
    failure === undefined
      ? "is not known to have passed."
      : `failed at ${seconds(failure.at)}${why}`;
  const isExplained = cause !== undefined && cause.kind !== "stalled";
  const isListed = proof.every((each) => cause?.proof?.includes(each));
  const last = proofLines({ proof }, names).map(
    ({ atMs, message }) => `    ${seconds(atMs)}  ${message}`,
  );
  return [
    `${name || "The test"} ${end}`,
    ...(cause === undefined ? [] : [`  Look first at ${seconds(cause.at)}: ${cause.sentence}`]),
    ...(cause?.advice ? [`  ${cause.advice}`] : []),
    ...(isExplained || isListed ? [] : ["  The last messages before the failure:", ...last]),
  ];
}

/** The kinds of what is wrong, the rules of Raft that are only noted, and what was not checked. */
export function summaryOf(checked: CheckReport): string {
  const { findings, wrong, isOwnRaft, rules, notUnderstood, tests } = checked;
  const kindsOf = (level: string, isRule: boolean): string => {
    const found = findings.filter((each) => each.level === level);
    const named = found.filter(({ section }) => !isRule || section !== undefined);
    return [...new Set(named.map(({ kind }) => kind))].join(", ");
  };
  const unchecked = rules
    .filter(({ isChecked }) => isOwnRaft && !isChecked)
    .map(({ name }) => name);
  let calm = isOwnRaft ? "no checked rule was broken" : "nothing wrong";
  if (unchecked.length === rules.length) calm = "no rule could be checked";
  if (findings.some(({ kind }) => kind === "no-leader")) calm = "no leader was elected";
  const lists = {
    failed: tests
      .flatMap(({ name, passed }) => (passed === false ? name || "a test" : []))
      .join(", "),
    noted: kindsOf("noted", true),
    "not checked": unchecked.length === rules.length ? "" : unchecked.join(", "),
    "not understood": notUnderstood.map((kind) => kind.slice(0, 48)).join(", "),
  };
  return [
    wrong === 0 ? calm : `${wrong} wrong: ${kindsOf("wrong", false)}`,
    ...Object.entries(lists).flatMap(([what, list]) => (list === "" ? [] : `${what}: ${list}`)),
  ].join("; ");
}

export function jsonOf(source: string, report: CheckReport): string {
  const { findings, lastAt, tests, isOwnRaft: _, names: _names, ...checked } = report;
  return JSON.stringify({
    source,
    ...checked,
    lastAtMs: lastAt,
    findings: findings.map((finding) => {
      const { at, title: _title, proof, ...rest } = finding;
      return { ...rest, ...(proof && { proof: proofLines(finding) }), atMs: at };
    }),
    tests: tests.map(({ name, from, until, passed, failure, cause }) => ({
      name,
      fromMs: from,
      untilMs: until,
      passed,
      failure: failure && { atMs: failure.at, text: failure.text },
      cause: cause && findings.indexOf(cause),
    })),
  });
}
