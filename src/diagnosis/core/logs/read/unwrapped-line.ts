/** The result of stripping a log line's wrappers, and helpers for building it. */
import type { JsonObject } from "#viewer/core/base/index.ts";
import type { Repeat, Statement } from "./search/statement.ts";
import { type LogTime, ZONE_LIMIT_MS, nearestZone } from "./log-time.ts";
import type { Label } from "./wrappers/records.ts";
import { JUMP_MS, REPEAT_MS } from "./times.ts";
import type { MaskedContent } from "./masked-facts.ts";

export interface UnwrappedLine extends MaskedContent {
  readonly unmasked?: UnwrappedLine | undefined;
  /** The innermost time, which the program itself wrote. */
  readonly time: LogTime | undefined;
  /** If a wrapper has a timestamp too: the program's time as written, and the wrapper's delay. */
  readonly programTime: { readonly time: LogTime; readonly lagMs: number } | undefined;
  /** The pod, container or machine, where the wrapper names it. */
  readonly host: string | undefined;
  /** The program that wrote the line, if the log covers a whole machine. */
  readonly program: string | undefined;
  /** The process id, if the program itself logs it. */
  readonly pid: number | undefined;
  /** How far the wrapper's time, which has no zone, is ahead of the program's. */
  readonly zoneMs: number | undefined;
  /** The labels that the wrappers add, outermost first. */
  readonly labels: readonly Label[];
  /**
   * True once unwrapping has reached the real message: after a level, or in the program's record.
   */
  readonly isInside: boolean;
  /** The number of words in the unknown prefix that was stripped from the line, if any. */
  readonly prefixWords: number;
  /** True if the line is JSON that was cut off. */
  readonly isCut: boolean;
  /** The cache shared by all lines that differ from this one only in digits. */
  readonly alike: Statement | undefined;
  /** The cache shared by all such lines that have exactly the same message. */
  readonly repeat: Repeat | undefined;
}

export const NO_FIELDS: JsonObject = {};

export type Unwrapping = { -readonly [Key in keyof UnwrappedLine]: UnwrappedLine[Key] };

export function startUnwrapping(message: string): Unwrapping {
  return {
    message,
    time: undefined,
    programTime: undefined,
    host: undefined,
    program: undefined,
    pid: undefined,
    zoneMs: undefined,
    fields: NO_FIELDS,
    labels: [],
    isInside: false,
    prefixWords: 0,
    isCut: false,
    alike: undefined,
    repeat: undefined,
    unmasked: undefined,
  };
}

export function addLabels(state: Unwrapping, ...more: readonly (readonly Label[])[]): void {
  state.labels = state.labels.concat(...more);
}

/**
 * Sets a line's time to `inner`. The wrapper's time may supply a missing zone, year or fraction.
 */
export function setTime(state: Unwrapping, inner: LogTime | undefined): void {
  const outer = state.time;
  if (inner === undefined) return;

  state.time = inner;
  if (outer === undefined || outer.lacks === "boot") return;

  const zoneMs = nearestZone(outer.at - inner.at);
  if (outer.hasZone && inner.lacks === undefined) {
    state.programTime = { time: inner, lagMs: outer.at - inner.at - (inner.hasZone ? 0 : zoneMs) };
  }

  const isLocal = outer.lacks === "year" && !inner.lacks && Math.abs(zoneMs) <= ZONE_LIMIT_MS;
  if (!outer.hasZone && (inner.hasZone || (isLocal && zoneMs !== 0))) state.zoneMs = zoneMs;

  // Infer the zone only if the wrapper stamped the line promptly, which a later dump doesn't.
  const isPrompt = zoneMs === 0 || Math.abs(outer.at - inner.at - zoneMs) <= REPEAT_MS;
  if (outer.hasZone && !inner.hasZone && Math.abs(zoneMs) <= ZONE_LIMIT_MS && isPrompt) {
    state.time = { precisionMs: inner.precisionMs, at: inner.at + zoneMs, hasZone: true };
  } else if (inner.lacks === "year" && outer.lacks === undefined) {
    state.time = outer;
  }

  const isFiner = inner.precisionMs >= 1_000 && outer.precisionMs < 1_000;
  if (isFiner && Math.abs(outer.at - state.time.at) <= JUMP_MS) state.time = outer;
}
