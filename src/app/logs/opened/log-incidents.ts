/** The incidents of logs: each election and why it began, restarts, new members. */
import { type Instant, duration, instant } from "../../../core/base/index.ts";
import { formatDuration } from "../../../core/stream/analysis/index.ts";
import { type Explanation, readExplanation } from "../../../core/stream/protocol/index.ts";
import type { Session } from "../../store/index.ts";
import { logIncidentText as text } from "../../incidents/log-incidents.text.ts";
import { type OpenedLogs, instantIn, openedLogsOf } from "./opened-logs.ts";

export interface LogStep {
  readonly at: Instant;
  readonly status: "candidate" | "leader";
  readonly text: string;
  readonly node: string;
}

export interface LogIncident {
  readonly type: "election" | "event";
  readonly begin: Instant;
  /** When somebody led again; absent if nobody won. */
  readonly end?: Instant;
  readonly title: string;
  readonly reason: string;
  /** Who was elected; empty for an event. */
  readonly outcome: string;
  readonly confidence: Explanation["confidence"];
  readonly steps: readonly LogStep[];
  readonly evidence: Explanation["evidence"];
}

const cache = new WeakMap<readonly Explanation[], readonly LogIncident[]>();
const received = new WeakMap<object, LogIncident>();

/** By the open logs, or by what the source says of its own. */
export function logIncidentsOf(
  session: Pick<Session, "name" | "explanations" | "fullTimeline">,
): readonly LogIncident[] {
  const logs = openedLogsOf(session.name);
  return logs === undefined ? receivedIncidents(session) : incidentsIn(logs);
}

export function incidentsIn({ explanations, history }: OpenedLogs): readonly LogIncident[] {
  const known = cache.get(explanations);
  if (known !== undefined) return known;
  const incidents = explanations.map((each) => incidentOf(each, (at) => instantIn(history, at)));
  cache.set(explanations, incidents);
  return incidents;
}

/** Those in the time that the page knows. */
function receivedIncidents({
  explanations,
  fullTimeline,
}: Pick<Session, "explanations" | "fullTimeline">): readonly LogIncident[] {
  return [...(explanations?.values() ?? [])]
    .flatMap((each) => {
      const known = received.get(each);
      if (known !== undefined) return known;
      const read = readExplanation({ ...each.explanation });
      if (read === undefined) return [];
      const incident = incidentOf(read, (at) => instant(at - each.clockStart));
      received.set(each, incident);
      return incident;
    })
    .filter(({ begin }) => begin >= fullTimeline.from)
    .toSorted((a, b) => a.begin - b.begin);
}

/** The reason first, if the logs say it. `last`: of several elections in a row. */
export function electionSentence(first: LogIncident, last = first): string {
  const { reason, confidence } = first;
  const parts = confidence === "unknown" ? [last.outcome, reason] : [reason, last.outcome];
  return parts.join(" ").trim();
}

type InstantOf = (at: number) => Instant;

function incidentOf(explanation: Explanation, instantOf: InstantOf): LogIncident {
  const { type, at, until, node = "", confidence, evidence } = explanation;
  if (type === "election") return electionOf(explanation, instantOf);
  const span = until === undefined ? "" : text.span(formatDuration(duration(until - at)));
  const { title, text: reason } = text.event[type](node, span);
  return {
    type: "event",
    // Its log may have gone on until then with lines that are not about Raft.
    begin: instantOf(type === "restarted" ? (until ?? at) : at),
    ...(until !== undefined && { end: instantOf(until) }),
    title,
    reason,
    outcome: "",
    confidence,
    steps: [],
    evidence,
  };
}

function electionOf(explanation: Explanation, instantOf: InstantOf): LogIncident {
  const { at, until, node: winner, before, term, candidates, voters } = explanation;
  const { reason = "", confidence, evidence } = explanation;
  const begin = instantOf(at);
  const end = until === undefined ? undefined : instantOf(until);
  const steps: LogStep[] = candidates.map((name) => ({
    at: begin,
    status: "candidate",
    text: text.stands(name, term),
    node: name,
  }));
  if (winner !== undefined && end !== undefined)
    steps.push({ at: end, status: "leader", text: text.leads(winner, voters), node: winner });
  return {
    type: "election",
    begin,
    ...(end !== undefined && { end }),
    title: text.title(winner, before),
    reason,
    outcome: text.outcome(winner, term),
    confidence,
    steps,
    evidence,
  };
}
