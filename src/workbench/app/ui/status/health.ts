/** Describes the cluster's health for the header, for exported files and for embedding pages. */
import {
  type Duration,
  type Instant,
  duration,
  since,
  formatDuration,
} from "#viewer/core/base/index.ts";
import {
  type Health,
  describeSituation,
  type Situation,
} from "#workbench/core/stream/analysis/index.ts";
import { lastConfirmation, timedUntil, type AppState, situationInView } from "../../store/index.ts";

export interface DescribedHealth extends Health {
  readonly situation: Situation;
  /** No message confirms the situation any more. */
  readonly isLastKnown: boolean;
  /** How long ago this was true: “14.0 s”. Empty while messages confirm it, or if that is unknown. */
  readonly age: string;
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
  const situation = situationInView(state, now);
  // A page that is behind, or has just stalled, would measure its own delay.
  const isBehind = (state.session?.behindSince?.() ?? Infinity) < now;
  const isTimed = !isBehind && timedUntil(state.session, now) === now;
  const aheadMs = state.drawn?.at === now ? state.drawn.clockAt - now : 0;
  const writeSpan = (span: Duration): string => (isTimed ? write(duration(span + aheadMs)) : "");
  const health = { ...describeSituation(situation, writeSpan), situation };
  if (lastConfirmation(state, now) === undefined) return { ...health, isLastKnown: false, age: "" };

  const age = isBehind ? "" : formatDuration(since(situation.at, now));
  return { ...health, ...UNCONFIRMED, age };
}

const UNCONFIRMED = {
  state: "unknown",
  level: "unknown",
  problem: "",
  isLastKnown: true,
  voters: [],
  figures: [],
  tolerance: "",
  quorum: "",
} as const;
