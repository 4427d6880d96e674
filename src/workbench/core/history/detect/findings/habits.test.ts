/** pfsd's habits in the health rule, on real daemons and on changed copies of their stream. */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { verdictAt } from "#tests/support/verdicts.ts";

/** host-1 is down. host-4 and host-5 have stored entry 10, whose id is cd0ce12b, under term 3. */
const RUN = gunzipSync(
  readFileSync("tests/fixtures/exporter-runs/pfsd-same-entry.ndjson.gz"),
).toString();

it("counts the votes of followers that store the leader's entry under another term", () => {
  const verdict = verdictAt(RUN);
  expect(verdict?.sentence).toMatch(/^host-2 leads, but host-1 is down\. With 4 of 5 voters/);
  expect(verdict?.answer.progress).toEqual([
    expect.stringMatching(/^host-4 and host-5 store entry 10 .* Its id is the same\..* next write/),
  ]);
});

it("claims no equal id where the stream has none", () => {
  const verdict = verdictAt(RUN.replaceAll("lastEntries", "other"));
  expect(verdict?.state).toBe("degraded");
  expect(verdict?.answer.progress).toEqual([expect.stringContaining("has no ids to compare")]);
});

it("takes the terms of any other system at their word", () => {
  expect(verdictAt(RUN.replaceAll(String.raw`\"pfsd\"`, String.raw`\"myraft\"`))?.state).toBe(
    "no-writes",
  );
});
