/** Tells and replays the write requests of a source that reports no log. */
import { type Instant, firstIndexWhere } from "#viewer/core/base/index.ts";
import { PastStreamState } from "#workbench/core/history/playhead/index.ts";
import {
  type RequestReplay,
  withOffsetBounds,
} from "#workbench/core/history/tell/election-replay/index.ts";
import {
  describeBurst,
  describeExchange,
  findLastBurst,
  findRequestsAmong,
  findWriteAt,
  readExchange,
  replayRequest,
} from "#workbench/core/history/tell/request-replay/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import { instantOfRecord } from "#viewer/core/event-log/index.ts";
import { type Session, sessionHistory } from "../store/index.ts";
import { memberNames } from "../ui/session-history.ts";
import { type LogNews, NEWS_MS } from "./log-news.ts";
import { linkClock } from "./step-links.ts";

/** How far a link's time may be from its request. Two pages don't receive it at the same instant. */
const TOLERANCE_MS = 500;

/** The last burst of requests up to `now`, if it is recent. A source with a log has its entries. */
export function findRecentBurst({ journal, fullEventLog }: Session, now: Instant) {
  return journal.logTape.hasIndexes ? undefined : findLastBurst(fullEventLog, now - NEWS_MS, now);
}

/** The sentence about that burst. `cluster` is the one at `now`. */
export function findLastRequest(
  session: Session,
  cluster: Cluster,
  now: Instant,
): LogNews | undefined {
  const burst = findRecentBurst(session, now);
  if (burst === undefined) return undefined;

  const { at } = burst.last;
  if (burst.count > 1) return { ...describeBurst(burst), at, isAboutEntry: true };

  const exchange = readExchange(session.fullEventLog, burst.first, cluster, now);
  if (exchange === undefined) return undefined;

  const words = describeExchange({ ...exchange, cluster, nameOf: memberNames(session, cluster) });
  return {
    ...words,
    at,
    isAboutEntry: true,
    ...(exchange.calls.length > 0 && { request: burst.first.at }),
  };
}

/** The replay of the write whose request was the first to be received at this instant. */
export function requestReplayOf(session: Session, at: Instant): RequestReplay | undefined {
  const { journal, fullEventLog: eventLog } = session;
  const past = new PastStreamState(journal);
  const request = findWriteAt(eventLog, at);
  if (request === undefined || at < past.from) return undefined;

  const { cluster } = past.at(at);
  const exchange = readExchange(eventLog, request, cluster, session.liveTime());
  const nameOf = memberNames(session, cluster);
  const replay = exchange && replayRequest({ ...exchange, cluster, nameOf });
  return replay && withOffsetBounds(replay, sessionHistory(session).silences.wasReadLate);
}

/** When the message of this record was received, if it is a write request that has a replay. */
export function findReplayedRequest(session: Session, record: number): Instant | undefined {
  const [request] = findRequestsAmong(session.fullEventLog, record, record + 1);
  return request && requestReplayOf(session, request.at)?.at;
}

/** When the request was received that is nearest to a link's `time`. */
export function findLinkedRequest(session: Session, time: number): Instant | undefined {
  const { fullEventLog: eventLog } = session;
  const clock = linkClock(session);
  const recordFrom = (from: number): number =>
    firstIndexWhere(
      eventLog.first,
      eventLog.next,
      (record) => clock(instantOfRecord(eventLog, record)) >= from,
    );

  const [begin, end] = [recordFrom(time - TOLERANCE_MS), recordFrom(time + TOLERANCE_MS)];
  return [...findRequestsAmong(eventLog, begin, end)]
    .map(({ at }) => at)
    .toSorted((a, b) => Math.abs(clock(a) - time) - Math.abs(clock(b) - time) || a - b)[0];
}
