/** Logs whose lines are not in the order in which they were written. */
import { expect, it } from "vitest";
import { reportOfLogs, answerOf } from "#diagnosis/core/answer/index.ts";
import { wholeHistoryOf } from "#diagnosis/core/logs/index.ts";
import { afterSort, afterTac, byLevel } from "../support/server/altered-logs.ts";
import {
  type LogLines,
  changeLines,
  historyOfLines,
  readLines,
  sampleLogs,
  shifted,
  terminalTextOf,
} from "../support/server/log-samples.ts";

const headOf = (logs: LogLines) => terminalTextOf(readLines(logs)).split("\n").slice(0, 2);
const notesOf = (logs: LogLines) => readLines(logs).assumed.join(" ");
const leadersOf = (logs: LogLines) =>
  historyOfLines(logs).leaders.map(({ leader, term, from, until }) => [
    leader.name,
    term,
    from,
    until,
  ]);
const answerOfLines = (logs: LogLines) => {
  const read = readLines(logs);
  return answerOf(reportOfLogs(wholeHistoryOf(read), read));
};
const CERTIFICATE = sampleLogs("outages/peer-certificate-a");
const asRecords = (logs: LogLines) =>
  Object.values(changeLines(logs, (log, file) => JSON.stringify({ pod: file.split(".")[0], log })));

it("two changes with the same time in alphabetical order are worth a word", () => {
  const lines = [
    "2026/01/05 10:00:00 [INFO] raft: Node at 10.0.0.1:8300 [Leader] entering Leader state",
    "2026/01/05 10:00:09 [WARN] raft: Failed to contact quorum of nodes, stepping down",
    "2026/01/05 10:00:09 [INFO] raft: Node at 10.0.0.1:8300 [Follower] entering Follower state",
  ];
  expect(notesOf({ "a.log": lines })).not.toContain("order");
  expect(notesOf(afterSort({ "a.log": lines }))).toContain("a.log are in alphabetical order");
});

it("a few lines that are in alphabetical order by chance need no word", () => {
  const lines = [
    "2026/01/05 10:00:00 [WARN] raft: Heartbeat timeout reached, starting election",
    "2026/01/05 10:00:01 [INFO] raft: Node at 10.0.0.1:8300 [Candidate] entering Candidate state",
    "2026/01/05 10:00:01 [INFO] raft: Node at 10.0.0.1:8300 [Leader] entering Leader state",
  ];
  expect(notesOf({ "a.log": lines })).not.toContain("order");
});

it("a few lines with one step back may be newest first, which matters to their ties", () => {
  const lines = [
    "2026/01/05 10:00:00 [INFO]  main: Performing first node setup",
    "2026/01/05 10:00:05 [INFO]  raft: Starting new election",
    "2026/01/05 10:00:05 [INFO]  raft: Node elected leader with 1  votes",
    "2026/01/05 10:00:05 [INFO]  raft: Started leading for term  1",
  ];
  expect(notesOf({ "a.log": lines })).not.toContain("order");
  expect(notesOf(afterTac({ "a.log": lines }))).toContain("If its lines are newest first");
  expect(notesOf(afterTac({ "a.log": lines.slice(0, 2) }))).not.toContain("order");
});

it.each([0.4, 0.8, 0.97])("a clock that is set back after %d of a log is worth a word", (share) => {
  const logs = sampleLogs("outages/cluster-token-a");
  const lines = logs["m2.log.gz"] ?? [];
  const from = Math.floor(share * lines.length);
  const set = lines.map((line, at) => (at < from ? line : shifted(line, -20)));
  const word = /The clock on m2 jumped back|The time goes back by [\d.]+ s at m2\.log\.gz:\d+,/;
  expect(terminalTextOf(readLines(logs))).not.toMatch(word);
  expect(terminalTextOf(readLines({ ...logs, "m2.log.gz": set }))).toMatch(word);
});

const inSeconds = (logs: LogLines) =>
  changeLines(logs, (line) => line.replaceAll(/(\d:\d\d:\d\d)\.\d+/g, "$1"));

it.each([
  "outages/peer-certificate-a",
  "outages/kafka-voters-unreachable",
  "outages/etcd-rotated",
  "outages/full-disk-a",
  "outages/force-new-cluster-not-named",
  "repaired/etcd-corrupt-alarm",
  "stories/raft-clocks",
])("%s has the same answer after `tac`, also with whole seconds", (folder) => {
  const storyOf = (logs: LogLines) => {
    const { status, problems } = answerOfLines(logs);
    return [
      status,
      problems.map(({ sentence, next }) => [sentence, next?.command]),
      leadersOf(logs),
    ];
  };
  for (const logs of [sampleLogs(folder), inSeconds(sampleLogs(folder))]) {
    expect(storyOf(afterTac(logs))).toEqual(storyOf(logs));
  }
});

it("newest first, lines keep their numbers, and the journal's header gives the year", () => {
  const { facts, assumed } = readLines({
    "a.log": [
      "-- Logs begin at Mon 2024-01-01 09:00:00 UTC. --",
      ...[4, 3, 2].map(
        (term) => `Jan 05 10:00:0${term} a etcd[7]: a1000000000000a1 became leader at term ${term}`,
      ),
    ],
  });

  expect(facts.map(({ line }) => line)).toEqual([4, 3, 2]);
  expect(new Date(facts[0]!.time.at).getUTCFullYear()).toBe(2024);
  expect(assumed.join()).not.toContain("year");
});

it.each([
  ["stories/etcd-seconds", afterSort],
  ["outages/pfsd-majority-returns", (logs: LogLines) => afterTac(afterSort(logs))],
  ["outages/etcd-followers-thawed", (logs: LogLines) => afterTac(afterSort(logs))],
  ["repaired/nomad-certificate", byLevel],
])("the state of %s is unknown where it depends on a lost order", (folder, alter) => {
  expect(answerOfLines(sampleLogs(folder)).status.state).not.toBe("unknown");
  expect(answerOfLines(alter(sampleLogs(folder))).status).toMatchObject({
    state: "unknown",
    sentence: expect.stringContaining("out of order") as string,
  });
});

it.each(["consul", "outages/nats-2.15.1"])("%s is put in order if grouped by level", (folder) => {
  const logs = sampleLogs(folder);
  expect(headOf(byLevel(logs))).toEqual(headOf(logs));
  expect(notesOf(byLevel(logs))).toContain("were sorted by time");
});

it("JSON that `sort` has grouped by level shows no clock jump", () => {
  const sorted = afterSort(CERTIFICATE);
  expect(headOf(sorted)).toEqual(headOf(CERTIFICATE));
  expect(historyOfLines(sorted).clockJumps).toEqual([]);
  expect(notesOf(sorted)).toContain("were sorted by time");
  expect(notesOf(CERTIFICATE)).toBe("");
});

it("records that come shard by shard are put in order", () => {
  const records = asRecords(CERTIFICATE).flat();
  const shards = [0, 1, 2].flatMap((shard) => records.filter((_, at) => at % 3 === shard));
  expect(headOf({ "hits.json": shards })).toEqual(headOf(CERTIFICATE));
  expect(leadersOf({ "hits.json": shards })).toEqual(leadersOf(CERTIFICATE));
});

it("newest first, records with the same time may still be oldest first", () => {
  const logs = sampleLogs("nomad");
  const timeOf = (record: string) => /\d\d:\d\d:[\d.]+/.exec(record)?.[0] ?? "";
  const hits = asRecords(logs)
    .flat()
    .toSorted((a, b) => timeOf(b).localeCompare(timeOf(a)));
  expect(leadersOf({ "hits.json": hits })).toEqual(leadersOf(logs));
});

it("newest first, a crash has the time of the line below it", () => {
  const logs = sampleLogs("repaired/etcd-crash");
  const turned = Object.entries(logs).map(([file, lines]) => [file, lines.toReversed()] as const);
  expect(headOf(Object.fromEntries(turned))).toEqual(headOf(logs));
});

it.each([
  ["cat", Object.values(CERTIFICATE)],
  ["one pod after the other", asRecords(CERTIFICATE)],
])("each member's last line is found after %s", (_, [one = [], two = [], three = []]) => {
  const all = { "all.log": [...three, ...two, ...one] };
  const endsIn = (logs: LogLines) =>
    Object.fromEntries(Array.from(historyOfLines(logs).ends, ([{ name }, at]) => [name, at]));
  expect(endsIn(all)).toEqual(endsIn(CERTIFICATE));
});

it("where members take turns without their names, a shutdown is not blamed on the next", () => {
  const timeOf = (line: string) => /"ts":"([^"]+)/.exec(line)?.[1] ?? "";
  const all = Object.values(CERTIFICATE)
    .flat()
    .toSorted((a, b) => timeOf(a).localeCompare(timeOf(b)));
  expect(terminalTextOf(readLines({ "all.log": all }))).not.toMatch(/^No leader|was shut down/);
});
