/** The summary's sentences about elections: how the leader was elected, or who is a candidate. */
import type { Instant } from "../../core/base/index.ts";
import {
  type Incident,
  LATE_ROLE_MS,
  LOSS_TEXTS,
  kindOf,
} from "../../core/history/incidents/index.ts";
import { quoteCandidate } from "../../core/history/replay/index.ts";
import { assess, leadersOf } from "../../core/stream/cluster/index.ts";
import { latestElection } from "../slow-motion/index.ts";
import { incidentAt, memberNames, sessionHistory } from "../ui/session-history.ts";
import { formatColumnAge } from "../store/format.text.ts";
import { type AppState, instantFormat } from "../store/index.ts";
import { type SummarySentence, summaryText as text } from "./summary.text.ts";

export interface ElectionSentence {
  readonly lead: string;
  readonly rest: string;
  readonly at: Instant;
  /**
   * Whether the node was seen to become leader. If false, it was already leading when it was seen.
   */
  readonly wasSeen: boolean;
  /** The uuid of the old leader, if the sentence says how it was lost. */
  readonly lost?: string;
}

export function describeElection(state: AppState, now: Instant): ElectionSentence | undefined {
  const { session, cluster } = state;
  if (session === undefined) return undefined;
  if (incidentAt(session, "two-leaders", now) !== undefined && hasRivals(state))
    return describeRival(state, now);
  const { incidents, leaderships } = sessionHistory(session);
  const last = incidents.findLast(
    (one) => winnerOf(one) !== undefined && (one.end ?? Infinity) <= now,
  );
  if (last?.end === undefined) return undefined;
  const winner = leadersOf(cluster)[0]?.uuid;
  if (winner === undefined || winner !== winnerOf(last)) return undefined;
  const nameOf = memberNames(session, cluster);
  const at =
    last.type !== "two-leaders"
      ? last.end
      : last.elected?.uuid === winner
        ? last.elected.at
        : last.begin;
  const when = describeWhen(state, at, now);
  const isLogged = last.explanations?.some(
    ({ type, node }) => type === "election" && node === winner,
  );
  const wasElected = isLogged === true || kindOf(last).wasElected?.(last) === true;
  const lead = (wasElected ? text.elected : text.seenLeading)(nameOf(winner));
  // The change also counts as seen without any votes, if the node was seen before it led. A source
  // that polls often misses the votes.
  const led = leaderships.findLast(({ uuid, begin }) => uuid === winner && begin <= now);
  const wasSeen = wasElected || (led?.beganUnseen !== true && led?.hasReturned !== true);
  const told = { lead, at, wasSeen };
  if (last.type === "two-leaders")
    return { ...told, rest: `${when}, ${text.stillClaimed(nameOf(last.leaders[0] ?? ""))}.` };
  const lost = last.type === "leaderless" || last.type === "leader-change" ? last.lost : undefined;
  if (lost === undefined || lost.how === "went out of sight") return { ...told, rest: `${when}.` };
  // The daemon that reports to us may itself have been away.
  if (last.type === "leaderless" && last.isOwnView && lost.uuid === winner && !wasElected)
    return { ...told, rest: `${when}.` };
  const who = lost.uuid === winner ? "it" : nameOf(lost.uuid);
  const how = lost.transferredTo === winner ? text.handedOver : LOSS_TEXTS[lost.how];
  const old = cluster.nodes.get(lost.uuid);
  const isBack = old !== undefined && !old.isInactive && old.role !== "unknown";
  const wentDown = lost.how === "went inactive" && lost.transferredTo !== winner;
  if (wentDown && lost.uuid === winner)
    return { ...told, rest: `${when}, after it ${text.cameBack}.` };
  const rest = `${when}, after ${who} ${how}.${wentDown && isBack ? ` ${text.isBack(who)}` : ""}`;
  // Set `lost` only if the old leader's state is unchanged since the election. Otherwise the
  // summary must describe that node separately.
  const isUnchanged = (old?.absence?.since ?? old?.changedAt ?? 0) <= last.end;
  return { ...told, rest, ...(isUnchanged && { lost: lost.uuid }) };
}

function hasRivals({ cluster }: AppState): boolean {
  return assess(cluster).leadership === "several";
}

/** Describes the election of a second leader while the first one still claims to lead. */
function describeRival(state: AppState, now: Instant): ElectionSentence | undefined {
  const { session, cluster } = state;
  const { winner, to: at } = latestElection(state) ?? {};
  if (session === undefined || winner === undefined || at === undefined) return undefined;
  const overlap = incidentAt(session, "two-leaders", now);
  const isRival = overlap !== undefined && at >= overlap.begin - LATE_ROLE_MS;
  if (!isRival || !leadersOf(cluster).some(({ uuid }) => uuid === winner)) return undefined;
  const lead = text.elected(memberNames(session, cluster)(winner));
  return { lead, rest: `${describeWhen(state, at, now)}.`, at, wasSeen: true };
}

function describeWhen(state: AppState, at: Instant, now: Instant): string {
  const isPresent = state.time === undefined && state.session?.name.type !== "recording";
  if (!isPresent) return `at ${instantFormat(state)(at)}`;
  return now - at < 1_000 ? text.justNow : `${formatColumnAge(at, now)} ago`;
}

/**
 * Says how many rounds of voting have failed in the current outage. A round has failed once the
 * next has begun, so the text is empty during the first.
 */
export function describeFailedRounds({ session }: AppState, now: Instant): string {
  const incident = session && incidentAt(session, "leaderless", now);
  if (incident?.type !== "leaderless" || incident.rounds < 2) return "";
  // With the past in view, the count may include rounds that are yet to come.
  const isCounted = incident.candidacies.every(({ at }) => at <= now);
  return isCounted ? text.failedRounds(incident.rounds - 1) : "";
}

/**
 * Names the only candidate of a leaderless cluster, and quotes the messages that it sends. It is
 * undefined if the source has no text of its own to quote.
 */
export function describeCandidate(
  { session, cluster }: AppState,
  now: Instant,
): SummarySentence | undefined {
  const [candidate, rival] = [...cluster.nodes.values()].filter(
    ({ role, isInactive, isStale }) => role === "candidate" && !isInactive && !isStale,
  );
  if (!session || !candidate || rival || leadersOf(cluster).length > 0) return undefined;
  const nameOf = memberNames(session, cluster);
  const rest = quoteCandidate(session.fullEventLog, candidate.uuid, now, nameOf);
  return rest === "" ? undefined : { lead: text.candidate(nameOf(candidate.uuid)), rest };
}

function winnerOf(incident: Incident): string | undefined {
  if (incident.type !== "two-leaders") return "winner" in incident ? incident.winner : undefined;
  return incident.remaining === incident.leaders[0] || incident.hasReturned
    ? undefined
    : incident.remaining;
}
