import { gunzipSync, gzipSync } from "node:zlib";
import * as fc from "fast-check";
import { packTar } from "modern-tar";
import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { createLineWriter, headerLine } from "../stream/recording/index.ts";
import { fileOf, readInputs, sampleFile, zipOf } from "#tests/support/core/index.ts";
import { parseRecording } from "#tests/support/core/parse-recording.ts";
import { NO_TIMES } from "./to-recording.ts";

const CLEAN = new TextDecoder().decode(gunzipSync(sampleFile("headed.ndjson.gz")));
const PLAIN = sampleFile("plain.ndjson").toString();
const MESSAGES = PLAIN.trim().split("\n");
const EVENTS = `: joined, 0 events dropped\n${MESSAGES.map(
  (text, at) =>
    `event: ${at === 0 ? "state" : "frame"}\nid: 434f71df3497.1:${at + 1}\ndata: ${text}\n\n`,
).join("")}`;
const LOG = '{"level":"info","ts":"2026-01-05T10:00:01.2Z","msg":"a became leader at term 2"}\n';

function framesOf(text: string | undefined) {
  const read = parseRecording(text ?? "");
  if (!read.ok) throw new Error(read.error);
  return read.value.frames.map(({ at, wire }) => [at, JSON.parse(wire) as unknown]);
}

describe("what a Raft program printed opens", () => {
  const ELECTION = [
    "=== RUN   TestElection",
    '2026/12/23 10:00:00 {"node":"S1","role":"candidate","term":1,"ts":5000}',
    '{"from":"S1","to":"S2","kind":"request-vote","term":1,"ts":5020}',
    "--- PASS",
  ].join("\n");

  it("with its times, among other output, which is counted", async () => {
    const dated = ELECTION.replace("5000", "1798020005000").replace("5020", "1798020005020");
    const read = await readInputs(fileOf("out.txt", dated));
    expect(read.notes).toEqual(["2 other lines were skipped."]);
    expect(framesOf(read.text).map(([at]) => at)).toEqual([0, 0, 20]);
    expect(read.text).toContain('"start":1798020005000');
  });

  it("after a state without nodes that says what it is", async () => {
    const read = await readInputs(fileOf("out.txt", ELECTION));
    const data = { nodes: [], origin: { madeBy: "printed lines", kind: "printed lines" } };
    expect(framesOf(read.text)[0]).toEqual([0, { type: "state", data }]);
  });

  it.each([0, 5_000])("with times of its own clock, which say no date: %i", async (begin) => {
    const output = ELECTION.replace("5000", `${begin}`).replace("5020", `${begin + 20}`);
    const read = await readInputs(fileOf("out.txt", output));
    expect(framesOf(read.text).map(([at]) => at)).toEqual([0, 0, 20]);
    expect(read.text).not.toContain('"start"');
  });

  it("with times also if the first line has none", async () => {
    const members = '{"members":["S1","S2"]}';
    const read = await readInputs(fileOf("out.txt", `${members}\n${ELECTION}`));
    expect(framesOf(read.text).map(([at]) => at)).toEqual([0, 0, 0, 20]);
  });

  it("without times, evenly apart", async () => {
    const read = await readInputs(fileOf("out.txt", ELECTION.replaceAll(/,"ts":\d+/g, "")));
    expect(read.notes).toContain(NO_TIMES);
    expect(framesOf(read.text).map(([at]) => at)).toEqual([0, 0, 100]);
  });
});

describe("a recording opens", () => {
  it.each([
    ["gzipped", sampleFile("headed.ndjson.gz")],
    ["saved by PowerShell", sampleFile("powershell.ndjson")],
    ["with a mark", `\u{feff}${CLEAN}`],
    ["in the other UTF-16", Buffer.from(`\u{feff}${CLEAN}`, "utf16le").swap16()],
    [
      "gzipped in two pieces",
      Buffer.concat([gzipSync(CLEAN.slice(0, 400)), gzipSync(CLEAN.slice(400))]),
    ],
    ["in a zip archive", zipOf({ "run.ndjson": CLEAN })],
    ["in a page that replays it", pageWith(CLEAN)],
  ])("%s", async (_how, content) => {
    const read = await readInputs(fileOf("run", content));
    expect([read.type, read.notes]).toEqual(["recording", []]);
    expect(read.text?.replaceAll("\r\n", "\n")).toBe(CLEAN);
  });

  it.each([
    ["messages, one a line", PLAIN],
    ["a list of them", sampleFile("array.json")],
    ["a list in one line", JSON.stringify(MESSAGES.map((text) => JSON.parse(text) as unknown))],
    [
      "printed over many lines",
      MESSAGES.map((text) => JSON.stringify(JSON.parse(text), null, 2)).join("\n"),
    ],
    ["server-sent events", EVENTS],
    ["the same, stopped in the middle", `${EVENTS}event: frame\ndata: {"type":"ev`],
  ])("of %s, which have no times", async (_how, content) => {
    const read = await readInputs(fileOf("run", content));
    expect(read.notes).toEqual([NO_TIMES]);
    expect(framesOf(read.text)).toEqual(
      MESSAGES.map((text, at) => [100 * at, JSON.parse(text) as unknown]),
    );
  });

  it("of one state alone", async () => {
    const state = JSON.stringify(JSON.parse(MESSAGES[0] ?? ""), null, 4);
    const read = await readInputs(fileOf("state.json", state));
    expect(framesOf(read.text)).toEqual([[0, JSON.parse(state)]]);
  });

  it("of a browser's network log, with its times", async () => {
    const read = await readInputs(fileOf("devtools.har", sampleFile("devtools.har")));
    expect(framesOf(read.text)).toEqual(
      MESSAGES.map((text, at) => [1_000 * at, JSON.parse(text) as unknown]),
    );
    expect([read.notes, read.text?.split("\n", 1)]).toEqual([
      [],
      [headerLine({ start: 1_764_060_000_100 }).trim()],
    ]);
  });

  it("printed by jq, too", async () => {
    const values = CLEAN.trim()
      .split("\n")
      .map((line) => JSON.parse(line) as unknown);
    const printed = values.map((value) => JSON.stringify(value, null, 2)).join("\n");
    const read = await readInputs(fileOf("run.json", printed));
    expect(framesOf(read.text)).toEqual(framesOf(CLEAN));
  });

  it("up to where its packed file was cut off", async () => {
    const packed = gzipSync(CLEAN.repeat(50));
    const { text = "", isCutOff } = await readInputs(fileOf("a.gz", packed.subarray(0, -100)));
    expect([isCutOff, text.startsWith(CLEAN)]).toEqual([true, true]);
  });
});

function pageWith(recording: string): string {
  const script = `<script type="application/x-ndjson" data-title="a">${recording}</script>`;
  return `<!doctype html><title>a · Raftglass</title>\n<script>x</script>\n${script}\n</html>`;
}

describe("logs open", () => {
  it("out of archives in archives, with their names; other files are counted", async () => {
    const inner = await packTar(
      [
        { header: { name: "logs/b.log.gz", size: 0 }, body: gzipSync(LOG) },
        { header: { name: "logs/picture", size: 0 }, body: Buffer.from("\x89PNG\0\0\0", "latin1") },
      ].map(({ header, body }) => ({ header: { ...header, size: body.length }, body })),
    );

    const zip = zipOf({ "a.log": LOG, "inner.tar.gz": gzipSync(inner), "notes.txt": "read me" });
    expect(await readInputs(fileOf("all.zip", zip), fileOf("c.log", LOG))).toEqual({
      type: "logs",
      texts: {
        "all.zip/a.log": LOG,
        "all.zip/inner.tar.gz/logs/b.log.gz": LOG,
        "all.zip/notes.txt": "read me",
        "c.log": LOG,
      },
      notes: ["all.zip/inner.tar.gz/logs/picture was skipped: it is binary, empty or a link."],
    });
  });
});

describe("several recordings", () => {
  const write = (start: number, kind: string, length: number): string =>
    headerLine({ source: "ws://a", start }) +
    `[0,"${kind}",${JSON.stringify(MESSAGES[0])}]\n` +
    `[10,"f","{}"]\n`.repeat(length);

  it("that follow each other are one, in any order", async () => {
    const files = [fileOf("a-2", write(10_100, "k", 5)), fileOf("a", write(10_000, "f", 10))];
    const read = await readInputs(...files);
    expect(framesOf(read.text).map(([at]) => at)).toEqual(
      Array.from({ length: 16 }, (_, at) => 10 * at),
    );
    expect(read.notes).toEqual([]);
  });

  it("with one missing have a gap there", async () => {
    const read = await readInputs(
      fileOf("a", write(0, "f", 1)),
      fileOf("c", write(60_000, "k", 1)),
    );
    const recording = parseRecording(read.text ?? "");
    expect(recording.ok && recording.value.gaps.map(({ at }) => at)).toEqual([10, 60_000]);
    expect(read.notes).toEqual(["60.0 s are missing before c."]);
  });

  it("of different clusters are refused, and so is a recording with a log", async () => {
    const other = fileOf("b", CLEAN);
    expect(await readInputs(fileOf("a", write(0, "f", 1)), other)).toMatchObject({
      type: "refused",
      text: expect.stringContaining("put another beside it") as unknown,
    });
    expect(await readInputs(fileOf("a.log", LOG), other)).toMatchObject({
      text: "It is a recording, and a.log is a log. Open one of them alone.",
    });
  });
});

describe("refused, with what it looks like, is", () => {
  it.each([
    ["a picture", Buffer.from("\x89PNG\r\n\x1a\n\0\0", "latin1"), "This is a picture (PNG)."],
    ["a heap dump", "JAVA PROFILE 1.0.2\0\0\0\0", "This is a Java heap dump."],
    [
      "a spreadsheet",
      zipOf({ "[Content_Types].xml": "<x/>" }),
      "This is a document or a spreadsheet.",
    ],
    ["a login page", "<!DOCTYPE html>\n<html><title>Sign in</title>", "This is a web page (HTML)"],
    ["an empty file", "", "This file is empty."],
    ["an empty gzip", gzipSync(""), "This file is empty."],
    [
      "a zip with a password",
      zipOf({ "a.log": LOG }, { flags: 1 }),
      "It is protected by a password.",
    ],
    [
      "bytes of no kind",
      Uint8Array.from({ length: 900 }, (_, at) => at % 7),
      "This is not a text file.",
    ],
    [
      "a network log without messages",
      '{"log":{"version":"1.2","entries":[]}}',
      "This is a browser's",
    ],
  ])("%s", async (_what, content, sentence) => {
    const read = await readInputs(fileOf("file", content));
    expect([read.type, read.text?.slice(0, sentence.length)]).toEqual(["refused", sentence]);
  });
});

describe("in pieces of any length", () => {
  const write = createLineWriter();
  const line = (text: string): string => write(instant(0), "f", text);
  const texts = fc.array(fc.string({ unit: "grapheme" }), { minLength: 1, maxLength: 20 });

  it("a recording is what it was, however it is packed and encoded", async () => {
    const forms = fc.constantFrom<(text: string) => Uint8Array>(
      (text) => Buffer.from(text),
      (text) => gzipSync(text),
      (text) => zipOf({ a: text }),
      (text) => Buffer.from(`\u{feff}${text}`, "utf16le"),
    );

    await fc.assert(
      fc.property(texts, forms, fc.integer({ min: 1, max: 99 }), async (all, form, length) => {
        const text = headerLine({}) + all.map(line).join("");
        expect(await readInputs(fileOf("a", form(text), length))).toMatchObject({ text });
      }),
      { numRuns: 100 },
    );
  });

  it("messages are what they were, however they are printed", async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.jsonValue(), { maxLength: 8 }),
        fc.constantFrom(undefined, 1),
        fc.boolean(),
        fc.integer({ min: 1, max: 99 }),
        async (payloads, indent, isList, length) => {
          const messages = payloads.map((data) => ({ type: "event", data }));
          messages.unshift({ type: "state", data: { nodes: [] } });
          const text = isList
            ? JSON.stringify(messages, null, indent)
            : messages.map((message) => JSON.stringify(message, null, indent)).join("\n");
          const read = await readInputs(fileOf("a", text, length));
          expect(framesOf(read.text).map(([, message]) => message)).toEqual(
            JSON.parse(JSON.stringify(messages)),
          );
        },
      ),
      { numRuns: 100 },
    );
  });
});
