/** Words how long a follower without a ring has gone without a heartbeat, once one is overdue. */
import type { Instant } from "../../base/index.ts";
import type { ShownStep, ShownTimers } from "../overlays/index.ts";
import type { Cluster } from "../../cluster/index.ts";
import { CIRCLE_LIMIT } from "../layout/index.ts";
import type { DrawnMoment } from "../order/index.ts";

interface OverdueInput {
  readonly cluster: Cluster;
  readonly at: Instant;
  readonly held?: DrawnMoment | undefined;
  readonly greyed: boolean;
  readonly isLastKnown?: boolean;
  readonly step?: ShownStep | undefined;
  readonly timers?: ShownTimers | undefined;
}

export interface OverdueHeartbeats {
  /** The words under each such follower's name, by uuid. Two lines fit beside a node, and on a phone. */
  readonly texts: ReadonlyMap<string, string>;
  /** When such words next appear, change or go, unless a heartbeat comes. */
  readonly nextAt: number;
}

const SECOND = 1_000;

export function findOverdueHeartbeats(picture: OverdueInput): OverdueHeartbeats {
  const { timers, cluster, held, step, greyed, isLastKnown } = picture;
  const at = held?.clockAt ?? picture.at;
  const texts = new Map<string, string>();
  let nextAt = Infinity;
  const isLost = greyed || (isLastKnown === true && !timers?.isWaiting(cluster));
  const isHidden = isLost || step !== undefined;
  if (timers === undefined || isHidden || cluster.nodes.size > CIRCLE_LIMIT) {
    return { texts, nextAt };
  }

  for (const node of cluster.nodes.values()) {
    const last = timers.heartbeatAt(node, cluster, at);
    if (last === undefined) continue;

    if (at < last.overdueAt) {
      nextAt = Math.min(nextAt, last.overdueAt);
    } else {
      const seconds = Math.floor((at - last.reportedAt) / SECOND);
      texts.set(node.uuid, `no heartbeat\nseen for ${seconds}\u00a0s`);
      nextAt = Math.min(nextAt, last.reportedAt + (seconds + 1) * SECOND);
    }
  }

  return { texts, nextAt: held === undefined ? nextAt : Infinity };
}
