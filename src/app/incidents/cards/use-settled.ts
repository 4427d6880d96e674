/** Tells when the playhead rests: a seek over many messages reads the figures only then. */
import { useEffect, useState } from "react";
import type { Session } from "../../store/index.ts";

/** A seek over more messages than these reads the figures once the playhead rests. */
const LONG_SEEK = 20_000;
const REST_MS = 200;

/** False until the playhead has rested for `REST_MS` after a long seek. */
export function useSettled({ playhead, timeline, fullTimeline }: Session): boolean {
  const isShort = playhead === undefined || fullTimeline.next < LONG_SEEK;
  const value = isShort ? "" : `${timeline.cuts} ${Math.floor(timeline.next / LONG_SEEK)}`;
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = window.setTimeout(() => setSettled(value), REST_MS);
    return () => window.clearTimeout(timer);
  }, [value]);
  return settled === value;
}
