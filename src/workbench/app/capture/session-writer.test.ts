import { gzipSync } from "node:zlib";
import * as fc from "fast-check";
import { expect, it, vi } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { MemoryStorage } from "./memory-storage.ts";
import { endedMark } from "./open-sessions.ts";
import { keepClosedSessions, readSession } from "./closed-sessions.ts";
import { SessionWriter } from "./session-writer.ts";
import { parseRecording } from "#tests/support/core/parse-recording.ts";

const SOURCE = "ws://host:10100/";

function writing(storage: MemoryStorage, limits = { bytes: 1e6, letters: 1e7, waiting: 1e6 }) {
  let now = 0;
  let received = 0;
  let gaveUp = 0;

  const writer = new SessionWriter({
    storage,
    id: "one",
    source: SOURCE,
    // A keyframe says how much came before it.
    keyframe: () => JSON.stringify({ type: "state", received }),
    now: () => instant(now),
    wall: () => 1_000_000 + now,
    unixTimeAt: (at) => 1_000_000 + at,
    compress: (text) => Promise.resolve(new Uint8Array(gzipSync(text))),
    limits,
    onFailure: () => {
      gaveUp += 1;
    },
  });

  const say = (length: number, afterMs = 10): void => {
    now += afterMs;
    writer.add({ at: instant(now), kind: "f", text: `${received} ${"x".repeat(length)}` });
    received += 1;
  };

  return { writer, say, received: () => received, gaveUp: () => gaveUp };
}

async function framesOf(shelf: MemoryStorage): Promise<readonly string[]> {
  const [last] = await shelf.sessions();
  if (last === undefined) return [];
  const read = parseRecording((await readSession(shelf, last))?.text ?? "");
  if (!read.ok) throw new Error(read.error);
  expect(read.value.complaints).toEqual([]);
  expect(read.value.header.source).toBe(SOURCE);
  return read.value.frames.map(({ wire }) => wire);
}

/** Frames are missing only before a keyframe. Returns how many had been received at the end. */
function expectWhole(frames: readonly string[]): number {
  let next = NaN;
  for (const text of frames) {
    if (text.startsWith("{")) {
      next = (JSON.parse(text) as { received: number }).received;
    } else {
      expect(Number.parseInt(text, 10)).toBe(next);
      next += 1;
    }
  }

  return next;
}

it(
  "whenever the page ends, the saved chunks are a recording without an unmarked gap",
  { tags: "long" },
  async () => {
    const step = fc.oneof(
      { weight: 5, arbitrary: fc.record({ say: fc.integer({ min: 1, max: 9_000 }) }) },
      { weight: 2, arbitrary: fc.constant("write" as const) },
      // More than can wait.
      { weight: 1, arbitrary: fc.record({ say: fc.constant(400_000) }) },
    );

    await fc.assert(
      fc.property(fc.array(step, { maxLength: 80 }), async (steps) => {
        const shelf = new MemoryStorage();
        const limits = { bytes: 4_000, letters: 200_000, waiting: 300_000 };
        const { writer, say } = writing(shelf, limits);
        for (const one of steps) {
          if (one === "write") {
            await writer.write();
          } else {
            say(one.say);
          }
          const frames = await framesOf(shelf);
          if (frames.length > 0) expectWhole(frames);
        }
      }),
      { numRuns: 60 },
    );
  },
);

it("keeps the end of a long session, within its bounds", { tags: "long" }, async () => {
  const shelf = new MemoryStorage();
  const { writer, say, received } = writing(shelf, { bytes: 1e6, letters: 500_000, waiting: 1e6 });
  for (let n = 0; n < 2_000; n += 1) {
    say(1_000);
    if (n % 7 === 0) await writer.write();
  }

  await writer.write();
  const frames = await framesOf(shelf);
  expect(expectWhole(frames)).toBe(received());
  expect(frames.length).toBeGreaterThan(300);
  expect(frames.length).toBeLessThan(600);
});

it.each([
  ["within the limits", [1, 2, 23], 20, ["1", "2", "23"]],
  ["however old", [1, 25, 9_000], 1, ["1", "25", "9000"]],
  ["the newest, however large", [900, 901], 65, ["900"]],
  ["too large together", [1, 2, 3], 25, ["1", "2"]],
  ["ended last by an open tab", [1, 7], 40, ["1", "7"]],
  ["named by the resume point", [1, 48], 40, ["1", "48"]],
])("keeps or deletes closed sessions: %s", async (_, hoursAgo, megabytes, kept) => {
  const shelf = new MemoryStorage();
  const packed = new Uint8Array(1);
  const chunk = { number: 0, packed, letters: 1, hasKeyframe: true, wall: 0, endsAt: 0 };
  const session = { source: SOURCE, from: 0, bytes: megabytes * 1e6 };
  for (const hours of [...hoursAgo, 99]) {
    await shelf.add({ ...session, id: `${hours}`, until: -hours * 3.6e6 }, chunk, []);
  }
  const listed = await keepClosedSessions(shelf, new Set(["99", endedMark("7")]), ["48"]);
  expect(listed.map(({ id }) => id)).toEqual(kept);
  expect((await shelf.sessions()).map(({ id }) => id)).toEqual([...kept, "99"]);
});

it("loses nothing to a storage that fails for a while, and warns after three failures", async () => {
  const shelf = new MemoryStorage();
  const { writer, say, gaveUp, received } = writing(shelf);
  say(10);
  await writer.write();
  const add = vi.spyOn(shelf, "add").mockRejectedValue(new Error("full"));
  for (const warnings of [0, 0, 1, 1]) {
    say(10);
    await writer.write();
    expect(gaveUp()).toBe(warnings);
  }

  expect(add).toHaveBeenCalledTimes(3);
  add.mockRestore();
  say(10, 30_000);
  await writer.write();
  const frames = await framesOf(shelf);
  expect(expectWhole(frames)).toBe(received());
  expect(frames).toHaveLength(1 + received());
});

it.each([0, 1, 2])("opens all but the damaged chunk %i, at the right times", async (damaged) => {
  const shelf = new MemoryStorage();
  const { writer, say } = writing(shelf);
  for (let chunk = 0; chunk < 3; chunk += 1) {
    say(0, 1_000);
    await writer.write();
  }

  (await shelf.chunks("one"))[damaged]?.packed.fill(7);
  const recording = await readSession(shelf, writer.session);
  expect(recording?.isDamaged).toBe(true);
  const read = parseRecording(recording?.text ?? "");
  if (!read.ok) throw new Error(read.error);

  const { header, frames, gaps } = read.value;
  const times = frames.flatMap(({ at, wire }) =>
    wire.startsWith("{") ? [] : at + (header.start ?? 0),
  );
  expect(times).toEqual([1_001_000, 1_002_000, 1_003_000].toSpliced(damaged, 1));
  expect(gaps).toHaveLength(damaged === 1 ? 2 : 0);
});
