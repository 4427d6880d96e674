/**
 * Composes the rings of the election timers. A ring shows only what the source has reported, and
 * only for as long as that report holds.
 */
import { firstIndexWhere } from "../../base/index.ts";
import type { ClusterNode } from "../../stream/cluster/index.ts";
import type { ElectionTimers, ReportedTimer } from "../../stream/observer/index.ts";
import type { TimerRing } from "../theme/index.ts";
import { timerRingOf } from "./compose-nodes.ts";
import type { PictureInput } from "./compose-scene.ts";
import type { Scene } from "./scene.ts";

export interface SceneTimer extends TimerRing, ReportedTimer {
  readonly uuid: string;
  readonly x: number;
  readonly y: number;
  /** The part of the timeout that is left, from 0 to 1. */
  readonly share: number;
}

interface ComposedTimers {
  readonly rings: readonly SceneTimer[];
  /** When a ring next disappears, or takes a step if motion is reduced. */
  readonly nextAt: number;
}

/**
 * How long a ring stays after its timer has run out. Without this it would vanish just before the
 * node is reported as a candidate.
 */
const EMPTY_MS = 500;
/** If motion is reduced, a ring runs down in this many steps. */
const STEPS = 4;

/**
 * Returns the timer rings at the picture's instant. Call it after the scene has been composed from
 * the same `picture`.
 */
export function composeTimers(
  { nodes, hasTimers, rings: voteRings }: Scene,
  picture: PictureInput,
  timers: ElectionTimers,
): ComposedTimers {
  const { cluster, layout, step, greyed, isLastKnown, reducedMotion } = picture;
  const at = step?.at ?? picture.at;
  const isStepped = reducedMotion && picture.standsStill !== true;
  const rings: SceneTimer[] = [];
  let nextAt = Infinity;
  if (!hasTimers || greyed || isLastKnown === true) return { rings, nextAt };

  for (const [i, uuid] of layout.uuids.entries()) {
    const node = cluster.nodes.get(uuid);
    const ring = timerRingOf(nodes, i);
    const timer = node && timerAt(timers, node, at);
    if (ring === undefined || timer === undefined) continue;

    const { endsAt, timeoutMs } = timer;
    const exact = Math.max(0, (endsAt - at) / timeoutMs);
    const share = isStepped ? Math.ceil(exact * STEPS) / STEPS : exact;
    const stepsAt = endsAt - (share - 1 / STEPS) * timeoutMs;
    nextAt = Math.min(nextAt, isStepped && share > 0 ? stepsAt : endsAt + EMPTY_MS);
    const size = voteRings.get(i)?.timer ?? ring;
    rings.push({ ...size, ...timer, uuid, x: nodes.x[i] ?? 0, y: nodes.y[i] ?? 0, share });
  }

  return { rings, nextAt: step === undefined ? nextAt : Infinity };
}

/**
 * The election timer that the node last reported before `at`. Undefined if the node has changed its
 * role since, or if the timer has run out.
 */
function timerAt(timers: ElectionTimers, node: ClusterNode, at: number): ReportedTimer | undefined {
  const reports = timers.byMember.get(node.uuid) ?? [];
  const end = firstIndexWhere(0, reports.length, (n) => (reports[n]?.reportedAt ?? 0) > at);
  const timer = reports[end - 1];
  if (timer === undefined || node.isStale) return undefined;
  const isOutdated = timer.reportedAt < (node.changedAt ?? -Infinity);
  return isOutdated || at >= timer.endsAt + EMPTY_MS ? undefined : timer;
}
