/** Whether messages still confirm the state in view, and until when they did. */
import { type Instant, since } from "../../core/base/index.ts";
import { isFromLogs, mayBeIdle, sourceFreshness } from "../../core/stream/analysis/index.ts";
import type { Cluster } from "../../core/stream/cluster/index.ts";
import { connectionOf } from "./connection.ts";
import type { Session, SourceName, AppState } from "./app-state.ts";

/** While it says nothing, nothing has changed. */
function needsNoConfirmation(name: SourceName | undefined, cluster: Cluster): boolean {
  if (name?.type !== "recording") return name?.type === "simulation";
  return name.isLogged === true || isFromLogs(cluster);
}

/** Up to when messages confirm the newest state: `now` while they come as usual. */
export function confirmedTime(session: Session, now = session.liveTime()): Instant {
  const { name, journal } = session;
  const { lastMessageAt, lastFrameAt, pace } = journal.observer;
  const arrivedAt = lastMessageAt ?? lastFrameAt;
  if (needsNoConfirmation(name, journal.observer.cluster) || arrivedAt === undefined) return now;
  return sourceFreshness(since(arrivedAt, now), pace.usualPause, journal.observer.cluster) ===
    "live"
    ? now
    : arrivedAt;
}

/** How much of the state in view is out of date at that instant. */
export function outdatedAt(view: AppState, now: Instant): Pick<AppState, "greyed" | "isLastKnown"> {
  const greyed = connectionOf(view, now).isStale;
  return { greyed, isLastKnown: greyed || lastConfirmation(view, now) !== undefined };
}

/** When the last message confirmed the state in view; undefined while messages still do. */
export function lastConfirmation(view: AppState, now: Instant): Instant | undefined {
  const { session, usualPause, lastFrameAt, lastMessageAt } = view;
  const arrivedAt = lastMessageAt ?? lastFrameAt;
  if (needsNoConfirmation(session?.name, view.cluster) || arrivedAt === undefined) return undefined;
  const isConfirmed = sourceFreshness(since(arrivedAt, now), usualPause, view.cluster) === "live";
  return isConfirmed && !connectionOf(view, now).isStale ? undefined : arrivedAt;
}

/** An election can pass in this time, unseen by an exporter that hangs. */
const IDLE_MS = 4_000;

/** The last message of an exporter without heartbeats, once it is old enough to mention. */
export function idleSince(view: AppState, now: Instant): Instant | undefined {
  const { session, usualPause, cluster, lastMessageAt = now } = view;
  if (session?.name.type !== "live" || !mayBeIdle(usualPause, cluster)) return undefined;
  return since(lastMessageAt, now) < IDLE_MS ? undefined : lastMessageAt;
}
