/** Figures as the page writes them: ages, instants, counts and bytes. */
import {
  type Duration,
  type Instant,
  groupDigits,
  plural,
  since,
} from "#viewer/core/base/index.ts";

/** How long ago, no finer than an eye can follow: “0.4 s ago”, “12 s ago”, “3 min ago”. */
export function formatAge(age: Duration): string {
  return `${formatRoughDuration(age)} ago`;
}

/** Writes a duration in one unit, rounded down, so that it never claims more than has passed. */
export function formatRoughDuration(age: Duration): string {
  const seconds = Math.max(0, age) / 1_000;
  if (seconds < 10) return `${(Math.floor(seconds * 10) / 10).toFixed(1)} s`;
  if (seconds < 60) return `${Math.floor(seconds)} s`;
  if (seconds < 3_600) return `${Math.floor(seconds / 60)} min`;
  if (seconds < 86_400) return `${Math.floor(seconds / 3_600)} h`;
  return `${Math.floor(seconds / 86_400)} d`;
}

/** Writes an age in whole units, for columns where tenths would flicker: “8 s”, “3 min”. */
export function formatColumnAge(earlier: Instant, now: Instant): string {
  const age = since(earlier, now);
  return age < 10_000 ? `${Math.floor(Math.max(0, age) / 1_000)} s` : formatRoughDuration(age);
}

/** An instant as minutes, seconds and thousandths since the session began; with hours, if any. */
export function formatInstant(at: Instant): string {
  return formatElapsed(at, 3);
}

/** How many decimals of a second are shown. */
type Decimals = 0 | 1 | 3;

/** Time since the source began: “01:49.8”, “2:01:49.8”. */
export function formatElapsed(at: Instant, decimals: Decimals): string {
  const ms = Math.max(0, Math.floor(at));
  const hours = Math.floor(ms / 3_600_000);
  const minutes = twoDigits(Math.floor(ms / 60_000) % 60);
  const seconds = twoDigits(Math.floor(ms / 1_000) % 60);
  return `${hours > 0 ? `${hours}:` : ""}${minutes}:${seconds}${fraction(ms, decimals)}`;
}

/** Time of day: “14:31:49.8”. `unixTime`: milliseconds since 1970. */
export function formatTimeOfDay(unixTime: number, isUtc: boolean, decimals: Decimals): string {
  const ms = Math.floor(unixTime);
  const date = new Date(ms);
  const parts = isUtc
    ? [date.getUTCHours(), date.getUTCMinutes(), date.getUTCSeconds()]
    : [date.getHours(), date.getMinutes(), date.getSeconds()];
  return `${parts.map(twoDigits).join(":")}${fraction(ms, decimals)}`;
}

/** Names the time zone: “UTC”, “UTC+1”, “log time”, or “since start” if no time of day is known. */
export function zoneName(unixTime: number | undefined, isUtc: boolean, isLogTime = false): string {
  if (unixTime === undefined) return "since start";
  if (isLogTime) return "log time";
  const minutes = isUtc ? 0 : -new Date(unixTime).getTimezoneOffset();
  if (minutes === 0) return "UTC";
  const hours = Math.floor(Math.abs(minutes) / 60);
  const rest = Math.abs(minutes) % 60;
  return `UTC${minutes > 0 ? "+" : "−"}${hours}${rest === 0 ? "" : `:${twoDigits(rest)}`}`;
}

function twoDigits(value: number): string {
  return String(value).padStart(2, "0");
}

/**
 * Writes the decimals of a second. They are cut off, since rounding up could show a future time.
 */
function fraction(ms: number, decimals: Decimals): string {
  if (decimals === 0) return "";
  return `.${String(ms % 1_000)
    .padStart(3, "0")
    .slice(0, decimals)}`;
}

/** A whole number with thousands separators: “262,144”. */
export function formatNumber(value: number): string {
  return groupDigits(Math.round(value));
}

/** A count in at most six characters, for narrow columns: “12,345”, “123 k”, “4.6 M”. */
export function formatShortNumber(value: number): string {
  if (value < 100_000) return formatNumber(value);
  if (value < 1_000_000) return `${Math.floor(value / 1_000)} k`;
  if (value < 100_000_000) return `${(Math.floor(value / 100_000) / 10).toFixed(1)} M`;
  return `${Math.floor(value / 1_000_000)} M`;
}

/** The number and its noun: “1 message”, “1,241 messages”. */
export function formatCount(value: number, noun: string): string {
  return `${formatNumber(value)} ${plural(value, noun)}`;
}

export function formatBytes(value: number): string {
  if (value < 1_000) return `${value} B`;
  if (value < 1_000_000) return `${(value / 1_000).toFixed(1)} kB`;
  if (value < 1_000_000_000) return `${(value / 1_000_000).toFixed(1)} MB`;
  return `${(value / 1_000_000_000).toFixed(1)} GB`;
}

export function formatRate(rate: number): string {
  return rate > 0 && rate < 10 ? rate.toFixed(1) : formatNumber(rate);
}

/** Prevents line breaks between a number and its unit, and between “term” and its number. */
export function keepUnits(text: string): string {
  return text.replaceAll(/(?<=\d) (?=(?:ms|s|min|h)\b)|(?<=\bterm) (?=\d)/g, "\u00A0");
}
