/**
 * The first message of an exporter that knows what came before: it makes the page's history begin
 * there, not with the connection. Sent only to viewers whose address has the parameter `past`.
 */
import { type Instant, instant, isObject } from "../../base/index.ts";
import type { Frame } from "../protocol/index.ts";

export const PAST_PARAMETER = "past";

export interface Past {
  /** The Unix time of instant 0, in milliseconds. */
  readonly start: number;
  /** The present, as an instant. */
  readonly now: Instant;
  /** In the order of time. */
  readonly frames: readonly Frame[];
  /** A later message: frames that came since, with the times at which they happened. */
  readonly continues?: true;
}

const BEGINNING = '{"past":';

export function writePast({ start, now, frames, continues }: Past): string {
  return JSON.stringify({ past: frames.map(({ at, wire }) => [at, wire]), start, now, continues });
}

/** Undefined for any other message. Frames that can't be before the present are left out. */
export function readPast(wire: string): Past | undefined {
  if (!wire.startsWith(BEGINNING)) return undefined;
  let json: unknown;
  try {
    json = JSON.parse(wire);
  } catch {
    return undefined;
  }
  if (!isObject(json)) return undefined;
  const { past, start, now } = json;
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
  };
}

function isTime(value: unknown): value is number {
  return typeof value === "number" && Number.isFinite(value) && value >= 0;
}
