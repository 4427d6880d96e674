/**
 * Reads and writes a *past*: an exporter's first message, with the frames from before the viewer
 * connected. It lets the page's history begin earlier than the connection. It is sent only to
 * viewers whose URL has the parameter `past`.
 */
import { type Instant, instant, isObject, parseJson } from "../base/index.ts";
import { type Frame, decode } from "../protocol/index.ts";

export const PAST_PARAMETER = "past";
/**
 * The value of the parameter `past` that asks only for the last elections, and not for the whole
 * past of followed logs.
 */
export const ELECTIONS_ONLY = "elections";

/** The URL that asks an exporter for its last elections. */
export function withPast(url: string): string {
  return `${url}${url.includes("?") ? "&" : "?"}${PAST_PARAMETER}=${ELECTIONS_ONLY}`;
}

export interface Past {
  /** The Unix time of instant 0, in milliseconds. */
  readonly start: number;
  /** The instant at which the past was sent. */
  readonly now: Instant;
  /** The frames, oldest first. */
  readonly frames: readonly Frame[];
  /** Set if this message continues an earlier past with the frames that have come since. */
  readonly continues?: true;
  /**
   * Set if later log lines have corrected frames that were already sent. With `since`, the first
   * frame is a `state`, and these frames replace all that came after it. With `all`, a viewer that
   * has frames must start again.
   */
  readonly revises?: "since" | "all";
}

const BEGINNING = '{"past":';

export function writePast({ frames, ...rest }: Past): string {
  return JSON.stringify({ past: frames.map(({ at, wire }) => [at, wire]), ...rest });
}

/** A quick test, which doesn't parse the text. */
export function looksLikePast(wire: string): boolean {
  return wire.startsWith(BEGINNING);
}

/**
 * Parses a past, or returns undefined for any other message. Frames that are out of order or later
 * than `now` are left out.
 */
export function readPast(wire: string): Past | undefined {
  if (!looksLikePast(wire)) return undefined;
  const json = parseJson(wire);
  if (!isObject(json)) return undefined;

  const { past, start, now, revises } = json;
  if (!Array.isArray(past) || !isTime(start) || !isTime(now)) return undefined;

  const frames: Frame[] = [];
  let last = 0;
  for (const each of past as readonly unknown[]) {
    const [at, text] = Array.isArray(each) ? (each as readonly unknown[]) : [];
    if (!isTime(at) || typeof text !== "string" || at < last || at > now) continue;
    last = at;
    frames.push({ at: instant(at), wire: text });
  }

  return {
    start,
    now: instant(now),
    frames,
    ...(json["continues"] === true && { continues: true }),
    ...((revises === "since" || revises === "all") && { revises }),
  };
}

function isTime(value: unknown): value is number {
  return typeof value === "number" && Number.isFinite(value) && value >= 0;
}

/**
 * Whether the past has only elections, as an exporter's does. The past of followed logs is
 * complete.
 */
export function isAbridged({ frames: [first], continues, revises }: Past): boolean {
  if (continues === true || revises !== undefined) return false;
  if (first === undefined) return true;
  const [state] = decode(first.wire);
  return (
    state?.ok === true && state.value.type === "state" && state.value.origin?.abridged === true
  );
}
