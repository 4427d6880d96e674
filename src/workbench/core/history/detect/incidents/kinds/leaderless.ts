/** The incident for a time without a leader: from the loss of one until an election is won. */
import { type Instant, countOf, plural, since, formatDuration } from "#viewer/core/base/index.ts";
import { noLeaderText, noLeaderTextOf } from "../../../../stream/analysis/index.ts";
import type { Candidacy } from "../election-rounds.ts";
import { type LeaderlessIncident, createLeaderlessDetector } from "../leaderless-detector.ts";
import {
  type IncidentKind,
  type IncidentStep,
  type NameOfUuid,
  type RankedStep,
  type SentenceContext,
  incidentDuration,
} from "../incident.ts";
import { LATE_ROLE_MS } from "../incident-detector.ts";
import { lossSentence, lossSteps, lossSummary } from "../leader-loss.ts";
import { boundOf, lengthText, roundsToZero, namesText, unseenEndStep } from "../phrases.ts";
import { handoverText, longWin, shortWin, winSentence } from "../win-text.ts";
import { quorumAsTold } from "./quorum.ts";

declare module "../incident.ts" {
  interface IncidentsByType {
    leaderless: LeaderlessIncident;
  }
}

export const LEADERLESS: IncidentKind<LeaderlessIncident> = {
  severity: "outage",
  detector: createLeaderlessDetector,
  title: (incident, span) => `${headline(incident)}${span}`,
  sentence,
  steps: (incident, { nameOf }) => steps(incident, nameOf),
  row: (incident, now, nameOf) => ({
    title: rowTitle(incident, now, nameOf),
    sentence: `${seenFrom(incident, nameOf)}${rowCause(incident, nameOf)} ${rowElection(incident, nameOf)}`,
  }),
  band: (incident) => ({ look: "leaderless", text: headline(incident).toLowerCase() }),
  wasElected,
  isHandover: ({ lost, winner }) => winner !== undefined && lost?.transferredTo === winner,
  alarm: {
    brief: (cluster) => noLeaderTextOf(cluster).toLowerCase(),
    afterMs: (_, leaderlessMs) => leaderlessMs,
    isUrgent: () => true,
    text: (incident, span, nameOf) => ({
      title: `${incident.isOwnView ? noLeaderText(false) : headline(incident)}${span}${viewText(incident, nameOf)}`,
      advice:
        `Longer than elections usually take here. ${consequenceOf(incident)} ` +
        "Check whether a majority of the nodes is up and can reach each other. If " +
        "elections keep failing, the election timeouts may be too short.",
    }),
  },
};

/** The words for the whole incident. They stay the same if a cut-off leader steps down during it. */
function headline(incident: LeaderlessIncident): string {
  return incident.isOwnView ? "No leader in sight" : noLeaderText(beganWithClaimant(incident));
}

/** Whether a member without a majority still claimed to lead when the incident began. */
export function beganWithClaimant({ lost, begin, hadCutOffLeader }: LeaderlessIncident): boolean {
  const hadNoMajority = lost?.how === "lost contact with the majority" && lost.at === begin;
  return hadNoMajority || lost?.how === "was cut off" || hadCutOffLeader === true;
}

function consequenceOf({ exporter, needsExporter }: LeaderlessIncident): string {
  return exporter === undefined || needsExporter
    ? "Nothing can be committed until there is a leader."
    : "The others may have a leader.";
}

/** How long a source may need to learn that a leader which stopped answering is down. */
const JUST_LOST_MS = 6_000;

/**
 * Whether the winner was elected during this incident. If not, it may have led all along, and has
 * only come back into sight.
 */
function wasElected(incident: LeaderlessIncident): boolean {
  const { begin, winner, lost, beganUnseen, hasReturned, candidacies } = incident;
  if (candidacies.some(({ uuid }) => uuid === winner)) return true;
  if (winner === undefined || winner === lost?.uuid) return false;
  const wasWatched = beganUnseen !== true || begin - (lost?.at ?? -Infinity) <= JUST_LOST_MS;
  return wasWatched && hasReturned !== true && incident.wasOutOfSight !== true;
}

function viewText({ exporter }: LeaderlessIncident, nameOf: NameOfUuid): string {
  return exporter === undefined ? "" : `, as ${nameOf(exporter)} sees it`;
}

function seenFrom({ exporter = "", isOwnView }: LeaderlessIncident, nameOf: NameOfUuid): string {
  return isOwnView ? `Seen from ${nameOf(exporter)}: ` : "";
}

function unseenCause({ isMidStream }: LeaderlessIncident): string {
  return isMidStream === true
    ? "How it began was not seen."
    : "There was no leader when Raftglass started watching.";
}

function sentence(incident: LeaderlessIncident, story: SentenceContext): string {
  const { lost, winner } = incident;
  const { nameOf } = story;
  if (lost?.transferredTo !== undefined && lost.transferredTo === winner) {
    // It gives no length: that is so short that the delay of the reports would decide it.
    return `${handoverText(nameOf(lost.uuid), nameOf(winner))}.`;
  }
  const cause = lost === undefined ? unseenCause(incident) : lossSentence(lost, story);
  return `${seenFrom(incident, nameOf)}${cause} ${electionText(incident, story)}`.trim();
}

function electionText(
  incident: LeaderlessIncident,
  { group, nameOf, omitsWin, isSilent = false }: SentenceContext,
): string {
  const { winner, lost, rounds, end, cutOff, candidacies, exporter } = incident;
  if (winner !== undefined) {
    const isAgain = winner === lost?.uuid;
    if (wasElected(incident)) {
      const hasAsked = candidacies.some(({ uuid }) => uuid === winner);
      const win = winSentence({ winner: nameOf(winner), isAgain, hasAsked, rounds });
      return omitsWin ? "" : `${win}${rivalsText(incident, nameOf)}`;
    }

    return isAgain
      ? `Then it ${incident.isOwnView ? "was heard" : "led"} again.`
      : `Then ${nameOf(winner)} led.`;
  }

  if (cutOff === true) return "How it ended was not seen.";
  if (end !== undefined) return candidacies.length === 0 ? "" : "No candidate was seen to win.";
  if (incident.isOwnView) return consequenceOf(incident);
  if (isSilent) return "Whether there is a new one is not known.";

  const voters = group.incidents.find(
    (each) => each.type === "quorum-at-risk" && each.end === undefined,
  );
  const tried = rounds < 2 ? "" : " No candidate has got a majority so far.";

  const counts = voters?.type === "quorum-at-risk" ? quorumAsTold(voters) : undefined;
  const up =
    counts === undefined
      ? ""
      : ` ${counts.active} of ${counts.voters} voters are up: enough to elect one, if they reach each other.`;

  // If only one node reports this, say so: the others may have a leader that it hasn't heard of.
  const nothing = exporter === undefined ? "Nothing" : `As ${nameOf(exporter)} sees it, nothing`;
  return `${nothing} can be committed until there is a new one.${tried}${up}`;
}

/** Names the others that stood in the only round. A pre-candidate doesn't have the winner's term. */
function rivalsText(
  { candidacies, winner, rounds }: LeaderlessIncident,
  nameOf: NameOfUuid,
): string {
  const own = candidacies.findLast(({ uuid }) => uuid === winner);
  const rivals = candidacies.filter(({ uuid, term }) => uuid !== winner && term === own?.term);
  const names = [...new Set(rivals.map(({ uuid }) => nameOf(uuid)))];
  return own && rounds === 1 && names.length > 0 ? ` ${namesText(names)} stood too.` : "";
}

function steps(incident: LeaderlessIncident, nameOf: NameOfUuid): readonly RankedStep[] {
  const { begin, end, lost, winner, cutOff } = incident;
  const all: RankedStep[] =
    lost === undefined
      ? [{ at: begin, status: "unknown", text: "nobody leads", rank: 3 }]
      : lossSteps(lost, lost.at ?? begin, nameOf);

  all.push(...candidacySteps(incident, nameOf));
  if (end === undefined) {
    all.push({ status: "candidate", text: nowText(incident), rank: 3 });
  } else if (winner !== undefined) {
    const shownBy = incident.explanations?.at(-1)?.firstSeen ? "sight" : "change";
    const text = shortWin({ winner: nameOf(winner), shownBy, isAgain: winner === lost?.uuid });
    all.push({ at: end, status: "leader", text, rank: 3, node: winner });
  } else if (cutOff === true) {
    all.push(unseenEndStep(end));
  }

  return all;
}

export function candidacySteps(
  { candidacies, winner }: Pick<LeaderlessIncident, "candidacies" | "winner">,
  nameOf: NameOfUuid,
): readonly RankedStep[] {
  const [first] = candidacies;
  if (first === undefined) return [];

  const all: RankedStep[] = [
    { ...candidate(first, `starts an election${termText(first)}`, nameOf), rank: 2 },
  ];
  const others = candidacies.filter(({ uuid }) => uuid !== first.uuid);
  const [second] = others;
  if (second !== undefined) {
    // The step has one time, so it sets apart those who stood later.
    const together = others.filter(({ at }) => at - second.at <= LATE_ROLE_MS);
    const names = [...new Set(together.map(({ uuid }) => uuid))].map(nameOf);
    const start = plural(names.length, "starts one", "start elections");
    const later = [...new Set(others.map(({ uuid }) => nameOf(uuid)))].slice(names.length);
    const rest = later.length === 0 ? "" : `, and later ${namesText(later)}`;
    const text = `${namesText(names)} ${start}, too${rest}`;
    all.push({ at: second.at, status: "candidate", text, rank: 1, node: second.uuid });
  }

  const again = candidacies.findLast(({ uuid }) => uuid === (winner ?? first.uuid));
  const isFirstTime = candidacies.find(({ uuid }) => uuid === again?.uuid) === again;
  if (again !== undefined && !isFirstTime) {
    all.push({ ...candidate(again, `tries again${termText(again)}`, nameOf), rank: 1 });
  }

  return all;
}

function candidate({ uuid, at }: Candidacy, does: string, nameOf: NameOfUuid): IncidentStep {
  return { at, status: "candidate", text: `${nameOf(uuid)} ${does}`, node: uuid };
}

function termText({ term }: Candidacy): string {
  return term === undefined ? "" : `, term ${term}`;
}

function nowText({ candidacies, votesAsked, votesAnswered }: LeaderlessIncident): string {
  if (votesAnswered > 0 && votesAnswered <= votesAsked) {
    return `${votesAnswered} of ${votesAsked} vote requests answered`;
  }
  // Don't claim that no request was answered: the source may omit replies or name them otherwise.
  if (votesAsked > 0) return `${countOf(votesAsked, "vote request")} sent`;
  return candidacies.length === 0 ? "nobody has started an election yet" : "no leader yet";
}

/** The title of the incident's row in a report, such as “node-3 won after 8.2 s”. */
function rowTitle(incident: LeaderlessIncident, now: Instant, nameOf: NameOfUuid): string {
  const { winner, end } = incident;
  const lasted = incidentDuration(incident, now);
  const length =
    end === undefined && roundsToZero(lasted) ? "" : lengthText(lasted, boundOf([incident]));
  const span = (word: string): string => length && ` ${word} ${length}`;
  if (winner === undefined) {
    return `${headline(incident)}${span("for")}${viewText(incident, nameOf)}`;
  }
  return wasElected(incident)
    ? longWin({ winner: nameOf(winner), took: length })
    : `${nameOf(winner)} led${span("after")}`;
}

function rowCause(incident: LeaderlessIncident, nameOf: NameOfUuid): string {
  return incident.lost === undefined ? unseenCause(incident) : lossSummary(incident.lost, nameOf);
}

function rowElection(incident: LeaderlessIncident, nameOf: NameOfUuid): string {
  const { begin, candidacies, winner, cutOff, end } = incident;
  if (winner !== undefined && !wasElected(incident)) return `Then ${nameOf(winner)} led.`;

  const [first] = candidacies;
  if (first === undefined) {
    if (cutOff) return "How it ended was not seen.";
    if (end === undefined) return "No node has started an election yet.";
    if (winner === undefined) return "";
    return `${longWin({ winner: nameOf(winner), shownBy: "change" })}; no candidate was seen.`;
  }

  const isTimed = incident.heardAfter === undefined && incident.endedUnseen !== true;
  const after = isTimed ? ` after ${formatDuration(since(begin, first.at))}` : "";
  const waited = first.at < begin ? " before that" : after;
  const others = [...new Set(candidacies.map(({ uuid }) => uuid))].slice(1);
  const also = others.length === 0 ? "" : `, then ${namesText(others.map(nameOf))}`;
  const started = `${nameOf(first.uuid)} started an election${waited}${also}`;

  return `${started}; ${outcomeOf(incident, nameOf)}`;
}

function outcomeOf(
  { winner, rounds, cutOff, end }: LeaderlessIncident,
  nameOf: NameOfUuid,
): string {
  if (winner !== undefined) return winSentence({ winner: nameOf(winner), rounds });
  if (cutOff) return "how it ended was not seen.";
  return end === undefined ? "nobody has won yet." : "nobody won.";
}
