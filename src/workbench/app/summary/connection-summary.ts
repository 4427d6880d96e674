/** The summary's sentences about a connection that is silent or gone. */
import type { Instant } from "#viewer/core/base/index.ts";
import { isFromLogs } from "#viewer/core/cluster/index.ts";
import { findMemberAt } from "../incidents/alarms/other-exporters.ts";
import { formatColumnAge } from "../store/format.text.ts";
import { type Connection, type AppState, watchedUrl } from "../store/index.ts";
import { connectionText } from "../ui/status/connection.text.ts";
import { type StatusLine, explainsItself } from "../ui/status/index.ts";
import { type SummarySentence, sentences, summaryText as text } from "./summary.text.ts";

/** Whether the empty graph tells of the failure, with its advice and its button. */
export function isToldInGraph({ cluster }: AppState, { canRetry, state }: Connection): boolean {
  return cluster.nodes.size === 0 && canRetry && state !== "quiet";
}

/**
 * The sentence for a live connection that is lagging, unreachable or silent. It is undefined if
 * there is nothing to add to the connection's own status sentence.
 */
export function describeSilence(
  state: AppState,
  now: Instant,
  line: StatusLine,
  connection: Connection,
): SummarySentence | undefined {
  const { session, cluster, usualInterval, lastMessageAt, lastFrameAt } = state;
  if (session?.name.type !== "live" || state.time !== undefined || isFromLogs(cluster)) {
    return undefined;
  }

  if (isToldInGraph(state, connection)) return { lead: connectionText.noCluster, rest: "" };
  if (explainsItself(connection)) {
    return { lead: sentences(line.cause, connection.sentence), rest: connection.advice };
  }

  if (connection.state === "unreachable") {
    const member = findMemberAt(cluster, watchedUrl(state) ?? session.name.url);
    return member === undefined
      ? undefined
      : { lead: text.gone(text.exporterOf(member)), rest: "" };
  }

  const hasStopped = ["quiet", "silent"].includes(connection.state) && connection.canRetry;
  // Don't say that nothing has arrived if later frames did arrive but could not be decoded.
  if (!hasStopped || lastMessageAt === undefined || lastFrameAt !== lastMessageAt) return undefined;

  return {
    lead: text.nothingArrived(formatColumnAge(lastMessageAt, now)),
    rest: usualInterval === undefined ? "" : text.pace(Math.round(usualInterval / 1_000)),
  };
}
