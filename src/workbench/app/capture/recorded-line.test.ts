import * as fc from "fast-check";
import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { usedBytes } from "#tests/support/core/index.ts";
import { RecentFrames, createTap } from "./recorded-line.ts";

it("records a gap from the end of a stream, but only once the stream goes on", () => {
  const lines: string[] = [];
  const tap = createTap(
    ({ at, text }) => lines.push(`${at} ${text}`),
    () => undefined,
    undefined,
  );

  tap.onStatus({ type: "ended", at: instant(100) });
  expect(lines).toEqual([]);
  tap.onStatus({ type: "connecting", at: instant(900), attempt: 1 });
  tap.onStatus({ type: "open", at: instant(910) });
  expect(lines).toEqual(["100 lost", "910 open"]);
});

it("keeps what came last, whole and in order, within its bound", async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(400), { maxLength: 200 }), (lengths) => {
      const recent = new RecentFrames(false, 5_000);
      const all = lengths.map((length, n) => {
        const frame = { at: instant(n), kind: "f", text: "x".repeat(length) } as const;
        recent.push(frame);
        return frame;
      });

      const recentFrames = recent.all();
      expect(recentFrames).toEqual(all.slice(all.length - recentFrames.length));
      expect(recentFrames.reduce((sum, { text }) => sum + text.length + 40, 0)).toBeLessThanOrEqual(
        5_000,
      );
      expect(recent.isTruncated).toBe(recentFrames.length < all.length);

      // What comes before the oldest one would not fit, too.
      const before = all[all.length - recentFrames.length - 1];
      const size = [before, ...recentFrames].reduce(
        (sum, one) => sum + (one?.text.length ?? 0) + 40,
        0,
      );

      expect(before === undefined || size > 5_000).toBe(true);
    }),
  );
});

it("gives back the memory of what went", () => {
  const recent = new RecentFrames(false, 10_000);
  for (let n = 0; n < 50_000; n += 1) recent.push({ at: instant(n), kind: "f", text: `${n}` });
  expect(recent.all().at(-1)?.text).toBe("49999");
  expect(recent.all().length).toBeLessThan(250);
});

it("holds no long text beyond its bound", { tags: "long" }, () => {
  const recent = new RecentFrames(false, 1_000_000);
  const before = usedBytes();
  for (let n = 0; n < 200; n += 1) {
    recent.push({ at: instant(n), kind: "f", text: JSON.stringify("x".repeat(400_000) + n) });
  }
  expect(usedBytes() - before).toBeLessThan(2_000_000);
  expect(recent.all()).toHaveLength(2);
});
