import { gzipSync } from "node:zlib";
import { afterEach, expect, it, vi } from "vitest";
import { readEarlierSession } from "./earlier-session.ts";
import { takeResumePoint } from "./resume-point.ts";
import { TimeSlices } from "./time-slices.ts";

const FRAME = '{"type":"state","data":{"nodes":[]}}';

afterEach(() => vi.unstubAllGlobals());

it("an earlier release's point without an end gives all saved lines, and says that some are lost", async () => {
  const earlier = {
    id: "s",
    urls: [],
    start: 0,
    until: 9,
    elections: [],
    switches: [],
    markers: [],
  };
  const sessionStorage = { getItem: () => JSON.stringify(earlier), setItem: vi.fn<() => void>() };
  vi.stubGlobal("window", { sessionStorage });
  const resumePoint = takeResumePoint()!;
  expect(resumePoint.reloads).toEqual([]);

  const packed = new Uint8Array(gzipSync(`${JSON.stringify([0, "f", FRAME])}\n`));
  const chunk = { number: 0, packed, letters: 50, hasKeyframe: true, wall: 0, endsAt: 5 };
  const session = await readEarlierSession([chunk], resumePoint, new TimeSlices(() => 0));
  expect(session).toMatchObject({ lines: [{ at: 5, text: FRAME }], until: 5, loss: "damaged" });
  expect(session.end.next).toBeGreaterThan(chunk.number + 1);
});
