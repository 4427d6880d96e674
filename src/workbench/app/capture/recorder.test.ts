import { expect, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { FakeEnvironment } from "#tests/support/app/fake-environment.ts";
import { FakeOutput } from "#tests/support/app/fake-output.ts";
import { type FinishedRecording, LiveRecorder } from "./recorder.ts";
import { parseRecording } from "#tests/support/core/parse-recording.ts";

/** All that was promised so far has come about. */
async function settled(): Promise<void> {
  for (let task = 0; task < 50; task += 1) await Promise.resolve();
}

function recording(output = new FakeOutput()) {
  const environment = new FakeEnvironment();
  const ends: FinishedRecording[] = [];

  const recorder = new LiveRecorder({
    output,
    header: { source: "ws://host:10100/", start: 5 },
    at: instant(1_000),
    opening: [{ at: instant(0), kind: "k", text: '{"type":"state"}' }],
    clock: environment,
    onEnd: (recorded) => void ends.push(recorded),
  });

  const say = (at: number, text = `frame ${at}`): void =>
    recorder.add({ at: instant(at), kind: "f", text });

  const pass = async (milliseconds: number): Promise<void> => {
    environment.pass(milliseconds);
    await settled();
  };

  return { environment, output, recorder, ends, say, pass };
}

test("the file holds every line, counted from where the recording began", async () => {
  const { output, recorder, ends, say } = recording();
  say(1_000);
  say(1_000.5, "ä\n\u2028");
  recorder.add({ at: instant(1_400), kind: "g", text: "lost" });
  recorder.add({ at: instant(1_500), kind: "g", text: "open" });
  recorder.add({ at: instant(1_500), kind: "m", text: "here" });
  say(1_600);
  await recorder.stop();
  const read = parseRecording(output.text);

  expect(read).toEqual({
    ok: true,
    value: {
      header: { source: "ws://host:10100/", start: 5 },
      frames: [
        { at: 0, wire: '{"type":"state"}' },
        { at: 0, wire: "frame 1000" },
        { at: 0.5, wire: "ä\n\u2028" },
        { at: 600, wire: "frame 1600" },
      ],
      markers: [{ at: 500, text: "here" }],
      gaps: [
        { at: 400, text: "lost" },
        { at: 500, text: "open" },
      ],
      complaints: [],
    },
  });

  const bytes = new TextEncoder().encode(output.text).length;
  expect(ends).toEqual([
    { name: "fake.ndjson", bytes, frames: 3, endedBy: undefined, mayBeHeldBack: false },
  ]);
  expect(output.isClosed).toBe(true);
});

test("a crash loses no more than some seconds", async () => {
  const { output, say, pass } = recording();
  for (let second = 1; second <= 60; second += 1) {
    say(1_000 * second);
    await pass(1_000);
  }
  const read = parseRecording(output.committed);
  expect(read.ok && read.value.frames.length).toBeGreaterThanOrEqual(55);
  expect(read.ok && read.value.complaints).toEqual([]);
});

test("a full disk ends it, in words, and what is there stays", async () => {
  const { output, ends, say, pass } = recording();
  say(1_000);
  await pass(1_000);
  output.isFull = true;
  say(2_000);
  await pass(1_000);

  expect(ends).toMatchObject([
    {
      mayBeHeldBack: false,
      endedBy:
        "The recording was stopped because the file couldn't be written: No space left on device.",
    },
  ]);

  expect(parseRecording(output.text).ok).toBe(true);
});

test("so does its limit, and the file holds every line before that", async () => {
  const { output, ends, say, pass } = recording();
  Object.assign(output, { where: "memory", limit: 1_000_000 });
  for (let count = 0; count < 12; count += 1) say(1_000 + count, "x".repeat(100_000));
  await pass(1_000);
  expect(ends).toHaveLength(1);
  expect(ends[0]?.endedBy).toBe(
    "The recording was stopped and downloaded at 1 MB, which is the most that this page can hold.",
  );
  say(9_000);
  await settled();
  const read = parseRecording(output.text);
  expect(read.ok && read.value.frames).toHaveLength(13);
});

test("a disk that can't keep up ends it before the memory is full", { tags: "long" }, async () => {
  const { output, ends, say } = recording();
  let go: () => void = () => {};
  output.slow = new Promise((resolve) => {
    go = resolve;
  });
  for (let count = 0; count < 200; count += 1) say(1_000 + count, "x".repeat(500_000));
  go();
  await expect.poll(() => ends.length).toBe(1);
  expect(ends[0]?.endedBy).toMatch(/^The recording was stopped because the disk can't keep up/);
  expect(output.text.length).toBeLessThan(70_000_000);
  expect(parseRecording(output.text).ok).toBe(true);
});

test.each([
  ["no past", [], ["9100 open", "9200 present"]],
  [
    "a past within the gap",
    [5_000, 7_000],
    ["5000 open", "5000 past", "7000 past", "9200 present"],
  ],
  ["an older past", [-9_000, 7_000], ["7000 open", "7000 summary", "7000 past", "9200 present"]],
])("another cluster with %s is recorded at its true times", async (_, past, expected) => {
  const { environment, output, recorder, say } = recording();
  recorder.add({ at: instant(3_000), kind: "g", text: "lost" });
  environment.pass(9_000);
  recorder.add({ at: instant(10_000), kind: "g", text: "open" });

  // The new session's instant 0, on the recording's clock.
  let zero = 9_000;
  const now = () => instant(environment.now() - recorder.startedAt - zero);
  recorder.continueWith({ now, keyframe: () => "summary" });
  environment.pass(100);
  recorder.add({ at: now(), kind: "g", text: "open" });
  environment.pass(100);
  zero = past[0] ?? zero;
  for (const at of past) say(at - zero, "past");
  say(now(), "present");
  await recorder.stop();
  let at = 0;
  const lines = output.text.trim().split("\n").slice(2);

  const written = lines.map((line) => {
    const [interval, , text] = JSON.parse(line) as [number, string, string];
    at += interval;
    return `${at} ${text}`;
  });

  expect(written).toEqual(["2000 lost", ...expected]);
});
