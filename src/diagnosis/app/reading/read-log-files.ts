/** Reads logs and their history, and keeps the texts that mention Raft, to show their lines. */
import {
  type Unexplained,
  reportOfLogs,
  answerOf,
  warningsOf,
} from "#diagnosis/core/answer/index.ts";
import { displayText } from "#viewer/core/base/index.ts";
import { InputError, type InputText, type LogTexts } from "#workbench/core/inputs/index.ts";
import {
  type ReadLogs,
  type ReadOptions,
  historyOf,
  noRaftError,
  plainHistory,
  readLogs,
  recordingText,
  stepsBackNotes,
  wholeHistoryOf,
} from "#diagnosis/core/logs/index.ts";
import type { HistoryChoice, ReadHistory } from "../opened-logs.ts";
import type { OpenedFile } from "#workbench/app/store/index.ts";

/** A history that can be played. */
export interface PlayableHistory extends ReadHistory {
  readonly type: "history";
  /** The text of a recording. */
  readonly recording: string;
}

/** The result of reading all the logs. */
export interface LogsRead extends Omit<PlayableHistory, "type"> {
  readonly type: "logs";
  /** The logs in UTF-8, named as in the history. */
  readonly files: readonly OpenedFile[];
  readonly notes: readonly string[];
}

export interface LogFilesReading {
  readonly read: LogsRead;
  /** Builds the history again, for another Raft group or other clock offsets. */
  readonly choose: (choice: HistoryChoice) => PlayableHistory;
}

const BLOB_BYTES = 4_000_000;
const WARNINGS_QUOTED = 2;

/**
 * A log that had to be unpacked or decoded is kept as plain text if it mentions Raft. It is kept in
 * blobs, which browsers hold outside the script's memory.
 */
export async function readLogFiles(
  opened: LogTexts,
  files: readonly OpenedFile[],
  options: Pick<ReadOptions, "onUsed" | "ahead"> = {},
): Promise<LogFilesReading> {
  const unpacked = new Map<string, TextCollector>();
  const texts = async function* (): AsyncGenerator<InputText> {
    for await (const text of opened.texts) {
      const collector = text.isPlain ? undefined : new TextCollector();
      if (collector !== undefined) unpacked.set(text.name, collector);
      yield collector === undefined ? text : { ...text, parts: collector.collect(text.parts) };
    }
  };

  const onRead = (name: string, isAboutRaft: boolean): void => {
    if (!isAboutRaft) unpacked.delete(name);
  };

  const input = {
    texts: texts(),
    get notes() {
      return opened.notes;
    },
    get lacksLines() {
      return opened.lacksLines;
    },
  };

  const { logs, notes } = await readLogs(input, new Date().getFullYear(), {
    now: Date.now,
    ...options,
    onRead,
  });
  if (logs.facts.length === 0) throw refusalOf(files[0]?.name ?? "", logs);

  const kept = [...unpacked].map(([name, { blob }]) => ({ name, data: blob }));
  const plain = files.filter(({ name }) => !unpacked.has(name));
  const choose = (choice: HistoryChoice): PlayableHistory => playable(logs, choice);
  const read = { ...choose({}), files: [...plain, ...kept], notes };

  return { read: { ...read, type: "logs" }, choose };
}

/**
 * The error for logs without Raft lines. It quotes their warnings, which may still help the user.
 */
function refusalOf(name: string, logs: ReadLogs): InputError {
  const error = noRaftError(name, logs);
  const found = warningsOf(logs);
  if (found === undefined) return error;
  const quotes = found.warnings
    .slice(0, WARNINGS_QUOTED)
    .map(({ text, often }) => `“${displayText(text, 160)}” (${often})`);
  const sentence = `${error.message} ${found.heading} ${quotes.join(", ")}. ${found.check}`;
  return new InputError(name, sentence, error.fault);
}

function playable(logs: ReadLogs, { group, clocks }: HistoryChoice): PlayableHistory {
  const history =
    group === undefined ? wholeHistoryOf(logs, clocks) : historyOf(logs, group, clocks);
  const report = reportOfLogs(history, logs);
  const { status, members, unexplained } = answerOf(report);
  const { problems, lastSigns } = report;
  const recording = recordingText(history, logs, { status: { ...status, lastSigns }, problems });

  return {
    type: "history",
    answer: { status, members, unexplained: unexplained && withOutsidersNamed(unexplained) },
    history: plainHistory(history),
    recording,
    unread: logs.unread,
    unreadCount: logs.unreadCount,
    assumed: [...(logs.skipped ?? []), ...logs.assumed, ...stepsBackNotes(history.stepsBack)],
  };
}

class TextCollector {
  readonly #blobs: Blob[] = [];
  #parts: Uint8Array<ArrayBuffer>[] = [];
  #length = 0;

  async *collect(parts: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const part of parts) {
      this.#parts.push(part.slice());
      this.#length += part.length;
      if (this.#length > BLOB_BYTES) this.#pack();
      yield part;
    }
  }

  get blob(): Blob {
    this.#pack();
    return new Blob(this.#blobs);
  }

  #pack(): void {
    this.#blobs.push(new Blob(this.#parts));
    this.#parts = [];
    this.#length = 0;
  }
}

/** The page shows only `often` beside a warning, so that must say if another program wrote it. */
function withOutsidersNamed(unexplained: Unexplained): Unexplained {
  const warnings = unexplained.warnings.map((warning) => {
    const { often, outsider } = warning;
    return outsider === undefined ? warning : { ...warning, often: `${often}, ${outsider}` };
  });
  return { ...unexplained, warnings };
}
