/** Opens the files that `history` is given, as the page does: logs, or one recording. */
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { addAbortSignal } from "node:stream";
import { setImmediate as nextTask } from "node:timers/promises";
import { type Result, displayText, fail, ok } from "../../src/core/base/index.ts";
import { InputError, type LogTexts, openInputs } from "../../src/core/inputs/index.ts";
import { LogReader, type ReadLogs } from "../../src/core/logs/index.ts";
import { STDIN, findLogFiles, reasonOf } from "../logs/log-files.ts";
import { type StoredBytes, createTemporary } from "../recording/stored-bytes.ts";
import type { Io } from "../shared/io.ts";

/** Whoever gets a recording closes it. */
export type HistoryInput = { readonly logs: ReadLogs } | { readonly recording: StoredBytes };

const BLOCK_BYTES = 1_048_576;

export async function openFiles(
  paths: readonly string[],
  io: Io,
): Promise<Result<HistoryInput, string>> {
  const files = await findLogFiles(paths);
  if (!files.ok) return files;
  if (files.value.length === 0) return fail("There is no file in the folder.");
  // Each file is read twice, which a pipe does not allow.
  const copies = new Map<string, StoredBytes>();
  let recording: StoredBytes | undefined;
  try {
    for (const file of new Set(files.value)) {
      if (file !== STDIN && (await stat(file)).isFile()) continue;
      const copy = createTemporary();
      copies.set(file, copy);
      const pipe = file === STDIN ? (io.input ?? process.stdin) : createReadStream(file);
      for await (const block of addAbortSignal(io.stop, pipe))
        copy.write(Buffer.from(block as Buffer | string));
    }
    const opened = await openInputs(
      files.value.map((name) => ({
        name,
        bytes: { [Symbol.asyncIterator]: () => blocksOf(name, copies.get(name), io.stop) },
      })),
    );
    if (opened.type === "refused") throw new InputError(opened.name, opened.sentence);
    if (opened.type === "logs") {
      const logs = await readLogTexts(opened, io);
      const where = files.value.length === 1 ? "the file" : `${files.value.length} files`;
      return logs.facts.length > 0 ? ok({ logs }) : fail(nothingFound(logs, where));
    }
    recording = createTemporary();
    for await (const { lines } of opened.parts) recording.write(Buffer.from(lines));
    io.stop.throwIfAborted();
    for (const note of opened.notes) io.err(note);
    if (opened.isCutOff) io.err("The recording breaks off before its end.");
    return ok({ recording });
  } catch (error) {
    recording?.close();
    if (io.stop.aborted) return fail("It was stopped while it read.");
    const name = error instanceof InputError ? error.file : paths.join(", ");
    return fail(
      `${name === STDIN ? "stdin" : displayText(name, 200)} can't be read: ${reasonOf(error)}`,
    );
  } finally {
    for (const copy of copies.values()) copy.close();
  }
}

async function* blocksOf(
  file: string,
  copy: StoredBytes | undefined,
  stop: AbortSignal,
): AsyncGenerator<Buffer> {
  try {
    for await (const block of copy?.blocks() ??
      createReadStream(file, { highWaterMark: BLOCK_BYTES })) {
      yield block as Buffer;
      // Signals come between tasks.
      await nextTask();
      stop.throwIfAborted();
    }
  } catch (error) {
    stop.throwIfAborted();
    // As an `InputError` it costs only this file.
    throw new InputError(
      file,
      reasonOf(error).replace(/^./, (first) => first.toUpperCase()),
    );
  }
}

async function readLogTexts(opened: LogTexts, io: Io): Promise<ReadLogs> {
  const reader = new LogReader(new Date().getFullYear());
  for await (const { name, parts } of opened.texts) {
    const file = reader.open(name);
    try {
      for await (const part of parts) file.add(part);
    } catch (error) {
      io.err(`The rest of ${displayText(name, 200)} is passed over. ${reasonOf(error)}`);
    }
    io.stop.throwIfAborted();
    file.end();
  }
  for (const note of opened.notes) io.err(note);
  return reader.result;
}

export function nothingFound({ lines, unreadCount }: ReadLogs, where: string): string {
  if (lines === 0) return `There is no text in ${where}.`;
  const some =
    unreadCount > 0 ? ` ${unreadCount} of them look like Raft's, in a form not known.` : "";
  return (
    `None of the ${lines} lines in ${where} tells of Raft.${some} Read are logs of etcd, Consul, ` +
    "Nomad, Vault, rqlite, NATS, RabbitMQ, TiKV, Kafka, Redpanda, OVSDB and pfsd."
  );
}
