/** Reads what log files say about Raft, line by line, and remembers where each fact was found. */
import { ClockWatch } from "./clock-watch.ts";
import { FactLog } from "./fact-log.ts";
import { FileContext } from "./file-context.ts";
import { SUBJECTS, type Subject, narrowSubjects } from "./filtered-lines.ts";
import {
  type FileTimes,
  type SectionTimes,
  type TimedSection,
  fileTimesOf,
  timesOf,
} from "./file-times.ts";
import { FileBlocks } from "./forms/file-blocks.ts";
import { JOINED_LIMIT, aroundJoined, joinedLinesIn } from "./forms/joined-lines.ts";
import { LineOrder } from "./forms/line-order.ts";
import { withoutPadding } from "./forms/padding.ts";
import { TurnedLog } from "./forms/turned-log.ts";
import { asContinuing, findLaterFiles, rotationsOf } from "./later-files.ts";
import { LineIntake } from "./line-intake.ts";
import { LogEdges } from "./log-edges.ts";
import { type LinePlace, type LoggedFact, lineKey, startsUp } from "./log-fact.ts";
import { MembersLogs } from "./members-logs.ts";
import { MessageFinder, hasRaftWords, holdsSeveralLines } from "./message-finder.ts";
import { AlikeLines } from "./wrappers/alike-lines.ts";
import { LineBlock, MARK } from "./search/line-block.ts";
import type { MarkedLine } from "./search/word-search.ts";
import type { LoggedSign } from "./records/sign-record.ts";
import { rootCauseBelow } from "./stack-trace.ts";
import { SYSTEMS } from "./systems/index.ts";
import { NOTICE_MS } from "./times.ts";
import { type Unread, UnreadLines } from "./unread-lines.ts";
import { type ShapeTally, WarningCollector } from "./warnings/warning-collector.ts";
import { GREP } from "./wrappers/unwrap.ts";
import { entryOf } from "#viewer/core/base/index.ts";

export type { LinePlace, LoggedFact };

export interface ReadLogs extends Unread, FileTimes {
  /** All files that were read, including those that aren't a member's log. */
  readonly files: readonly string[];
  /** The files without facts that continue a member's log after its rotation. */
  readonly laterFiles: readonly string[];
  /** The facts about Raft, file by file and in line order. */
  readonly facts: readonly LoggedFact[];
  /** The signs of problems, file by file and in line order. */
  readonly signs: readonly LoggedSign[];
  readonly systems: readonly string[];
  /** The product (Consul, Nomad or Vault) of each source whose lines reveal it. */
  readonly products: ReadonlyMap<string, string>;
  readonly machines: FactLog["machines"];
  readonly termLines: FactLog["termLines"];
  readonly lines: number;
  /** The number of lines from a module called Raft, plus routine Raft lines from other modules. */
  readonly raftLines: number;
  /** The subjects that every line mentions, which suggest that the logs went through grep. */
  readonly subjects: readonly Subject[];
  /**
   * The files in which several JSON objects share a line, so that each object is numbered as a
   * line. The value matches the line boundaries in that file.
   */
  readonly objectFiles: ReadonlyMap<string, RegExp>;
  readonly warnings: readonly ShapeTally[];
}

/** The result of reading one whole file, in a form that can be sent to another thread. */
export interface PackedLog extends Pick<ReadLogs, "lines" | "raftLines" | "objectFiles"> {
  readonly log: ReturnType<FactLog["pack"]>;
  readonly unread: UnreadLines["files"];
  readonly sections: readonly Summary[];
  readonly warnings: readonly ShapeTally[];
}

type Summary = SectionTimes & Pick<ReadLogs, "subjects">;

interface Section extends TimedSection {
  readonly context: FileContext;
  readonly finder: MessageFinder;
  readonly warnings: WarningCollector;
  subjects: readonly Subject[];
  isYearChecked: boolean;
}

/** How far above a start the last line of the process before it is looked for. */
const BOOT_LETTERS = 2_000;

export class LogReader {
  readonly #year: number;
  readonly #now: () => number;
  readonly #log = new FactLog();
  readonly #sections: (Section | Summary)[] = [];
  readonly #objectFiles = new Map<string, RegExp>();
  readonly #alike = new AlikeLines();
  readonly #unread = new UnreadLines();
  readonly #warnings = new WarningCollector();
  /**
   * The warnings from files without facts, kept apart so that they can't evict members' warnings.
   */
  readonly #otherWarnings = new WarningCollector();
  readonly #membersLogs = new MembersLogs();
  readonly #intake: LineIntake;
  lineCount = 0;
  #raftLines = 0;

  /**
   * `year` is used for timestamps without one, unless the file gives it. If they would then lie
   * after `now`, the year before is used.
   */
  constructor(year: number, now = (): number => Infinity) {
    this.#now = now;
    this.#year = year;
    this.#intake = new LineIntake(this.#log, this.#unread);
  }

  /**
   * Opens a file, whose parts are then added in order. Several files may be open at once. `isWhole`
   * says that the file isn't being followed, so lines may be buffered until it ends.
   */
  open(file: string, isWhole = false): Pick<FileBlocks, "add" | "end"> {
    const sections = new Map<string, Section>();
    // Start a whole file afresh, so that its result doesn't depend on the thread or on earlier
    // files.
    const warnings = isWhole ? new WarningCollector() : this.#warnings;
    if (isWhole) this.#log.likely = SYSTEMS;
    const factsBefore = this.factsFound;
    let section = this.#newSection(file, undefined, warnings);
    const top = section;
    let line = 0;
    let firstHeaderLine = Infinity;

    const turner: TurnedLog = new TurnedLog(
      (block, before) => {
        section.order.mayBeNewestFirst ||= turner.isUnclear;
        this.#read(section, block, before);
      },
      this.#year,
      isWhole,
    );

    const count = (lines: number): void => {
      line += lines;
      this.lineCount += lines;
      const { objectEnd } = blocks;
      if (objectEnd !== undefined) this.#objectFiles.set(file, objectEnd);
      blocks.report((kind, detail) => this.#unread.assume(kind, file, detail));
    };

    const blocks: FileBlocks = new FileBlocks({
      isWhole,
      onBlock: (block) => {
        section.order.steps.isExport = blocks.isExport;
        turner.add(block, line);
        count(block.found.count);
      },
      onHeader: (header) => {
        turner.end();
        firstHeaderLine = Math.min(firstHeaderLine, line);
        const hasLinesBetween = line > firstHeaderLine + sections.size;
        const before = section;
        section = entryOf(sections, header, () => this.#newSection(file, header, warnings));
        if (hasLinesBetween) for (const each of [top, before, section]) this.#ruleOutSort(each);
        count(1);
      },
      heldBack: (lines) => section.context.undatedBanner(lines),
    });

    const end = (): void => {
      blocks.end();
      turner.end();
      const { doubtfulKey } = section.finder;
      const hasFacts = this.factsFound > factsBefore;
      if (doubtfulKey && hasFacts) this.#unread.assume("label", file, doubtfulKey);

      if (hasFacts && [top, ...sections.values()].some(({ edges }) => edges.endsUndated)) {
        this.#unread.assume("undated", file);
      }

      for (const doubt of blocks.doubts) this.#unread.assume(doubt, file);
      if (isWhole) this.#keepWarnings(warnings.tallies, factsBefore);
      if (isWhole && hasFacts) this.#intake.skipUndated(file);
    };

    return { add: (part) => blocks.add(part), end };
  }

  /**
   * Packs the result for another thread. Returns undefined if lines without a time are pending,
   * because their use depends on the other files.
   */
  pack(): PackedLog | undefined {
    if (this.#intake.hasUndated) return undefined;
    return {
      log: this.#log.pack(),
      unread: this.#unread.files,
      sections: this.#sections.map((section) => this.#summaryOf(section)),
      lines: this.lineCount,
      raftLines: this.#raftLines,
      objectFiles: this.#objectFiles,
      warnings: [...this.#warnings.tallies, ...this.#otherWarnings.tallies],
    };
  }

  /** Adds a file that another thread has read and packed. */
  absorb(packed: PackedLog): void {
    const factsBefore = this.factsFound;
    this.#log.absorb(packed.log);
    for (const [file, tally] of packed.unread) this.#unread.files.set(file, tally);
    for (const section of packed.sections) this.#sections.push(section);
    this.lineCount += packed.lines;
    this.#raftLines += packed.raftLines;
    for (const [file, end] of packed.objectFiles) this.#objectFiles.set(file, end);
    this.#keepWarnings(packed.warnings, factsBefore);
  }

  /** Notes when a skipped file ends, from its last `lines`. It may continue a member's log. */
  addEnd(file: string, lines: Uint8Array): void {
    // The warnings are dropped, since their line numbers are unknown.
    this.#read(this.#newSection(file, undefined, new WarningCollector()), new LineBlock(lines), 0);
  }

  /** Call this after the last file. Returns whether lines without a time had to be used. */
  takeUndated(): boolean {
    return this.#intake.takeUndated();
  }

  get factsFound(): number {
    return this.#log.facts.length;
  }

  /** The number of facts, signs and unread Raft lines so far. */
  get factCount(): number {
    return this.#log.count + this.#unread.count;
  }

  /** An estimate of the memory that the history will need, in units of one fact. */
  get weight(): number {
    return this.#log.weight;
  }

  /** The result so far. It covers the members' logs, or all files if none is a member's log. */
  get result(): ReadLogs {
    const { facts, signs, products, machines, termLines } = this.#log;
    const writers = this.#membersLogs.choose(facts);
    const chosen = new Set(writers.map(({ file }) => file));
    const rotations = rotationsOf(
      chosen,
      this.#sections.map(({ file }) => file),
    );
    this.#shareZone(chosen, rotations);

    const isOfRaft = (file: string): boolean =>
      chosen.size === 0 || chosen.has(file) || this.#unread.files.get(file)?.isOfRaft === true;
    const candidates = this.#sections.flatMap((each) =>
      isOfRaft(each.file) || rotations.has(each.file) ? this.#summaryOf(each) : [],
    );
    const later = findLaterFiles(rotations, candidates);
    const isChosen = (file: string): boolean => isOfRaft(file) || later.has(file);

    // A writer's end is that of its last section, so the later files come last.
    const sections = [
      ...candidates.filter(({ file }) => isOfRaft(file) && !later.has(file)),
      ...[...later].flatMap(([file, before]) =>
        candidates.flatMap((each) => (each.file === file ? asContinuing(each, before) : [])),
      ),
    ];

    return {
      facts,
      signs,
      files: [...new Set(this.#sections.map(({ file }) => file))],
      laterFiles: [...later.keys()],
      systems: [...new Set(writers.map(({ system }) => system))],
      ...fileTimesOf(sections),
      products,
      machines,
      termLines,
      ...this.#unread.of(isChosen),
      lines: this.lineCount,
      raftLines: this.#raftLines,
      subjects: SUBJECTS.filter((each) => sections.every((own) => own.subjects.includes(each))),
      objectFiles: this.#objectFiles,
      warnings: [...this.#warnings.tallies, ...this.#otherWarnings.tallies].filter(({ file }) =>
        isChosen(file),
      ),
    };
  }

  /**
   * Applies the time zone that one log states to the logs that have none. Otherwise they would end
   * up hours apart.
   */
  #shareZone(files: ReadonlySet<string>, rotations: ReadonlyMap<string, unknown>): void {
    const sections = this.#sections.filter((section) => "context" in section);
    const zoneMs = sections.find(({ context }) => context.statesZone)?.context.zoneMs;
    const local = sections.filter(({ file }) => files.has(file) && this.#unread.has("zone", file));
    for (const section of zoneMs === undefined ? [] : local) {
      section.context.zoneMs ??= zoneMs;
      this.#moveToUtc(section);
      this.#unread.assume("alike", section.file);
    }

    for (const { file, context, edges } of zoneMs === undefined ? [] : sections) {
      if (!rotations.has(file) || context.zoneMs !== undefined) continue;
      context.zoneMs = zoneMs;
      edges.forget();
    }
  }

  #ruleOutSort({ file, order }: Section): void {
    order.isOfUnsortedFile = true;
    this.#unread.retract("alphabetical", file);
    if (order.assumption !== undefined) this.#unread.assume(order.assumption, file);
  }

  /** Converts the times already read from a section to UTC, once its zone is known. */
  #moveToUtc({ file, context, edges, warnings }: Section): void {
    this.#log.changeTimes(file, (time) => context.inUtc(time));
    if (this.#unread.has("zone", file)) {
      for (const each of new Set([warnings, this.#warnings])) {
        each.move(file, -(context.zoneMs ?? 0));
      }
    }
    this.#unread.retract("zone", file);
    edges.forget();
  }

  #summaryOf(section: Section | Summary): Summary {
    if (!("context" in section)) return section;
    return { ...timesOf(section, this.#log), subjects: section.subjects };
  }

  #keepWarnings(tallies: readonly ShapeTally[], factsBefore: number): void {
    (this.factsFound > factsBefore ? this.#warnings : this.#otherWarnings).absorb(tallies);
  }

  #newSection(file: string, header: string | undefined, warnings: WarningCollector): Section {
    const context = new FileContext(this.#year);
    const watch = new ClockWatch(context);
    const edges = new LogEdges(context);
    const finder = new MessageFinder(context);
    const order = new LineOrder();
    const readers = { context, finder, watch, edges, order, warnings };
    const section = { file, header, subjects: SUBJECTS, isYearChecked: false, ...readers };
    this.#sections.push(section);
    return section;
  }

  /** Reads a block. `before` is the number of the line before it, negative in a reversed file. */
  #read(section: Section, block: LineBlock, before: number): void {
    const { file, context, finder, watch, edges, order } = section;
    const known = order.assumption;
    order.isTurned ||= before < 0;
    finder.learnFrom(block, (old, host) => this.#log.changeHost(file, old ?? section.header, host));
    section.isYearChecked ||= context.keepInPast(block, this.#now());
    section.subjects = narrowSubjects(block, section.subjects, context.year);
    const { key = "", isGuessed = false } = context.writerKey ?? {};
    if (isGuessed) this.#unread.assume("writer", file, key);
    if ((block.found.marks & MARK.cut) !== 0) this.#unread.assume("cut", file);

    for (const marked of block.found.marked) {
      const { index, from, to, marks } = marked;
      if ((marks & MARK.module) !== 0) this.#raftLines += 1;
      if ((marks & MARK.raft) === 0) continue;

      const text = block.text(from, to);
      const hasTrace = (marks & MARK.trace) !== 0;
      const alike = hasTrace ? undefined : this.#alike.find(context, block, marked, text);
      const line = Math.abs(before + index + 1);
      const first = this.factsFound;
      if (alike === undefined) {
        this.#unwrap(section, block, marked, text, line);
      } else {
        this.#add(section, alike, text, marks, line);
      }

      const logged = this.#log.facts[first];
      if (logged && startsUp(logged.fact)) this.#measureSilence(logged, section, block, marked);
    }

    order.steps.endBlock(block);
    if (known !== undefined) this.#unread.retract(known, file);
    if (order.assumption !== undefined) this.#unread.assume(order.assumption, file);
    watch.add(block, before + 1);
    edges.add(block.bytes, before + block.found.count, order.steps);
    section.warnings.add(section, block, before);
  }

  /** Notes how long the log was silent before a start, if the line before that is close by. */
  #measureSilence(start: LoggedFact, section: Section, block: LineBlock, marked: MarkedLine): void {
    const { context, edges } = section;
    const text = edges.around(block, marked).earlier(BOOT_LETTERS).slice(-BOOT_LETTERS);
    const lines = context.timedLines(text + block.text(marked.from, marked.to), "last");
    const own = lines.at(-1);
    if (own === undefined) return;

    // A process logs a few lines before the one that announces its start.
    const last = lines.findLast(
      ({ host, program, at }) =>
        host === own.host && program === own.program && at < own.at - NOTICE_MS,
    );
    if (last !== undefined) this.#log.termLines.silences.set(lineKey(start), own.at - last.at);
  }

  #unwrap(
    section: Section,
    block: LineBlock,
    marked: MarkedLine,
    whole: string,
    line: number,
  ): void {
    const { file, context, edges, order } = section;
    if (GREP.test(whole)) this.#unread.assume("picked", file);
    const joined = joinedLinesIn(whole, context.year);
    if (joined ? joined.length === 0 : holdsSeveralLines(whole)) {
      this.#unread.assume("joined", file);
      if (joined) this.#unread.assume("record", file, JOINED_LIMIT.lines.toLocaleString("en"));
      return this.#unread.add({ file, line, text: whole }, undefined);
    }

    for (const [at, text] of (joined ?? [whole]).entries()) {
      const around = aroundJoined(joined, at, edges.around(block, marked));
      const hadZone = context.zoneMs !== undefined;
      const read = context.read(text, around, order.steps.isNewestFirst);
      if (!hadZone && context.zoneMs !== undefined) this.#moveToUtc(section);
      if (context.statesZone) this.#unread.retract("alike", file);
      if (read.time === undefined) order.texts.lookAround(text, around);

      if (joined === undefined) {
        this.#alike.add(context, block, marked, text, read);
      } else {
        edges.addJoined(read);
      }

      const hasTrace = (marked.marks & MARK.trace) !== 0;
      const cause = hasTrace ? rootCauseBelow(read, around, context) : undefined;
      this.#add(section, read, text, marked.marks, line, cause);
    }
  }

  #add(
    section: Section,
    read: ReturnType<FileContext["read"]>,
    padded: string,
    marks: number,
    number: number,
    cause?: string,
  ): void {
    // Blocks that were never decoded as a whole have not been trimmed.
    const text = withoutPadding(padded);
    const { file, context, finder, order } = section;
    order.add(text, read);
    const { line, prefix, found } = finder.find(read, text, marks, this.#log.likely);
    const isRoutine = found?.facts?.length === 0 && (marks & MARK.module) === 0;
    if (isRoutine && hasRaftWords(line, text)) this.#raftLines += 1;
    const source = this.#log.sourceOf(file, line.host ?? section.header);
    const place = { file, line: number, source, time: read.time ?? read.borrowed };
    this.#intake.add(place, { line, prefix, found, text, marks, cause }, context, order);
  }
}
