/**
 * Completes a log line with what other lines of its file show: the year, the time zone, and the
 * label that names the writer.
 */
import { groupBy, median, entryOf } from "#viewer/core/base/index.ts";
import { type LogTime, ZONE_LIMIT_MS, offsetIn, writeLogTime } from "./log-time.ts";
import type { LineBlock } from "./search/line-block.ts";
import { timestampAt } from "./wrappers/timestamps.ts";
import type { UnwrappedLine } from "./unwrapped-line.ts";
import { type LineFormat, unwrap } from "./wrappers/unwrap.ts";
import type { WriterKey } from "./wrappers/writer-labels.ts";
import { CLOCK_ERROR_MS, DAY_MS, QUIET_MS, REPEAT_MS } from "./times.ts";

/** The header that journalctl prints, which includes the year. */
const JOURNAL = /^-- (?:Logs begin|Journal begins) at \D*((\d{4})-.*)/;
/**
 * The `Active: … since` line of `systemctl status`, which includes the year. If that date is months
 * ago, the log lines below may be from another year.
 */
const STATUS = /^\s*Active: .* since \D*((\d{4})-[^;]*);(.*(?:month|year))?/;
/** The line in which pfsd, at each start, logs the time together with its UTC offset. */
const OWN_TIME = /^intercom: \d{4}-\d\d-\d\d /;
/** The maximum number of lines in a program's startup banner. */
const BANNER_LINES = 40;
/** The maximum length of a banner in characters, allowing for a log store's labels on each line. */
const BANNER_LETTERS = 64_000;
const NEAR_LETTERS = 8_000;
/** How much text is sampled to measure a log store's delay. It must reach past several banners. */
const LAG_SAMPLE = { lines: 150, letters: 64_000 } as const;
const MOST_OF_A_YEAR_MS = 300 * DAY_MS;

/** The text before and after a line, of about the given length. */
export type LinesAround = Readonly<Record<"earlier" | "later", (length: number) => string>>;

/**
 * A line with its time. `fromEnd` counts lines backwards: 1 is the text after the last newline, and
 * 2 is the last complete line.
 */
type TimedLine = UnwrappedLine & { readonly at: number; readonly fromEnd: number };

type FileFormat = Pick<FileContext, "year" | "zoneMs" | "prefixWords"> & LineFormat;

/** The time zone of most of a file's first lines. */
type UsualZone = { readonly hasZone: boolean; readonly offsetMs: number };

const SAMPLES = { most: 100, letters: 4_000 } as const;
let sampled: { format?: FileFormat; lines: Map<string, UnwrappedLine> } = { lines: new Map() };

export class FileContext {
  /** The year for timestamps that have none. */
  year: number;
  /** How far times without a zone are ahead of UTC, once a line with both has shown it. */
  zoneMs: number | undefined;
  /** True if a line has stated the machine's UTC offset, so that `zoneMs` is not just inferred. */
  statesZone = false;
  /** True if `year` comes from the file, rather than being assumed. */
  hasYear = false;
  writerKey: WriterKey | undefined;
  /** How many words of an unknown prefix each line begins with. */
  prefixWords = 0;
  module: LineFormat["module"];
  /** True if a startup banner had to borrow its time because its writer logged none after it. */
  hasLateBanner = false;
  #hasLookedAhead = false;
  /** Whether the first lines have dates. If so, times in seconds since boot are ignored. */
  #hasDates: boolean | undefined;
  /**
   * The delay between the program's timestamps and the log store's, measured on the first lines.
   */
  #lagMs: number | undefined;
  /**
   * True if neither the journal's nor the program's times have a zone. `zoneMs` is then only the
   * difference between the two, and not an offset from UTC.
   */
  #isZoneUnknown = false;
  #usual: UsualZone | undefined;
  /** The number of lines that were read before the first timestamp. */
  #undated = 0;
  /** The year of the file's first line. */
  firstYear: number;
  /** The time of the file's first line, if its year was assumed to be the last one. */
  #beganAt: number | undefined;
  #journalBegin: number | undefined;
  #last: LogTime | undefined;
  #format: FileFormat | undefined;

  constructor(year: number) {
    this.year = year;
    this.firstYear = year;
  }

  /**
   * The settings that decide how a line is parsed. Returns the same object until one of them
   * changes, so that caches can compare it by identity.
   */
  get format(): FileFormat {
    const { year, zoneMs, prefixWords, module } = this;
    const writerKey = this.writerKey?.key;
    const known = this.#format;
    const isSameTime = known?.year === year && known.zoneMs === zoneMs;
    const isSameWriter = known?.writerKey === writerKey && known?.module === module;
    if (isSameTime && isSameWriter && known.prefixWords === prefixWords) return known;
    this.#format = { year, zoneMs, prefixWords, writerKey, module };
    return this.#format;
  }

  unwrap(text: string, year = this.year): UnwrappedLine {
    const line = unwrap(text, year, this.format);
    // Ignore times that aren't the program's, such as one that a log viewer prints on its own line.
    const isOther = line.message === "" || (this.#hasDates && line.time?.lacks === "boot");
    const lagMs = this.#lagMs ?? 0;

    // Also ignore a log store's delayed timestamp: it would misplace a banner among its neighbours.
    if (
      isOther ||
      (lagMs > CLOCK_ERROR_MS && !line.programTime && !line.isInside && !line.program)
    ) {
      return { ...line, time: undefined };
    }

    if (lagMs > REPEAT_MS && line.programTime) return { ...line, time: line.programTime.time };
    return this.#inUsualZone(line, text);
  }

  /**
   * Converts a line's time to the convention of most lines in the file. One logger of a program may
   * write the zone while another omits it, though both use local time. A time that is already close
   * to the previous line's is left alone.
   */
  #inUsualZone(line: UnwrappedLine, text: string): UnwrappedLine {
    const { time } = line;
    const usual = this.#usual;
    if (!time || !usual || time.hasZone === usual.hasZone || time.lacks) return line;
    const isClose = Math.abs(time.at - (this.#last?.at ?? 0)) < QUIET_MS;
    const byMs = time.hasZone ? offsetIn(text) : -usual.offsetMs;
    if (isClose || !byMs || (line.zoneMs ?? this.zoneMs) !== undefined) return line;
    return { ...line, time: { ...time, at: time.at + byMs, hasZone: usual.hasZone } };
  }

  /** A cached `unwrap`, for sampled lines: several readers sample the same lines of a block. */
  sample(text: string): UnwrappedLine {
    const { format } = this;
    if (text.length > SAMPLES.letters) return this.unwrap(text);
    if (sampled.format !== format || sampled.lines.size > SAMPLES.most) {
      sampled = { format, lines: new Map() };
    }
    return entryOf(sampled.lines, text, () => this.unwrap(text));
  }

  /**
   * Assumes the year before, if the dates of a file's first block would otherwise be in the future.
   * Its writer's zone may be a day ahead. Returns false if the block begins without a time.
   */
  keepInPast(block: LineBlock, now: number): boolean {
    const { length } = block.bytes;
    const head = block.text(0, Math.min(length, NEAR_LETTERS)).split(/\n+/);
    const text = head.find((each) => this.unwrap(each).time) ?? "";
    const first = this.unwrap(text).time;
    if (this.hasYear || first?.lacks !== "year") return first !== undefined;

    const tail = block.text(Math.max(0, length - NEAR_LETTERS), length).split("\n");
    const lastText = tail.findLast((each) => this.unwrap(each).time?.lacks === "year") ?? text;
    const latest = Math.max(first.at, this.unwrapNear(lastText, first.at).time?.at ?? 0);
    if (Math.floor(latest / DAY_MS) <= Math.floor(now / DAY_MS) + 1) return true;

    this.year -= 1;
    this.firstYear = this.year;
    this.#beganAt = this.unwrap(text).time?.at;
    return true;
  }

  /** Unwraps a line. If it has no year, picks the year that puts it closest to `before`. */
  unwrapNear(text: string, before: number | undefined, line = this.unwrap(text)): UnwrappedLine {
    const apartMs = line.time?.lacks === "year" ? (before ?? line.time.at) - line.time.at : 0;
    // A gap of almost a year means that New Year lies between the two lines.
    if (Math.abs(apartMs) < MOST_OF_A_YEAR_MS) return line;
    return this.unwrap(text, this.year + Math.sign(apartMs));
  }

  /**
   * Unwraps the file's next line, and learns the year and the zone from it. A line without a
   * timestamp gets a nearby line's time in `borrowed`.
   */
  read(
    text: string,
    around: LinesAround,
    isNewestFirst: boolean,
  ): UnwrappedLine & { readonly borrowed?: LogTime } {
    const status = STATUS.exec(text);
    if (status !== null && (this.hasYear || status[3] !== undefined)) return this.unwrap("");

    const journal = JOURNAL.exec(text) ?? status;
    if (journal !== null) {
      this.firstYear = Number(journal[2]);
      this.year = this.firstYear;
      const at = timestampAt(journal[1] ?? "", this.year)?.time.at;
      // `systemctl status` may show lines from before its `since` date, so allow some months.
      this.#journalBegin = at && status ? at - MOST_OF_A_YEAR_MS / 2 : at;
      this.hasYear = true;
      return this.unwrap("");
    }

    this.#hasDates ??= [this.unwrap(text), ...this.#linesAfter(around)].some(
      ({ time }) => time !== undefined && time.lacks !== "boot",
    );
    this.#lagMs ??= this.#lagIn(around);
    this.#usual ??= this.#usualZone(text, around);
    const line = this.#inItsYear(text, around);
    if (line.time?.hasZone === false && OWN_TIME.test(line.message)) {
      this.zoneMs = offsetIn(line.message);
      this.statesZone = true;
    }

    this.zoneMs = line.zoneMs ?? this.zoneMs;
    if (line.zoneMs !== undefined) this.#isZoneUnknown = line.time?.hasZone === false;
    const near = line.time === undefined ? this.#lineNear(line, around, isNewestFirst) : line;
    const time = near?.time === undefined ? this.#last : this.inUtc(near.time);
    this.#last = time;
    if (time === undefined || time === line.time) return line;
    if (line.time !== undefined) return Object.assign(line, { time });

    const { host, program } = line.host === undefined && near?.time !== undefined ? near : line;
    return { borrowed: time, ...line, host, program };
  }

  /**
   * A shortcut for `read` when a line's time is already parsed. Returns false if the year may have
   * changed; the caller must then use `read`.
   */
  tryAdvanceTo(time: LogTime): boolean {
    const isNear = Math.abs(time.at - (this.#last?.at ?? 0)) < ZONE_LIMIT_MS;
    if (!isNear || (time.lacks === "year" && this.#journalBegin !== undefined)) return false;
    this.#last = time;
    return true;
  }

  /** Returns the startup banner that ends these lines, if no timestamp has followed it yet. */
  undatedBanner(lines: string): string {
    const end = lines.slice(-NEAR_LETTERS);
    if (!end.includes("==> ")) return "";
    const last = end.split("\n").slice(-BANNER_LINES);
    const undated = last.slice(last.findLastIndex((text) => this.unwrap(text).time) + 1);
    const first = undated.findIndex((text) => text.includes("==> "));
    return first < 0 ? "" : undated.slice(first).join("\n");
  }

  inUtc(time: LogTime): LogTime {
    if (time.hasZone || this.zoneMs === undefined) return time;
    const { precisionMs, lacks } = time;
    if (this.#isZoneUnknown && lacks !== "year") return time;
    const utc = { at: time.at - this.zoneMs, precisionMs, hasZone: !this.#isZoneUnknown };
    return lacks === undefined ? utc : { lacks, ...utc };
  }

  /** The file's first or last lines, without those that have no timestamp. */
  timedLines(lines: string, edge: "first" | "last"): readonly TimedLine[] {
    const beganAt = this.hasYear ? undefined : this.#beganAt;
    // New Year may lie among these lines.
    const lineOf = (text: string): UnwrappedLine => {
      if (edge === "last") return this.unwrapNear(text, this.#last?.at, this.sample(text));
      return beganAt === undefined
        ? this.unwrap(text, this.firstYear)
        : this.unwrapNear(text, beganAt);
    };

    return lines.split("\n").flatMap((text, index, { length }) => {
      const line = lineOf(text);
      return line.time === undefined
        ? []
        : { at: this.inUtc(line.time).at, fromEnd: length - index, ...line };
    });
  }

  #inItsYear(text: string, around: LinesAround): UnwrappedLine {
    const last = this.#last;
    const near = last === undefined ? this.#yearAhead(text, around) : last.at + (this.zoneMs ?? 0);
    const beganAt = this.hasYear ? undefined : this.#beganAt;
    const line = this.unwrapNear(text, near ?? beganAt);
    const { time } = line;
    if (time === undefined || (last !== undefined && time.lacks !== "year")) return line;

    const journalBegin = this.#journalBegin ?? 0;
    this.#journalBegin = undefined;
    const year = Number(writeLogTime(time.at).slice(0, 4));

    // The journal may have begun in the year before.
    const isLater = time.lacks === "year" && time.at < journalBegin - ZONE_LIMIT_MS;
    if (time.lacks !== "boot") this.year = year + Number(isLater);
    if (last === undefined && (beganAt === undefined || !time.lacks)) this.firstYear = this.year;
    this.hasYear ||= time.lacks === undefined;

    return isLater || time.lacks === undefined ? this.unwrap(text) : line;
  }

  /** If the first line has no year, takes it from a later line, and returns that line's time. */
  #yearAhead(text: string, around: LinesAround): number | undefined {
    const own = this.unwrap(text).time;
    if (this.hasYear || this.#hasLookedAhead || (own && own.lacks !== "year")) return undefined;
    this.#hasLookedAhead = true;
    const at = [...this.#linesAfter(around)].find(({ time }) => time && !time.lacks)?.time?.at;
    if (at === undefined) return undefined;
    this.firstYear = Number(writeLogTime(at).slice(0, 4));
    this.year = this.firstYear;
    this.hasYear = true;
    return at;
  }

  /**
   * Finds the neighbour from which a line without a timestamp borrows its time. That is normally
   * the line before it, but for a startup banner it is the line after.
   */
  #lineNear(
    { message, host }: UnwrappedLine,
    around: LinesAround,
    isNewestFirst: boolean,
  ): UnwrappedLine | undefined {
    const before = around.earlier(NEAR_LETTERS).trimEnd();
    const isBanner = /^(?:==> |Node name: )/.test(message);
    if (isNewestFirst && isBanner) {
      const above = before.split(/\n+/).slice(-BANNER_LINES);
      return above.map((text) => this.unwrap(text)).findLast(({ time }) => time);
    }

    const earlier = this.unwrap(before.slice(before.lastIndexOf("\n") + 1));
    // A paste may begin with lines that have no time.
    const isUndated = (this.#last ?? earlier.time) === undefined;
    const isFirst = isUndated && this.#undated < BANNER_LINES;
    if (isUndated) this.#undated += 1;
    const letters = isBanner ? BANNER_LETTERS : NEAR_LETTERS;
    let first: UnwrappedLine | undefined;
    let own: UnwrappedLine | undefined;
    for (const line of isFirst || isBanner || isNewestFirst
      ? this.#linesAfter(around, letters)
      : []) {
      if (line.time === undefined) continue;
      first ??= line;
      // In merged output, other members' lines may come between.
      if (host !== undefined && line.host !== host) continue;
      own = line;
      break;
    }

    this.hasLateBanner ||= own === undefined && /^==> (?:Starting|\w+ server conf)/.test(message);
    return own ?? first ?? earlier;
  }

  #usualZone(first: string, { later }: LinesAround): UsualZone {
    const texts = [first, ...later(NEAR_LETTERS).split(/\n+/, BANNER_LINES)];
    const lines = groupBy(texts, (text) => this.unwrap(text).time?.hasZone);
    const zoned = lines.get(true) ?? [];
    const local = lines.get(false) ?? [];
    return { hasZone: zoned.length >= local.length, offsetMs: offsetIn(zoned[0] ?? "") ?? 0 };
  }

  #lagIn({ later }: LinesAround): number {
    const lines = later(LAG_SAMPLE.letters).split(/\n+/, LAG_SAMPLE.lines).filter(Boolean);
    const lags = lines.flatMap((text) => this.unwrap(text).programTime?.lagMs ?? []).map(Math.abs);
    if (3 * lags.length < lines.length) return 0;
    // Prefer any long delay to the median: in a backlog, some delays are mistaken for zone offsets.
    return lags.find((lag) => lag > REPEAT_MS) ?? median(lags) ?? 0;
  }

  *#linesAfter({ later }: LinesAround, letters = NEAR_LETTERS): Iterable<UnwrappedLine> {
    for (const text of later(letters).split(/\n+/, BANNER_LINES)) yield this.unwrap(text);
  }
}
