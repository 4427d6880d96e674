/** What is said of a leader whose log just ends. */
import { expect, it } from "vitest";
import { LiveHistory, type ReadLogs } from "#diagnosis/core/logs/index.ts";
import { readLines, terminalTextOf } from "../support/server/log-samples.ts";

function logsIn(zone: string): ReadLogs {
  const line = (time: string, msg: string): string =>
    JSON.stringify({ level: "info", ts: `2026-01-05T10:${time}.000${zone}`, logger: "raft", msg });
  const a = "aaaaaaaaaaaaaaaa";
  const b = "bbbbbbbbbbbbbbbb";

  return readLines({
    "a.log": [line("00:00", `${a} became leader at term 2`)],
    "b.log": [
      line("00:00", `raft.node: ${b} elected leader ${a} at term 2`),
      line("01:00", `${b} became candidate at term 3`),
      line("01:01", `${b} became leader at term 3`),
    ],
  });
}

const textOf = (zone: string) => terminalTextOf(logsIn(zone));

it("times are called UTC only if the log gave a zone", () => {
  expect(textOf("+01:00")).toMatch(/UTC on 2026-01-05.*its log ends at 09:00:00 UTC/s);
  expect(textOf("")).toContain("its log ends at 10:00:00 log time");
  expect(textOf("")).not.toContain("UTC");
});

it("a log that can't be fetched has not ended", () => {
  const reasonWithout = (file: string) => {
    const live = new LiveHistory(() => ({ kind: "logs" }));
    live.update(logsIn("Z"), 0, new Set([file]));
    return live.explanations.at(-1)?.reason;
  };
  expect(reasonWithout("a.log")).not.toMatch(/probably stopped|its log ends/);
  expect(reasonWithout("b.log")).toContain("its log ends");
});
