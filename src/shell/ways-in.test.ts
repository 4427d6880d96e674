/** The same bytes give the same result, however they reach the page or the command line. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { deflateRawSync, gzipSync } from "node:zlib";
import { afterEach, describe, expect, it, vi } from "vitest";
import { startApp } from "#tests/support/app/app-fixture.ts";
import { zipOf } from "#tests/support/core/index.ts";
import { playedLines } from "#tests/support/server/played-lines.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { headerLine } from "#workbench/core/stream/recording/index.ts";
import type { Actions } from "#workbench/app/store/index.ts";

/** The history of a log names its file, so every way uses the name that stdin has. */
const NAME = "stdin";
const PAGE = "http://127.0.0.1:10101/";

const STATE = JSON.stringify({ type: "state", data: { nodes: [{ uuid: "a", state: "leader" }] } });
const FRAME = `${JSON.stringify([5, "f", STATE])}\n`;
const RECORDING = headerLine({ title: NAME, loop: true }) + FRAME.repeat(3);
const LOG = readFileSync(
  new URL("../../tests/fixtures/logs/etcd-3.5-json/etcd-a.log", import.meta.url),
);

afterEach(() => void vi.unstubAllGlobals());

/** The lines of the recording that the page plays, or the sentence that refuses it. */
async function inPage(open: (actions: Actions) => Promise<void>): Promise<string> {
  const { app, state } = startApp({ visit: { servedExporter: undefined } });
  await open(app.actions);
  const { session, errorMessage = "" } = state();
  const stored = session?.recording;
  if (stored === undefined) return errorMessage;
  const text = await stored.text();
  expect(stored.loops).toBe(text === RECORDING);
  return text;
}

async function onDisk(bytes: Buffer, path: string): Promise<string> {
  const folder = await folderOf({});
  writeFileSync(join(folder, NAME), bytes);
  return playedLines(join(folder, path), bytes);
}

const WAYS = {
  "a dropped file": (bytes: Buffer) =>
    inPage((actions) => actions.openRecording(NAME, new Blob([Uint8Array.from(bytes)]))),
  "a URL": (bytes: Buffer) => {
    vi.stubGlobal("document", { baseURI: PAGE });
    vi.stubGlobal("fetch", () => Promise.resolve(new Response(Uint8Array.from(bytes))));
    return inPage((actions) => actions.openAddress(`${PAGE}?recording=${NAME}`));
  },
  "a path": (bytes: Buffer) => onDisk(bytes, NAME),
  "a folder": (bytes: Buffer) => onDisk(bytes, "."),
  stdin: (bytes: Buffer) => playedLines("-", bytes),
};

const WAYS_OF_TEXTS = {
  "pasted text": (bytes: Buffer) => inPage((actions) => actions.openRecording(NAME, String(bytes))),
  "a link": async (bytes: Buffer) => {
    const link = `${PAGE}#recording=${deflateRawSync(bytes).toString("base64url")}`;
    const text = await inPage((actions) => actions.openAddress(link));
    return text.replaceAll("a recording in a link", NAME);
  },
};

const textOf = (text: string): Buffer => Buffer.from(text);

describe.each<[what: string, bytes: Buffer, holds: string, isText: boolean]>([
  ["a recording", textOf(RECORDING), RECORDING, true],
  ["a gzipped recording", gzipSync(RECORDING), RECORDING, false],
  ["a recording in UTF-16", Buffer.from(`\u{feff}${RECORDING}`, "utf16le"), RECORDING, false],
  ["a recording in a zip", Buffer.from(zipOf({ "a.ndjson": RECORDING })), RECORDING, false],
  ["messages as JSON", textOf(`[\n${STATE},\n${STATE}\n]`), '[100,"f",', true],
  ["a log", LOG, "etcd-a", true],
  ["a gzipped log", gzipSync(LOG), "etcd-a", false],
  ["a web page", textOf("<!doctype html>\n"), `${NAME} can't be opened. This is a web page`, true],
  ["a picture", textOf("GIF89a\0\0"), `${NAME} can't be opened. This is a picture`, false],
])("%s", (_what, bytes, holds, isText) => {
  const ways = Object.entries(isText ? { ...WAYS, ...WAYS_OF_TEXTS } : WAYS);
  it("gives the same result every way", async () => {
    const expected = await WAYS.stdin(bytes);
    expect(expected).toContain(holds);
    for (const [way, open] of ways) expect(await open(bytes), way).toBe(expected);
  });
});
