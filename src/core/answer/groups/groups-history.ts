/** The history of many Raft groups in words: elections that follow each other are one episode. */
import { capital, countOf, groupBy, listOf } from "../../base/index.ts";
import {
  type AllGroups,
  type GroupChange,
  type LogHistory,
  placesOf,
  wavesIn,
} from "../../logs/index.ts";
import type { Report } from "../report.ts";
import { type AnswerHistory, type Episode, historyIn } from "../parts/episodes.ts";
import { placeRanges } from "../parts/places.ts";
import { partText } from "./groups-status.ts";

const SERVERS_NAMED = 5;

export function groupsHistoryIn(
  report: Report,
  logs: LogHistory,
  groups: AllGroups,
): AnswerHistory {
  const wins = groups.changes.filter(({ place }) => place !== undefined);
  const ofMetadata = historyIn({ ...report, events: [] }).episodes.map(
    ({ sentences: [first, ...rest], ...episode }) => ({
      ...episode,
      sentences: [`Metadata group: ${first}`, ...rest],
    }),
  );
  const episodes = [
    ...ofMetadata,
    ...historyIn({ ...report, elections: [], attempts: [] }).episodes,
    ...[...groupBy(wins, ({ former }) => former === undefined).values()]
      .flatMap(wavesIn)
      .map((wave) => ofWave(wave, report, logs, groups)),
  ];
  const { count, noun } = groups;
  return {
    episodes: episodes.toSorted((a, b) => a.at - b.at),
    summary: `${countOf(count, noun.one, noun.many)}, ${countOf(wins.length, "election")}`,
  };
}

function ofWave(
  wave: readonly GroupChange[],
  { clock }: Report,
  logs: LogHistory,
  groups: AllGroups,
): Episode {
  const { at = 0, group, leader, former } = wave[0] ?? {};
  const last = [...new Map(wave.map((win) => [win.group, win])).values()];
  const takers = [...groupBy(last, (win) => win.leader)].toSorted(
    ([, a], [, b]) => b.length - a.length,
  );
  // A follower may hear of a leader that was elected long before.
  const isHearsay =
    former === undefined &&
    logs.members.some(
      ({ name, files }) => files.length === 0 && takers.some(([taker]) => taker === name),
    );
  const took = takers
    .slice(0, SERVERS_NAMED)
    .map(([name, own]) => `${name} ${isHearsay ? "led" : "took"} ${own.length}`);
  if (takers.length > SERVERS_NAMED) took.push("others the rest");
  const [begin, end] = [clock.time(at), clock.time(wave.at(-1)?.at ?? at)];
  const elected = isHearsay
    ? "had a leader"
    : former === undefined
      ? "got a leader"
      : "elected a new leader";
  const often = wave.length > last.length ? ` in ${wave.length} elections` : "";
  const sentence =
    wave.length === 1
      ? `"${group}" ${elected}: ${leader}.`
      : `${capital(partText(last.length, groups.count, groups))} ${elected}${often}` +
        `${end === begin ? "" : `, ${isHearsay ? "by" : "until"} ${end}`}: ${listOf(took)}.`;
  const places = placesOf(
    wave.flatMap(({ place }) => place ?? []),
    logs,
  );
  return { at, sentences: [sentence], places: placeRanges(places) };
}
