/** Sessions and resume points of 0.9.0 and earlier lack `origin.madeBy`. */
import { gzipSync } from "node:zlib";
import { afterEach, expect, it, vi } from "vitest";
import { takeResumePoint, writeResumePoint } from "./resume-point.ts";
import { unpackChunks } from "./saved-lines.ts";
import { TimeSlices } from "./time-slices.ts";

const FRAME = '{"type":"state","data":{"nodes":[],"origin":{"kind":"simulation"}}}';
const LINE = `${JSON.stringify([0, "f", FRAME])}\n`;

afterEach(() => vi.unstubAllGlobals());

it("migrates only the chunks that lack the mark", async () => {
  const packed = new Uint8Array(gzipSync(LINE));
  const chunk = { packed, letters: LINE.length, hasKeyframe: true, wall: 0, endsAt: 1 };
  const chunks = [
    { ...chunk, number: 0 },
    { ...chunk, number: 1, explicitOrigins: true as const },
  ];

  const texts = await unpackChunks(chunks, 0, new TimeSlices(() => 0));
  expect(texts.map(({ text }) => text.includes("madeBy"))).toEqual([true, false]);
});

it("migrates only a resume point that an earlier release has written", () => {
  const earlier = {
    id: "s",
    urls: [],
    start: 0,
    until: 1,
    end: { first: 0, next: 0, unsaved: LINE, at: 1 },
    elections: [{ at: 0, wire: FRAME }],
    switches: [],
    markers: [],
  };

  let stored = JSON.stringify(earlier);
  const sessionStorage = {
    getItem: () => stored,
    setItem(_: string, text: string) {
      stored = text;
    },
  };
  vi.stubGlobal("window", { sessionStorage });

  const migrated = takeResumePoint()!;
  expect(migrated.end.unsaved).toContain("madeBy");
  expect(migrated.elections[0]?.wire).toContain('"madeBy":"simulation"');

  writeResumePoint({ ...migrated, elections: [{ ...migrated.elections[0]!, wire: FRAME }] });
  expect(takeResumePoint()?.elections[0]?.wire).toBe(FRAME);
});
