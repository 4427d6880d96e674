import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { FakeCanvas } from "#tests/support/app/fake-canvas.ts";
import type { NodeLabel } from "./node-label.ts";
import { createSpriteCache } from "./sprite-cache.ts";

const LABEL: Omit<NodeLabel, "name" | "width"> = {
  termColor: "#a596f2",
  termFill: 0.65,
  problem: "",
  problemColor: "#b84300",
  detail: "follower",
  size: 12,
  height: 50,
  anchor: "middle",
  color: "#000",
  detailColor: "#333",
  plate: "#fff",
};

beforeEach(() => {
  vi.stubGlobal("document", { createElement: () => new FakeCanvas() });
});

afterEach(() => {
  vi.unstubAllGlobals();
});

describe("the sprites of names", () => {
  it("have a limited area", () => {
    const cache = createSpriteCache("light", 1);
    const labels = Array.from({ length: 80 }, (_, n) => ({
      ...LABEL,
      name: `renamed ${n} times`,
      width: 300,
    }));

    const made = labels.map((label) => cache.label(label));
    let kept = 0;
    let pixels = 0;

    // From the last one back: the first that is made anew was dropped, with all before it.
    for (const [n, label] of [...labels.entries()].toReversed()) {
      const before = made[n];
      if (before === undefined || cache.label(label) !== before) break;
      kept += 1;
      pixels += before.count;
    }

    expect(kept).toBeGreaterThan(0);
    expect(kept).toBeLessThan(labels.length);
    expect(pixels).toBeLessThanOrEqual(1_000_000);
  });
});
