/** The states of the connection, as the page shows them. */
import type { Duration } from "../../core/base/index.ts";

export type ConnectionState =
  | "connecting"
  | "live"
  /** A recording or a simulation, which is never called live. */
  | "playing"
  | "past"
  | "quiet"
  | "silent"
  | "offline"
  /** Browsers don't say why. */
  | "unreachable"
  | "refused"
  | "blocked"
  | "not-an-exporter"
  | "ended";

export interface Connection {
  readonly state: ConnectionState;
  readonly badge: string;
  /** What happened. Safe to display. */
  readonly sentence: string;
  /** Possible reasons and what to do; may be empty. */
  readonly advice: string;
  /** Until the next attempt; absent when none is planned. */
  readonly countdownMs?: Duration;
  readonly canRetry: boolean;
  readonly retryLabel: string;
  readonly isStale: boolean;
}
