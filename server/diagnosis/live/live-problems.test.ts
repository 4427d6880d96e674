import { expect, it } from "vitest";
import { carriedBy } from "#tests/support/core/problem-fixture.ts";
import { LiveLogs } from "./live-logs.ts";

it("a late viewer of followed logs, such as a relay, gets the problems that last", () => {
  const at = (second: number): number => Date.UTC(2026, 0, 5, 10, 0, second);
  const line = (second: number, fields: object): string =>
    `${JSON.stringify({ level: "warn", ts: new Date(at(second)), ...fields })}\n`;
  const logs = new LiveLogs(() => at(21));
  const file = logs.open("a.log", "a");
  file.add(line(10, { msg: "a1000000000000a1 became leader at term 2" }));
  file.add(line(20, { msg: "alarm raised", alarm: "NOSPACE", from: "a1000000000000a1" }));
  logs.news();
  const problems = [{ kind: "quota", from: at(20) }];
  expect(carriedBy(logs.state())).toMatchObject({ ts: at(20), problems });
});
