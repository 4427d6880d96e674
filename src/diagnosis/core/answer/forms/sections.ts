/** Selects and numbers the problems and members that the terminal and the Markdown report show. */
import { countOf } from "#viewer/core/base/index.ts";
import type { NextStep, Problem } from "#viewer/core/protocol/index.ts";
import type { Answer } from "../answer.ts";
import { ledBy } from "../parts/groups-answer.ts";

/**
 * An item with its problem's number, which is the same in every section. A sole problem has none.
 */
export interface Numbered<Content> {
  readonly number?: number | undefined;
  readonly content: Content;
}

type Entry = Pick<Problem, "sentence" | "next" | "evidence"> & { readonly kind?: string };
export type MemberTable = ReturnType<typeof tableOf>;

const PROBLEMS_SHOWN = 10;
const MEMBERS_SHOWN = 15;

export function sectionsOf(answer: Answer) {
  const { problems, unexplained: { sentence = "", lasts, check = "" } = {} } = answer;
  const ongoing = problems.filter(({ until }) => until === undefined);
  const ended = problems.filter(({ until }) => until !== undefined);
  const own: Entry[] = [{ sentence, next: { check }, evidence: [] }];
  const now = [...ongoing.slice(0, PROBLEMS_SHOWN), ...(lasts === true ? own : [])];
  const past = [...ended.slice(-PROBLEMS_SHOWN), ...(lasts === false ? own : [])];
  const all = [...now, ...past];

  const numbered = <Content>(entries: readonly Entry[], of: (entry: Entry) => Content) =>
    entries.map((entry): Numbered<Content> => ({
      number: all.length > 1 ? all.indexOf(entry) + 1 : undefined,
      content: of(entry),
    }));

  const sentences = (shown: readonly Entry[], more: number): readonly Numbered<string>[] => [
    ...numbered(shown, (entry) => entry.sentence),
    ...(more > 0 ? [{ content: `--json lists ${countOf(more, "more problem")}.` }] : []),
  ];

  const urgent = now.length > 0 ? now : past;
  // Rule 2: only ongoing problems get a next step.
  const steps = withoutRepeats(numbered(now, ({ next }) => next));
  if (lasts === undefined && check !== "") steps.push({ content: { check } });
  const isOfLogs = all.some(({ evidence }) => evidence.some(({ file }) => file !== undefined));

  return {
    why: sentences(now, ongoing.length - PROBLEMS_SHOWN),
    earlier: sentences(past, ended.length - PROBLEMS_SHOWN),
    table: tableOf(answer),
    steps,
    evidenceTitle: `From the ${isOfLogs ? "logs" : answer.isOfExporter ? "exporter" : "API"}`,
    evidence: numbered(all, (entry) =>
      entry.evidence.slice(0, urgent.includes(entry) || needsBothLines(entry) ? 2 : 1),
    ),
  };
}

/** Whether the problem's two lines may prove nothing apart, as the terms before and after a start. */
export function needsBothLines({ kind }: Pick<Entry, "kind">): boolean {
  return kind === "lost-data";
}

/** Removes repeated steps and repeated links. */
function withoutRepeats(steps: readonly Numbered<NextStep>[]): Numbered<NextStep>[] {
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

/**
 * The table of members. It is empty for a healthy cluster. For a large cluster it lists only the
 * leaders and the members in trouble.
 */
function tableOf({ members, status, problems, groups }: Answer) {
  // A table of one member would only repeat its problem.
  const isTold = members.length === 1 && problems.some(({ label }) => label === members[0]?.state);
  const all = (isTold || status.state === "healthy") && groups === undefined ? [] : members;
  const notable = all.filter(({ name, isWell }) => !isWell || status.leaders.includes(name));
  const shown = all.length > MEMBERS_SHOWN ? notable.slice(0, MEMBERS_SHOWN) : all;
  const others = all.filter((member) => !shown.includes(member));
  const up = others.every(({ isWell }) => isWell) ? "up" : "not shown";

  // With many Raft groups, each tally is a column that says how many a server leads.
  const tallies = [groups?.before, groups?.after].filter((tally) => tally !== undefined);
  return {
    title: groups?.title ?? "Members",
    heads: groups?.before ? ["before", "after"] : tallies.map(() => "at the end"),
    members: shown.map((member) => ({
      ...member,
      counts: tallies.map((tally) => ledBy(member.name, tally)),
    })),
    rest: [
      { label: "no leader", counts: tallies.map(({ none }) => none.length) },
      { label: "no known leader", counts: tallies.map(({ unknown }) => unknown.length) },
    ].filter(({ counts }) => counts.some((count) => count > 0)),
    more: others.length === 0 ? "" : `${countOf(others.length, "other is", "others are")} ${up}.`,
  };
}
