/**
 * Notices a log whose lines are not in the order in which they were written: `sort` was used, or
 * a store has returned them stream by stream. A step back in time is no clock jump there.
 */
import type { CandidateLine } from "../message-finder.ts";
import type { LogTime } from "../log-time.ts";
import type { LineBlock } from "../search/line-block.ts";
import { JUMP_MS } from "../times.ts";
import type { UnwrappedLine } from "../wrappers/unwrap.ts";
import { TextOrder, headOf } from "./text-order.ts";
import { TiedChanges, tellsState } from "./ties.ts";

export class LineOrder {
  readonly texts = new TextOrder();
  readonly steps = new TimeSteps(this.texts);
  /** It begins with its newest line, and its lines come from its end. */
  isTurned = false;
  /** It is newest first, or two excerpts, and its lines come from its beginning. */
  mayBeNewestFirst = false;
  /** Its file has lines between its headers, which `sort` would have moved together. */
  isOfUnsortedFile = false;
  readonly #ties = new TiedChanges();
  #text: string | undefined;
  /** A change of state has no time, or only whole seconds. */
  #hasLooseChange = false;

  /** Some member's last change of state is among lines that may have been swapped. */
  get decidesState(): boolean {
    // The levels no longer say how their lines took turns within a second, or where a banner was.
    if (this.steps.isByLevel && this.#hasLooseChange) return true;
    return (this.finding === "sorted" || this.finding === "alphabetical") && this.#ties.decideState;
  }

  /** What the answer must say. */
  get finding(): "sorted" | "alphabetical" | "unordered" | "newest" | "unclear" | undefined {
    const { texts, steps } = this;
    if (texts.isSorted) return "sorted";
    const hasTies = this.#ties.count > 0;
    // A few lines are often in alphabetical order by chance.
    const matters = this.#ties.isOpen || texts.hasTiesAround || (hasTies && steps.isLong);
    const isInOrder = texts.mayRun(steps.isNewestFirst ? "down" : "up");
    if (matters && isInOrder && !this.isOfUnsortedFile) return "alphabetical";
    if (steps.isUnordered && !steps.isSlight) return "unordered";
    // A store may keep the order of ties, or turn it with the rest.
    const isOpen = this.isTurned && steps.isOfStore && hasTies;
    if (this.mayBeNewestFirst) return "unclear";
    return isOpen || (steps.isNewestFirst && steps.isLong) ? "newest" : undefined;
  }

  /** Takes the lines with a system's words. */
  add(text: string, line: UnwrappedLine): void {
    const before = this.#text;
    this.#text = text;
    if (before !== undefined) this.texts.add(before, text);
    this.steps.add(before ?? "", text, line);
  }

  /** Takes those of them that have said anything. */
  use(candidate: CandidateLine): void {
    const { line, found } = candidate;
    if (!this.#hasLooseChange && (line.time?.precisionMs ?? Infinity) >= 1_000)
      this.#hasLooseChange = found?.facts?.some(({ fact }) => tellsState(fact)) === true;
    if (this.texts.isPossible || this.isTurned) this.#ties.add(candidate, this.isTurned);
  }
}

/** Fewer lines may be in any order by chance, and are read as excerpts anyway. */
const LINES = 10;
/** A log is shuffled if this many of its steps, and this share, go against the others. */
const SHUFFLED = { steps: 4, share: 0.2 } as const;
const LEVEL =
  /\b(?:trace|debug|info|notice|warn(?:ing)?|error|fatal|dbg|inf|wrn|err)\b| [DINWEC] \| /i;

const levelOf = (text: string): string | undefined =>
  LEVEL.exec(text.slice(0, 200))?.[0].toLowerCase();

/** All lines of one level follow each other. */
function isGroupedByLevel(block: LineBlock): boolean {
  const levels: string[] = [];
  return block.found.marked.every(({ from, to }) => {
    const level = levelOf(block.text(from, to));
    if (level === undefined || level === levels.at(-1)) return true;
    return levels.push(level) === levels.indexOf(level) + 1;
  });
}

/** Counts the steps in time from each line of a host to its next, and finds what they amount to. */
export class TimeSteps {
  /** The file is a table or a JSON document. */
  isExport = false;
  /** A log store has chosen the order. */
  isOfStore = false;
  earliest = Infinity;
  readonly #texts: TextOrder;
  #lines = 0;
  readonly #last = new Map<string | undefined, { time: LogTime; isInside: boolean }>();
  readonly #steps = { up: 0, down: 0 };
  /** Steps of more than a clock's jitter. */
  readonly #leaps = { up: 0, down: 0 };
  /** The times began again where the lines began otherwise, as with a new level. */
  #isGrouped = false;
  /** Undefined while a step back to another level waits for the end of its block. */
  #isByLevel: boolean | undefined = false;
  #hasMixedLevels = false;
  #hasTwoClocks = false;

  constructor(texts: TextOrder) {
    this.#texts = texts;
  }

  /** Those with lines about Raft. */
  get hosts(): readonly (string | undefined)[] {
    return [...this.#last.keys()];
  }

  get isNewestFirst(): boolean {
    return this.#steps.down > this.#steps.up;
  }

  /** Its order is no matter of chance. */
  get isLong(): boolean {
    return this.#lines >= LINES;
  }

  get isByLevel(): boolean {
    return this.#isByLevel === true;
  }

  /** Its facts must be put in the order of their times. */
  get isUnordered(): boolean {
    const { up, down } = this.#steps;
    const against = this.#steps[this.#against];
    if (this.isByLevel) return true;
    if (this.isOfStore) return against > 0;
    const isShuffled = against >= Math.max(SHUFFLED.steps, SHUFFLED.share * (up + down));
    return this.isLong && (isShuffled || (this.#isGrouped && this.#texts.isPossible));
  }

  /** A store sorts by its own times, which are a little later or less exact. */
  get isSlight(): boolean {
    return this.isOfStore && !this.#hasTwoClocks && this.#leaps[this.#against] === 0;
  }

  get #against(): "up" | "down" {
    return this.isNewestFirst ? "up" : "down";
  }

  /** `before`: the text of the line before, of any host. */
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
    // A banner has only the time at which the store received it.
    this.#hasTwoClocks ||= hasOtherClock;
    if (hasOtherClock && text.startsWith("{")) return;
    const stepMs = Math.abs(time.at - at);
    // Some logs mix whole seconds with fractions.
    if (stepMs < Math.max(precisionMs, time.precisionMs)) return;
    // The journal keeps the order in which lines arrive.
    this.isOfStore ||= program === undefined && (this.isExport || (!!host && text.startsWith("{")));
    const direction = time.at > at ? "up" : "down";
    this.#steps[direction] += 1;
    // Only a step against the others matters, and those are rare.
    if (this.#texts.isPossible && direction === this.#against)
      this.#isGrouped ||= headOf(before) !== headOf(text);
    if (direction === "down" && !this.#hasMixedLevels && !this.isNewestFirst) {
      const levels = [levelOf(before), levelOf(text)];
      if (!levels.includes(undefined) && levels[0] !== levels[1]) this.#isByLevel = undefined;
    }
    if (stepMs > JUMP_MS + time.precisionMs) this.#leaps[direction] += 1;
  }

  /** After the lines of a block. */
  endBlock(block: LineBlock): void {
    if (this.#isByLevel !== undefined) return;
    this.#isByLevel = isGroupedByLevel(block);
    this.#hasMixedLevels = !this.#isByLevel;
  }
}
