/** Decides whether recent messages still confirm the state in view, and when they last did. */
import { type Instant, instant, since } from "#viewer/core/base/index.ts";
import { mayBeIdle, sourceFreshness } from "#workbench/core/stream/failure-detector/index.ts";
import { isFromLogs, type Cluster } from "#viewer/core/cluster/index.ts";
import { isPictureStale } from "./connection-phase.ts";
import type { AppState } from "./app-store.ts";
import type { Session, SourceName } from "./session.ts";

/** Whether the source's state stays valid in silence. Logs and simulations report only changes. */
function needsNoConfirmation(name: SourceName | undefined, cluster: Cluster): boolean {
  if (name?.type !== "recording") return name?.type === "simulation";
  return name.isLogged === true || isFromLogs(cluster);
}

/** The last instant at which the newest state was confirmed; `now` while messages keep coming. */
export function confirmedTime(session: Session, now = session.liveTime()): Instant {
  const { name, journal } = session;
  const { lastMessageAt, lastFrameAt, pace } = journal.streamState;
  const arrivedAt = lastMessageAt ?? lastFrameAt;
  if (needsNoConfirmation(name, journal.streamState.cluster) || arrivedAt === undefined) return now;

  const age = since(arrivedAt, now);
  const isFresh = sourceFreshness(age, pace.usualInterval, journal.streamState.cluster) === "live";
  return isFresh && !isBehindAt(session, now) ? (sleepBefore(session, now) ?? now) : arrivedAt;
}

/**
 * The instant up to which the page has surely read all that came. That is `now`, unless it has just
 * stalled or read a late frame: the message that ends a wait may then be still in the socket.
 */
export function readUntil(session: Session, now: Instant): Instant {
  const earliestOf = (at: Instant): Instant => session.busyTimes?.earliest(at) ?? at;
  const { lastMessageAt: last = now } = session.journal.streamState;
  if (session.name.type !== "live" || last >= now) return earliestOf(now);

  // An unread frame came after the stall began, and after the last one that was read.
  const unreadFrom = Math.max(session.stalledSince?.(now) ?? now, earliestOf(last));
  return instant(Math.min(earliestOf(now), unreadFrom));
}

/**
 * The instant up to which a clock may count. With `ts`, a late frame corrects it by itself, except
 * in merged views, which go by arrival.
 */
export function timedUntil(session: Session | undefined, now: Instant): Instant {
  if (session === undefined) return now;
  const { replies, known } = session.journal.streamState;
  const isDated = replies.now.ts !== undefined && known.origin?.witnesses === undefined;
  return isDated ? now : readUntil(session, now);
}

/** What a page reads while it is behind is older than it seems, so it confirms nothing. */
function isBehindAt(session: Session | undefined, now: Instant): boolean {
  return (session?.behindSince?.() ?? Infinity) < now;
}

/** An idle source's state holds only until the machine fell asleep, if nothing has come since. */
function sleepBefore(session: Session | undefined, now: Instant): Instant | undefined {
  const sleptAt = session?.unansweredSleep?.();
  return sleptAt !== undefined && sleptAt < now ? sleptAt : undefined;
}

/** Says whether the picture is greyed out at `now`, and whether its state is only “last known”. */
export function outdatedAt(
  state: AppState,
  now: Instant,
): Pick<AppState, "greyed" | "isLastKnown"> {
  const greyed = isPictureStale(state, now);
  return { greyed, isLastKnown: greyed || lastConfirmation(state, now) !== undefined };
}

/** When the last message confirmed the state in view; undefined while messages still do. */
export function lastConfirmation(state: AppState, now: Instant): Instant | undefined {
  const { session, usualInterval, lastFrameAt, lastMessageAt } = state;
  const arrivedAt = lastMessageAt ?? lastFrameAt;
  if (needsNoConfirmation(session?.name, state.cluster) || arrivedAt === undefined) {
    return undefined;
  }
  if (isBehindAt(session, now)) return arrivedAt;

  const isConfirmed =
    sourceFreshness(since(arrivedAt, now), usualInterval, state.cluster) === "live";
  return isConfirmed && !isPictureStale(state, now) ? sleepBefore(session, now) : arrivedAt;
}

/** An idle exporter's silence is mentioned after this long: it may hang and miss an election. */
const IDLE_MS = 4_000;

/**
 * When an exporter without heartbeats last sent a message, if that is long enough ago to mention.
 */
export function idleSince(state: AppState, now: Instant): Instant | undefined {
  const { session, usualInterval, cluster, lastMessageAt = now } = state;
  if (session?.name.type !== "live" || !mayBeIdle(usualInterval, cluster)) return undefined;

  // A change that came in a stall may be unread.
  const listenedUntil = session.stalledSince?.(now) ?? now;
  return listenedUntil - lastMessageAt < IDLE_MS ? undefined : lastMessageAt;
}
