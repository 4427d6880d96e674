/** The cluster's health as the header, exports and embedding pages say it. */
import { type Duration, type Instant, since } from "../../core/base/index.ts";
import {
  type Health,
  formatDuration,
  healthOf,
  isFromLogs,
  silenceLimits,
  sourceFreshness,
} from "../../core/stream/analysis/index.ts";
import { type Cluster, lastKnownCluster } from "../../core/stream/cluster/index.ts";
import { headerText } from "../header/header.text.ts";
import { connectionOf } from "./connection.ts";
import type { Session, SourceName, View } from "./view-state.ts";

export interface ViewHealth extends Health {
  /** How long ago this was true: “14.0 s”. Empty while messages confirm it. */
  readonly age: string;
}

/** “node-3 leads”, or “Last known, 14.0 s ago: node-3 led”. */
export function leadershipSentence({ age, headline, lastKnown, viewer }: ViewHealth): string {
  const state =
    age === "" || lastKnown === "" ? headline : headerText.health.lastKnownAgo(age, lastKnown);
  return viewer === undefined ? state : `${state}, ${headerText.health.asSeenBy(viewer)}`;
}

/** When nothing came for longer than usual, only the last known leader is still said. */
export function viewHealth(
  view: View,
  now: Instant,
  write: (span: Duration) => string = formatDuration,
): ViewHealth {
  const { cluster, usualPause } = view;
  const grace = silenceLimits(usualPause).quiet;
  const confirmedAt = lastConfirmation(view, now);
  if (confirmedAt === undefined) return { ...healthOf(cluster, now, grace, write), age: "" };
  const known = connectionOf(view, now).isStale ? lastKnownCluster(cluster) : cluster;
  const age = formatDuration(since(confirmedAt, now));
  return { ...healthOf(known, confirmedAt, grace, write), ...UNCONFIRMED, age };
}

const UNCONFIRMED = { level: "unknown", voters: "", tolerance: "", quorum: "" } as const;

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
export function outdatedAt(view: View, now: Instant): Pick<View, "greyed" | "isLastKnown"> {
  const greyed = connectionOf(view, now).isStale;
  return { greyed, isLastKnown: greyed || lastConfirmation(view, now) !== undefined };
}

/** When the last message confirmed the state in view; undefined while messages still do. */
export function lastConfirmation(view: View, now: Instant): Instant | undefined {
  const { session, usualPause, lastFrameAt, lastMessageAt } = view;
  const arrivedAt = lastMessageAt ?? lastFrameAt;
  if (needsNoConfirmation(session?.name, view.cluster) || arrivedAt === undefined) return undefined;
  const isConfirmed = sourceFreshness(since(arrivedAt, now), usualPause, view.cluster) === "live";
  return isConfirmed && !connectionOf(view, now).isStale ? undefined : arrivedAt;
}
