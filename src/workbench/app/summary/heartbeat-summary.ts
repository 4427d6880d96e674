/** What a sentence for students says of the heartbeats of a leader that is not known to be lost. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { AppState } from "../store/index.ts";
import { summaryText as text } from "./summary.text.ts";

/** With a range, a heartbeat is overdue after this share of the shortest timeout, and `minMs`. */
const OVERDUE = { share: 2 / 3, minMs: 1_000 };

/**
 * Says that all followers miss their heartbeats, or else what their rings are, since a projector has
 * no legend. It is undefined if the followers have neither rings nor such words.
 */
export function describeHeartbeats(
  { session, cluster }: AppState,
  now: Instant,
): string | undefined {
  const timers = session?.timers;
  if (timers === undefined) return undefined;

  const waits = [...cluster.nodes.values()].flatMap((node) => {
    const { bound } = timers.timerAt(node, cluster, now) ?? {};
    if (bound === undefined) return timers.heartbeatAt(node, cluster, now)?.overdueAt ?? [];
    return bound.restart.at + Math.max(OVERDUE.minMs, bound.minMs * OVERDUE.share);
  });

  if (waits.length === 0) return undefined;
  if (now >= Math.max(...waits)) return text.heartbeatsMissing;
  return timers.hasRanges ? text.heartbeatsRefill : undefined;
}
