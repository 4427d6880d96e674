/** Formats a duration for people: “12 ms”, “1.4 s”, “2 min 5 s”, “3 h 20 min”. */
import { type Duration, duration } from "./instant.ts";

export function formatDuration(span: Duration): string {
  const ms = Math.max(0, span);
  // The thresholds allow for rounding, so that the result is never “1000 ms” or “60.0 s”.
  if (ms < 999.5) return `${Math.round(ms)} ms`;
  if (ms < 59_950) return `${(ms / 1_000).toFixed(1)} s`;
  const seconds = Math.round(ms / 1_000);
  if (seconds < 3_600) return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
  const minutes = Math.floor(seconds / 60);
  return `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

/**
 * Formats a running timer in whole seconds, rounded down: “3 s”, “2 min 5 s”. It is empty during
 * the first second.
 */
export function formatWholeSeconds(span: Duration): string {
  const seconds = Math.floor(Math.max(0, span) / 1_000);
  if (seconds === 0) return "";
  return seconds < 60 ? `${seconds} s` : formatDuration(duration(seconds * 1_000));
}
