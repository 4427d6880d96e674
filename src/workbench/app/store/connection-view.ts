/** What the page shows of a connection. The playhead keeps one for the instant in view. */
import type { Duration } from "#viewer/core/base/index.ts";

export type ConnectionState =
  | "connecting"
  | "live"
  /** A recording or a simulation, which is never called live. */
  | "playing"
  | "past"
  /** The page is too busy to keep up with the messages. */
  | "behind"
  | "quiet"
  | "silent"
  | "offline"
  /** The connection failed, and browsers don't say why. */
  | "unreachable"
  | "refused"
  | "blocked"
  | "not-an-exporter"
  | "ended";

export interface Connection {
  readonly state: ConnectionState;
  readonly badge: string;
  /** The likely reason why nothing arrives on an open connection, if one is known. */
  readonly silence?: "election" | "heartbeats" | "majority" | "sleep";
  /** What happened. Safe to display. */
  readonly sentence: string;
  /** Possible reasons and what to do; may be empty. */
  readonly advice: string;
  /** Time until the next attempt; absent when none is planned. */
  readonly countdownMs?: Duration;
  readonly canRetry: boolean;
  readonly retryLabel: string;
  readonly isStale: boolean;
}
