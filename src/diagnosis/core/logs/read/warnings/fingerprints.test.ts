import * as fc from "fast-check";
import { expect, it } from "vitest";
import { LineBlock } from "../search/line-block.ts";
import { Fingerprints } from "./fingerprints.ts";

it("a line's fingerprint doesn't depend on the line before it", async () => {
  const unit = fc.constantFrom("1", "f", "x", "é", '"', "\\", '"msg":"', '"error":"');
  await fc.assert(
    fc.property(fc.array(fc.string({ unit, maxLength: 5 }), { minLength: 100 }), (ends) => {
      const { bytes, found } = new LineBlock(ends.map((end) => `warn ${end}\n`).join(""));
      const inTurn = new Fingerprints(bytes);
      expect(found.marked.map((line) => inTurn.of(line))).toEqual(
        found.marked.map((line) => new Fingerprints(bytes).of(line)),
      );
      expect(found.marked).toHaveLength(ends.length);
    }),
  );
});
