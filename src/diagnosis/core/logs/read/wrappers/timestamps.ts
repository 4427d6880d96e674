/** Recognises a timestamp by its shape. */
import type { LogTime } from "../log-time.ts";
import { DAY_MS } from "../times.ts";
import { CUT_MONTHS, monthOf } from "./months.ts";

interface Timestamp {
  readonly time: LogTime;
  /** The number of characters that the timestamp takes up. */
  readonly length: number;
}

const CLOCK =
  String.raw`(?<hour>\d\d?):(?<minute>\d\d):(?<second>\d\d)(?:[.,](?<fraction>\d{1,9}))?` +
  // A lower-case "am" or "pm" could be a host's name, so check what follows it.
  String.raw`(?: (?<half>[AP]M(?![A-Za-z])|[ap]m(?=$|[,\]\t]| [ |\d{[])))?`;
const WEEKDAY = "(?:(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun),? )?";
const NAME = String.raw`(?<month>[\p{L}\p{M}]{3,12}\.?|\d\d?[月월]|${CUT_MONTHS.join("|")})`;
const YEAR = String.raw`(?<year>\d{4})`;
const DAY = String.raw`(?<day>\d\d?)`;
const THEN = "(?:,? +| @ | at |[T_:-])";

const SHAPES: readonly RegExp[] = [
  // Year first. The year may lack its first digit, which is often lost at the start of a paste.
  String.raw`(?<year>\d{4}|0[1-3]\d)[-/.](?<month>\d\d)[-/.]${DAY}${THEN}${CLOCK}`,
  // Month name first, as in syslog, `date`, and Kibana's `Jan 5, 2026 @ 10:00:08.400`.
  String.raw`${NAME} +${DAY}(?:st|nd|rd|th)?(?:,? ${YEAR})?${THEN}${CLOCK}(?: (?<late>20\d\d) )?`,
  String.raw`${DAY}\.?[ /-]${NAME}[ /-]${YEAR}${THEN}${CLOCK}`,
  String.raw`${DAY}\.(?<month>\d\d?)\.${YEAR}${THEN}${CLOCK}`,
  String.raw`(?<first>\d\d?)/${DAY}/(?<year>\d\d(?:\d\d)?)${THEN}${CLOCK}`,
  // The short format of stern: `01-05 10:00:08`.
  String.raw`(?<month>\d\d)-(?<day>\d\d) ${CLOCK}`,
  // The format of glog and klog, which begins with the level: `I0105 10:00:08`.
  String.raw`[IWEF](?<month>\d\d)(?<day>\d\d) ${CLOCK}`,
].map((shape) => new RegExp(`^${WEEKDAY}${shape}`, "u"));

/**
 * An ISO 8601 time in UTC. Most lines have one, so it gets a fast path that reads fixed offsets.
 */
const USUAL = /^\d{4}-(?:0[1-9]|1[0-2])-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,9})?Z/;
/** The divisor for a fraction of a second, indexed by its number of decimals. */
const PARTS_OF_SECOND = Array.from({ length: 10 }, (_, decimals) => Number(`1e${decimals}`));
const HAS_CLOCK = /:\d\d:\d\d/;

/** Each zone's hours ahead of UTC. Ambiguous names, such as CST and IST, are left out. */
const ZONES: ReadonlyMap<string, number> = new Map(
  Array.from(
    (
      "UTC+0 GMT+0 WET+0 WEST+1 BST+1 CET+1 CEST+2 EET+2 EEST+3 MSK+3 ICT+7 HKT+8 SGT+8 JST+9 " +
      "KST+9 AEST+10 AEDT+11 NZST+12 NZDT+13 EDT-4 EST-5 CDT-5 MDT-6 MST-7 PDT-7 PST-8"
    ).matchAll(/([A-Z]+)(\S+)/g),
    ([, name = "", hours]) => [name, Number(hours)],
  ),
);
const ZONE = new RegExp(
  String.raw`^(?: ?(?:UTC|GMT)?([+-])(\d\d)(?::?(\d\d)|(?=\s|$))(?: [A-Z]{3,4}(?= m=|$))?|` +
    String.raw`Z| ?(${[...ZONES.keys()].join("|")})\b)`,
);
/** A Unix time in seconds or a finer unit. Only 2008 to 2036 match, which excludes 2 ** 31. */
const UNIX = /^((?:1[2-9]|20)\d{8})(?:\.(\d{1,9})|((?:\d{3}){1,3}))?(?![\w.-])/;

/**
 * Parses the timestamp at the start of `text`, if any. `year` is used if the timestamp has none.
 */
export function timestampAt(text: string, year: number): Timestamp | undefined {
  if (USUAL.test(text)) return usualAt(text);
  for (const shape of HAS_CLOCK.test(text) ? SHAPES : []) {
    const found = shape.exec(text);
    if (found !== null) return timestampOf(found, text, year);
  }

  const unix = UNIX.exec(text);
  if (unix === null) return undefined;

  const [whole, seconds, decimals, parts] = unix;
  return {
    time: logTimeOf(Number(seconds) * 1_000, decimals ?? parts, true),
    length: whole.length,
  };
}

const TIME_OF_DAY = new RegExp(String.raw`^\W{0,3}(?:\[?[A-Z]{1,7}\]? +)?${CLOCK}`);

/**
 * Reads lines that begin with a time of day but no date. They are put on the second day of 1970, as
 * the first is for lines without a time. Undefined unless the first line of each file has one.
 */
export function timesOfDay(
  lines: readonly { readonly file: string; readonly text: string }[],
): readonly LogTime[] | undefined {
  const times: LogTime[] = [];
  for (const [index, { file, text }] of lines.entries()) {
    const before = lines[index - 1]?.file === file ? times.at(-1) : undefined;
    const found = TIME_OF_DAY.exec(text);
    if (found?.groups) Object.assign(found.groups, { year: "1970", month: "01", day: "02" });
    const time = (found && timestampOf(found, text, 0)?.time) ?? before;
    if (time === undefined) return undefined;

    // A step back of over half a day is midnight.
    const days = Math.max(0, Math.round(((before ?? time).at - time.at) / DAY_MS));
    times.push({ ...time, at: time.at + days * DAY_MS });
  }

  return times;
}

let lastDay = { digits: 0, at: 0 };

function usualAt(text: string): Timestamp {
  const year = numberIn(text, 0, 4);
  const month = numberIn(text, 5, 7);
  const day = numberIn(text, 8, 10);
  const digits = year * 10_000 + month * 100 + day;

  // oxlint-disable-next-line no-restricted-globals -- it only computes, and reads no clock
  if (digits !== lastDay.digits) lastDay = { digits, at: Date.UTC(year, month - 1, day) };
  const minutes = numberIn(text, 11, 13) * 60 + numberIn(text, 14, 16);
  const seconds = lastDay.at + (minutes * 60 + numberIn(text, 17, 19)) * 1_000;
  const end = text.indexOf("Z", 19);
  const parts = PARTS_OF_SECOND[Math.max(0, end - 20)] as number;
  const at = seconds + (numberIn(text, 20, end) / parts) * 1_000;
  const precisionMs = Math.max(0.001, 1_000 / parts);

  return { time: { at, precisionMs, hasZone: true }, length: end + 1 };
}

function numberIn(text: string, from: number, to: number): number {
  let number = 0;
  for (let at = from; at < to; at += 1) number = number * 10 + text.charCodeAt(at) - 48;
  return number;
}

function timestampOf(found: RegExpExecArray, text: string, usual: number): Timestamp | undefined {
  const parts = found.groups ?? {};
  const { late, year = late, first, half, fraction } = parts;
  const isDayFirst = Number(first) > 12;
  const month = monthOf((isDayFirst ? parts["day"] : first) ?? parts["month"] ?? "");
  if (month === undefined || month > 11) return undefined;

  const day = Number(isDayFirst ? first : parts["day"]);
  const written = Number(parts["hour"]);
  const hour = half === undefined ? written : (written % 12) + (/^p/i.test(half) ? 12 : 0);
  const fullYear = year === undefined ? usual : Number(year.padStart(4, "20"));

  // oxlint-disable-next-line no-restricted-globals -- it only computes, and reads no clock
  const at = Date.UTC(fullYear, month, day, hour, Number(parts["minute"]), Number(parts["second"]));
  const [zone = "", sign, hours = "0", minutes = "0", name = "Z"] =
    ZONE.exec(text.slice(found[0].length)) ?? [];
  const ahead = (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes));

  const time = logTimeOf(
    at - (ahead + (ZONES.get(name) ?? 0) * 60) * 60_000,
    fraction,
    zone !== "",
  );

  const lacks = year === undefined ? "year" : first !== undefined && day <= 12 && "order";
  return { time: lacks ? { lacks, ...time } : time, length: found[0].length + zone.length };
}

export function logTimeOf(
  seconds: number,
  fraction: string | undefined,
  hasZone: boolean,
): LogTime {
  if (fraction === undefined) return { at: seconds, precisionMs: 1_000, hasZone };
  const precisionMs = Math.max(0.001, 1_000 / 10 ** fraction.length);
  return { at: seconds + Number(`0.${fraction}`) * 1_000, precisionMs, hasZone };
}
