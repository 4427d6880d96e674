import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { createLineWriter, headerLine } from "#workbench/core/stream/recording/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { CONTRACT, type SourceFixture } from "#tests/support/app/source-contract.ts";
import { FakeEnvironment } from "#tests/support/app/fake-environment.ts";
import { createFakeSink } from "#tests/support/app/fake-sink.ts";
import { EntryReader } from "../reading/entry-reader.ts";
import { SLICE_MS, recordingSource } from "./recording-source.ts";

/** As `jq` would write one: `[at, kind, text]`. */
function text(lines: readonly (readonly [at: number, kind: "f" | "g" | "m", text: string])[]) {
  const write = createLineWriter();
  return (
    headerLine({}) + lines.map(([at, kind, opened]) => write(instant(at), kind, opened)).join("")
  );
}

function opened(lines: Parameters<typeof text>[0]) {
  const environment = new FakeEnvironment();
  const sink = createFakeSink();
  const source = recordingSource(() => new EntryReader(text(lines)), environment);
  return { environment, sink, open: source.open(sink), ats: () => sink.frames.map((f) => f.at) };
}

const frames = (...ats: readonly number[]) => ats.map((at) => [at, "f", `frame ${at}`] as const);

test("all of it is read at once, each frame with its own instant", () => {
  const { environment, sink, open, ats } = opened(frames(0, 10, 500));
  environment.pass(0);
  expect(ats()).toEqual([0, 10, 500]);
  expect(sink.lastStatus).toEqual({ type: "ended", at: 500 });
  expect(open.now()).toBe(500);
});

test("a recording that counts from 1970 begins at its first frame", () => {
  const { environment, ats } = opened(frames(1_790_000_000_000, 1_790_000_000_250));
  environment.pass(0);
  expect(ats()).toEqual([0, 250]);
});

test("entries before the first frame are dropped, and gaps after it are not", () => {
  const { environment, sink } = opened([
    [5, "g", "lost"],
    [10, "f", "one"],
    [20, "g", "lost"],
    [70, "g", "open"],
    [80, "m", "here"],
    [90, "f", "two"],
  ]);

  environment.pass(0);
  expect(sink.statuses).toEqual([
    { type: "open", at: 0 },
    { type: "offline", at: 10, reason: "lost", attempt: 0 },
    { type: "open", at: 60 },
    { type: "ended", at: 80 },
  ]);
});

test("a long one is read in slices, so that the page can handle input", () => {
  const { environment, sink } = opened(frames(...Array.from({ length: 2_000 }, (_, n) => n)));
  let looks = 0;
  const now = environment.now.bind(environment);

  // Each look at the clock costs a little more than a turn.
  environment.now = () => {
    looks += 1;
    return now() + looks * (SLICE_MS + 1);
  };

  const framesBySlice: number[] = [];
  while (sink.lastStatus?.type !== "ended") {
    const [first] = environment.timers;
    if (first === undefined) break;
    environment.timers.delete(first);
    first.fire();
    framesBySlice.push(sink.frames.length);
  }

  expect(framesBySlice.length).toBeGreaterThan(5);
  expect(sink.frames).toHaveLength(2_000);
});

test("each frame of any recording is emitted once, in order, at its instant", async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(3_000), { minLength: 1, maxLength: 40 }), (gaps) => {
      let at = 0;
      const ats = gaps.map((gap) => {
        at += gap;
        return at;
      });
      const { environment, sink } = opened(frames(...ats));
      environment.pass(1_000);
      expect(sink.frames.map(({ wire }) => wire)).toEqual(ats.map((own) => `frame ${own}`));
      expect(sink.frames.map((frame) => frame.at)).toEqual(ats.map((own) => own - (ats[0] ?? 0)));
    }),
  );
});

function recorded(): SourceFixture {
  const environment = new FakeEnvironment();
  const read = () => new EntryReader(text(frames(11, 11, 40, 900)));
  return {
    environment,
    source: recordingSource(read, environment),
    sendFrames: () => environment.pass(100),
  };
}

describe("a source that is a recording", () => {
  test.each(CONTRACT)("$sentence", ({ check }) => {
    // The promise itself asserts; a broken one throws with what was found.
    expect(() => check(recorded())).not.toThrow();
  });
});
