/** Feeds opened files to the log reader, and words the error for files without Raft lines. */
import { countOf, joinBytes } from "#viewer/core/base/index.ts";
import {
  InputError,
  type NamedBytes,
  InputNotes,
  textsIn,
  bundleWeightOf,
} from "#workbench/core/inputs/index.ts";
import { exceededLimit } from "../place/members/cluster-limits.ts";
import { rotationsOf } from "../read/later-files.ts";
import { LogReader, type ReadLogs } from "../read/log-reader.ts";
import { looksLikeLog } from "../read/looks-like-log.ts";
import { logProbe } from "../read/members-logs.ts";
import { releaseWordSearch } from "../read/search/line-block.ts";
import { unreadSentence } from "../read/unread-lines.ts";
import type { ReadAhead, SizedFile, ThreadEvent } from "./read-ahead.ts";

interface NamedText {
  readonly name: string;
  readonly parts: AsyncIterable<Uint8Array | string>;
  /** True if the parts come straight from the file, rather than from an unpacker. */
  readonly isPlain?: boolean;
  /** The name of the opened file, such as an archive, that contains this text. */
  readonly file?: string;
}

export interface ReadOptions {
  /** Gives the Unix time, so that a date without a year is not put in the future. */
  readonly now?: () => number;
  /** Called after each text has been read. */
  readonly onRead?: (name: string, isAboutRaft: boolean) => void;
  /** Gets each part of a plain file once nothing needs its bytes any more. */
  readonly onUsed?: ((part: Uint8Array) => void) | undefined;
  /** The number of facts that fit into the available memory. */
  readonly room?: number;
  /** Reads other files on worker threads in the meantime. */
  readonly ahead?: Pick<ReadAhead<SizedFile>, "take" | "add"> | undefined;
  /** Awaited after each unpacked part, because one compressed block may take seconds to read. */
  readonly onUnpacked?: (length: number) => Promise<void>;
}

const SUPPORTED =
  "Supported logs: etcd, Consul, Nomad, Vault, rqlite, NATS, RabbitMQ, TiKV, Kafka, Redpanda, " +
  "OVSDB and pfsd.";
const MORE = "the lines before and after the trouble began, and the other members' logs.";
/** The maximum number of facts from all logs together. A Raft line gives one fact, or a few. */
const FACTS_LIMIT = 2_000_000;
/**
 * After this many texts without facts, the input is treated as a support bundle: further texts are
 * read only if a quick search finds something in them.
 */
const OTHERS_READ = 10;
const UNDATED = "Lines without a time are all placed at 00:00:00.";

/**
 * Reads all opened texts. `year` is used for timestamps that have none.
 *
 * A text that can't be read to its end normally adds a note. If it exceeded a limit and no text
 * mentions Raft, its error is thrown instead.
 */
export async function readLogs(
  opened: {
    readonly texts: AsyncIterable<NamedText> | Iterable<NamedText>;
    readonly notes: readonly string[];
    readonly lacksLines?: boolean;
  },
  year: number,
  options: ReadOptions = {},
): Promise<{ readonly logs: ReadLogs; readonly notes: readonly string[] }> {
  const reader = new LogReader(year, options.now);
  const { onRead, room = Infinity, ahead } = options;
  const partly = new InputNotes();
  let limit: InputError | undefined;
  const mostFacts = Math.min(FACTS_LIMIT, room);
  const files = new Set<string>();
  const probe = logProbe(year);
  const withFacts = new Set<string>();
  const skippedEnds = new Map<string, Uint8Array>();
  let others = 0;

  // From here on the probe holds the search, so it ends with the reading.
  releaseWordSearch();

  for await (const text of opened.texts) {
    const { name, file = name } = text;
    const before = reader.factsFound;
    const packed = await ahead?.take(file);
    const open = (): TextSink => reader.open(name, true);
    const skip = (end: Uint8Array): unknown => skippedEnds.set(name, end);
    files.add(name);

    try {
      if (packed === undefined) {
        const sink = others < OTHERS_READ ? open() : sieve(probe, open, skip);
        await readText(reader, sink, text, options);
      } else {
        reader.absorb(packed);
      }
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      partly.skipRest(error);
      if (error.fault === "limit") limit ??= error;
    }

    if (reader.weight > mostFacts) throw new InputError(name, tooManyText(mostFacts), "limit");
    if (reader.factsFound === before) {
      others += bundleWeightOf(name);
    } else {
      withFacts.add(name);
    }
    onRead?.(name, reader.factsFound > before);
  }

  for (const name of rotationsOf(withFacts, [...files]).keys()) {
    const end = skippedEnds.get(name);
    if (end !== undefined) reader.addEnd(name, end);
  }

  const isUndated = reader.takeUndated();
  const skipped = [...new Set([...partly.sentences, ...opened.notes])];
  const logs = { ...reader.result, files: [...files], skipped };
  if (partly.lacksLines || opened.lacksLines) logs.missing = { from: -Infinity, to: Infinity };
  if (logs.facts.length === 0 && limit !== undefined) throw limit;

  const excess = exceededLimit(logs);
  if (excess !== undefined) throw new InputError(logs.files.at(-1) ?? "", excess, "limit");

  return { logs, notes: [...skipped, ...(isUndated ? [UNDATED] : [])] };
}

/** Feeds one text to the reader. Stops early if the facts no longer fit into memory. */
async function readText(
  reader: LogReader,
  file: TextSink,
  { parts, isPlain }: NamedText,
  { onUsed, onUnpacked, ahead, room = Infinity }: ReadOptions,
): Promise<void> {
  try {
    for await (const part of parts) {
      file.add(part);
      ahead?.add(part.length);
      if (isPlain !== true) {
        await onUnpacked?.(part.length);
      } else if (typeof part !== "string") {
        onUsed?.(part);
      }
      if (reader.weight > Math.min(FACTS_LIMIT, room)) break;
    }
  } finally {
    file.end();
  }
}

/**
 * Reads one file on a worker thread. Archives, recordings and files with errors are left to the
 * main thread, which writes the notes about them.
 */
export async function readAlone(
  file: NamedBytes,
  year: number,
  options: Pick<ReadOptions, "onUsed" | "room" | "now"> & { readonly takesOnlyPlain?: boolean },
): Promise<ThreadEvent> {
  const reader = new LogReader(year, options.now);
  try {
    for await (const { name, kind, content, start, isInArchive } of textsIn(file, {
      looksLikeLog,
    })) {
      const isPlain = start !== undefined;
      if (isInArchive || kind.type === "messages" || (options.takesOnlyPlain && !isPlain)) {
        return { type: "read" };
      }

      await readText(
        reader,
        reader.open(name, true),
        { name, parts: content.pieces(), isPlain },
        options,
      );
    }
  } catch {
    return { type: "read" };
  }

  const isWhole = reader.weight <= Math.min(FACTS_LIMIT, options.room ?? Infinity);
  return { type: "read", log: isWhole ? reader.pack() : undefined };
}

function tooManyText(most: number): string {
  const heap =
    most < FACTS_LIMIT ? " Or give Node more memory: NODE_OPTIONS=--max-old-space-size=4096." : "";
  const count = most.toLocaleString("en");
  return `With it, the logs have more than ${count} events of Raft. Open a shorter period.${heap}`;
}

/**
 * The error for input without facts about Raft. It has the fault `no-raft` only if the input looks
 * like a log, for example by its timestamps or log levels.
 */
export function noRaftError(name: string, logs: ReadLogs): InputError {
  const isLog = logs.begins.size + logs.warnings.length + logs.raftLines + logs.unreadCount > 0;
  if (!isLog) return new InputError(name, noRaftText(logs));
  const finding = "Raftglass recognises no line in it about an election or a problem of Raft.";
  return new InputError(name, noRaftText(logs, finding), "no-raft");
}

/** Why logs without any fact about Raft are refused. */
export function noRaftText(
  logs: ReadLogs,
  finding = "It is not a recording, and Raftglass recognises no Raft lines in it.",
): string {
  const notes = [...(logs.skipped ?? []), ...logs.assumed];
  const found = logs.unreadCount > 0 ? `${unreadSentence(logs)}.` : finding;
  if (logs.unreadCount > 0 || logs.raftLines === 0) {
    return [found, ...notes, SUPPORTED, `If it is one of those, add ${MORE}`].join(" ");
  }
  const quiet =
    `Raft has logged ${countOf(logs.raftLines, "line")} in it, but nothing about an election or ` +
    `a problem that Raftglass knows. Add ${MORE}`;
  return [quiet, ...notes].join(" ");
}

/** `sieve` buffers at most this many bytes. A longer text is always read. */
const HELD_BYTES = 64_000_000;
const PROBED_BYTES = 262_144;
/** How much is kept of the end of a skipped text. */
const END_BYTES = 4_000;
const LINE_END = 10;

type TextSink = ReturnType<LogReader["open"]>;

/**
 * Skips a text that doesn't look like a member's log. It buffers the text, and calls `open` only
 * once `probe` accepts some lines. A support bundle has thousands of texts, and probing one is many
 * times cheaper than reading it. `skip` gets the last whole lines of a text that is not opened.
 */
function sieve(
  probe: (lines: Uint8Array) => boolean,
  open: () => TextSink,
  skip: (end: Uint8Array) => void,
): TextSink {
  const held: Uint8Array[] = [];
  let length = 0;
  let rest: Uint8Array = new Uint8Array();
  let sink: TextSink | undefined;

  const shows = (part: Uint8Array): boolean => {
    for (let at = 0; at < part.length; at += PROBED_BYTES) {
      const piece = part.subarray(at, at + PROBED_BYTES);
      const bytes = rest.length > 0 ? joinBytes([rest, piece]) : piece;
      rest = new Uint8Array(bytes.subarray(bytes.lastIndexOf(LINE_END) + 1));
      // Always accept a very long line: a log store's whole export may be a single line.
      if (rest.length > PROBED_BYTES || probe(bytes)) return true;
    }
    return false;
  };

  const opened = (): TextSink => {
    sink ??= open();
    for (const part of held.splice(0)) sink.add(part);
    return sink;
  };

  return {
    add(part) {
      length += part.length;
      if (sink || typeof part === "string" || length > HELD_BYTES || shows(part)) {
        opened().add(part);
      }
      // Copy the part, because the caller reuses its buffer.
      else {
        held.push(new Uint8Array(part));
      }
    },
    end() {
      if (sink || (rest.length > 0 && shows(Uint8Array.of(LINE_END)))) return opened().end();

      const end = joinBytes(held.map((part) => part.subarray(-END_BYTES))).subarray(-END_BYTES);
      const from = length > END_BYTES ? end.indexOf(LINE_END) + 1 : 0;
      skip(end.slice(from, end.lastIndexOf(LINE_END) + 1));
    },
  };
}
