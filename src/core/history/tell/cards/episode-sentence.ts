/** Tells an episode in a few sentences: its cause, its outages, and what became of the members. */
import { compareNames, plural } from "../../../base/index.ts";
import { STAGGER_MS } from "../../../stream/protocol/index.ts";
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
  type SplitSubject,
  beginTogether,
  isFinding,
  isOutageIncident,
  isSplit,
  subjectsOf,
} from "../../explain/subjects.ts";

const SEQUELS_LIMIT = 3;

/** If the source explains the election itself, its reason is preferred to what we infer. */
export function episodeSentence(episode: Episode, context: GroupContext): string {
  const gaps = repeatedGapsOf(episode);
  if (gaps.length > 0) return gapsSentence(gaps);

  const { cause, incidents, elections } = episode;
  const explanations = episodeExplanations(episode);
  const [first] = explanations;
  const main = mainIncident(episode, context.now);
  if (first?.type === "election" && main.type !== "problem") {
    return electionSentence(first, explanations.at(-1), incidents[0]?.type !== "election");
  }

  const tell = (incident: Incident): string =>
    incident.type === "absence"
      ? absenceText(incident, episode, context)
      : kindOf(incident).sentence(incident, { ...context, group: episode });
  if (episode.isFirstCard || (isProblem(main) && !main.problem.isObserved)) return tell(main);

  const won = new Set<Incident>(
    elections.flatMap(({ incident, winner }) => (winner ? incident : [])),
  );
  const wins = incidents.filter((each) =>
    won.size > 0 ? won.has(each) : isOutageIncident(each) && "winner" in each,
  );
  const outages = outagesToTell(main, wins, episode);
  const isCauseTold = outages.includes(cause) || isNamedBy(outages[0], episode);
  const between =
    wins.length > 2 ? `The leader was lost ${wins.length - 1} more times. Finally: ` : "";

  // In a split, a leader that was out of sight was not away.
  const sequels = incidents.filter((each) =>
    each.type === "absence" ? !isSplit(cause) : each !== cause,
  );

  return [
    ...(isCauseTold
      ? []
      : [
          isSplit(cause)
            ? splitText(cause, context)
            : (silencesText(episode, context) ?? tell(cause)),
        ]),
    ...outages.map((each) => `${each === wins.at(-1) ? between : ""}${tell(each)}`),
    ...sequels.flatMap((each) => sequelText(each, context) || []).slice(-SEQUELS_LIMIT),
  ].join(" ");
}

/** Chooses what the title names, the first election, and the last one, which is the outcome. */
function outagesToTell(
  main: Incident,
  wins: readonly Incident[],
  { cause, incidents }: Episode,
): readonly Incident[] {
  const [first] = wins;
  const told = new Set([...wins.slice(0, 1), ...wins.slice(-1)]);
  const isOneStory =
    main.type === "two-leaders" && first?.type === "leaderless" && first.end === main.begin;
  if (isOneStory && first.lost !== undefined) {
    told.delete(first);
    told.add({ ...main, lost: first.lost });
  } else if (first === undefined || addsTo(first, main, cause)) {
    told.add(main);
  }

  const last = incidents.findLast(isOutageIncident);
  const hasSequel = incidents.some((each) => "followed" in each);
  const isOpen = last?.type === "leaderless" && last.end === undefined && first !== undefined;
  if (
    isOpen ||
    (last?.type === "two-leaders" && last.hasReturned && !hasSequel && !isSplit(cause))
  ) {
    told.add(last);
  }

  return [...told].toSorted((a, b) => (a.end ?? Infinity) - (b.end ?? Infinity));
}

/** Whether the incident in the title says more than the first election and the cause do. */
function addsTo(first: Incident, main: Incident, cause: Incident): boolean {
  if (isProblem(main)) return !isSplit(cause) && !(first.type === "two-leaders" && "lost" in first);
  return main.type === "quorum-lost" || main.type === "two-leaders";
}

/** Tells a split as a cause. The card has the time of its beginning, so this gives its length. */
function splitText(split: SplitSubject, { now, nameOf }: GroupContext): string {
  const { sides, members, confidence } = split.problem;
  const names = sides.map((side) => namesText(side.map(nameOf)));
  const length =
    split.end === undefined ? "" : lengthText(incidentDuration(split, now), boundOf([split]));
  const span = length && ` for ${length}`;
  const probably = confidence === "proven" ? "" : "probably ";
  if (sides.length > 2) {
    return `The cluster was ${probably}split into ${sides.length} sides${span}: ${names.join("; ")}.`;
  }

  return `${names[0]} ${plural(members.length, "was", "were")} ${probably}cut off from ${names[1]}${span}.`;
}

/** Names all members that stopped answering together, if there are several. */
function silencesText({ cause, incidents }: Episode, { nameOf }: GroupContext): string | undefined {
  if (!isProblem(cause) || isSplit(cause)) return undefined;
  const silent = incidents.filter(
    (each) =>
      isFinding(each, "unreachable") &&
      each.problem.effect === "no-vote" &&
      beginTogether(each, cause, STAGGER_MS),
  );

  return silent.length > 1
    ? `${namesText(silent.flatMap(subjectsOf).map(nameOf).toSorted(compareNames))} stopped answering the leader.`
    : undefined;
}

/** Says who was away, and how many voters that left. */
function absenceText(first: Absence, episode: Episode, context: GroupContext): string {
  const all = absentWith(first, episode);
  const risk = episode.incidents.findLast(
    (each) =>
      each.type === "quorum-at-risk" && beginTogether(each, all.at(-1) ?? first, TOGETHER_MS),
  );

  const who = absenceSentence(all, context.nameOf);
  // How many more may fail also depends on cuts and lags, so it only says how many were up.
  const areDown =
    risk?.type === "quorum-at-risk" &&
    all.every(({ begin, end = Infinity }) => begin <= risk.begin && risk.begin < end) &&
    risk.lost.every(({ how }) => how === "went inactive");

  return areDown && all.every(({ end }) => (end === undefined) === (first.end === undefined))
    ? `${who} That left ${risk.active} of ${risk.voters} voters up.`
    : who;
}

/** Tells what became of a member that was away: it got a snapshot, or gave up the lead. Else empty. */
export function sequelText(incident: Incident, context: GroupContext): string {
  if (incident.type === "snapshot") return incidentRow(incident, context).sentence;
  if (incident.type !== "absence" || incident.followed === undefined) return "";
  const { uuid, how, followed } = incident;
  const did =
    how === "frozen"
      ? " woke up, and stepped down for"
      : ", the old leader, came back, and followed in";
  return `${context.nameOf(uuid)}${did} the higher term ${followed.term}.`;
}
