/** What the summary tells of ordinary writes, and of those that leaders take during a partition. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { Situation } from "#workbench/core/stream/analysis/index.ts";
import { requestsOf } from "#viewer/core/clients/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import { originTraits } from "#viewer/core/protocol/index.ts";
import type { PartitionLeaders } from "#workbench/core/stream/partitions/index.ts";
import type { ExplainedLine } from "../incidents/alarms/index.ts";
import {
  type UncommittedWrite,
  findDrawnWrite,
  findLastRequest,
  findLastWrite,
  findUncommittedWrite,
} from "../slow-motion/index.ts";
import type { AppState, Session } from "../store/index.ts";
import { shortLabel } from "../ui/controls/index.ts";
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
  const found =
    (state.drawn && findDrawnWrite(session, now)) ??
    findLastWrite(session, now) ??
    findRequest(session, state, now);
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

/** Calls and answers are counted only once all their packets have landed, or the words would flicker. */
function findRequest(session: Session, { cluster, drawn }: AppState, now: Instant) {
  const found = findLastRequest(session, cluster, now);
  if (found === undefined || drawn === undefined) return found;

  const { request: _, ...news } = found;
  return { ...news, rest: "" };
}

/** Names the write that a leader has taken while too few members are up. */
export function describeWaitingWrite(
  { session }: AppState,
  { kind, claimants: [leader], cluster, at }: Situation,
) {
  if (!session || !leader || kind !== "no-majority") return undefined;
  const write = findUncommittedWrite(session, at, { minorityLeader: leader, working: undefined });
  return (
    write && { entry: write.entry, words: tookInVain(shortLabel(cluster, leader.uuid), write.name) }
  );
}

function tookInVain(taker: string, name: string): string {
  return `${taker} took ${name}, but can't commit it.`;
}

/**
 * Names the write that a leader without a majority has taken, and its rival once that is committed.
 * It is undefined while the rival is on its way, and for a demo.
 */
export function describePartitionWrites(
  { name, rival }: UncommittedWrite,
  { minorityLeader, working }: PartitionLeaders,
  cluster: Cluster,
): string | undefined {
  if (minorityLeader === undefined || originTraits(cluster.origin).isDemo) return undefined;
  const taker = shortLabel(cluster, minorityLeader.uuid);
  // Until the others have a leader, a longer sentence would keep their voting off the screen.
  if (working === undefined) return `${taker} can't commit ${name}.`;
  if (rival === undefined) return tookInVain(taker, name);
  if (!rival.isCommitted) return undefined;

  const own = rival.name === name ? `its own ${name}` : name;
  return `${shortLabel(cluster, working.uuid)} has committed ${rival.name}. ${taker} can't commit ${own}.`;
}
