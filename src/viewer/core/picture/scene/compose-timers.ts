/**
 * Composes the rings of the election timers. A ring shows only what is known of a timer, and only
 * for as long as that holds.
 */
import type { ShownStep, ShownTimers, KnownTimer } from "../overlays/index.ts";
import type { TimerRing } from "../theme/index.ts";
import { timerRingOf } from "./compose-nodes.ts";
import type { PictureInput } from "./compose-scene.ts";
import type { Scene } from "./scene.ts";

export interface SceneTimer extends TimerRing, KnownTimer {
  readonly uuid: string;
  readonly x: number;
  readonly y: number;
  /** The part of the timeout that is left, from 0 to 1. */
  readonly share: number;
  /** The last part of the timeout, in which the timer may run out. It is 0 if its end is known. */
  readonly doubt: number;
  /** In a race, the share by which all rings run down together before they stop. */
  readonly run?: number;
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
 * A ring with a range moves in this many ticks, and is rounded down. Such rings are on screen for
 * hours, and between two ticks the browser has nothing to draw.
 */
export const TICKS = 48;

/**
 * Returns the timer rings at the picture's instant. Call it after the scene has been composed from
 * the same `picture`.
 */
export function composeTimers(
  { nodes, hasTimers, rings: voteRings }: Scene,
  picture: PictureInput,
  timers: ShownTimers,
): ComposedTimers {
  const { cluster, layout, step, greyed, isLastKnown, reducedMotion } = picture;
  const at = instantOf(picture);
  const isStepped = reducedMotion && picture.standsStill !== true;
  const rings: SceneTimer[] = [];
  let nextAt = Infinity;
  if (!hasTimers || greyed || isLastKnown === true) return { rings, nextAt };

  for (const [i, uuid] of layout.uuids.entries()) {
    const node = cluster.nodes.get(uuid);
    const ring = timerRingOf(nodes, i);
    const timer = node && timers.timerAt(node, cluster, at);
    if (ring === undefined || timer === undefined || at >= timer.endsAt + EMPTY_MS) continue;
    if (step !== undefined && isRefilledLater(timer, step)) continue;

    const { endsAt, timeoutMs, bound } = timer;
    const doubt = bound === undefined ? 0 : 1 - bound.minMs / timeoutMs;
    const exact = step?.timedOut === uuid ? 0 : Math.max(0, (endsAt - at) / timeoutMs);

    // A ring with a range is rounded down, so that it promises no time that may be gone.
    const upper = Math.ceil(exact * STEPS) / STEPS;
    const lower = Math.max(0, upper - 1 / STEPS);
    const stepped = bound === undefined ? upper : lower;
    const share = isStepped ? stepped : exact;
    nextAt = Math.min(
      nextAt,
      isStepped && share > 0 ? endsAt - lower * timeoutMs : endsAt + EMPTY_MS,
    );

    const size = voteRings.get(i)?.timer ?? ring;
    const place = { ...size, uuid, x: nodes.x[i] ?? 0, y: nodes.y[i] ?? 0 };
    rings.push({ ...timer, ...place, share, doubt, ...raceOf(uuid, step, exact) });
  }

  return { rings, nextAt: (step ?? picture.held) === undefined ? nextAt : Infinity };
}

function instantOf({ step, held, at }: PictureInput): number {
  return step?.picturedAt ?? step?.at ?? held?.clockAt ?? at;
}

/** In a race all rings have one scale, and those whose timeouts are known are solid. */
function raceOf(
  uuid: string,
  step: ShownStep | undefined,
  most: number,
): Partial<SceneTimer> | undefined {
  if (step?.race === undefined) return undefined;
  const {
    timedOut = "",
    race: { timers, longestMs },
  } = step;
  const run = (timers.get(timedOut)?.timeoutMs ?? 0) / longestMs;
  const known = timers.get(uuid);
  return known ? { run, share: Math.min(known.leftMs / longestMs, most), doubt: 0 } : { run };
}

/**
 * Whether the call that refilled the ring comes from a leader that, in this step, has yet to send
 * one. The last votes and the first heartbeats often arrive together, so their times can't tell.
 */
function isRefilledLater({ bound }: KnownTimer, { cluster, changes }: ShownStep): boolean {
  if (bound === undefined || bound.restart.isVote) return false;
  const { caller } = bound.restart;
  const isWinning = changes.some(({ node, status }) => node === caller && status === "leader");
  return isWinning || cluster.nodes.get(caller)?.role === "candidate";
}
