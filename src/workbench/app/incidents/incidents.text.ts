/** Texts of the list of incidents and their figures. */
import { type Duration, type Instant, formatDuration } from "#viewer/core/base/index.ts";
import { formatCount } from "../store/format.text.ts";

export const incidentsText = {
  title: "Incidents",
  list: "Incidents, newest first",
  calm: (since: string) => `No problems since ${since}`,
  none: "Elections, and times without a leader or a majority, will appear here.",
  onlyNewest: (count: number) => `Only the ${count} newest are listed; the figures include all.`,
  forgotten: (before: string) => `Messages before ${before} are no longer stored.`,
  by: (time: string) => `by ${time}`,
  spansGaps: (count: number, total: string) =>
    count === 1
      ? `This includes a gap of ${total} without a connection, in which nothing was seen.`
      : `This includes ${count} gaps without a connection, ${total} in all, in which nothing was seen.`,
  undated: "?",
  since: (time: string) => `since ${time}`,
  until: (time: string) => `until ${time}`,
  later: "after this moment",
  now: "now",
  steps: "What happened",
  details: "Details",
  election: (time: string) => `Election at ${time}`,
  jump: "Jump to start",
  replay: "Replay",
  showMessages: "Show messages",
  share: "Share…",
  to: " to ",
  figures: {
    name: "Leaders and elections",
    ledSoFar: (percent: string) => `${percent} % led until then`,
    withLeader: (percent: string) => `${percent} % with a leader`,
    leaderless: "No leader",
    notKnown: "unknown",
    onlySeen: "Seen: ",
    nothingKnown: "Who led, and whether there were elections, is not known.",
    total: "total",
    longest: "longest",
    median: "median",
    leadership: "Time as leader",
    changesPerHour: "changes per hour",
    counts: (elections: number, changes: number, watched: Duration) =>
      `${formatCount(elections, "election")} and ${formatCount(changes, "change")} of leader in ` +
      formatDuration(watched),
    hourlyLater: "; hourly rate after one minute",
  },
  traffic: {
    title: "Traffic by message type and link",
    byKind: "By type, with replies",
    byLink: "By link",
    none: (title: string) => `${title}: no messages so far.`,
    rest: (count: number) => `${count} more`,
  },
};

/** An offset from the beginning: “+2.6 s”, “−0.5 s”, “+2:05”. */
export function formatOffset(begin: Instant, at: Instant): string {
  const ms = at - begin;
  const sign = ms < -50 ? "−" : "+";
  const seconds = Math.abs(ms) / 1_000;
  if (seconds < 99.95) return `${sign}${seconds.toFixed(1)}\u00a0s`;
  const whole = Math.round(seconds);
  const minutes = Math.floor(whole / 60);
  const rest = String(whole % 60).padStart(2, "0");
  if (minutes < 60) return `${sign}${minutes}:${rest}`;
  return `${sign}${Math.floor(minutes / 60)}\u00a0h\u00a0${minutes % 60}`;
}
