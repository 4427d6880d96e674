/** What is known of the members' election timers, which the graph draws as rings or in words. */
import type { Instant } from "../../base/index.ts";
import type { ClusterNode, KnownNodes } from "../../cluster/index.ts";

export interface ShownTimers {
  /** Whether the source gives timers or their range, so that members need room for rings. */
  readonly hasRings: boolean;
  /** Whether the source's silence only means that nobody leads. */
  isWaiting(cluster: KnownNodes): boolean;
  timerAt(node: ClusterNode, cluster: KnownNodes, at: number): KnownTimer | undefined;
  heartbeatAt(node: ClusterNode, cluster: KnownNodes, at: number): LastHeartbeat | undefined;
}

export interface KnownTimer {
  readonly reportedAt: Instant;
  /** The timeout that the member drew or, if that is not known, the longest. */
  readonly timeoutMs: number;
  /** When that timeout ends, unless the timer is restarted. */
  readonly endsAt: number;
  /** Set if the drawn timeout is not known: the shortest, and the call from which both count. */
  readonly bound?: { readonly minMs: number; readonly restart: TimerRestart };
  /** The member's term at that call. */
  readonly term?: number | undefined;
}

export interface TimerRestart {
  /** When the call was reported. The timer was restarted no earlier. */
  readonly at: Instant;
  readonly caller: string;
  readonly isVote: boolean;
}

export interface LastHeartbeat {
  readonly reportedAt: Instant;
  readonly caller: string;
  /** Infinity while the calls are not regular. */
  readonly overdueAt: number;
}
