/** Finds a system's message in the lines of one file, also behind a prefix of unknown form. */
import type { FileContext } from "./file-context.ts";
import { holdsBreaks } from "./forms/html-breaks.ts";
import { STRING, joinedLinesIn } from "./forms/joined-lines.ts";
import type { LogSystem } from "./log-fact.ts";
import { maskExcerpt, maskParsed } from "./masked-facts.ts";
import { CUT_MARK, type LineBlock, MARK, systemsMarked } from "./search/line-block.ts";
import { RAFT_WORDS } from "./search/raft-words.ts";
import { type LineFacts, SYSTEMS, factsIn } from "./systems/index.ts";
import { labelsIn, placesIn } from "./wrappers/prefix-words.ts";
import { isOwnRecord } from "./wrappers/records.ts";
import type { UnwrappedLine } from "./wrappers/unwrap.ts";
import {
  type LabelledLine,
  doubtfulKeyIn,
  writerAmong,
  writerKeyIn,
} from "./wrappers/writer-labels.ts";
import { only, parseJson } from "../../../../core/base/index.ts";
import type { Statement } from "./search/statement.ts";

const OF_LEADING = /^[a-z ,]{0,80}\b(?:leader(?:ship)?|quorum|election)\b/i;
const LOGGER = /\b(?:raft|rafthttp|etcdserver|etcdmain): /;
/** `TIME raft | message`. Behind the name of a service of compose, a time would follow. */
const BARRED_MODULE = /^[^|]{0,60}:\d\d:\d\d[^|]{0,60} ([a-z._]+) +\| (?!\{|.{0,60}:\d\d:\d\d)/i;
const NEXT_LINE = /\\n(?=.{0,60}?\d:\d\d:\d\d)/;
/** Within a text of JSON: the end of a line, or of a text in the JSON that it quotes. */
const NEXT_TEXT = /\\n|\\"[\]}]*,/;
const LEFT_OPEN = /="(?<=[\w-]=")[^"]*$|\{\w+ [^}]*$/;
/** How many lines to learn from: of a file's beginning, and of each later block. */
const SAMPLE = { first: 300, later: 8, most: 2_000 } as const;
const SEVERAL = { letters: 600, messages: 3 } as const;
/** A log that is followed comes line by line, and only its first small blocks count. */
const BLOCK_BYTES = 32_000;
const SMALL_BLOCKS = 20;

interface FoundMessage {
  /** Without the prefix. */
  readonly line: UnwrappedLine;
  readonly prefix: string;
  readonly found: LineFacts | undefined;
}

/** A line that has a word of a system. */
export interface CandidateLine extends FoundMessage {
  readonly text: string;
  readonly marks: number;
}

export class MessageFinder {
  readonly #context: FileContext;
  readonly #sample: LabelledLine[] = [];
  /** How many more of Raft's latest messages had an unknown prefix than had none. */
  #prefixed = 0;
  #searches = 0;
  #smallBlocks = 0;
  #isBegun = false;

  constructor(context: FileContext) {
    this.#context = context;
  }

  /**
   * Before its lines are read: whether they have a prefix, and which label names their writer.
   * `rename`: that shows only now, with a second writer, so the first had another name so far.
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
      if (hasFacts || (!this.#isBegun && line.time !== undefined))
        this.#sample.push({ host: line.host, program: line.program, labels, hasFacts });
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

  /** A label that differs between the lines, and was not taken for their writer. */
  get doubtfulKey(): string | undefined {
    return this.#context.writerKey ? undefined : doubtfulKeyIn(this.#sample);
  }

  /** `likely`: all systems, in the order in which they are tried. */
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
    // Any program may say "added member": that counts only where Raft's lines have a prefix too.
    const isRaft = hasRaftWords(line, text);
    if (!isRaft && this.#prefixed <= 0 && !this.#namesLogger(line, text, marks, systems))
      return whole;
    const behind = behindPrefix(line, marks, systems);
    if (behind !== undefined && isRaft) this.#prefixed += 1;
    return behind ?? whole;
  }

  /** A paste may consist of complaints only, and then the logger's name says whose they are. */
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

/** Facts come first: the pattern of a sign may also fit with a rest of the prefix before it. */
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

/** The fields of a program's own record may quote anything. */
export function hasRaftWords(line: UnwrappedLine, text: string): boolean {
  const { message, fields } = line.unmasked ?? line;
  const known: Partial<Statement> = line.alike ?? {};
  known.hasRaftWords ??= RAFT_WORDS.test(isOwnRecord(fields) ? message : text);
  return known.hasRaftWords;
}

/** A module called Raft does, in whatever words: those of a newer version, perhaps. */
export function tellsOfLeading({ line, text, marks }: CandidateLine): boolean {
  const [words] = ((marks & MARK.module) !== 0 && OF_LEADING.exec(line.message)) || [];
  return words !== undefined && text.includes(`raft: ${words}`);
}

/** It holds several lines about Raft, of which only one is read: their line ends were lost. */
export function holdsSeveralLines(text: string): boolean {
  if (!hasSeveralMessages(text)) return false;
  // Had the texts of a record been more than copies of each other, it would have been split.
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
  )
    return true;
  if (text.includes("\\") && differInRaftWords(text.split(NEXT_TEXT))) return true;
  if (text.length < SEVERAL.letters) return false;
  const parts = text.split(/:\d\d:\d\d/);
  if (parts.length < SEVERAL.messages) return false;
  // A store may keep copies of a message, with other quotation marks.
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
    // A list of servers is a field of any message.
    const at = text.includes("Suffrage:") ? -1 : text.search(RAFT_WORDS);
    return at < 0 ? [] : text.slice(at, at + 100).replaceAll(/\W/g, "");
  });
  return others.some((other) => !other.startsWith(first) && !first.startsWith(other));
}

/** It says who its writer is, which holds at any time. */
export function namesWriter({ found }: CandidateLine): boolean {
  return found?.facts?.some(({ fact }) => fact.type === "named") === true;
}

/** `less -S` and `journalctl` end a line with this sign where the window ends. */
export function hasPagerMark({ message }: UnwrappedLine): boolean {
  // In a quotation, an empty line has the same mark.
  return message.endsWith(">") && !/<|[-=>]>$|^[\s>]*$/.test(message);
}

/** Its end is missing, or is in the next line. */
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
  // After a comma come the other fields of a damaged record.
  return message.replaceAll('\\"', '"') + (/^\}*,/.test(rest) ? "" : rest);
}

function beginsSign(message: string, marks: number, systems: readonly LogSystem[]): boolean {
  if ((marks & MARK.sign) === 0) return false;
  return systems.some(({ signs = [] }) =>
    signs.some(({ pattern }) => /^\^(?!\(\?!)/.test(pattern.source) && pattern.test(message)),
  );
}
