import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { CodeUnions } from "./track.ts";

describe("the sums of codes", () => {
  it("say of any stretch what a look at each says, after any pushes and pops", async () => {
    const steps = fc.array(fc.oneof(fc.nat(6), fc.constant(-1)), { maxLength: 3_000, size: "max" });
    await fc.assert(
      fc.property(steps, fc.nat(3_000), fc.nat(3_000), (all, a, b) => {
        const sums = new CodeUnions();
        const codes: number[] = [];
        for (const step of all) {
          if (step >= 0) {
            sums.push(step);
            codes.push(step);
          } else if (codes.pop() !== undefined) {
            sums.pop();
          }
        }

        const [from, to] = [a, b].map((n) => n % (codes.length + 1)).toSorted((m, n) => m - n);
        const bits = codes.slice(from, to).reduce((sum, code) => sum | (1 << code), 0);
        expect(sums.union(from ?? 0, to ?? 0)).toBe(bits);
      }),
    );
  });
});
