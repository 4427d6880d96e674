/** Finds when the current problem-free period began. */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import type { EventLogHistory } from "#workbench/core/history/intake/index.ts";
import { isHandover } from "#workbench/core/history/tell/cards/index.ts";
import { kindOf } from "#workbench/core/history/detect/incidents/index.ts";
import { assessHealth } from "#workbench/core/stream/analysis/index.ts";
import { type Session, ongoingDoubt, sessionProblems, sessionHistory } from "../../store/index.ts";
import { lostWriteCards } from "./lost-write-cards.ts";

/**
 * Returns since when the cluster has had a leader and no problems. Undefined for a recording, and
 * unless the cluster is known to be healthy now.
 */
export function calmSince(session: Session): Instant | undefined {
  const { cluster } = session.journal.streamState;
  const { state, spare } = assessHealth(
    cluster,
    sessionProblems(session)?.ongoingAt(session.liveTime()) ?? [],
    ongoingDoubt(session, session.liveTime()),
  );

  const isKnown = state === "healthy" && spare !== undefined;
  if (!isKnown || cluster.origin?.warning !== undefined || session.name.type === "recording") {
    return undefined;
  }

  const history = sessionHistory(session);
  // The past that an exporter replays has only votes and roles, so it can't prove that nothing was
  // wrong.
  if (cluster.origin?.abridged) return undefined;

  let since = Math.max(history.from, ledSince(history), cluster.abridgedUntil ?? -Infinity);
  for (const episode of history.episodes) {
    for (const { end } of isHandover(episode) ? [] : episode.incidents) {
      if (end === undefined) return undefined;
      since = Math.max(since, end);
    }
  }

  return instant(Math.max(since, ...lostWriteCards(session).map(({ at }) => at)));
}

/**
 * Returns since when the cluster has had a known leader without a break. A silence of the source
 * counts as a break, but a planned handover does not.
 */
function ledSince({ leaderships, episodes, from }: EventLogHistory): Instant {
  const handovers = episodes
    .filter(isHandover)
    .flatMap(({ incidents }) => incidents.filter((each) => kindOf(each).severity === "outage"));
  const wasHandedOver = (at: Instant): boolean =>
    handovers.some(({ begin, end = at }) => begin <= at && at <= end);

  const first = leaderships.findLast(
    ({ begin }, index) =>
      index === 0 || leaderships[index - 1]?.cutOff === true || !wasHandedOver(begin),
  );

  return first?.begin ?? from;
}
