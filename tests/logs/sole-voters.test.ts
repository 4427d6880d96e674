/** Clusters of one voter, and the logs that lie beside theirs. */
import { expect, test } from "vitest";
import { historyOf } from "#diagnosis/core/logs/index.ts";
import { readLines, terminalTextOf } from "../support/server/log-samples.ts";

const time = (ms: number): string => new Date(Date.UTC(2026, 2, 10, 9) + ms).toISOString();
const ovs = (ms: number, message: string): string => `${time(ms)}|00002|raft|INFO|${message}`;
const starts = (ms: number, id: string, term: number, votes = "1+ of 1"): string[] => [
  ovs(ms, `term ${term}: 9000 ms timeout expired, starting election`),
  ovs(ms, `term ${term}: elected leader by ${votes} servers`),
  ovs(ms + 3, `local server ID is ${id}`),
];
const kafka = (ms: number, message: string): string =>
  `[${time(ms).replace("T", " ").replace(".", ",").slice(0, -1)}] INFO ${message}`;
const historyFrom = (logs: Record<string, string[]>) => historyOf(readLines(logs));
const leadershipsIn = (logs: Record<string, string[]>) =>
  historyFrom(logs).leaders.map(({ term, until }) => [term, until === undefined]);

test("an OVSDB server that elects itself before it logs its start still leads", () => {
  const sole = [...starts(0, "aa11", 4), ...starts(60_000, "aa11", 5)];
  expect(leadershipsIn({ "sb.log": sole })).toEqual([
    [4, false],
    [5, true],
  ]);
  expect(leadershipsIn({ "sb.log": starts(0, "aa11", 4, "2+ of 3") })).toEqual([[4, false]]);
});

test("two OVSDB servers that each vote alone are two clusters", () => {
  const logs = { "nb.log": starts(0, "aa11", 4), "sb.log": starts(500, "bb22", 4) };
  const { members, otherGroups } = historyFrom(logs);
  expect([members.length, otherGroups.length]).toEqual([1, 1]);
});

test("ovn-northd is no member, and takes no lines of a server with it", () => {
  const northd = `${time(5_000)}|00003|ovn_northd|INFO|OVN SB IDL reconnected, force recompute.`;
  const stops = `${time(9_000)}|00009|fatal_signal|WARN|terminating with signal 15 (Terminated)`;
  const { members } = historyFrom({
    "sb.log": [...starts(0, "aa11", 4), northd],
    "northd.log": [northd, stops],
  });
  expect(members.map(({ names }) => names.includes("aa11"))).toEqual([true]);
});

test("a cluster that is set up anew long after the old one's logs has a leader", () => {
  const wins = (ms: number, id: number, term: number): string[] =>
    [
      `Unattached(epoch=${term - 1}, voters=[${id}]) from null`,
      `CandidateState(epoch=${term}) from Unattached(epoch=${term - 1})`,
      `Leader(epoch=${term}) from CandidateState(epoch=${term})`,
    ].map((state, at) => kafka(ms + at, `[RaftManager id=${id}] Completed transition to ${state}`));
  const logs = { "server.log.1": wins(0, 7, 5), "server.log": wins(9e8, 0, 1) };
  expect(terminalTextOf(readLines(logs))).toMatch(/^Healthy: node 0 has led/);
});

test("Kafka's controller.log shows who leads", () => {
  const says = (ms: number, id: number, message: string): string =>
    kafka(ms, `[QuorumController id=${id}] ${message}`);

  const first = [
    says(0, 1, "Becoming the active controller at epoch 3, next write offset 8."),
    says(60_000, 1, "Renouncing the leadership due to a metadata log event."),
  ];

  const second = [says(61_000, 2, "Becoming the active controller at epoch 4.")];
  expect(leadershipsIn({ "controller.log": first })).toEqual([[3, false]]);

  expect(leadershipsIn({ "a.log": first, "b.log": second })).toEqual([
    [3, false],
    [4, true],
  ]);
});

test("a sole voter that was down has not lacked the others", () => {
  const wins = (ms: number, term: number): string[] =>
    [
      `Unattached(epoch=${term - 1}, voters=[1]) from null`,
      `CandidateState(epoch=${term}) from Unattached(epoch=${term - 1})`,
      `Leader(epoch=${term}) from CandidateState(epoch=${term})`,
    ].map((state, at) => kafka(ms + at, `[RaftManager id=1] Completed transition to ${state}`));

  const crash = kafka(30_000, "Exiting Kafka due to fatal exception").replace("INFO", "ERROR");
  const restart = kafka(30_900, "[RaftManager id=1] Starting request manager with voters: (id: 1");
  const lines = [...wins(0, 1), crash, restart, ...wins(60_000, 2)];
  const text = terminalTextOf(readLines({ "server.log": lines }));
  expect(text).toContain("crashed");
  expect(text).not.toContain("majority");
});
