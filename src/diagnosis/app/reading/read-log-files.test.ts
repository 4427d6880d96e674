import { gzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { zipOf } from "#tests/support/core/index.ts";
import { readerOf } from "../line-file.ts";
import { readFiles } from "#shell/open/read-files.ts";

const LOG = '{"level":"info","ts":"2026-01-05T10:00:01.2Z","msg":"a became leader at term 2"}\n';

async function readLogs(name: string, bytes: Uint8Array<ArrayBuffer>) {
  const files = [{ name, data: new Blob([bytes]) }];
  const task = { addBytes: () => undefined, signal: new AbortController().signal };
  const read = await readFiles(files, task);
  if (read?.type !== "logs") throw new Error("these are logs");
  return read;
}

it("the lines of logs in an archive stay readable, and nothing else of it is kept", async () => {
  const archive = zipOf({ "a.log": LOG, "notes.txt": "read me\n" });
  const read = await readLogs("all.zip", new Uint8Array(archive));
  expect(read.history.facts.map(({ file, line }) => [file, line])).toEqual([["all.zip/a.log", 1]]);
  expect(read.files.map(({ name }) => name)).toEqual(["all.zip", "all.zip/a.log"]);
  expect(await read.files[1]?.data.text()).toBe(LOG);
});

it.each([
  ["gzipped", gzipSync(LOG)],
  ["saved by PowerShell", Buffer.from(`\ufeff${LOG}`, "utf16le")],
])("the lines of a log that was %s are kept as they read", async (_how, bytes) => {
  const { files } = await readLogs("a.log", new Uint8Array(bytes));
  expect(files.map(({ name }) => name)).toEqual(["a.log"]);
  expect(await files[0]?.data.text()).toBe(LOG);
});

it("the worker that read them answers another choice, until it is closed", async () => {
  const { reading, history } = await readLogs("a.log", new TextEncoder().encode(LOG));
  expect(history.clocks.get(history.members[0] ?? never())?.offsetMs).toBe(0);
  const clocks = new Map([[history.members[0]?.name ?? "", 1_000]]);
  const next = (await reading.ask({ type: "choose", choice: { clocks } }))?.history;
  expect(next?.facts[0]?.at).toBe((history.facts[0]?.at ?? 0) - 1_000);
  reading.close();
  expect(await reading.ask({ type: "choose", choice: {} })).toBeUndefined();
});

it("JSON objects without line ends have places of their own", async () => {
  const log = LOG.trimEnd();
  const objects = `{"level":"info","msg":"ä}{"}${log}${log.replace("term 2", "term 3")}`;
  const { files, history } = await readLogs("a.log", new TextEncoder().encode(objects));
  expect(history.facts.map(({ line }) => line)).toEqual([2, 3]);
  const lines = await readerOf(files, history.objectFiles)("a.log", 2, 3);
  expect(lines.map(({ text }) => text)).toEqual([log, log.replace("term 2", "term 3")]);
});

function never(): never {
  throw new Error("there is a member");
}
