/**
 * Detects a log whose lines are out of order, because it went through `sort` or a log store
 * returned it stream by stream. In such a log, a step back in time isn't a clock jump.
 */
import type { CandidateLine } from "../message-finder.ts";
import type { LogTime } from "../log-time.ts";
import type { LineBlock } from "../search/line-block.ts";
import { JUMP_MS } from "../times.ts";
import type { UnwrappedLine } from "../unwrapped-line.ts";
import { TextOrder, headOf } from "./text-order.ts";
import { TiedChanges, tellsState } from "./ties.ts";

export class LineOrder {
  readonly texts = new TextOrder();
  readonly steps = new TimeSteps(this.texts);
  /** True if the file is newest first, and is being read from its end. */
  isTurned = false;
  /**
   * True if the file is read from its start, but may be newest first or consist of two excerpts.
   */
  mayBeNewestFirst = false;
  /**
   * True if the file has lines between its headers. `sort` would have moved the headers together.
   */
  isOfUnsortedFile = false;
  readonly #ties = new TiedChanges();
  #text: string | undefined;
  /** True if some change of state has no timestamp, or one with only whole seconds. */
  #hasLooseChange = false;

  /** True if some member's last change of state is among lines that may have been swapped. */
  get decidesState(): boolean {
    // Grouping by log level loses the order of lines within a second, and the position of banners.
    if (this.steps.isByLevel && this.#hasLooseChange) return true;
    return (
      (this.assumption === "sorted" || this.assumption === "alphabetical") && this.#ties.decideState
    );
  }

  /** The assumption about the lines' order that the answer must mention, if any. */
  get assumption(): "sorted" | "alphabetical" | "unordered" | "newest" | "unclear" | undefined {
    const { texts, steps } = this;
    if (texts.isSorted) return "sorted";

    const hasTies = this.#ties.count > 0;
    // A few lines are often in alphabetical order by chance, so report it only if it could matter.
    const matters = this.#ties.decideAnswer || texts.hasTiesAround || (hasTies && steps.isLong);
    const isInOrder = texts.mayRun(steps.isNewestFirst ? "down" : "up");
    if (matters && isInOrder && !this.isOfUnsortedFile) return "alphabetical";
    if (steps.isUnordered && !steps.isSlight) return "unordered";

    // In a newest-first export, lines with the same time may or may not have been reversed too.
    const hasUnsureTies = this.isTurned && steps.isOfStore && hasTies;
    if (this.mayBeNewestFirst) return "unclear";

    return hasUnsureTies || (steps.isNewestFirst && steps.isLong) ? "newest" : undefined;
  }

  /** Call this for each line that contains one of a system's search words. */
  add(text: string, line: UnwrappedLine): void {
    const before = this.#text;
    this.#text = text;
    if (before !== undefined) this.texts.add(before, text);
    this.steps.add(before ?? "", text, line);
  }

  /** Call this for each line that gave a fact or a sign. */
  use(candidate: CandidateLine): void {
    const { line, found } = candidate;
    if (!this.#hasLooseChange && (line.time?.precisionMs ?? Infinity) >= 1_000) {
      this.#hasLooseChange = found?.facts?.some(({ fact }) => tellsState(fact)) === true;
    }
    if (this.texts.isPossible || this.isTurned) this.#ties.add(candidate, this.isTurned);
  }
}

/** The minimum number of lines for judging a log's order. Fewer may be in any order by chance. */
const LINES = 10;
/**
 * A log counts as shuffled if at least this number and share of its time steps go the wrong way.
 */
const SHUFFLED = { steps: 4, share: 0.2 } as const;
const LEVEL =
  /\b(?:trace|debug|info|notice|warn(?:ing)?|error|fatal|dbg|inf|wrn|err)\b| [DINWEC] \| /i;

const levelOf = (text: string): string | undefined =>
  LEVEL.exec(text.slice(0, 200))?.[0].toLowerCase();

/** Whether the lines of each log level are all next to each other. */
function isGroupedByLevel(block: LineBlock): boolean {
  const levels: string[] = [];
  return block.found.marked.every(({ from, to }) => {
    const level = levelOf(block.text(from, to));
    if (level === undefined || level === levels.at(-1)) return true;
    return levels.push(level) === levels.indexOf(level) + 1;
  });
}

/** Counts how often time goes forward and back between a host's lines, to judge the log's order. */
export class TimeSteps {
  /** True if the file is a table or a JSON document. */
  isExport = false;
  /** True if a log store chose the order of the lines. */
  isOfStore = false;
  earliest = Infinity;
  readonly #texts: TextOrder;
  #lines = 0;
  readonly #last = new Map<string | undefined, { time: LogTime; isInside: boolean }>();
  readonly #steps = { up: 0, down: 0 };
  /** Counts only the steps that are too large to be clock jitter. */
  readonly #leaps = { up: 0, down: 0 };
  /** True if time started over where the lines' prefix changed, for example at a new log level. */
  #isGrouped = false;
  /**
   * Whether the lines are grouped by log level. That is `suspected` when time goes back at a change
   * of level. The end of the block then decides on `grouped` or `mixed`, and `mixed` is final.
   */
  #levels: "unknown" | "suspected" | "grouped" | "mixed" = "unknown";
  #hasTwoClocks = false;

  constructor(texts: TextOrder) {
    this.#texts = texts;
  }

  /** The hosts that have logged about Raft. */
  get hosts(): readonly (string | undefined)[] {
    return [...this.#last.keys()];
  }

  get isNewestFirst(): boolean {
    return this.#steps.down > this.#steps.up;
  }

  /** True if the log has enough lines that their order isn't chance. */
  get isLong(): boolean {
    return this.#lines >= LINES;
  }

  get isByLevel(): boolean {
    return this.#levels === "grouped";
  }

  /** True if the log is out of order, so that its facts must be sorted by time. */
  get isUnordered(): boolean {
    const { up, down } = this.#steps;
    const against = this.#steps[this.#against];
    if (this.isByLevel) return true;
    if (this.isOfStore) return against > 0;
    const isShuffled = against >= Math.max(SHUFFLED.steps, SHUFFLED.share * (up + down));
    return this.isLong && (isShuffled || (this.#isGrouped && this.#texts.isPossible));
  }

  /**
   * True if the disorder is small enough to come from a log store sorting by its own timestamps.
   */
  get isSlight(): boolean {
    return this.isOfStore && !this.#hasTwoClocks && this.#leaps[this.#against] === 0;
  }

  get #against(): "up" | "down" {
    return this.isNewestFirst ? "up" : "down";
  }

  /** Counts the step to a line. `before` is the text of the previous line, from any host. */
  add(before: string, text: string, { time, host, program, isInside }: UnwrappedLine): void {
    if (time === undefined) return;
    this.#lines += 1;
    this.earliest = Math.min(this.earliest, time.at);
    const last = this.#last.get(host);
    if (last === undefined) {
      this.#last.set(host, { time, isInside });
      return;
    }

    const { at, precisionMs } = last.time;
    const hasOtherClock = isInside !== last.isInside;
    last.time = time;
    last.isInside = isInside;

    // A banner has only the log store's timestamp, which can't be compared with the program's.
    this.#hasTwoClocks ||= hasOtherClock;
    if (hasOtherClock && text.startsWith("{")) return;

    const stepMs = Math.abs(time.at - at);
    // Ignore a step below the timestamps' resolution: some logs mix whole seconds with fractions.
    if (stepMs < Math.max(precisionMs, time.precisionMs)) return;

    // A line that names its program is from the journal, which never reorders lines.
    this.isOfStore ||= program === undefined && (this.isExport || (!!host && text.startsWith("{")));
    const direction = time.at > at ? "up" : "down";
    this.#steps[direction] += 1;

    // Compare the prefixes only at a step in the wrong direction, which is rare.
    if (this.#texts.isPossible && direction === this.#against) {
      this.#isGrouped ||= headOf(before) !== headOf(text);
    }

    if (direction === "down" && this.#levels !== "mixed" && !this.isNewestFirst) {
      const levels = [levelOf(before), levelOf(text)];
      if (!levels.includes(undefined) && levels[0] !== levels[1]) this.#levels = "suspected";
    }

    if (stepMs > JUMP_MS + time.precisionMs) this.#leaps[direction] += 1;
  }

  /** Call this after a block's lines. It checks a suspicion that they are grouped by log level. */
  endBlock(block: LineBlock): void {
    if (this.#levels !== "suspected") return;
    this.#levels = isGroupedByLevel(block) ? "grouped" : "mixed";
  }
}
