/** Texts around the steps of slow motion. The steps' own words come from `core/history/tell/election-replay`. */
import { duration, formatDuration } from "#viewer/core/base/index.ts";
import type { ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";

const inSeconds = (ms: number): string => (ms / 1000).toFixed(1);

function offsetText(ms: number): string {
  const size = Math.round(Math.abs(ms));
  const sign = ms < 0 && size > 0 ? "−" : "+";
  return size < 1000 ? `${sign}${size} ms` : `${sign}${inSeconds(size)} s`;
}

export const slowMotionText = {
  name: "Slow motion",
  watch: "Watch it in slow motion",
  cleared: "Start afresh has cleared that election from this tab. Open the link in a new tab.",
  gone: "That election can't be replayed: this source no longer has its messages.",
  writeGone: (index: number) =>
    `Entry ${index} can't be replayed: this source doesn't have its messages.`,
  requestGone: "That write can't be replayed: this source doesn't have its messages.",
  returnGone: "That return can't be replayed: this source doesn't have its messages.",
  ignoresKey: "That key is off in slow motion.",
  place: (step: number, count: number) => `step ${step} of ${count}`,
  steps: "Steps",
  previous: "Previous step",
  next: "Next step",
  play: "Play",
  pause: "Pause",
  unfold: "Unfold",
  fold: "Fold",
  again: "Again",
  backToLive: "Back to live",
  close: "Close",
  /** "+126 ms", "+1.0 to 4.2 s" or "by +25.2 s". The sequence has the exact times. */
  time(step: ReplayStep): string {
    const { offset, write } = step;
    const { offset: end, offsetBound = step.offsetBound } = step.parts?.at(-1) ?? step;
    if (offsetBound === "none") return "?";
    if (offsetBound !== undefined) return `by ${offsetText(Math.max(offset, end))}`;

    const isSpan = offset >= 0 && end - offset >= 500;
    const time = isSpan ? `+${inSeconds(offset)} to ${inSeconds(end)} s` : offsetText(offset);
    return write?.isReported ? `by ${time}` : time;
  },
  timesAsReceived: "times as received",
  waited: (ms: number) =>
    ms < 1 ? "within 1 ms of the request" : `${formatDuration(duration(ms))} after the request`,
  noLecture: "This copy of the page doesn't have the lecture. Run “raftglass serve” for it.",
  lecture: {
    title: "Give a real lecture",
    text: "Five recorded pfsd daemons, ten minutes",
    source: "a recorded lecture on pfsd",
  },
  partition: {
    title: "Watch a real partition",
    text: "Five pfsd daemons split, and lose a write",
    source: "a real pfsd partition",
  },
  sample: {
    title: "Watch a real election",
    text: "Three pfsd daemons lose their leader, in slow motion",
    source: "a real pfsd election",
  },
};
