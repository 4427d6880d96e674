/** Completes the times of a file's lines: other lines tell the year and the zone that they lack. */
import { JUMP_MS, isNewestFirst } from "./clocks/clock-watch.ts";
import { type LogTime, ZONE_LIMIT_MS, readLogTime } from "./log-time.ts";
import { type UnwrappedLine, unwrap, yearOf } from "./unwrap.ts";

/** journald's first line. */
const JOURNAL = /^-- (?:Logs begin|Journal begins) at \D*((\d{4})-.*)/;
/** A banner, as a program prints it when it starts, has no more lines. */
const BANNER_LINES = 40;
const NEAR_LETTERS = 8_000;

export class FileTimes {
  /** For times without one. */
  year: number;
  /** How far times without a zone are ahead of UTC, once a line with both has shown it. */
  zoneMs: number | undefined;
  #firstYear: number;
  #journalBegin: number | undefined;
  #last: LogTime | undefined;

  constructor(year: number) {
    this.year = year;
    this.#firstYear = year;
  }

  /** Takes lines in their order; `earlier` and `later` are the lines around it. */
  read(text: string, earlier: string, later: string): UnwrappedLine {
    const journal = JOURNAL.exec(text);
    if (journal !== null) {
      this.year = this.#firstYear = Number(journal[2]);
      this.#journalBegin = readLogTime(journal[1] ?? "")?.at;
      return { message: text, fields: {} };
    }
    const line = this.#inItsYear(text);
    this.zoneMs = line.zoneMs ?? this.zoneMs;
    const near = line.time ?? this.#timeNear(line.message, earlier, later);
    const time = near === undefined ? this.#last : this.inUtc(near);
    this.#last = time;
    return time === undefined || time === line.time ? line : { ...line, time };
  }

  inUtc(time: LogTime): LogTime {
    if (time.hasZone || this.zoneMs === undefined) return time;
    return { ...time, at: time.at - this.zoneMs, hasZone: true };
  }

  /** When the file begins and ends, by its first and its last lines; 0 if none has a time. */
  edges(head: string, tail: string): readonly number[] {
    const timesIn = (lines: string, year: number): readonly number[] =>
      lines.split("\n").flatMap((text) => {
        const { time } = unwrap(text, year);
        return time === undefined ? [] : this.inUtc(time).at;
      });
    const first = timesIn(head, this.#firstYear);
    const last = [this.#last?.at ?? 0, ...timesIn(tail, this.year)];
    // Somebody may have set the clock: what counts is where the lines end.
    const newest = (last.at(-1) ?? 0) + JUMP_MS;
    const edges = [first[0] ?? 0, Math.max(...last.filter((time) => time <= newest))];
    return isNewestFirst(first) ? edges.toReversed() : edges;
  }

  #inItsYear(text: string): UnwrappedLine {
    const { year } = this;
    const line = unwrap(text, year);
    if (line.time === undefined) return line;
    // The journal may have begun in the year before.
    if (line.time.at < (this.#journalBegin ?? 0) - ZONE_LIMIT_MS)
      this.year = this.#firstYear = year + 1;
    else this.year = yearOf(line, text, year, (this.#last?.at ?? 0) + (this.zoneMs ?? 0));
    this.#journalBegin = undefined;
    return this.year === year ? line : unwrap(text, this.year);
  }

  /** A line without a time continues the one before it. A banner announces what follows. */
  #timeNear(message: string, earlier: string, later: string): LogTime | undefined {
    const timeOf = (text: string): LogTime | undefined => unwrap(text, this.year).time;
    if (/^(?:==> |Node name: )/.test(message)) {
      const next = later.slice(0, NEAR_LETTERS).split("\n", BANNER_LINES).find(timeOf);
      if (next !== undefined) return timeOf(next);
    }
    const before = earlier.slice(-NEAR_LETTERS).trimEnd();
    return timeOf(before.slice(before.lastIndexOf("\n") + 1));
  }
}
