/** Decides whether the summary tells an ordinary write. Any other news matters more. */
import type { Situation } from "../../core/stream/analysis/index.ts";
import { requestsOf } from "../../core/stream/clients/index.ts";
import { originTraits } from "../../core/stream/protocol/index.ts";
import type { ExplainedLine } from "../incidents/alarms/index.ts";
import { findLastWrite } from "../slow-motion/index.ts";
import type { AppState } from "../store/index.ts";
import { logInstant } from "../store/log-instant.ts";
import type { LogSentence } from "./log-summary.ts";
import { FRESH_MS, SHORTEST_READING_MS } from "./reading-time.ts";
import { findTurningPoints, hasProblemEnded } from "./recent-past.ts";

/**
 * The sentence about the last write of a quiet cluster, until something else happens. `logs` is
 * other news of the logs. A demo's writes, and those whose requests are reported, have their own.
 */
export function describeWrite(
  state: AppState,
  { at: now, missing }: Situation,
  line: ExplainedLine,
  logs: LogSentence | undefined,
): LogSentence | undefined {
  const { session, cluster } = state;
  if (!session || line.alarm || line.problem || line.doubt) return undefined;
  if (originTraits(cluster.origin).isDemo) return undefined;
  const found = findLastWrite(session, logInstant(state, now));
  if (found === undefined) return undefined;

  const { at: newsAt, ...news } = found;
  if (missing.length > 0 && now - newsAt >= FRESH_MS) return undefined;
  if (logs !== undefined && newsAt - logs.newsAt < SHORTEST_READING_MS) return undefined;

  // What came just before the write must have been read.
  const after = Math.min(newsAt, now - SHORTEST_READING_MS);
  const { wins, members } = findTurningPoints(session);
  const isOvertaken =
    [...wins, ...members].some((at) => at > after && at <= now) ||
    hasProblemEnded(session, newsAt, now);
  const hasRequest = requestsOf(cluster).some(
    ({ request }) => request.index === news.entry?.index && request.term === news.entry?.term,
  );

  return isOvertaken || hasRequest ? undefined : { news, newsAt, isOvertaken };
}
