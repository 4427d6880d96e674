/** Describes an arrow in a sentence: kind, sender, receiver, time and latency. */
import { type DayShift, clockText } from "../axis/ticks.ts";
import { displayText } from "#viewer/core/base/index.ts";
import { statusText } from "#viewer/core/picture/theme/index.ts";
import { ARROW_FLAG, type Arrows, type SequenceLane } from "./sequence-scene.ts";

/** The kinds of message whose names form a plural with “s”. */
const NOUNS: ReadonlySet<string> = new Set([
  "heartbeat",
  "request-vote",
  "write-request",
  "write",
  "install-snapshot",
]);
const KIND_LENGTH = 48;

/**
 * Names a kind of message with its count: “heartbeat”, “38 heartbeats”, “4 append-entries”, “7 ×
 * timeout-now”.
 */
export function kindCountText(kind: string, repeats: number): string {
  const name = displayText(kind, KIND_LENGTH);
  if (repeats <= 1) return name;
  if (NOUNS.has(kind)) return `${repeats} ${name}s`;
  return kind === "append-entries" ? `${repeats} ${name}` : `${repeats} × ${name}`;
}

interface ArrowNames {
  readonly kindName: (kind: number) => string;
  readonly labelAt: (seq: number) => string | undefined;
  readonly nameOf: (lane: number) => string;
  readonly dayShift: DayShift;
}

/** The facts that a sentence gives about one message, or about several of one kind. */
interface MessageFacts {
  readonly kind: string;
  readonly repeats: number;
  readonly from: string;
  readonly to: string;
  readonly first: number;
  readonly last: number;
  /** The mean latency in milliseconds; 0 if unknown. */
  readonly latency: number;
  readonly isLost: boolean;
  readonly isUndelivered: boolean;
  /** The message refuses a vote. */
  readonly isRefused: boolean;
}

export function arrowText(arrows: Arrows, n: number, names: ArrowNames): string {
  const { kindName, labelAt, nameOf, dayShift } = names;
  const label = arrows.repeats[n] === 1 ? labelAt(arrows.seq[n] ?? 0) : undefined;
  const flags = arrows.flags[n] ?? 0;

  const facts = {
    kind: label ?? kindName(arrows.kind[n] ?? 0),
    repeats: arrows.repeats[n] ?? 1,
    from: nameOf(arrows.source[n] ?? 0),
    to: (flags & ARROW_FLAG.self) === 0 ? nameOf(arrows.target[n] ?? 0) : "itself",
    first: arrows.first[n] ?? 0,
    last: arrows.last[n] ?? 0,
    latency: arrows.latency[n] ?? 0,
    isLost: (flags & ARROW_FLAG.lost) !== 0,
    isUndelivered: (flags & ARROW_FLAG.undelivered) !== 0,
    isRefused: (flags & ARROW_FLAG.refused) !== 0,
  };

  return messageSentence(facts, dayShift);
}

/** Describes one or several messages in a sentence without a full stop. */
export function messageSentence(facts: MessageFacts, dayShift: DayShift): string {
  const { kind, repeats, from, to, isLost, isUndelivered, isRefused } = facts;
  const when = `${timeText(facts, dayShift)}, ${latencyText(facts)}`;

  const outcome = isUndelivered
    ? ", not delivered"
    : isLost
      ? ", lost"
      : isRefused
        ? ", refused"
        : "";

  return `${kindCountText(kind, repeats)} from ${from} to ${to}, ${when}${outcome}`;
}

function timeText(facts: MessageFacts, dayShift: DayShift): string {
  const first = clockText(facts.first, dayShift);
  if (facts.repeats <= 1) return `at ${first}`;
  const last = clockText(facts.last, dayShift);
  return first === last ? `all at ${first}` : `from ${first} to ${last}`;
}

/**
 * Describes the latency. It says so if that is unknown, so that nobody reads a latency from the
 * arrow's position.
 */
function latencyText({ latency, repeats }: MessageFacts): string {
  if (latency === 0) return "latency unknown";
  return `${repeats > 1 ? "mean " : ""}latency ${shortDuration(latency)} (reported)`;
}

function shortDuration(ms: number): string {
  if (ms >= 1_000) return `${(ms / 1_000).toFixed(2)} s`;
  return ms >= 10 ? `${Math.round(ms)} ms` : `${Number(ms.toPrecision(2))} ms`;
}

/** Describes a lane by its node and status: “node-3, follower”. */
export function laneText({ name, status }: Pick<SequenceLane, "name" | "status">): string {
  return `${name}, ${status === "absent" ? "not in the cluster" : statusText(status)}`;
}
