import { gzipSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, it, vi } from "vitest";
import { LINE, createLineWriter, headerLine } from "#workbench/core/stream/recording/index.ts";
import { allEntries } from "#tests/support/app/all-entries.ts";
import { instant } from "#viewer/core/base/index.ts";
import { EntryReader } from "#workbench/app/files/reading/entry-reader.ts";
import { readFiles } from "./read-files.ts";
import { type OpenReadingPort, type ReadingEvent, openHere } from "./file-reader.ts";
import { StoredRecording } from "#workbench/app/files/reading/stored-recordings.ts";

/** The worker's work in this thread; its answers are copied, as between threads. */
const besideUs: OpenReadingPort = (onEvent, onFailure) =>
  openHere((event) => {
    const copy = structuredClone(event);
    queueMicrotask(() => onEvent(copy));
  }, onFailure);

function progressOf(signal = new AbortController().signal) {
  return { addBytes: vi.fn<(length: number) => void>(), signal };
}

async function opened(file: Blob, open: OpenReadingPort = besideUs, progress = progressOf()) {
  const read = await readFiles([{ name: "a", data: file }], progress, Promise.resolve(open));
  return { progress, there: read?.type === "recording" ? read : undefined, read };
}

function recordingOf(count: number): string {
  const write = createLineWriter();
  const lines = [headerLine({ title: "long", start: 1_790_000_000_000 })];
  for (let n = 0; n < count; n++) {
    lines.push(write(instant(n * 2 + 7), LINE.frame, `{"n":${n % 50}}`));
    if (n % 1_000 === 0) lines.push(write(instant(n * 2 + 8), LINE.marker, `at ${n}`), "no line\n");
  }
  return lines.join("");
}

const TEXTS = fc.array(
  fc.oneof(
    { weight: 5, arbitrary: fc.nat(9).map((n) => `[${n}.5,"f","{\\"n\\":${n}}"]`) },
    fc.constantFrom('[1,"m","here"]', '[1,"g","lost"]', "", "[", '[1,"z",2]', '[2,"{}"]'),
  ),
  { maxLength: 30 },
);

describe("a file that a worker reads", () => {
  it("is the same entries, words and places as where it is read here", async () => {
    const file = (text: string, isCompressed: boolean): Blob =>
      new Blob([isCompressed ? gzipSync(text) : text]);

    await fc.assert(
      fc.property(TEXTS, fc.boolean(), async (lines, isCompressed) => {
        const blob = file(lines.join("\n"), isCompressed);
        const here = new StoredRecording(() => blob);
        const entries = new EntryReader(lines.join("\n"), here);
        const begun = await entries.begin();
        const { there } = await opened(blob);
        expect(there !== undefined || !begun.ok).toBe(true);
        if (there === undefined) return;

        expect(await there.entries.begin()).toEqual(begun);
        if (!begun.ok) return;

        expect(await allEntries(there.entries)).toEqual(await allEntries(entries));
        expect(there.entries.skippedText).toBe(entries.skippedText);
        expect([there.stored.first, there.stored.start]).toEqual([here.first, here.start]);
      }),
    );
  });

  it(
    "comes in many batches, counted, and can be read again from the middle",
    { tags: "long" },
    async () => {
      const text = recordingOf(150_000);
      const file = new Blob([text]);
      const { there, progress } = await opened(file);
      await there?.entries.begin();
      const read = there === undefined ? [] : await allEntries(there.entries);
      expect(read.filter(({ type }) => type === "frame")).toHaveLength(150_000);
      expect(read.filter(({ type }) => type === "marker")).toHaveLength(150);
      expect(there?.entries.skippedText).toMatch(/^150 lines were skipped\./);
      expect(progress.addBytes.mock.calls.reduce((sum, [length]) => sum + length, 0)).toBe(
        file.size,
      );
      expect(progress.addBytes.mock.calls.length).toBeGreaterThan(1);
      const late = await there?.stored.between(instant(290_100), instant(290_110));
      expect(late?.map(({ at, text: events }) => [at, events])).toEqual(
        [1, 2, 3, 4, 5].map((n) => [290_100 + n * 2, `{"n":${n % 50}}`]),
      );
    },
  );

  it("waits while nobody takes it", { tags: "long" }, async () => {
    const file = new Blob([recordingOf(500_000)]);
    const counted = async () => {
      const batches: ReadingEvent[] = [];
      const { there } = await opened(file, (onEvent, onFailure) =>
        openHere((event) => {
          if (event.type === "batch") batches.push(event);
          onEvent(event);
        }, onFailure),
      );
      if (there === undefined) throw new Error("this is a recording");
      return { batches, entries: there.entries };
    };

    const waits = await counted();
    const takes = await counted();
    await allEntries(takes.entries);
    expect(takes.batches.length).toBeGreaterThan(6);
    expect(waits.batches).toHaveLength(3);
    await waits.entries.loadMore();
    await expect.poll(() => waits.batches).toHaveLength(4);
  });

  it("is not read if the viewer stops it while the worker loads", async () => {
    const file = new Blob([recordingOf(10)]);
    const slice = vi.spyOn(file, "slice");
    expect((await opened(file, besideUs, progressOf(AbortSignal.abort()))).read).toBeUndefined();
    expect(slice).not.toHaveBeenCalled();
  });

  it("is refused when nothing in it is known, and counted all the same", async () => {
    const { read, progress } = await opened(new Blob(["no line\n".repeat(90_000)]));
    expect(read).toMatchObject({
      type: "refused",
      sentence: expect.stringMatching(/^a can't be opened\. It is not a recording/) as unknown,
    });
    expect(progress.addBytes.mock.calls.reduce((sum, [length]) => sum + length, 0)).toBe(720_000);
  });

  it("is read up to where the viewer stops it", { tags: "long" }, async () => {
    const { there } = await opened(new Blob([recordingOf(300_000)]));
    await there?.entries.begin();
    await there?.entries.loadMore();
    there?.entries.stop();
    const read = there === undefined ? [] : await allEntries(there.entries);
    expect(read.length).toBeGreaterThan(100);
    expect(read.length).toBeLessThan(300_000);
  });

  it("is read here where there is no worker, or it does not start", async () => {
    const file = new Blob([recordingOf(10)]);
    const refused: OpenReadingPort = () => {
      throw new TypeError("refused by the policy");
    };

    const broken: OpenReadingPort = (_onEvent, onFailure) => ({
      send: () => queueMicrotask(() => onFailure("no script")),
      close: () => undefined,
    });
    for (const open of [refused, broken]) {
      const { there } = await opened(file, open);
      await there?.entries.begin();
      expect(there && (await allEntries(there.entries))).toHaveLength(13);
    }
  });

  it("is given up when the viewer stops it before its first frame", async () => {
    const stop = new AbortController();
    const close = vi.fn<() => void>();
    const silent: OpenReadingPort = () => ({ send: () => stop.abort(), close });
    const { there } = await opened(new Blob(["x"]), silent, progressOf(stop.signal));
    expect([there, close.mock.calls.length]).toEqual([undefined, 1]);
  });

  it("plays up to where the worker broke, and says so", async () => {
    let say: (reason: string) => void = () => undefined;
    const breaking: OpenReadingPort = (onEvent, onFailure) => {
      say = onFailure;
      return besideUs(onEvent, onFailure);
    };

    const { there } = await opened(new Blob([recordingOf(300_000)]), breaking);
    await there?.entries.begin();
    await there?.entries.loadMore();
    say("out of memory");
    const read = there === undefined ? [] : await allEntries(there.entries);
    expect(read.length).toBeGreaterThan(100);
    expect(there?.entries.skippedText).toContain(
      "Reading stopped because of an internal error: out of memory.",
    );
  });
});
