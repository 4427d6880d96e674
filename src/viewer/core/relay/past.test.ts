import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { instant } from "../base/index.ts";
import { readPast, writePast } from "./past.ts";

describe("the past", () => {
  it("is read as it was written", () => {
    const frames = [
      { at: instant(0), wire: '{"type":"state"}' },
      { at: instant(5), wire: "“text”\n" },
    ];
    const past = { start: 1_767_607_200_000, now: instant(10), frames };
    expect(readPast(writePast(past))).toEqual(past);
  });

  it("never goes back in time, nor beyond the present", () => {
    const wire = '{"past":[[5,"a"],[4,"b"],[11,"c"],["6","d"],[7],[8,"e"]],"start":1,"now":10}';
    expect(readPast(wire)?.frames.map((frame) => frame.wire)).toEqual(["a", "e"]);
  });

  it("is in no other message, whatever it holds", async () => {
    const value = fc.oneof(fc.jsonValue(), fc.constant([[1, "x"]]));
    await fc.assert(
      fc.property(value, value, value, (past, start, now) => {
        const read = readPast(JSON.stringify({ past, start, now }));
        if (read !== undefined) expect(typeof read.start).toBe("number");
      }),
    );

    for (const other of ['{"past":', '{"type":"state"}', '{"past":null,"start":1,"now":1}']) {
      expect(readPast(other)).toBeUndefined();
    }
  });
});
