/** What the terminal and the report both show of problems and members, and under which number. */
import { countOf } from "../../base/index.ts";
import type { Evidence, NextStep } from "../../stream/protocol/index.ts";
import type { Answer } from "../answer.ts";
import { type GroupsTable, groupsTableOf } from "../groups/groups-forms.ts";
import type { AnswerMember } from "../parts/members.ts";

/** A problem keeps its number in every section. A single one has none. */
export interface Numbered<Content> {
  readonly number: number | undefined;
  readonly content: Content;
}

export interface Sections {
  readonly why: readonly Numbered<string>[];
  readonly earlier: readonly Numbered<string>[];
  readonly members: readonly AnswerMember[];
  /** “4 others are up.”; may be empty. */
  readonly otherMembers: string;
  /** Takes the place of the table of members. */
  readonly groups: GroupsTable | undefined;
  readonly steps: readonly Numbered<NextStep>[];
  readonly evidenceTitle: string;
  readonly evidence: readonly Numbered<readonly Evidence[]>[];
}

const PROBLEMS_SHOWN = 10;
const MEMBERS_SHOWN = 15;

export function sectionsOf(answer: Answer): Sections {
  const { problems, unexplained: { sentence, lasts, check = "" } = {} } = answer;
  const lasting = problems.filter(({ until }) => until === undefined);
  const ended = problems.filter(({ until }) => until !== undefined);
  const entries = [
    ...lasting.slice(0, PROBLEMS_SHOWN).map((problem) => ({ ...problem, lasts: true })),
    ...(lasts === true ? [own(sentence, check, true)] : []),
    ...ended.slice(-PROBLEMS_SHOWN).map((problem) => ({ ...problem, lasts: false })),
    ...(lasts === false ? [own(sentence, check, false)] : []),
  ].map((entry, index, all) => ({ ...entry, number: all.length > 1 ? index + 1 : undefined }));
  const sentences = (isLasting: boolean, { length }: readonly unknown[]): Numbered<string>[] => [
    ...entries
      .filter((entry) => entry.lasts === isLasting)
      .map(({ number, sentence: content }) => ({ number, content })),
    ...(length > PROBLEMS_SHOWN ? [unnumbered(more(length - PROBLEMS_SHOWN))] : []),
  ];
  // While something is wrong, what has ended needs no check.
  const urgent = entries.some((entry) => entry.lasts)
    ? entries.filter((entry) => entry.lasts)
    : entries;
  const steps = withoutRepeats(urgent.map(({ number, next }) => ({ number, content: next })));
  const quoted = entries.filter(({ evidence }) => evidence.length > 0);
  const isOfLogs = quoted.some(({ evidence }) => evidence.some(({ file }) => file !== undefined));
  const table = membersOf(answer);
  return {
    why: sentences(true, lasting),
    earlier: sentences(false, ended),
    ...table,
    groups: answer.groups && groupsTableOf(answer.groups, table.members),
    steps: lasts === undefined && check !== "" ? [...steps, unnumbered({ check })] : steps,
    evidenceTitle: isOfLogs ? "From the logs" : "From the API",
    evidence: quoted.map((entry) => ({
      number: entry.number,
      content: entry.evidence.slice(0, urgent.includes(entry) ? 2 : 1),
    })),
  };
}

/** Each step is given once, and each link. */
function withoutRepeats(steps: Sections["steps"]): Sections["steps"] {
  return steps.flatMap(({ number, content: { url, ...step } }, index) => {
    const earlier = steps.slice(0, index).map(({ content }) => content);
    const isRepeat = earlier.some(
      ({ check, command }) => check === step.check && command === step.command,
    );
    if (step.check === "" || isRepeat) return [];
    const isNewUrl = url !== undefined && !earlier.some((other) => other.url === url);
    return { number, content: { ...step, ...(isNewUrl && { url }) } };
  });
}

function own(sentence: string | undefined, check: string, lasts: boolean) {
  return { sentence: sentence ?? "", next: { check }, evidence: [] as readonly Evidence[], lasts };
}

function unnumbered<Content>(content: Content): Numbered<Content> {
  return { number: undefined, content };
}

function more(count: number): string {
  return `--json lists ${countOf(count, "more problem")}.`;
}

/** A healthy cluster needs no table, and a large one only those of its members that stand out. */
function membersOf(answer: Answer): Pick<Sections, "members" | "otherMembers"> {
  const { members, status, problems, groups } = answer;
  // A table of one member would only repeat its problem.
  const isTold = members.length === 1 && problems.some(({ label }) => label === members[0]?.state);
  if ((isTold || status.state === "healthy") && groups === undefined)
    return { members: [], otherMembers: "" };
  if (members.length <= MEMBERS_SHOWN) return { members, otherMembers: "" };
  const shown = members
    .filter(({ name, isWell }) => !isWell || status.leaders.includes(name))
    .slice(0, MEMBERS_SHOWN);
  const others = members.filter((member) => !shown.includes(member));
  const count = countOf(others.length, "other is", "others are");
  const up = others.every(({ isWell }) => isWell) ? "up" : "not shown";
  return { members: shown, otherMembers: `${count} ${up}.` };
}
