/** The answer for all Raft groups of a cluster at once. */
import { capital, countOf, groupBy, listOf } from "#viewer/core/base/index.ts";
import {
  type AllGroups,
  type GroupChange,
  type GroupTally,
  type GroupsHealth,
  beforeProblem,
  tallyAt,
  wavesIn,
} from "../../logs/index.ts";
import type { Report } from "../report.ts";
import {
  type AnswerHistory,
  type AnswerParagraph,
  answerHistoryIn,
  citedPlaces,
} from "./paragraphs.ts";
import { placeRanges } from "./places.ts";
import { partText } from "./groups-status.ts";

export interface AnswerGroups {
  /** The table's title, such as “Streams led”. */
  readonly title: string;
  /** The time just before the latest problem, if there is one. */
  readonly beforeAt: number | undefined;
  readonly before: GroupTally | undefined;
  readonly after: GroupTally;
}

/** Matches group names that are safe between single quotes in any shell. */
const PLAIN_NAME = /^[\w$/][\w$>./@:-]*(?: [\w$>./@:-]+)*$/;
const NAME_LIMIT = 40;
const SERVERS_NAMED = 5;

export const ledBy = (name: string, { led }: GroupTally): number => led.get(name)?.length ?? 0;

export function groupsLed({ groups, tally: after }: GroupsHealth, end: number): AnswerGroups {
  const beforeAt = beforeProblem(groups, end);
  const before = beforeAt === undefined ? undefined : tallyAt(groups, beforeAt);
  return { title: `${capital(groups.noun.many)} led`, beforeAt, before, after };
}

export function groupsNotes({ tally, groups }: GroupsHealth): readonly string[] {
  const { none, unknown } = tally;
  const { noun, changes } = groups;
  const { group = "" } = none[0] ?? unknown[0] ?? changes.at(-1) ?? {};
  const name = group.length <= NAME_LIMIT && PLAIN_NAME.test(group) ? `'${group}'` : "NAME";
  const counted = `Only the ${noun.many} that these logs mention are counted.`;
  const deleted = unknown.some(({ former, complaint }) => former && !complaint)
    ? " One without a known leader may have been deleted."
    : "";
  return [`${counted}${deleted}`, `For the history of one ${noun.one}, add --group ${name}.`];
}

/** The history of many Raft groups in words: elections that follow each other are one paragraph. */
export function groupsHistoryIn(report: Report, groups: AllGroups): AnswerHistory {
  const wins = groups.changes.filter(({ place }) => place !== undefined);
  const ofMetadata = answerHistoryIn({ ...report, events: [] }).paragraphs.map(
    ({ sentences: [first, ...rest], ...paragraph }) => ({
      ...paragraph,
      sentences: [`Metadata group: ${first}`, ...rest],
    }),
  );

  const paragraphs = [
    ...ofMetadata,
    ...answerHistoryIn({ ...report, elections: [], attempts: [] }).paragraphs,
    ...[...groupBy(wins, ({ former }) => former === undefined).values()]
      .flatMap(wavesIn)
      .map((wave) => ofWave(wave, report, groups)),
  ];

  const { count, noun } = groups;
  return {
    paragraphs: paragraphs.toSorted((a, b) => a.at - b.at),
    summary: `${countOf(count, noun.one, noun.many)}, ${countOf(wins.length, "election")}`,
  };
}

function ofWave(wave: readonly GroupChange[], report: Report, groups: AllGroups): AnswerParagraph {
  const { clock, logs } = report;
  const { at = 0, group, leader, former } = wave[0] ?? {};
  const last = [...new Map(wave.map((win) => [win.group, win])).values()];
  const takers = [...groupBy(last, (win) => win.leader)].toSorted(
    ([, a], [, b]) => b.length - a.length,
  );

  // A follower may hear of a leader that was elected long before.
  const isUnseen = last.some((win) => {
    const winner = logs?.members.find(({ name }) => name === win.leader);
    return winner !== undefined && (logs?.ends.get(winner) ?? -Infinity) < win.at;
  });

  const isHearsay = isUnseen && former === undefined;
  const took = takers
    .slice(0, SERVERS_NAMED)
    .map(([name, own]) => `${name} ${isHearsay ? "led" : "took"} ${own.length}`);
  if (takers.length > SERVERS_NAMED) took.push("others the rest");
  const begin = clock.time(at);
  const end = clock.time(wave.at(-1)?.at ?? at);
  const when = isUnseen ? " at this time or earlier" : "";
  const won = former === undefined ? "got a leader" : "elected a new leader";
  const elected = isHearsay ? "had a leader" : won;
  const often = wave.length > last.length ? ` in ${wave.length} elections` : "";

  const sentence =
    wave.length === 1
      ? `"${group}" ${elected}${when}: ${leader}.`
      : `${capital(partText(last.length, groups.count, groups))} ${elected}${often}` +
        `${end === begin ? when : `, ${isUnseen ? "by" : "until"} ${end}`}: ${listOf(took)}.`;

  return { at, sentences: [sentence], places: placeRanges(citedPlaces(wave, report)) };
}
