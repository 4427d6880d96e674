/** Tells of a write that was lost or committed late, a snapshot or a return, beside the other news. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { Situation } from "#workbench/core/stream/analysis/index.ts";
import { requestsOf } from "#viewer/core/clients/index.ts";
import { originTraits } from "#viewer/core/protocol/index.ts";
import { findLogNews } from "../slow-motion/index.ts";
import type { AppState } from "../store/index.ts";
import { FRESH_MS, SHORTEST_READING_MS } from "./reading-time.ts";
import { absentSince, hasElectionBegun, hasMemberNews } from "./recent-past.ts";
import { describeReturn } from "./return-summary.ts";
import { type SummarySentence, sentences } from "./summary.text.ts";
import { wordsOf } from "./wordings.ts";

export interface LogSentence {
  readonly news: SummarySentence;
  readonly newsAt: Instant;
  /** An election, or news of a member, has come since. */
  readonly isOvertaken: boolean;
}

/** The sentence about what last happened to the logs. A return may be a part of that same news. */
export function describeLogs(state: AppState, situation: Situation): LogSentence | undefined {
  const logs = describeLogNews(state, situation);
  const returned = describeReturn(state, situation);
  return returned && returned.newsAt > (logs?.newsAt ?? -Infinity) + FRESH_MS ? returned : logs;
}

/**
 * The sentence about a write or a snapshot, unless it has been read and other news has
 * come. In a demo, a user's request has a sentence of its own, which this one must not repeat in
 * other words.
 */
function describeLogNews(
  { session, cluster }: AppState,
  { missing, at: now }: Situation,
): LogSentence | undefined {
  const found = session && findLogNews(session, now);
  if (!found) return undefined;

  const { at: newsAt, ...news } = found;
  const isOvertaken =
    hasElectionBegun(session, newsAt, now) ||
    hasMemberNews(session, newsAt, now) ||
    missing.some(({ node }) => absentSince(node) >= newsAt);
  if (isOvertaken && now - newsAt >= SHORTEST_READING_MS) return undefined;

  const { entry } = news;
  const hasMovedOn = requestsOf(cluster).some(({ request, askedAt = -Infinity }) => {
    const { background, term, index = -1, outcome } = request;
    const isTold = entry && term === entry.term && index >= entry.index && outcome !== undefined;
    return !background && (askedAt > newsAt || isTold);
  });
  if (hasMovedOn && originTraits(cluster.origin).isDemo) return undefined;

  return { news, newsAt, isOvertaken };
}

/**
 * Puts fresh news of a write before a sentence about something else. It has only a few words if the
 * other sentence is newer, or if that `isUrgent`.
 */
export function withWrite(
  other: SummarySentence,
  logs: LogSentence | undefined,
  now: Instant,
  isUrgent: boolean,
): SummarySentence {
  if (!logs?.news.isAboutEntry || other.isAboutEntry || now - logs.newsAt >= FRESH_MS) return other;
  const { news, isOvertaken } = logs;
  if (isUrgent || isOvertaken) return { ...other, lead: `${news.gist} ${other.lead}` };
  return { ...news, rest: sentences(news.rest, wordsOf(other)), claims: { ...other.claims } };
}
