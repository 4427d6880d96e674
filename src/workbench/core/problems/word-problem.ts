/** Gives a finding its words and its next step. */
import { capital, listOf, displayText, duration, formatDuration } from "#viewer/core/base/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import { BACKGROUND, etcdPage } from "./commands.ts";
import type { Case, KindOfProblem, Occurrence, Setup } from "./finding.ts";
import type { ProblemKind } from "./kinds.ts";
import { changeBetween, changeBy } from "./when.ts";
import { whenText } from "./when-text.ts";

/** A problem that was found in logs, by a bridge or in a stream, before it has words. */
export interface ProblemFinding extends Occurrence {
  readonly kind: ProblemKind;
}

/** The name for the member that wrote a log, if its lines don't say who that was. */
export const THIS_MEMBER = "this member";

function addLogText(names: readonly string[]): string {
  if (names.length > 1) return `Add the logs of ${listOf(names)}, if you can get them. `;
  return `Add the log of ${listOf(names)}, if you can get it. `;
}

/** The part of a next step that its command belongs to. */
export function withoutAddLog(check: string): string {
  return check.replace(/^Add the logs? of .+?, if you can get (?:it|them)\. /, "");
}

export function wordProblem(
  finding: ProblemFinding,
  setup: Setup,
  wording: KindOfProblem,
): Problem {
  const { kind, members, from, until, began, count, confidence, evidence } = finding;
  const found = caseOf(finding, setup);
  const { brief, title = brief, label, sentence } = wording.words(found);
  const page = etcdPage(setup, wording.etcdPage) ?? BACKGROUND[setup.program ?? ""];
  const { url = page, ...next } = wording.next(found);
  const missing = members.filter(setup.lacksLog).map(setup.nameOf);
  const mayBeClient = kind === "certificate" && confidence === "probable";
  const addLog = missing.length === 0 || mayBeClient ? "" : addLogText(missing);
  const begun = (text: string): string => (startsWithName(text, found) ? text : capital(text));

  return {
    id: `${kind} ${members.join(" ")} ${Math.round(from)}`,
    kind,
    effect: finding.effect ?? wording.effect,
    members,
    from,
    // The wire format and the JSON give one time for each end, and a flag.
    ...(began && began.earliest < from && began.latest < Infinity && { beganUnseen: true }),
    ...(until !== undefined && { until }),
    count,
    confidence,
    title: begun(title),
    brief,
    label,
    sentence: [begun(withoutGaps(sentence)), finding.remark].filter(Boolean).join(" "),
    next: { ...next, check: withoutGaps(`${addLog}${next.check}`), ...(url && { url }) },
    evidence: evidence.slice(0, 2),
    links: finding.links ?? [],
    ...(finding.sides !== undefined && { sides: finding.sides }),
    lastSigns: finding.lastSigns ?? [],
  };
}

/** Removes the stray space that remains in a sentence where an unknown time was left out. */
function withoutGaps(sentence: string): string {
  return sentence.replaceAll(/ (?=[ ,:]|\.(?: |$))/g, "");
}

/** Whether the text begins with a member's name, which must not be capitalised. */
function startsWithName(text: string, { members, others = [], witness, setup }: Case): boolean {
  return [...members, ...others, ...(witness?.names ?? [])].some((uuid) => {
    const name = setup.nameOf(uuid);
    const isFirstWord = text.startsWith(name) && !/\w/.test(text.charAt(name.length));
    return name !== THIS_MEMBER && isFirstWord && !/^a (?:member|leader) /.test(text);
  });
}

/** Adds to a finding the phrases that most sentences need, such as who and when. */
function caseOf(finding: ProblemFinding, setup: Setup): Case {
  const { members, others = [], from, until, confidence, crashedAt = from } = finding;
  const { began = changeBy(from, true), ended, count, forMs, detail } = finding;
  const { nameOf, time } = setup;
  const isUndated = setup.isUndated === true || whenText("at", began, time) === "";

  const named = (uuid: string): string =>
    finding.isLearner === true || setup.isLearner(uuid)
      ? `the learner ${nameOf(uuid)}`
      : nameOf(uuid);

  const past = (end: number): string => {
    const mayLast = ended?.latest === Infinity;
    if (time(end) === time(from) && !mayLast) return whenText("at", began, time);
    if (ended?.earliest === -Infinity) {
      return `${whenText("from", began, time)} ${whenText("to", ended, time)}`;
    }
    const seen = Math.min(ended?.earliest ?? end, end);
    if (time(seen) === time(from)) return `at ${time(from)}, and maybe for longer`;
    const last = changeBetween(seen, seen < end || mayLast ? Infinity : end);
    return `${whenText("from", began, time)} ${whenText("to", last, time)}`;
  };

  const who = listOf(members.map(named)) || "a member";
  const isOther = (uuid?: string): boolean => uuid !== undefined && !members.includes(uuid);
  const isReplaced = [setup.lastLeader, ...(setup.leaders ?? [])].some(isOther);
  const then = isReplaced || finding.isFormerLeader === true ? "then " : "";
  const first = crashedAt > from ? changeBy(crashedAt, true) : began;
  const at = isUndated ? "" : whenText("at", first, time);
  const probably = confidence === "probable" ? "probably " : "";

  return {
    ...finding,
    setup,
    who,
    whoLed: finding.wasLeader === true ? `${who}, ${then}the leader,` : who,
    them: listOf(others.map(nameOf)),
    settings: members[0] === undefined ? {} : setup.settingsOf(members[0]),
    at,
    when: isUndated ? "" : until === undefined ? whenText("since", began, time) : past(until),
    probably,
    been: until === undefined ? `has ${probably}been` : `was ${probably}`.trim(),
    often:
      count > 1
        ? `${finding.isLowerBound ? "at least " : ""}${count} times${at && ", first"} ${at}`
        : at,
    span: forMs === undefined ? "" : formatDuration(duration(forMs)),
    quoted: detail === undefined ? "" : `: "${displayText(detail, 300)}"`,
    tense: (lasts, ended) => (until === undefined ? lasts : ended),
  };
}
