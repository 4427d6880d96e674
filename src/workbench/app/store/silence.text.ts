/** The words for a time in which nothing arrived. The inbox notes them in the event log. */
import { type Duration, duration, formatDuration } from "#viewer/core/base/index.ts";

export const silenceText = {
  isBehind: (span: Duration) => `This page has been behind for ${inSeconds(span)}`,
  wasBehind: (span: Duration) => `This page was behind for ${inSeconds(span)}`,
  nothingCame: (age: Duration) => `Nothing came for ${inSeconds(age)}`,
};

/** Writes a duration in whole seconds, so that a sentence with it changes only once a second. */
export function inSeconds(age: Duration): string {
  const seconds = Math.floor(age / 1_000);
  return seconds < 60 ? `${seconds} s` : formatDuration(duration(seconds * 1_000));
}
