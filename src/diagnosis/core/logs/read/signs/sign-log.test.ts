import { expect, test } from "vitest";
import type { Sign } from "../sign.ts";
import { SignLog } from "./sign-log.ts";

const PLACE = { file: "a.log", line: 1, source: "a.log\n", program: undefined };

function runsOf(sign: Sign, times: readonly number[]): readonly unknown[] {
  const log = new SignLog();
  for (const at of times) {
    const time = { at, precisionMs: 1, hasZone: true };
    log.add({ ...PLACE, time, sign, text: "slow", said: "slow" });
  }
  return log.signs.map(({ time, spanMs, count }) => ({ at: time.at, spanMs, count }));
}

test("in a log that begins with its newest line, a run grows backwards for up to a second", () => {
  expect(runsOf({ kind: "slow-disk" }, [5_000, 4_700, 4_100, 4_000])).toEqual([
    { at: 4_100, spanMs: 900, count: 3 },
    { at: 4_000, spanMs: 0, count: 1 },
  ]);
});

test("equal settings are one run, which keeps the time of its first line", () => {
  expect(runsOf({ kind: "settings", settings: {} }, [5_000, 1_000, 65_000])).toEqual([
    { at: 5_000, spanMs: 60_000, count: 3 },
  ]);
});
