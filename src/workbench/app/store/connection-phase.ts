/**
 * Decides which phase the connection is in, and whether the picture is out of date in it.
 * `ui/status/connection.ts` adds the words.
 */
import {
  type Freshness,
  freshnessOf,
  isGap,
  mayBeIdle,
  sourceFreshness,
} from "#workbench/core/stream/failure-detector/index.ts";
import { type Cluster, isFromLogs } from "#viewer/core/cluster/index.ts";
import { type Instant, since } from "#viewer/core/base/index.ts";
import type { SourceStatus } from "#viewer/app/socket/index.ts";
import type { AppState } from "./app-store.ts";
import type { Session } from "./session.ts";

export type ConnectionFacts = Pick<
  AppState,
  "status" | "lastFrameAt" | "openedAt" | "lastMessageAt" | "usualInterval" | "counts"
> &
  Partial<Pick<AppState, "cluster" | "takeoverUrl">> & {
    readonly session: SessionFacts | undefined;
  };

/** To describe an earlier instant, or an exporter that isn't watched, give only the name. */
type SessionFacts = Pick<Session, "name" | "waited" | "unansweredSleep" | "behindSince"> &
  Partial<Pick<Session, "journal">>;

/**
 * The phase of an open connection. `from` is when its last message came, or else when it opened.
 */
export interface OpenPhase {
  /**
   * `waiting`: no message has come yet. `never-understood`: only frames that can't be read have.
   * `unread`: frames still arrive, but for a while none has been understood. `behind`: the page
   * itself is late. `logs`: followed logs, which may well be quiet.
   */
  readonly type: "waiting" | "never-understood" | "receiving" | "unread" | "behind" | "logs";
  readonly freshness: Freshness;
  readonly from: Instant;
  /** The page has been behind since `from`, and nothing says by how much. */
  readonly isOverloaded?: true;
}

/** Whether the picture is greyed out. At an earlier instant, whether it was then. */
export function isPictureStale(state: AppState, now: Instant): boolean {
  return state.time?.connection.isStale ?? isStaleAt(state, now);
}

/** Whether the picture is out of date, given these facts about the connection at `now`. */
export function isStaleAt(facts: ConnectionFacts, now: Instant): boolean {
  const { session, status, cluster, usualInterval, lastMessageAt = now } = facts;
  // A simulation is never stale, even while its clock is paused.
  if (session === undefined || session.name.type === "simulation") return false;

  if (session.name.type === "recording") {
    // A recording is greyed out only where the recorded connection was lost or silent.
    if (status?.type === "ended" || status?.type === "offline") return status.type === "offline";
    return cluster !== undefined && isGap(since(lastMessageAt, now), usualInterval, cluster);
  }

  if (status?.type !== "open") return true;
  const { type, freshness } = openPhaseOf(facts, status.at, now);

  // Until the first message, the picture is that of an earlier connection.
  if (type === "waiting" || type === "never-understood") return true;
  // A quiet connection is not greyed: a pfsd cluster that has lost its leader sends nothing for
  // 3 s to 6 s, the very seconds in which it is watched.
  return freshness === "silent" && (type === "receiving" || type === "unread");
}

/** Works out the phase of an open connection. `statusAt` is when the source reported it open. */
export function openPhaseOf(facts: ConnectionFacts, statusAt: Instant, now: Instant): OpenPhase {
  const { lastMessageAt, usualInterval, session, counts } = facts;
  const openedAt = facts.openedAt ?? statusAt;
  if (lastMessageAt !== undefined && !isOnlyGreeted(facts, openedAt)) {
    return receivingPhase(facts, lastMessageAt, now);
  }
  const from = lastMessageAt ?? openedAt;
  const freshness = freshnessOf(session?.waited?.(from, now) ?? since(from, now), usualInterval);
  const isRefused = lastMessageAt === undefined && (counts.refusals[0]?.at ?? -Infinity) >= from;
  return { type: isRefused ? "never-understood" : "waiting", freshness, from };
}

/** The phase of a connection whose last understood message came at `from`. */
function receivingPhase(
  { usualInterval, lastFrameAt, cluster, session }: ConnectionFacts,
  from: Instant,
  now: Instant,
): OpenPhase {
  const behindSince = session?.behindSince?.();
  if (behindSince !== undefined) {
    return { type: "behind", freshness: "live", from: behindSince, isOverloaded: true };
  }

  const age = since(from, now);
  const stillSends = freshnessOf(since(lastFrameAt ?? from, now), usualInterval) === "live";

  // An exporter that sends what we can't read is not idle.
  const freshness =
    stillSends && mayBeIdle(usualInterval, cluster)
      ? freshnessOf(age, usualInterval)
      : sourceFreshness(age, usualInterval, cluster);
  if (freshness === "live") return { type: "receiving", freshness, from };
  if (cluster !== undefined && isFromLogs(cluster)) return { type: "logs", freshness, from };
  if (stillSends) return { type: "unread", freshness, from };

  // A starved page may have read a later message, and not have put it into the store yet.
  const readAt = session?.journal?.streamState.lastMessageAt ?? from;
  const waited = session?.waited?.(readAt, now) ?? age;
  // The page is behind if the silence is a usual interval without its own delays. A stall of only the
  // browser's network process looks like a broken network instead.
  const isBehind = freshnessOf(waited, usualInterval) === "live";

  return { type: isBehind ? "behind" : "receiving", freshness, from };
}

/**
 * The cluster, if its own trouble may be why the source is quiet. Without a leader there are no
 * heartbeats, so an exporter that sends nothing else has nothing to say until a timeout ends. The
 * state is still only last known, because some exporters end with their leader.
 */
export function findQuietCluster(facts: ConnectionFacts, phase: OpenPhase): Cluster | undefined {
  const { cluster, session, lastFrameAt } = facts;
  const isQuiet = phase.type === "receiving" && phase.freshness !== "live";
  // A later frame that could not be read may have named a leader.
  if (!isQuiet || lastFrameAt !== phase.from || cluster === undefined) return undefined;
  return session?.journal?.streamState.pace.comesFromLeader(cluster.origin) ? cluster : undefined;
}

/** Whether only a relay's greeting has come on this connection, with the state of no node in it. */
function isOnlyGreeted(
  { status, lastMessageAt, cluster }: ConnectionFacts,
  openedAt: Instant,
): boolean {
  const isEarlier = isRelayed(status) && lastMessageAt !== undefined && lastMessageAt < openedAt;
  return isEarlier && cluster?.counts.membersUp === 0 && cluster.counts.membersDown === 0;
}

export function isRelayed(status: SourceStatus | undefined): boolean {
  return status?.type === "open" && status.relayed !== undefined;
}
