import * as fc from "fast-check";
import { expect, it } from "vitest";
import { recordIn, recordOf } from "./records.ts";
import { timestampAt } from "./timestamps.ts";

it("reads the usual time as it reads the same with a zone in digits", async () => {
  const date = fc.date({ min: new Date(0), max: new Date(4e12), noInvalidDate: true });
  await fc.assert(
    fc.property(date, fc.stringMatching(/^(?:\.\d{1,9})?$/), (at, fraction) => {
      const text = at.toISOString().slice(0, 19) + fraction;
      const time = timestampAt(`${text}+00:00`, 2026)?.time;
      expect(timestampAt(`${text}Z Z`, 2026)).toEqual({ time, length: text.length + 1 });
    }),
    { numRuns: 500 },
  );
});

it("finds in a usual record what the search for any record finds", async () => {
  const key = fc.constantFrom("time", "message", "a.msg", "a.pod", "pod", "labels", "MESSAGE");
  const time = fc.constantFrom("2026-01-05T10:00:01.5Z", 1_767_607_202, "soon");
  const text = fc.constantFrom("", "became leader", "pod=a", "x".repeat(300));
  const value = fc.oneof(time, text, fc.constantFrom(null, true, [104, 105], { pod: "b" }));
  const others = fc.dictionary(key, value, { maxKeys: 3 });

  await fc.assert(
    fc.property(others, time, text, (more, ts, msg) => {
      const json = { ...more, ts, msg };
      expect(recordIn(JSON.stringify(json), 2026)).toEqual(recordOf(json, 2026));
    }),
    { numRuns: 500 },
  );
});
