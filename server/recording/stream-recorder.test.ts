import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { LINE, RECORDING_LIMITS } from "#workbench/core/stream/recording/index.ts";
import { type Recording, parseRecording } from "#tests/support/core/parse-recording.ts";
import { NOON, carriedBy, problem, stateWith } from "#tests/support/core/problem-fixture.ts";
import { brokenEnd } from "#tests/support/relay/simulated-exporter.ts";
import { createManualClock } from "#tests/support/server/manual-clock.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { connectToBridge } from "../diagnosis/bridge/bridge-exporter.ts";
import type { Bridge } from "../diagnosis/bridge/bridge.ts";
import { openFileSink } from "./recording-writer.ts";
import { RecordingFiles, StreamRecorder } from "./stream-recorder.ts";

it("hangs up on a bridge whose first word can't be written", async () => {
  let isWatched = false;
  const bridge: Bridge = {
    origin: { kind: "etcd" },
    title: "etcd, 1 member",
    facts: { at: instant(0), members: [] },
    complaints: [],
    watch: () => {
      isWatched = true;
    },
    close: () => {
      isWatched = false;
    },
  };

  const recorder = new StreamRecorder({
    connect: (handlers) => connectToBridge(bridge, handlers),
    sink: {
      bytes: 0,
      files: [],
      startNextFile: () => undefined,
      write() {
        throw new Error("no space left on device");
      },
      close() {},
    },
    header: () => ({ source: "etcd", start: 0 }),
    clock: createManualClock(),
    say: () => {},
  });

  expect(await recorder.done).toMatchObject({
    how: "failed",
    sentence: "The recording can't be written any further: no space left on device.",
    // What could not be written is not in the recording.
    frames: 0,
  });

  expect(isWatched).toBe(false);
});

it.each([
  ["stays short if each connection lasts", 1000, 5_000, [500, 500, 500]],
  ["grows if none does", 1000, 4_999, [500, 1_000, 2_000]],
  ["grows if each brings a frame that is too long", 1009, 100, [500, 1_000, 2_000]],
])("after a close, the wait %s", (_, code, lastsMs, expected) => {
  const clock = createManualClock();
  const connectedAt: number[] = [];

  const recorder = new StreamRecorder({
    connect: () => {
      connectedAt.push(clock.now());
      return () => {};
    },
    sink: { bytes: 0, files: [], startNextFile: () => undefined, write() {}, close() {} },
    header: () => ({ source: "ws://x", start: 0 }),
    clock,
    say: () => {},
  });

  const waits = expected.map(() => {
    recorder.onOpen(false);
    recorder.onText(STATE);
    clock.advance(lastsMs);
    const closedAt = clock.now();
    recorder.onClose({ ...brokenEnd("idle"), code });
    clock.advance(10_000);
    return (connectedAt.at(-1) ?? 0) - closedAt;
  });

  expect(waits).toEqual(expected);
});

const nodesIn = (wire: string | undefined): unknown =>
  (JSON.parse(wire ?? "") as { data: { nodes: unknown } }).data.nodes;
const STATE = JSON.stringify({
  type: "state",
  data: { nodes: [{ uuid: "a", commonName: "one", addr: "x", state: "leader" }] },
});

async function filesOf(limits: Partial<Record<keyof typeof RECORDING_LIMITS, number>>) {
  const folder = await folderOf({});
  const path = join(folder, "run.ndjson");
  const opened = openFileSink(path, false);
  if (!opened.ok) throw new Error(opened.error);

  const sink = opened.value;
  const started: (string | undefined)[] = [];

  const files = new RecordingFiles({
    sink,
    header: (age) => ({ source: "ws://x", start: 1_000_000 - age }),
    limits: { ...RECORDING_LIMITS, ...limits },
    onNextFile: (name) => started.push(name && basename(name)),
  });

  files.writeHeader();
  const read = (): readonly Recording[] =>
    sink.files.map((file) => {
      const recording = parseRecording(readFileSync(file, "utf8"));
      if (!recording.ok) throw new Error(recording.error);
      return recording.value;
    });

  return { folder, files, sink, started, read };
}

describe("before its first frame a recording", () => {
  it("writes nothing, however much comes that can't be played", async () => {
    const { files, sink, read } = await filesOf({ marks: 4 });
    const binary = "A".repeat(50_000);
    for (let n = 0; n < 8; n += 1) {
      files.writeEntry(instant(n * 100), LINE.binary, binary);
      files.writeEntry(instant(n * 100 + 10), LINE.gap, "lost");
      files.writeEntry(instant(n * 100 + 20), LINE.gap, "open");
    }

    expect([sink.bytes, sink.files.length]).toEqual([0, 1]);
    files.writeEntry(instant(900), LINE.frame, STATE);
    sink.close();
    expect(sink.bytes).toBeLessThan(3 * binary.length);
    expect(read()[0]?.frames).toEqual([{ at: 900, wire: STATE }]);
  });
});

describe("a long recording", () => {
  it("holds a night of 200 messages a second in one file", () => {
    const messages = 12 * 3_600 * 200;
    // The longest usual one: an event as pfsd writes it.
    const bytes = 270;
    expect(messages).toBeLessThan(RECORDING_LIMITS.frames);
    expect(messages * bytes).toBeLessThan(RECORDING_LIMITS.bytes);
  });

  it("goes on in new files that each begin with the state, and loses no frame", async () => {
    const { files, sink, started, read } = await filesOf({ frames: 5 });
    files.writeEntry(instant(0), LINE.frame, STATE);
    for (let n = 1; n <= 9; n += 1) files.writeEntry(instant(n * 100), LINE.frame, `{"n":${n}}`);
    sink.close();
    expect(started).toEqual(["run-2.ndjson", "run-3.ndjson"]);
    const recordings = read();

    // Readers warn at the limit itself.
    for (const { frames, complaints } of recordings) {
      expect(frames.length).toBeLessThan(5);
      expect(complaints).toEqual([]);
    }

    const own = recordings.flatMap(({ frames }, index) => frames.slice(index === 0 ? 0 : 1));
    expect(own.map(({ wire }) => wire).slice(1)).toEqual(
      Array.from({ length: 9 }, (_, n) => `{"n":${n + 1}}`),
    );

    for (const { header, frames } of recordings.slice(1)) {
      expect(header).toEqual({ source: "ws://x", start: 999_900 });
      expect(nodesIn(frames[0]?.wire)).toMatchObject([{ uuid: "a", state: "leader" }]);
      expect(frames[1]?.at).toBe(100);
    }
  });

  it("counts each message of a list, as the page's memory does", async () => {
    const { files, sink, read } = await filesOf({ frames: 10 });
    const event = { type: "event", data: { source: "a", target: "a", details: "heartbeat" } };
    const list = JSON.stringify([event, event, event, event]);
    files.writeEntry(instant(0), LINE.frame, STATE);
    for (let n = 1; n <= 5; n += 1) files.writeEntry(instant(n * 100), LINE.frame, list);
    sink.close();
    const lists = read().map(({ frames }) => frames.filter(({ wire }) => wire === list).length);
    expect(lists).toEqual([2, 2, 1]);
  });

  it("keeps each file below the limit of bytes, and between a loss and the reconnect", async () => {
    const { files, sink, read } = await filesOf({ bytes: 1_000, marks: 4 });
    files.writeEntry(instant(0), LINE.frame, STATE);

    for (let n = 0; n < 5; n += 1) {
      files.writeEntry(instant(1_000 * n + 100), LINE.gap, "lost");
      files.writeEntry(instant(1_000 * n + 200), LINE.gap, "open");
    }

    for (let n = 0; n < 40; n += 1) files.writeEntry(instant(9_000 + n), LINE.frame, `{"n":${n}}`);
    sink.close();
    for (const file of sink.files) expect(readFileSync(file).length).toBeLessThanOrEqual(1_000);
    const recordings = read();
    expect(recordings.length).toBeGreaterThan(2);

    for (const { gaps } of recordings) {
      expect(gaps.length % 2).toBe(0);
      expect(gaps.length).toBeLessThanOrEqual(4);
    }

    // After a loss nobody knows whether it still leads.
    expect(nodesIn(recordings.at(-1)?.frames[0]?.wire)).toMatchObject([{ state: "unknown" }]);
  });

  it("overwrites no other file on its way", async () => {
    const { folder, files, sink, started } = await filesOf({ frames: 3 });
    writeFileSync(join(folder, "run-2.ndjson"), "precious");
    mkdirSync(join(folder, "run-3.ndjson"));
    for (let n = 0; n < 3; n += 1) files.writeEntry(instant(n), LINE.frame, "{}");
    sink.close();
    expect(started).toEqual(["run-4.ndjson"]);
    expect(readFileSync(join(folder, "run-2.ndjson"), "utf8")).toBe("precious");
    expect(readdirSync(folder)).toHaveLength(4);
  });
});

it("the next file begins with the problems that last", async () => {
  const { files, sink, read } = await filesOf({ frames: 3 });
  const quota = problem("quota", "", 0);
  const over = problem("behind", "a", 0, 50);
  files.writeEntry(instant(100), LINE.frame, stateWith(100, "leader", quota, over));
  for (const at of [200, 300]) files.writeEntry(instant(at), LINE.frame, STATE);
  sink.close();
  expect(carriedBy(read()[1]?.frames[0]?.wire)).toEqual({ ts: NOON + 200, problems: [quota] });
});
