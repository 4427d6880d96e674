/** Decides for each line about Raft whether it is used or counted, and notes what was assumed. */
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
import type { UnreadLines } from "./unread-lines.ts";

/** For the lines of logs that have no times at all. */
const UNDATED_LIMIT = 20_000;
/** A field of pretty-printed JSON, in a file that begins in another form. */
const LONE_FIELD = /^\s+"[\w@.]+" ?: "/;
const HAS_CLOCK = /^.{0,60}\d:\d\d:\d\d/;

export class LineIntake {
  readonly #log: FactLog;
  readonly #unread: UnreadLines;
  readonly #year: number;
  readonly #undated: (Omit<FactPlace, "time"> & { readonly candidate: CandidateLine })[] = [];

  constructor(log: FactLog, unread: UnreadLines, year: number) {
    this.#log = log;
    this.#unread = unread;
    this.#year = year;
  }

  /**
   * After the last file: lines without a time are used if no line has one, and counted otherwise.
   * Returns whether they are used.
   */
  takeUndated(): boolean {
    const lines = this.#undated.splice(0);
    const tells = ({ text, marks, line, found }: CandidateLine): boolean =>
      found?.facts?.some(({ fact }) => fact.type === "role" || fact.type === "noticed") === true ||
      tellsOfProblem({ text, marks }, line, found);
    const isUsed = this.#log.facts.length === 0 && lines.some(({ candidate }) => tells(candidate));
    for (const [at, { candidate, ...place }] of lines.entries())
      if (isUsed) this.#take({ ...place, time: { at, precisionMs: 1, hasZone: false } }, candidate);
      else this.#skip(place, candidate);
    return isUsed;
  }

  get hasUndated(): boolean {
    return this.#undated.length > 0;
  }

  /** Other lines of this file have a time, so those without one are only counted. */
  skipUndated(file: string): void {
    const from = this.#undated.findLastIndex((place) => place.file !== file) + 1;
    for (const { candidate, ...place } of this.#undated.splice(from)) this.#skip(place, candidate);
  }

  add(
    place: Omit<FactPlace, "time"> & { readonly time: LogTime | undefined },
    candidate: CandidateLine,
    { hasYear, year, hasLateBanner }: FileContext,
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
      if (this.#undated.length < UNDATED_LIMIT) this.#undated.push({ ...place, candidate });
      else this.#skip(place, candidate);
    }
    // It has a time of its own, in a form that is not known.
    else if (isBorrowed && HAS_CLOCK.test(candidate.text)) this.#skip(place, candidate);
    else if (this.#take(place as FactPlace, candidate)) {
      order.use(candidate);
      if (LONE_FIELD.test(candidate.text)) this.#unread.assume("fields", file);
      if (isBorrowed) this.#unread.miss(file);
      const isTurned =
        (order.isTurned || order.steps.isNewestFirst) && candidate.line.time === undefined;
      if (isBorrowed || isTurned || (hasLateBanner && !isSorted)) this.#unread.assume("time", file);
      if (!time.hasZone && time.lacks !== "boot") this.#unread.assume("zone", file);
      if (time.lacks !== "year" && time.lacks) this.#unread.assume(time.lacks, file);
      if (time.lacks === "year" && !hasYear)
        this.#unread.assume("year", file, `${Math.min(year, this.#year)}`);
    }
  }

  /** Returns whether the line has said anything. */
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
    // A system's own table says which of its lines matter.
    const isRaft = found !== undefined || (!(isKnown && line.isInside) && hasRaftWords(line, text));
    if (isCut || (!isUsed && found?.facts === undefined && (isRaft || tellsOfLeading(candidate))))
      this.#unread.add({ file: place.file, line: place.line, text }, line.time && place.time.at);
    return isUsed;
  }

  /** A narrow terminal leaves “at term 500” of the 50024 in the writer's line before. */
  #endsInCutTerm({ source }: FactPlace, { text, found }: CandidateLine): boolean {
    const own = found?.facts?.[0];
    const last = this.#log.facts.at(-1);
    const term = own && termIn(own.fact);
    // No longer number begins with 0.
    if (!term || last?.term === undefined || 10 * term > last.term) return false;
    const isSame =
      last.source === source && last.member === own?.member && last.group === own?.group;
    return isSame && `${last.term}`.startsWith(`${term}`) && text.endsWith(`${term}`);
  }

  #skip({ file, line: number }: LinePlace, { line, text, marks, found }: CandidateLine): void {
    // Banners have no time, and any program may say that it starts.
    const tells = found?.facts?.some(({ fact }) => "other" in fact || "term" in fact);
    const isRaft = found?.facts?.length !== 0 && (tells || hasRaftWords(line, text));
    const isKnown = tells || tellsOfProblem({ text, marks }, line, found);
    if (isRaft || isKnown) this.#unread.add({ file, line: number, text }, undefined, isKnown);
  }
}
