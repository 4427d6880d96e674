/**
 * Writes the text of an episode's card. It has up to three parts:
 *
 * 1. The cause: "c was cut off from a and b for 9.0 s." This is left out if part 2 names it.
 * 2. The outages: "a went down while it was leader. b was elected."
 * 3. The aftermath, which is what became of the members that were away: "a woke up, and stepped
 *    down for the higher term 5."
 */
import { compareNames, plural } from "#viewer/core/base/index.ts";
import { UNWATCHED } from "../../../problems/index.ts";
import { STAGGER_MS } from "#viewer/core/protocol/index.ts";
import {
  type Absence,
  type GroupContext,
  type Incident,
  absenceSentence,
  boundOf,
  electionSentence,
  incidentDuration,
  lengthText,
  isProblem,
  kindOf,
  namesText,
} from "../../detect/incidents/index.ts";
import type { Episode } from "../../explain/episode.ts";
import {
  absentWith,
  episodeExplanations,
  incidentRow,
  isNamedBy,
  mainIncident,
} from "./episode-text.ts";
import { gapsSentence } from "./gaps-text.ts";
import { repeatedGapsOf } from "../../explain/repeated-gaps.ts";
import {
  TOGETHER_MS,
  type PartitionSubject,
  beginTogether,
  isDeposingRestart,
  isFinding,
  isOutageIncident,
  isPartition,
  subjectsOf,
  isAbout,
  isCrash,
} from "../../explain/subjects.ts";

/** The most sentences about the aftermath. The newest are kept. */
const AFTERMATH_LIMIT = 3;

export function episodeSentence(episode: Episode, context: GroupContext): string {
  const gaps = repeatedGapsOf(episode);
  if (gaps.length > 0) return gapsSentence(gaps);

  // If the source explains the election itself, its reason is preferred to what we infer.
  const explanations = episodeExplanations(episode);
  const [first] = explanations;
  const main = mainIncident(episode, context.now);
  if (first?.type === "election" && main.type !== "problem") {
    return electionSentence(first, explanations.at(-1), episode.incidents[0]?.type !== "election");
  }

  const isReportedProblem = isProblem(main) && !main.problem.isObserved;
  if (episode.isFirstCard || isReportedProblem) return describeIncident(main, episode, context);

  const wins = findWins(episode);
  const outages = chooseOutages(main, wins, episode);
  const isCauseNamed = outages.includes(episode.cause) || isNamedBy(outages[0], episode);

  return [
    ...(isCauseNamed ? [] : [describeCause(episode, context)]),
    ...describeOutages(outages, wins, episode, context),
    ...listAftermath(episode, context, isCauseNamed && !outages.includes(episode.cause)),
  ].join(" ");
}

function describeIncident(incident: Incident, episode: Episode, context: GroupContext): string {
  return incident.type === "absence"
    ? describeAbsences(incident, episode, context)
    : kindOf(incident).sentence(incident, { ...context, group: episode });
}

/** Finds the incidents that ended with a new leader, in order of time. */
function findWins({ incidents, elections }: Episode): readonly Incident[] {
  const won = new Set<Incident>(
    elections.flatMap(({ incident, winner }) => (winner ? incident : [])),
  );
  return incidents.filter((each) =>
    won.size > 0 ? won.has(each) : isOutageIncident(each) && "winner" in each,
  );
}

/**
 * Chooses the outages that get a sentence, sorted by their end: the first and the last of the
 * `wins`, the `main` incident that gives the card its title, and an outage that followed the wins.
 */
function chooseOutages(
  main: Incident,
  wins: readonly Incident[],
  episode: Episode,
): readonly Incident[] {
  const [firstWin] = wins;
  const chosen = new Set([...wins.slice(0, 1), ...wins.slice(-1)]);

  // If two leaders began with that win, their sentence also says how the old leader was lost.
  const beganWithWin =
    main.type === "two-leaders" && firstWin?.type === "leaderless" && firstWin.end === main.begin;
  if (beganWithWin && firstWin.lost !== undefined) {
    chosen.delete(firstWin);
    chosen.add({ ...main, lost: firstWin.lost });
  } else if (firstWin === undefined || saysMore(main, firstWin, episode.cause)) {
    chosen.add(main);
  }

  const last = episode.incidents.findLast(isOutageIncident);
  const isLeaderlessAgain =
    firstWin !== undefined && last?.type === "leaderless" && last.end === undefined;
  if (last !== undefined && (isLeaderlessAgain || isUntoldReturn(last, episode))) chosen.add(last);

  return [...chosen].toSorted((a, b) => (a.end ?? Infinity) - (b.end ?? Infinity));
}

/** Whether the incident in the title says more than the first win and the cause do. */
function saysMore(main: Incident, firstWin: Incident, cause: Incident): boolean {
  if (!isProblem(main)) return main.type === "quorum-lost" || main.type === "two-leaders";

  const winNamesLoss = firstWin.type === "two-leaders" && "lost" in firstWin;
  return !isPartition(cause) && !winNamesLoss;
}

/** Whether an old leader came back claiming to lead, and no other sentence accounts for that. */
function isUntoldReturn(outage: Incident, { cause, incidents }: Episode): boolean {
  if (outage.type !== "two-leaders" || !outage.hasReturned) return false;
  const isInAftermath = incidents.some((each) => "followed" in each);
  return !isInAftermath && !isPartition(cause);
}

/** Gives each outage its sentence. The wins between the first and the last are only counted. */
function describeOutages(
  outages: readonly Incident[],
  wins: readonly Incident[],
  episode: Episode,
  context: GroupContext,
): readonly string[] {
  const skipped =
    wins.length > 2 ? `The leader was lost ${wins.length - 1} more times. Finally: ` : "";

  return outages.map((outage) => {
    const sentence = describeIncident(outage, episode, context);
    return outage === wins.at(-1) ? `${skipped}${sentence}` : sentence;
  });
}

function describeCause(episode: Episode, context: GroupContext): string {
  const { cause } = episode;
  if (isPartition(cause)) return describePartition(cause, context);
  if (
    cause.type === "absence" &&
    episode.incidents.some((each) => isDeposingRestart(cause, each))
  ) {
    const name = context.nameOf(cause.uuid);
    return `${name}’s restart caused an election: it timed out before the leader reached it.`;
  }

  return describeSilentMembers(episode, context) ?? describeIncident(cause, episode, context);
}

/** Describes a partition. The card has the time of its beginning, so this gives its length. */
function describePartition(partition: PartitionSubject, { now, nameOf }: GroupContext): string {
  const { sides, members, confidence } = partition.problem;
  const names = sides.map((side) => namesText(side.map(nameOf)));
  const probably = confidence === "proven" ? "" : "probably ";
  const length =
    partition.end === undefined
      ? ""
      : lengthText(incidentDuration(partition, now), boundOf([partition]));
  const forLength = length && ` for ${length}`;

  if (sides.length > 2) {
    return `The cluster was ${probably}split into ${sides.length} sides${forLength}: ${names.join("; ")}.`;
  }

  const was = plural(members.length, "was", "were");
  return `${names[0]} ${was} ${probably}cut off from ${names[1]}${forLength}.`;
}

/** Names all members that lost contact as the episode began, if there are several. */
function describeSilentMembers(
  { cause, incidents }: Episode,
  { nameOf }: GroupContext,
): string | undefined {
  if (!isProblem(cause)) return undefined;

  const silences = incidents.filter(
    (each) =>
      isFinding(each, "unreachable") &&
      each.problem.effect === "no-vote" &&
      beginTogether(each, cause, STAGGER_MS),
  );
  if (silences.length < 2) return undefined;

  const names = silences.flatMap(subjectsOf).map(nameOf).toSorted(compareNames);
  return `${namesText(names)} lost contact with the leader.`;
}

/** Says who went away together with `first`, and how many voters that left, if that is clear. */
function describeAbsences(first: Absence, episode: Episode, context: GroupContext): string {
  const absences = absentWith(first, episode);
  const sentence = absenceSentence(absences, context.nameOf);

  const last = absences.at(-1) ?? first;
  const risk = episode.incidents.findLast(
    (each) => each.type === "quorum-at-risk" && beginTogether(each, last, TOGETHER_MS),
  );
  if (risk?.type !== "quorum-at-risk") return sentence;

  // The count fits only if it was taken while all of them were away, and all or none are back.
  const wereAllAway = absences.every(
    ({ begin, end = Infinity }) => begin <= risk.begin && risk.begin < end,
  );
  const areAllOrNoneBack = absences.every(
    ({ end }) => (end === undefined) === (first.end === undefined),
  );
  const wereAllDown = risk.lost.every(({ how }) => how === "went inactive");

  // How many more may fail also depends on cuts and lags, so this only says how many were up.
  return wereAllAway && areAllOrNoneBack && wereAllDown
    ? `${sentence} That left ${risk.active} of ${risk.voters} voters up.`
    : sentence;
}

function listAftermath(
  { cause, incidents }: Episode,
  context: GroupContext,
  isToldByOutage: boolean,
): readonly string[] {
  // The words for an absence itself say how it went on.
  const isTold = (each: Incident): boolean =>
    !isToldByOutage &&
    ("reportedAt" in each || (each.end === undefined && each === cause)) &&
    beginTogether(each, cause, STAGGER_MS);

  // In a partition, a leader that was out of sight was not away.
  return incidents
    .filter((each) =>
      each.type === "absence" ? !isPartition(cause) && !isTold(each) : each !== cause,
    )
    .map((each) => describeAftermath(each, context) || describeSilence(each, incidents, context))
    .filter((sentence) => sentence !== "")
    .slice(-AFTERMATH_LIMIT);
}

/** Says how the silence of a listed leader went on. Empty for any other incident. */
function describeSilence(
  silence: Incident,
  incidents: readonly Incident[],
  { nameOf, now }: GroupContext,
): string {
  if (silence.type !== "absence") return "";
  const { uuid, how, begin, end, cutOff, reportedAt, demotedAt, unwatched } = silence;
  const name = nameOf(uuid);
  const gap = unwatched && incidents.some(isOutageIncident) ? ` ${UNWATCHED}` : "";
  if (reportedAt !== undefined) return `${name} was later reported as ${how}.${gap}`;
  if (how !== "silent") return "";

  const role = demotedAt === undefined ? "leader" : "follower";
  if (end === undefined) return `${name} is still silent, although it is listed as ${role}.${gap}`;

  const length = lengthText(incidentDuration(silence, now), boundOf([silence]));
  if (!cutOff) return `${name} was heard again${length && ` after ${length}`}.`;

  const isDown = incidents.some(
    (each) => isCrash(each) && isAbout(each, uuid) && each.begin > begin,
  );
  return isDown ? `${name} was later reported as down.` : "";
}

/**
 * Says what became of a member that was away: it got a snapshot, or gave up the lead. Empty for any
 * other incident.
 */
export function describeAftermath(incident: Incident, context: GroupContext): string {
  if (incident.type === "snapshot") return incidentRow(incident, context).sentence;
  if (incident.type !== "absence" || incident.followed === undefined) return "";

  const name = context.nameOf(incident.uuid);
  const { term } = incident.followed;
  return incident.how === "frozen"
    ? `${name} woke up, and stepped down for the higher term ${term}.`
    : `${name}, the old leader, came back, and followed in the higher term ${term}.`;
}
