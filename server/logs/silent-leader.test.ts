/** What is said of a leader whose log just ends. */
import { expect, it } from "vitest";
import { historyIn, settingOf } from "../../src/core/logs/history.ts";
import { readLines } from "../testing/log-samples.ts";
import { historyLines } from "./history-text.ts";

function textOf(zone: string, unfetched: readonly string[] = []): string {
  const line = (time: string, msg: string): string =>
    JSON.stringify({ level: "info", ts: `2026-01-05T10:${time}.000${zone}`, logger: "raft", msg });
  const [a, b] = ["aaaaaaaaaaaaaaaa", "bbbbbbbbbbbbbbbb"];
  const logs = readLines({
    "a.log": [line("00:00", `${a} became leader at term 2`)],
    "b.log": [
      line("00:00", `raft.node: ${b} elected leader ${a} at term 2`),
      line("01:00", `${b} became candidate at term 3`),
      line("01:01", `${b} became leader at term 3`),
    ],
  });
  return historyLines(historyIn(settingOf(logs), logs, new Set(unfetched)), logs).join("\n");
}

it("times are called UTC only if the log gave a zone", () => {
  expect(textOf("+01:00")).toMatch(/^2026-01-05, UTC.*its log ends at 09:00:00 UTC/s);
  expect(textOf("")).toContain("its log ends at 10:00:00 log time");
  expect(textOf("")).not.toContain("UTC");
});
