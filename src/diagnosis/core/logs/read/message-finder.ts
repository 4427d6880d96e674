/** Finds a known system's message in each line of a file, even after an unknown prefix. */
import type { FileContext } from "./file-context.ts";
import { holdsBreaks } from "./wrappers/html-breaks.ts";
import { STRING, joinedLinesIn } from "./forms/joined-lines.ts";
import type { LogSystem } from "./log-fact.ts";
import { maskExcerpt, maskParsed } from "./masked-facts.ts";
import { CUT_MARK, type LineBlock, MARK, systemsMarked } from "./search/line-block.ts";
import { RAFT_WORDS } from "./search/raft-words.ts";
import { type LineFacts, SYSTEMS, factsIn } from "./systems/index.ts";
import { labelsIn, placesIn } from "./wrappers/prefix-words.ts";
import { isOwnRecord } from "./wrappers/records.ts";
import type { UnwrappedLine } from "./unwrapped-line.ts";
import {
  type LabelledLine,
  doubtfulKeyIn,
  writerAmong,
  writerKeyIn,
} from "./wrappers/writer-labels.ts";
import { only, parseJson } from "#viewer/core/base/index.ts";
import type { Statement } from "./search/statement.ts";

const OF_LEADING = /^[a-z ,]{0,80}\b(?:leader(?:ship)?|quorum|election)\b/i;
const LOGGER = /\b(?:raft|rafthttp|etcdserver|etcdmain): /;
/**
 * Matches the module in `TIME raft | message`. Docker Compose's `service | ` looks similar, but is
 * followed by a timestamp or JSON.
 */
const BARRED_MODULE = /^[^|]{0,60}:\d\d:\d\d[^|]{0,60} ([a-z._]+) +\| (?!\{|.{0,60}:\d\d:\d\d)/i;
const NEXT_LINE = /\\n(?=.{0,60}?\d:\d\d:\d\d)/;
/** Inside a JSON string, matches an escaped newline or the end of a string of nested JSON. */
const NEXT_TEXT = /\\n|\\"[\]}]*,/;
const LEFT_OPEN = /="(?<=[\w-]=")[^"]*$|\{\w+ [^}]*$/;
/** How many lines to sample: from the first block, from each later block, and in total. */
const SAMPLE = { first: 300, later: 8, most: 2_000 } as const;
const SEVERAL = { letters: 600, messages: 3 } as const;
/**
 * Blocks below this size count as small. A followed log arrives line by line, so only the first
 * `SMALL_BLOCKS` of them are sampled.
 */
const BLOCK_BYTES = 32_000;
const SMALL_BLOCKS = 20;

interface FoundMessage {
  /** The line without its prefix. */
  readonly line: UnwrappedLine;
  readonly prefix: string;
  readonly found: LineFacts | undefined;
}

/** A line that contains one of a system's search words, with the message found in it. */
export interface CandidateLine extends FoundMessage {
  readonly text: string;
  readonly marks: number;
  /** The root cause in the stack trace below a fatal line. */
  readonly cause?: string | undefined;
}

export class MessageFinder {
  readonly #context: FileContext;
  readonly #sample: LabelledLine[] = [];
  /**
   * Positive while this file's Raft lines tend to have an unknown prefix. Each line with such a
   * prefix adds one, and each without subtracts one.
   */
  #prefixed = 0;
  #searches = 0;
  #smallBlocks = 0;
  #isBegun = false;

  constructor(context: FileContext) {
    this.#context = context;
  }

  /**
   * Samples a block before it is read, to learn the lines' prefix and the label that names their
   * writer. That label may become clear only when a second writer appears. `rename` is then called
   * to correct the first writer's name.
   */
  learnFrom(block: LineBlock, rename: (before: string | undefined, host: string) => void): void {
    const isSmall = this.#isBegun && block.bytes.length < BLOCK_BYTES;
    const isWorthIt = !isSmall || this.#smallBlocks < SMALL_BLOCKS;
    if (isSmall) this.#smallBlocks += 1;
    if (!isWorthIt || this.#context.writerKey || this.#sample.length > SAMPLE.most) return;

    const lines = only(block.found.marked, ({ marks }) => (marks & MARK.raft) !== 0);
    const step = Math.ceil(lines.length / (this.#isBegun ? SAMPLE.later : SAMPLE.first));
    const earlier = this.#sample.filter(({ hasFacts }) => hasFacts);
    const counts = new Set<number>();
    const modules = new Set<string | undefined>();

    const sampled = lines
      .filter((_, at) => at % step === 0)
      .flatMap(({ from, to, marks }) => {
        const whole = block.text(from, to);
        const texts = joinedLinesIn(whole, this.#context.year) ?? [whole];
        return texts.slice(0, SAMPLE.first).map((text) => ({ text, marks }));
      });
    for (const { text, marks } of sampled) {
      const { line, prefix, found } = this.find(this.#context.unwrap(text), text, marks, SYSTEMS);
      const labels = [...line.labels, ...labelsIn(prefix, "word")];
      const hasFacts = Boolean(found?.facts?.length);
      if (hasFacts || (!this.#isBegun && line.time !== undefined)) {
        this.#sample.push({ host: line.host, program: line.program, labels, hasFacts });
      }
      if (!hasFacts) continue;
      if (line.isInside) counts.add(line.prefixWords);
      if (line.host !== undefined) modules.add(BARRED_MODULE.exec(text)?.[1]);
    }

    if (!this.#isBegun && modules.size === 1) [this.#context.module] = modules;
    if (!this.#isBegun && counts.size === 1) this.#context.prefixWords = Math.max(...counts);
    this.#isBegun ||= lines.length > 0;
    const learnt = lines.length > 0 ? writerKeyIn(this.#sample) : undefined;
    if (learnt === undefined) return;

    this.#context.writerKey = learnt;
    const [first, second] = new Set(earlier.map(({ labels }) => writerAmong(labels, learnt.key)));
    if (first !== undefined && second === undefined) rename(earlier[0]?.host, first);
  }

  /** The key of a label that varies between lines, but wasn't taken as the writer's name. */
  get doubtfulKey(): string | undefined {
    return this.#context.writerKey ? undefined : doubtfulKeyIn(this.#sample);
  }

  /**
   * Finds a line's message and facts. `likely` lists all systems in the order in which to try them.
   */
  find(
    line: UnwrappedLine,
    text: string,
    marks: number,
    likely: readonly LogSystem[],
  ): FoundMessage {
    const systems = systemsMarked(marks, likely);
    const { repeat } = line;
    const found = repeat?.systems === systems ? repeat.found : factsIn(line, systems);
    if (repeat !== undefined) {
      repeat.systems = systems;
      repeat.found = found;
    }

    const whole = { line, prefix: "", found };
    if (found?.facts !== undefined) {
      if (this.#prefixed > 0 && hasRaftWords(line, text)) this.#prefixed -= 1;
      return whole;
    }

    // Any program may log "added member". So look behind a prefix only if the line has Raft's words
    // or logger, or if this file's Raft lines have prefixes too.
    const isRaft = hasRaftWords(line, text);
    if (!isRaft && this.#prefixed <= 0 && !this.#namesLogger(line, text, marks, systems)) {
      return whole;
    }

    const behind = behindPrefix(line, marks, systems);
    if (behind !== undefined && isRaft) this.#prefixed += 1;
    return behind ?? whole;
  }

  /**
   * Whether the line names a logger of etcd or Raft. In a pasted excerpt that has only errors, this
   * may be the only clue to the system.
   */
  #namesLogger(
    { message, fields }: UnwrappedLine,
    text: string,
    marks: number,
    systems: readonly LogSystem[],
  ): boolean {
    if (this.#searches >= SAMPLE.first) return false;
    this.#searches += 1;
    return !isOwnRecord(fields) && LOGGER.test(text) && !beginsSign(message, marks, systems);
  }
}

/**
 * Tries each position at which a message could begin. A match with facts is preferred to a sign,
 * because a sign's pattern may match with part of the prefix still attached.
 */
function behindPrefix(
  line: UnwrappedLine,
  marks: number,
  systems: readonly LogSystem[],
): FoundMessage | undefined {
  if (line.unmasked !== undefined) {
    const behind = behindPrefix(line.unmasked, marks, systems);
    return behind && maskFound(behind, line);
  }

  let sign: FoundMessage | undefined;
  for (const place of placesIn(line.message)) {
    const message = messageAt(line.message, place);
    const inner = { ...line, message, alike: undefined, repeat: undefined };
    const found = factsIn(inner, systems);
    const behind = { line: inner, prefix: line.message.slice(0, place), found };
    if (found?.facts !== undefined) return found.facts.length > 0 ? behind : (sign ?? behind);
    if (sign === undefined && beginsSign(message, marks, systems)) sign = behind;
  }

  return sign;
}

function maskFound(
  { line: inner, prefix, found }: FoundMessage,
  whole: UnwrappedLine,
): FoundMessage {
  const message = maskExcerpt(inner.message, whole);
  return {
    line: { ...whole, message, alike: undefined, repeat: undefined, unmasked: inner },
    prefix: maskExcerpt(prefix, whole),
    found: found?.facts ? { ...found, facts: maskParsed(found.facts, whole) } : found,
  };
}

/**
 * Whether the line has words that are typical of Raft. In a program's structured record only the
 * message is searched, because the other fields may quote anything.
 */
export function hasRaftWords(line: UnwrappedLine, text: string): boolean {
  const { message, fields } = line.unmasked ?? line;
  const known: Partial<Statement> = line.alike ?? {};
  known.hasRaftWords ??= RAFT_WORDS.test(isOwnRecord(fields) ? message : text);
  return known.hasRaftWords;
}

/** Whether a `raft:` line mentions leaders, elections or quorum, perhaps in unknown wording. */
export function tellsOfLeading({ line, text, marks }: CandidateLine): boolean {
  const [words] = ((marks & MARK.module) !== 0 && OF_LEADING.exec(line.message)) || [];
  if (words === undefined) return false;
  const module = line.fields["@module"];
  return typeof module === "string" ? module.endsWith("raft") : text.includes(`raft: ${words}`);
}

/** Whether the text holds several Raft lines whose line breaks were lost. */
export function holdsSeveralLines(text: string): boolean {
  if (!hasSeveralMessages(text)) return false;
  // In valid JSON, check each string alone. Different messages in separate strings would already
  // have been split into records.
  return parseJson(text) === undefined || (text.match(STRING) ?? []).some(hasSeveralMessages);
}

function hasSeveralMessages(text: string): boolean {
  if (holdsBreaks(text) && RAFT_WORDS.test(text)) return true;
  if (
    text.includes("\\n") &&
    text
      .split(NEXT_LINE)
      .slice(1)
      .some((part) => RAFT_WORDS.test(part))
  ) {
    return true;
  }

  if (text.includes("\\") && differInRaftWords(text.split(NEXT_TEXT))) return true;
  if (text.length < SEVERAL.letters) return false;

  const parts = text.split(/:\d\d:\d\d/);
  if (parts.length < SEVERAL.messages) return false;

  // Compare messages without punctuation: a log store may keep copies with different quoting.
  const messages = parts.flatMap((part) => {
    const at = part.search(RAFT_WORDS);
    return at < 0
      ? []
      : part
          .slice(at, at + 100)
          .replace("JetStream cluster", "")
          .replaceAll(/\W/g, "")
          .slice(0, 16);
  });

  return new Set(messages).size >= SEVERAL.messages;
}

function differInRaftWords(texts: readonly string[]): boolean {
  const [first = "", ...others] = texts.flatMap((text) => {
    // A list of servers is only a field of a message, so don't count it as another message.
    const at = text.includes("Suffrage:") ? -1 : text.search(RAFT_WORDS);
    return at < 0 ? [] : text.slice(at, at + 100).replaceAll(/\W/g, "");
  });
  return others.some((other) => !other.startsWith(first) && !first.startsWith(other));
}

/** Whether the line gives its writer's name. That is useful even without a timestamp. */
export function namesWriter({ found }: CandidateLine): boolean {
  return found?.facts?.some(({ fact }) => fact.type === "named") === true;
}

/** Whether the line ends with the `>` that `less -S` and `journalctl` put at the window's edge. */
export function hasPagerMark({ message }: UnwrappedLine): boolean {
  // Exclude closing brackets, arrows, and the empty lines of a quoted email.
  return message.endsWith(">") && !/<|[-=>]>$|^[\s>]*$/.test(message);
}

/** Whether the end of the line is missing, or has wrapped onto the next line. */
export function isTruncatedLine(line: UnwrappedLine): boolean {
  const { message, isCut } = line.unmasked ?? line;
  const known: Partial<Statement> = line.alike ?? {};
  known.isTruncatedLine ??=
    isCut ||
    message.endsWith(CUT_MARK) ||
    ((message.includes('="') || message.includes("{")) && LEFT_OPEN.test(message));
  return known.isTruncatedLine;
}

function messageAt(text: string, place: number): string {
  const quoted = /^((?:[^"\\]|\\.)*)"(.*)/s.exec(text[place - 1] === '"' ? text.slice(place) : "");
  if (quoted === null) return text.slice(place);
  const [, message = "", rest = ""] = quoted;
  // Drop the rest if a comma follows the message: it is the other fields of a damaged record.
  return message.replaceAll('\\"', '"') + (/^\}*,/.test(rest) ? "" : rest);
}

function beginsSign(message: string, marks: number, systems: readonly LogSystem[]): boolean {
  if ((marks & MARK.sign) === 0) return false;
  return systems.some(({ signs = [] }) =>
    signs.some(({ pattern }) => /^\^(?!\(\?!)/.test(pattern.source) && pattern.test(message)),
  );
}
