/** Describes the cluster's health for the header, for exported files and for embedding pages. */
import { type Duration, type Instant, since } from "../../../core/base/index.ts";
import {
  type Health,
  formatDuration,
  healthOf,
  silenceLimits,
} from "../../../core/stream/analysis/index.ts";
import { lastKnownCluster } from "../../../core/stream/cluster/index.ts";
import { isPictureStale } from "../../store/connection-phase.ts";
import { statusLineText } from "./status-line.text.ts";
import {
  lastConfirmation,
  lastingDoubt,
  lastingProblems,
  problemsTime,
  type AppState,
} from "../../store/index.ts";

export interface DescribedHealth extends Health {
  /** How long ago this was true: “14.0 s”. Empty while messages confirm it. */
  readonly age: string;
}

/** Says who leads: “node-3 leads”, or “Last known, 14.0 s ago: node-3 led”. */
export function leadershipSentence({ age, headline, lastKnown, viewer }: DescribedHealth): string {
  const state =
    age === "" || lastKnown === "" ? headline : statusLineText.health.lastKnownAgo(age, lastKnown);
  return viewer === undefined ? state : `${state}, ${statusLineText.health.asSeenBy(viewer)}`;
}

/**
 * Describes the cluster's health at `now`. If the source has been silent for longer than usual, the
 * health is unknown, and only the last known leader is named.
 */
export function describeHealth(
  state: AppState,
  now: Instant,
  write: (span: Duration) => string = formatDuration,
): DescribedHealth {
  const { session, usualPause } = state;
  const status = session?.logs?.overview?.statusAt(state, now);
  const { origin } = state.cluster;
  const cluster =
    status && origin ? { ...state.cluster, origin: { ...origin, status } } : state.cluster;
  const grace = silenceLimits(usualPause).quiet;
  const confirmedAt = lastConfirmation(state, now);
  const lasting = lastingProblems(state, now);
  if (confirmedAt === undefined) {
    const doubt = lastingDoubt(state.session, problemsTime(state, now));
    return { ...healthOf(cluster, now, grace, write, lasting, doubt), age: "" };
  }
  const known = isPictureStale(state, now) ? lastKnownCluster(cluster) : cluster;
  const age = formatDuration(since(confirmedAt, now));
  return { ...healthOf(known, confirmedAt, grace, write, lasting), ...UNCONFIRMED, age };
}

const UNCONFIRMED = {
  state: "unknown",
  level: "unknown",
  problem: "",
  voters: "",
  tolerance: "",
  quorum: "",
} as const;
