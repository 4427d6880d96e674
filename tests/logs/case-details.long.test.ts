/** Who is named, and what is counted, in the answers to known outages. */
import { expect, it } from "vitest";
import { reportOfLogs } from "#diagnosis/core/answer/index.ts";
import { historyOf } from "#diagnosis/core/logs/index.ts";
import {
  type LogLines,
  historyOfLines,
  readLines,
  sampleLogs,
  shifted,
  terminalTextOf,
} from "../support/server/log-samples.ts";

const textOf = (logs: LogLines): string => terminalTextOf(readLines(logs)).replaceAll(/\s+/g, " ");

it.each([
  ["quorum-lost-leader-dead-etcd-a", /(?<!and) m2 tried to get elected 16 times/],
  ["force-new-cluster-two-leaders-a", /(?<!and) m1 tried to get elected 6 times/],
  ["cluster-token-a", /(?<!and) m3 tried to get elected 26 times/],
  ["follower-needs-snapshot-a", /too few were both running and up to date/],
  ["kafka-voters-unreachable", /3 elections failed/],
  ["nats-route-password", /n3 couldn't join from 06:55:38 to 06:56:28/],
  ["nats-route-password", /^All 3 streams have a leader, but n2 was shut down/],
  ["vault-leader-sealed", /v2 was sealed from 06:54:22 to 06:54:55.* no majority from 06:54:39/],
])("%s says %s", (folder, words) => {
  expect(textOf(sampleLogs(`outages/${folder}`))).toMatch(words);
});

it.each([
  [12, "alarm-replayed", /m3 was unreachable/, /m1 was unreachable/],
  [5, "blank-lines-change-answer-a", /led until about 09:00:05/, /a1 leads/],
  [12, "nats-asks-dead-server", /have no majority\./, /without n1|lose data|n2 metadata follower/],
  [4, "pfsd-lone-leader-a", /try the peer port of host-3/, /host-2 first/],
])("by rule %i, %s says %s and not %s", (_, folder, said, unsaid) => {
  const text = textOf(sampleLogs(`../../scoreboard/corpus/inference/${folder}`));
  expect(text).toMatch(said);
  expect(text).not.toMatch(unsaid);
});

it("rule 3: a leader's shutdown has the time of the signal, not of its step-down", () => {
  const lines = [
    '00:00Z [INFO]  raft: entering leader state: leader="Node at 10.0.0.1:8300 [Leader]"',
    "01:00Z [INFO]  agent: Caught: signal=terminated",
    '01:05Z [INFO]  raft: entering follower state: follower="Node at 10.0.0.1:8300 [Follower]"',
    "02:00Z [INFO]  raft: initial configuration: index=1 servers=[]",
  ];
  const text = textOf({ "a.log": lines.map((line) => `2026-03-10T09:${line}`) });
  expect(text).toContain("a, the leader, was shut down at 09:01:00.");
  expect(text).toContain("09:01:00.000 a was shut down");
});

it("tells a stop as one problem, though pings fail before its log is overdue", () => {
  const text = textOf(sampleLogs("../../scoreboard/corpus/inference/pfsd-outage-shrinks-a"));
  expect(text).toMatch(/host-3 probably stopped at \d\d:48:00 or earlier/);
  expect(text).not.toMatch(/host-3 was unreachable from host-2 from \d\d:48/);
});

function until(time: string, folder: string): LogLines {
  const isEarlier = (line: string) => (/^.{0,40}?(\d\d:\d\d:\d\d)/.exec(line)?.[1] ?? time) < time;
  return Object.fromEntries(
    Object.entries(sampleLogs(`outages/${folder}`)).map(([file, lines]) => [
      file,
      lines.slice(0, lines.findLastIndex(isEarlier) + 1),
    ]),
  );
}

it.each([
  ["10:22:50", "consul-other-datacenter", /^consul-3 leads, but consul-2 was removed/],
  ["10:23:20", "consul-other-datacenter", /^No leader since 10:22:52(?!.*gossip pool)/],
  ["10:24:00", "consul-other-datacenter", /^Healthy: consul-1 has led since 10:23:20\./],
  ["10:22:43", "etcd-other-peer-port", /listen on port 27489, but the others dial 27483/],
  ["10:23:08", "etcd-other-peer-port", /^etcd-3 leads, but etcd-2 is unreachable/],
  ["10:23:29", "etcd-other-peer-port", /^No leader/],
])("at %s, %s says %s", (time, folder, words) => {
  expect(textOf(until(time, folder))).toMatch(words);
});

it("a rival's higher term doesn't interrupt the time without a leader", () => {
  const logs = readLines(until("10:23:20", "consul-other-datacenter"));
  const { leaderlessSince = 0 } = reportOfLogs(historyOf(logs), logs).cluster;
  expect(new Date(leaderlessSince).toISOString()).toContain("10:22:52");
});

it("votes for rounds that a tail lacks correct no clock", () => {
  const tails = Object.entries(sampleLogs("outages/consul-other-datacenter")).map(
    ([file, lines]) => [file, lines.slice(-100)] as const,
  );
  expect(textOf(Object.fromEntries(tails))).not.toContain("corrected");
});

it("the server with the wrong password is the one that is locked out", () => {
  expect(textOf(until("06:55:55", "nats-route-password"))).toMatch(
    /^All 3 streams have a leader, but n3 hasn't joined\./,
  );
});

it("a leader that closes its ports before it says so is sealed", () => {
  expect(textOf(until("06:54:36", "vault-leader-sealed"))).toMatch(/^v1 leads, but v2 is sealed/);
});

it.each<[string, (file: string, lines: readonly string[]) => readonly string[], string]>([
  [
    "grep -n -C",
    (file, lines) =>
      lines.map((line, at) => [file, at + 1, line].join(line.includes("raft") ? ":" : "-")),
    "as grep prints them",
  ],
  [
    "GitHub's folds",
    (file, lines) => [
      `<details><summary>${file.slice(0, -4)}1 logs</summary>`,
      ...lines,
      "</details>",
    ],
    "Leaders:",
  ],
])("members stay apart behind %s", (_, wrap, note) => {
  const logs = sampleLogs("consul");
  const text = textOf({
    "all.txt": Object.entries(logs).flatMap(([file, lines]) => wrap(file, lines)),
  });
  expect(text.split(". ")[0]).toBe(textOf(logs).split(". ")[0]);
  expect(text).toContain(note);
});

it("logs that follow each other without titles are told apart by a guess, and say so", () => {
  const logs = sampleLogs("consul");
  expect(textOf({ "all.txt": Object.values(logs).flat() })).toContain(
    "all.txt names several writers",
  );
  expect(textOf(logs)).not.toContain("has lines of several");
});

it("a new server's log, which begins after the others fell quiet, leaves no gap", () => {
  const { "server-c.log": late = [] } = sampleLogs("consul");
  const { "server-a.log": early = [] } = until("10:00:03", "../consul");
  const gapsBefore = (lines: readonly string[]) =>
    historyOfLines({ "a.log": early, "c.log": lines.map((line) => shifted(line, 10)) }).uncovered;
  expect(gapsBefore(["==> Starting Consul agent...", ...late])).toEqual([]);
  expect(gapsBefore(late)).toHaveLength(1);
});
