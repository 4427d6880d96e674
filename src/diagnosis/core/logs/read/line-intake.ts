/** Decides whether each Raft line is used or counted as unread, and records any assumptions. */
import type { FactLog, FactPlace } from "./fact-log.ts";
import type { FileContext } from "./file-context.ts";
import type { LineOrder } from "./forms/line-order.ts";
import type { LinePlace } from "./log-fact.ts";
import type { LogTime } from "./log-time.ts";
import {
  type CandidateLine,
  hasPagerMark,
  hasRaftWords,
  isTruncatedLine,
  namesWriter,
  tellsOfLeading,
} from "./message-finder.ts";
import { termIn } from "./records/fact-record.ts";
import { MARK } from "./search/line-block.ts";
import { tellsOfProblem } from "./signs/signs-in-line.ts";
import { timesOfDay } from "./wrappers/timestamps.ts";
import type { UnreadLines } from "./unread-lines.ts";

/**
 * The maximum number of lines without a time that are held in case the logs have no times at all.
 */
const UNDATED_LIMIT = 20_000;
/** A line with one field of pretty-printed JSON, in a file that wasn't recognised as JSON. */
const LONE_FIELD = /^\s+"[\w@.]+" ?: "/;
const HAS_CLOCK = /^.{0,60}\d:\d\d:\d\d/;

export class LineIntake {
  readonly #log: FactLog;
  readonly #unread: UnreadLines;
  readonly #undated: (Omit<FactPlace, "time"> & { readonly candidate: CandidateLine })[] = [];

  constructor(log: FactLog, unread: UnreadLines) {
    this.#log = log;
    this.#unread = unread;
  }

  /**
   * Call this after the last file. It uses the lines without a time if no other line gave a fact,
   * and counts them as unread otherwise. Returns whether they were used without even a time of day.
   */
  takeUndated(): boolean {
    const lines = this.#undated.splice(0);
    const tells = ({ text, marks, line, found }: CandidateLine): boolean =>
      found?.facts?.some(({ fact }) => fact.type === "role" || fact.type === "noticed") === true ||
      tellsOfProblem({ text, marks }, line, found);
    const isUsed = this.#log.facts.length === 0 && lines.some(({ candidate }) => tells(candidate));
    const times = isUsed
      ? timesOfDay(lines.map(({ file, candidate }) => ({ file, text: candidate.text })))
      : undefined;
    for (const [at, { candidate, ...place }] of lines.entries()) {
      if (isUsed) {
        const time = times?.[at] ?? { at, precisionMs: 1, hasZone: false };
        this.#take({ ...place, time }, candidate);
        if (times !== undefined) this.#unread.assume("date", place.file);
      } else {
        this.#skip(place, candidate);
      }
    }

    return isUsed && times === undefined;
  }

  get hasUndated(): boolean {
    return this.#undated.length > 0;
  }

  /** Counts a file's lines without a time as unread. Call it if its other lines have times. */
  skipUndated(file: string): void {
    const from = this.#undated.findLastIndex((place) => place.file !== file) + 1;
    for (const { candidate, ...place } of this.#undated.splice(from)) this.#skip(place, candidate);
  }

  add(
    place: Omit<FactPlace, "time"> & { readonly time: LogTime | undefined },
    candidate: CandidateLine,
    { hasYear, year, firstYear, hasLateBanner }: FileContext,
    order: LineOrder,
  ): void {
    const { file, time } = place;
    const { isSorted } = order.texts;
    const isBorrowed =
      candidate.line.time === undefined && hasRaftWords(candidate.line, candidate.text);
    if (isSorted && candidate.line.time === undefined && !namesWriter(candidate)) {
      this.#skip(place, candidate);
      if (candidate.found?.facts?.length || candidate.marks & MARK.sign) this.#unread.miss(file);
    } else if (time === undefined) {
      if (this.#undated.length < UNDATED_LIMIT) {
        this.#undated.push({ ...place, candidate });
      } else {
        this.#skip(place, candidate);
      }
    }
    // The line has a timestamp in an unknown format, so a borrowed time could be wrong.
    else if (isBorrowed && HAS_CLOCK.test(candidate.text)) {
      this.#skip(place, candidate);
    } else if (this.#take(place as FactPlace, candidate)) {
      order.use(candidate);
      if (LONE_FIELD.test(candidate.text)) this.#unread.assume("fields", file);
      if (isBorrowed) this.#unread.miss(file);
      const isTurned =
        (order.isTurned || order.steps.isNewestFirst) && candidate.line.time === undefined;
      if (isBorrowed || isTurned || (hasLateBanner && !isSorted)) this.#unread.assume("time", file);
      if (!time.hasZone && time.lacks !== "boot") this.#unread.assume("zone", file);
      if (time.lacks !== "year" && time.lacks) this.#unread.assume(time.lacks, file);

      if (time.lacks === "year" && !hasYear) {
        this.#unread.assume("year", file, `${Math.min(year, firstYear)}`);
      }
    }
  }

  /** Stores a line's facts and signs, or counts it as unread. Returns whether it gave any. */
  #take(place: FactPlace, candidate: CandidateLine): boolean {
    const { line, text, found } = candidate;
    if (this.#endsInCutTerm(place, candidate)) {
      this.#unread.add({ file: place.file, line: place.line, text }, place.time.at);
      return false;
    }

    const isKnown = this.#log.hasWriter(place.source, line.program);
    const isCut =
      (isKnown && hasPagerMark(line)) ||
      (isTruncatedLine(line) && (found !== undefined || hasRaftWords(line, text)));
    const isUsed = this.#log.add(place, candidate, isCut);

    // For a known writer, trust its system's patterns rather than the generic Raft words.
    const isRaft = found !== undefined || (!(isKnown && line.isInside) && hasRaftWords(line, text));
    if (isCut || (!isUsed && found?.facts === undefined && (isRaft || tellsOfLeading(candidate)))) {
      this.#unread.add({ file: place.file, line: place.line, text }, line.time && place.time.at);
    }

    return isUsed;
  }

  /**
   * Whether the line was cut off in the middle of its term. For example, it ends with "at term
   * 500", and the writer's previous line has term 50024.
   */
  #endsInCutTerm({ source }: FactPlace, { text, found }: CandidateLine): boolean {
    const own = found?.facts?.[0];
    const last = this.#log.facts.at(-1);
    const term = own && termIn(own.fact);
    // A truncated term has fewer digits than the previous one, and can't be 0.
    if (!term || last?.term === undefined || 10 * term > last.term) return false;
    const isSame =
      last.source === source && last.member === own?.member && last.group === own?.group;
    return isSame && `${last.term}`.startsWith(`${term}`) && text.endsWith(`${term}`);
  }

  #skip({ file, line: number }: LinePlace, { line, text, marks, found }: CandidateLine): void {
    // Count only facts with a peer or a term: any program may print a startup banner without a
    // time.
    const tells = found?.facts?.some(({ fact }) => "other" in fact || "term" in fact);
    const isRaft = found?.facts?.length !== 0 && (tells || hasRaftWords(line, text));
    const isKnown = tells || tellsOfProblem({ text, marks }, line, found);
    if (isRaft || isKnown) this.#unread.add({ file, line: number, text }, undefined, isKnown);
  }
}
