/** What few log lines can tell, and what they can't. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { type LogHistory, LogReader, historyOf } from "#diagnosis/core/logs/index.ts";

/** `names`: files in the folder of sample logs. */
function historyIn(...names: readonly string[]): LogHistory {
  const reader = new LogReader(2_026);
  for (const name of names) {
    const file = reader.open(name);
    file.add(readFileSync(new URL(`../fixtures/logs/${name}`, import.meta.url), "utf8"));
    file.end();
  }
  return historyOf(reader.result);
}

it("one member does not prove why others elected a leader while it was down", () => {
  const [, election] = historyIn("etcd-3.5-json/etcd-a.log").elections;
  expect(election).toMatchObject({ firstSeen: true, confidence: "unknown" });
  expect(election?.cause).toBeUndefined();
});

it("a later election is not taken for the first one", () => {
  const [, election] = historyIn("etcd-3.5-json/etcd-b.log").elections;
  expect(election?.reason).toMatch(/^Raftglass doesn't recognise the cause\./);
});

it("a member that leads as it starts leads until its connections close", () => {
  const logs = ["a", "b", "c"].map((member) => `faults/ovsdb-killed/ovn-${member}.log`);
  const [first, second] = historyIn(...logs).leaders;
  expect(first?.from).toBe(Date.parse("2026-12-23T01:54:04.027Z"));
  expect(first?.until).toBe(Date.parse("2026-12-23T01:54:07.740Z"));
  expect(second?.from).toBe(Date.parse("2026-12-23T01:54:09.393Z"));
});

it("a leader that reaches one member less is not cut off", () => {
  const reader = new LogReader(2_026);
  const file = reader.open("server-b.log");
  const say = (seconds: string, text: string): void =>
    file.add(`2026-01-05T10:00:${seconds}Z [WARN]  agent.server.raft: ${text}\n`);
  say("08.407", 'entering leader state: leader="Node at 10.0.0.2:8300 [Leader]"');
  say("10.900", "failed to contact: server-id=id-a time=2.502s");
  file.end();
  const history = historyOf(reader.result);
  expect(history.leaders).toHaveLength(1);
  expect(history.events).toEqual([]);
});
