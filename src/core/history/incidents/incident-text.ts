/** Describes incidents in a title and a sentence: what happened, and why if anybody saw it. */
import { type Duration, type Instant, since } from "../../base/index.ts";
import { formatDuration } from "../../stream/analysis/index.ts";
import {
  type Incident,
  type LeaderlessIncident,
  type NodeLoss,
  incidentDuration,
  wasElected,
} from "./incident.ts";
import { activeAs } from "./quorum-text.ts";

/** Returns the name of a node, safe to display. */
export type NameOfUuid = (uuid: string) => string;

/** “node-3 won after 8.2 s”: for lists. */
export function incidentTitle(incident: Incident, now: Instant, nameOf: NameOfUuid): string {
  if (incident.type === "leader-change") return incidentKindText(incident);
  const isPart = incident.cutOff === true || incident.beganUnseen === true;
  const lasted = incidentDuration(incident, now);
  const span = (word: string): string =>
    incident.end === undefined && isNoTime(lasted) ? "" : lengthText(word, lasted, isPart);
  if (incident.type === "flapping") return `${nameOf(incident.uuid)} keeps going down`;
  if (incident.type === "leaderless" && incident.winner !== undefined) {
    return `${nameOf(incident.winner)} ${wasElected(incident) ? "won" : "led"}${span("after")}`;
  }
  const { exporter } = incident.type === "leaderless" ? incident : {};
  const view = exporter === undefined ? "" : `, as ${nameOf(exporter)} sees it`;
  return `${incidentKindText(incident)}${span("for")}${view}`;
}

/** “ for 3.7 s or longer”; nothing if only a part was seen, and that had no length. */
export function lengthText(word: string, lasted: Duration, isPart: boolean): string {
  if (isPart && isNoTime(lasted)) return "";
  return ` ${word} ${formatDuration(lasted)}${isPart ? " or longer" : ""}`;
}

/** It would be written as “0 ms”. */
function isNoTime(span: Duration): boolean {
  return Math.round(span) === 0;
}

/** “No leader”, “Tolerates 1 more failure”: the title without a duration. */
export function incidentKindText(incident: Exclude<Incident, { type: "flapping" }>): string {
  if (incident.type !== "quorum-at-risk") return TITLES[incident.type];
  return incident.spare === 0 ? "Tolerates no more failures" : "Tolerates 1 more failure";
}

const TITLES = {
  leaderless: "No leader",
  "leader-change": "Leader changed",
  "two-leaders": "Two leaders",
  "quorum-lost": "No majority",
  gap: "No connection",
} as const;

export function incidentSentence(incident: Incident, nameOf: NameOfUuid): string {
  if (incident.type === "leaderless") {
    return `${causeOf(incident, nameOf)} ${electionOf(incident, nameOf)}`;
  }
  if (incident.type === "leader-change") {
    // It may have led all the time, cut off from the others.
    return (
      `${causeOf(incident, nameOf)} Then ${nameOf(incident.winner)} led. ` +
      "How long there was none is not known."
    );
  }
  if (incident.type === "two-leaders") {
    const names = listOf(incident.leaders.slice(0, NAMES).map(nameOf));
    return (
      `${names} claimed to lead at the same time. ` +
      (incident.sameTerm === undefined
        ? "A leader of an older term can't commit, and may return stale data."
        : "Their term was the same: Raft allows one leader a term.")
    );
  }
  if (incident.type === "flapping") {
    return (
      `${nameOf(incident.uuid)} went down ${incident.times} times. ` +
      "Look at its process, and at the network to it."
    );
  }
  if (incident.type === "gap") {
    return "The connection to the exporter was lost: what happened meanwhile is not known.";
  }
  const up = activeAs(incident) ?? "up";
  const active = `${incident.active} of ${incident.voters} voters were ${up}`;
  if (incident.type === "quorum-lost") {
    const { exporter } = incident;
    if (exporter !== undefined) {
      return (
        `With itself, ${nameOf(exporter)} reached only ${incident.active} of ${incident.voters} ` +
        "voters: either the others were down, or it was cut off from them."
      );
    }
    return (
      `At worst, ${active}: without a majority no leader can be elected, ` +
      "and nothing can be committed."
    );
  }
  return incident.spare === 0
    ? `${active}, just a majority. The cluster survives no more failures.`
    : `${active}. The cluster survives one more failure, not two.`;
}

/** What happened to a leader or another voter. */
export const LOSS_TEXTS: Readonly<Record<NodeLoss["how"], string>> = {
  "went inactive": "went down",
  "was cut off": "was cut off",
  "stepped down": "stepped down",
  "stopped answering": "stopped answering",
  left: "left the cluster",
};

type Cause = Pick<LeaderlessIncident, "lost" | "isMidStream">;

export function unseenCause({ isMidStream }: Cause): string {
  return isMidStream === true
    ? "How it began was not seen."
    : "There was no leader when Raftglass started watching.";
}

function causeOf(incident: Cause, nameOf: NameOfUuid): string {
  if (incident.lost === undefined) return unseenCause(incident);
  const { uuid, how, transferredTo } = incident.lost;
  return transferredTo === undefined
    ? `${nameOf(uuid)}, the leader, ${LOSS_TEXTS[how]}.`
    : `${nameOf(uuid)} handed the lead to ${nameOf(transferredTo)}.`;
}

const NAMES = 5;

function electionOf(incident: LeaderlessIncident, nameOf: NameOfUuid): string {
  const { begin, candidacies, winner, cutOff, end } = incident;
  if (winner !== undefined && !wasElected(incident)) return `Then ${nameOf(winner)} led.`;
  const [first] = candidacies;
  if (first === undefined) {
    if (cutOff) return "How it ended was not seen.";
    if (end === undefined) return "No node has started an election yet.";
    return winner === undefined ? "" : `${nameOf(winner)} became leader; no candidate was seen.`;
  }
  const waited =
    first.at < begin ? "before that" : `after ${formatDuration(since(begin, first.at))}`;
  const others = [...new Set(candidacies.map(({ uuid }) => uuid))].slice(1);
  const more = others.length - NAMES;
  const names = others.slice(0, NAMES).map(nameOf);
  if (more > 0) names.push(`${more} more`);
  const also = names.length === 0 ? "" : `, then ${listOf(names)}`;
  const started = `${nameOf(first.uuid)} started an election ${waited}${also}`;
  return `${started}; ${outcomeOf(incident, nameOf)}`;
}

function outcomeOf(
  { winner, rounds, cutOff, end }: LeaderlessIncident,
  nameOf: NameOfUuid,
): string {
  if (winner !== undefined) {
    const least = rounds <= 1 ? "the first round that was seen" : `round ${rounds} or later`;
    return `${nameOf(winner)} won in ${least}.`;
  }
  if (cutOff) return "how it ended was not seen.";
  return end === undefined ? "nobody has won yet." : "nobody won.";
}

function listOf(names: readonly string[]): string {
  const last = names.at(-1) ?? "";
  return names.length < 2 ? last : `${names.slice(0, -1).join(", ")} and ${last}`;
}
