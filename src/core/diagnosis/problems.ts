/** Gives findings their words and next steps, and puts them in the order of an answer. */
import { capital, listOf } from "../base/index.ts";
import { causesFirst, kindRank } from "../stream/analysis/index.ts";
import type { Problem } from "../stream/protocol/index.ts";
import type { Case, Occurrence, Setup } from "./finding.ts";
import { KINDS, type ProblemKind } from "./kinds.ts";

export interface Finding extends Occurrence {
  readonly kind: ProblemKind;
}

/** The writer of a few lines that don't say who wrote them. */
export const THIS_MEMBER = "this member";

export function problemOf(finding: Finding, setup: Setup): Problem {
  const { kind, members, from, until, count, confidence, evidence } = finding;
  const found = caseOf(finding, setup);
  const { brief, title = brief, label, sentence } = KINDS[kind].words(found);
  const next = KINDS[kind].next(found);
  const missing = listOf(members.filter(setup.lacksLog).map(setup.nameOf));
  const mayBeClient = kind === "certificate" && confidence === "probable";
  const addLog =
    missing === "" || mayBeClient ? "" : `Add the log of ${missing}, if you can get it. `;
  const begun = (text: string): string => (startsWithName(text, found) ? text : capital(text));
  return {
    id: `${kind} ${members.join(" ")} ${Math.round(from)}`,
    kind,
    effect: finding.effect ?? KINDS[kind].effect,
    members,
    from,
    ...(finding.beganUnseen === true && { beganUnseen: true }),
    ...(until !== undefined && { until }),
    count,
    confidence,
    title: begun(title),
    brief,
    label,
    sentence: [begun(withoutGaps(sentence)), finding.remark].filter(Boolean).join(" "),
    next: { ...next, check: withoutGaps(`${addLog}${next.check}`) },
    evidence: evidence.slice(0, 2),
    links: finding.links ?? [],
    ...(finding.sides !== undefined && { sides: finding.sides }),
    lastSigns: finding.lastSigns ?? [],
  };
}

/** A time that is left out leaves a space. */
function withoutGaps(sentence: string): string {
  return sentence.replaceAll(/ (?=[ ,:]|\.(?: |$))/g, "");
}

/** Names keep their case, also at the beginning of a sentence. */
function startsWithName(text: string, { members, others = [], setup }: Case): boolean {
  return [...members, ...others].some((uuid) => {
    const name = setup.nameOf(uuid);
    const isFirstWord = text.startsWith(name) && !/\w/.test(text.charAt(name.length));
    return name !== THIS_MEMBER && isFirstWord && !/^a (?:member|leader) /.test(text);
  });
}

function caseOf(finding: Finding, setup: Setup): Case {
  const { members, others = [], from, until, beganUnseen, confidence, crashedAt = from } = finding;
  const { lastSeenAt } = finding;
  const { nameOf, time } = setup;
  const isUndated = setup.isUndated === true || finding.lacksTime === true;
  const named = (uuid: string): string =>
    finding.isLearner === true || setup.isLearner(uuid)
      ? `the learner ${nameOf(uuid)}`
      : nameOf(uuid);
  const later = finding.mayBeLater === true ? " or later" : "";
  const begin = `${time(from)}${beganUnseen === true ? " or earlier" : later}`;
  const isMoment = until !== undefined && time(until) === time(from);
  const end = (at: number): string =>
    lastSeenAt === undefined || lastSeenAt > at ? time(at) : `${time(lastSeenAt)} or later`;
  const isOnce = lastSeenAt !== undefined && time(lastSeenAt) === time(from);
  const past = (at: number): string =>
    isOnce ? `at ${time(from)}, and maybe for longer` : `from ${begin} to ${end(at)}`;
  const span = until === undefined ? `since ${begin}` : past(until);
  return {
    ...finding,
    setup,
    who: listOf(members.map(named)) || "a member",
    them: listOf(others.map(nameOf)),
    settings: members[0] === undefined ? {} : setup.settingsOf(members[0]),
    at: isUndated ? "" : `at ${crashedAt > from ? time(crashedAt) : begin}`,
    when: isUndated ? "" : isMoment ? `at ${begin}` : span,
    probably: confidence === "probable" ? "probably " : "",
    tense: (lasts, ended) => (until === undefined ? lasts : ended),
  };
}

/** Those that last come first, causes before their effects; then those that ended, by time. */
export function inAnswerOrder(problems: readonly Problem[]): readonly Problem[] {
  const lasting = problems.filter(({ until }) => until === undefined);
  const ended = problems.filter(({ until }) => until !== undefined);
  return [
    ...causesFirst(lasting),
    ...ended.toSorted((a, b) => a.from - b.from || kindRank(a) - kindRank(b)),
  ];
}
