/** The kept texts stay within their limit, however many kinds there are. */
import { expect, it } from "vitest";
import { KEPT_LIMIT, KeptFrames } from "./kept-frames.ts";

it("stays within its limit, and keeps a small, old frame", () => {
  const frames = new KeptFrames();
  const wire = "x".repeat(100_000);
  const seqs = Array.from({ length: 200 }, (_, index) => 1 + index * 10_000);
  frames.add({ seq: 0, frame: { wire: "old", isVerbatim: true }, position: 0 });

  for (const [kind, seq] of seqs.entries()) {
    frames.add({ seq, frame: { wire, isVerbatim: true }, position: 0 }, kind);
  }

  const size = seqs.filter((seq) => frames.at(seq)).length * wire.length;
  expect(size).toBeLessThanOrEqual(KEPT_LIMIT);
  expect(size).toBeGreaterThan(KEPT_LIMIT / 2);
  expect(frames.at(0)?.frame.wire).toBe("old");
});
