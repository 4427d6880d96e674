/** Lines that seem to say more than they do: copies, stale names, ties, and earlier clusters. */
import { expect, it } from "vitest";
import { answerOf, reportOfLogs } from "#diagnosis/core/answer/index.ts";
import { wholeHistoryOf } from "#diagnosis/core/logs/index.ts";
import { historyOfLines, readLines, terminalTextOf } from "../support/server/log-samples.ts";
import { shortAnswerOf } from "#server/commands/status.ts";

const textOf = (logs: Record<string, string[]>): string =>
  terminalTextOf(readLines(logs)).replaceAll(/\s+/g, " ");

const raft = (second: number, text: string): string =>
  `[raft] 2026/01/05 10:00:${second} [INFO]  ${text}`;
const enters = (second: number, name: string, role: string, rest = ""): string =>
  raft(second, `entering ${role} state: node="Node at ${name}:7000 [${role}]" ${rest}`);
const wins = (second: number, name: string, term: number): string[] => [
  enters(second, name, "candidate", `term=${term}`),
  enters(second, name, "leader"),
];
const SIGNAL = '[rqlited] 2026/01/05 10:00:20 received signal "interrupt"';
const START = raft(20, "initial configuration: index=0 servers=[]");

it("keeps the order of a shutdown, an election and a restart within one second", () => {
  const text = textOf({
    "ash.log": [...wins(10, "ash", 2), SIGNAL, START],
    "elm.log": [enters(10, "elm", "follower"), ...wins(20, "elm", 3), SIGNAL, START],
  });
  expect(text).toContain("ash, term 2: 10:00:10.000 to 10:00:20.000");
  expect(text).not.toContain("majority of the members restarted");
});

it("names rqlite's process", () => {
  expect(textOf({ "ash.log": [...wins(10, "ash", 2), SIGNAL] })).toContain("pgrep -a rqlited");
});

it("keeps a problem in the status that only a shutdown has ended", () => {
  const signal = SIGNAL.replace(":20", ":59");
  const failures = [11, 20, 30, 40, 50, 58].map((second) =>
    raft(
      second,
      'failed to send snapshot to: peer="{Voter elm elm:7000}" error="failed to open snapshot"',
    ),
  );

  const logs = readLines({
    "ash.log": [...wins(10, "ash", 2), ...failures, signal],
    "elm.log": [enters(10, "elm", "follower"), signal],
  });

  const answer = answerOf(reportOfLogs(wholeHistoryOf(logs), logs));
  expect(shortAnswerOf(answer, false).others).toMatch(/Earlier: .*snapshot/);
});

it("begins no reign for a former leader whose log goes on without a win", () => {
  const { leaders } = historyOfLines({
    "ash.log": [...wins(10, "ash", 2), enters(20, "ash", "follower"), raft(23, "compacting logs")],
    "elm.log": [enters(21, "elm", "follower", "leader-address=ash:7000")],
  });
  expect(leaders.map(({ term }) => term)).toEqual([2]);
});

it("counts the peers that a leader replicates to", () => {
  const peers = ["elm", "oak"].map((name) =>
    raft(10, `pipelining replication to peer ${name}:7000`),
  );
  expect(historyOfLines({ "ash.log": [...wins(10, "ash", 2), ...peers] }).members).toHaveLength(3);
  expect(textOf({ "ash.log": [...wins(10, "ash", 2), ...peers] })).not.toContain("if there are");
});

it("believes an etcd that starts as a single node, until it names another", () => {
  const lines = [
    "etcdserver: aaaaaaaaaaaaaaaa as single-node; fast-forwarding 9 ticks (election ticks 10)",
    `raft: aaaaaaaaaaaaaaaa became leader at term 2`,
    "rafthttp: starting peer bbbbbbbbbbbbbbbb...",
  ].map((text, place) => `2026-01-05 10:00:0${place}.000000 I | ${text}`);
  expect(historyOfLines({ "ash.log": lines.slice(0, 2) }).voters.at(-1)?.isWhole).toBe(true);
  expect(historyOfLines({ "ash.log": lines }).voters.at(-1)?.isWhole).toBe(false);
});

const kafka = (day: number, id: number, ...more: string[]): string[] =>
  [
    `Starting request manager with static voters: [ash:9093 (id: ${id} rack: null)]`,
    `Completed transition to ProspectiveState(epoch=${day - 1}) from Unattached(epoch=${day - 1})`,
    `Completed transition to CandidateState(epoch=${day}) from ProspectiveState(epoch=${day - 1})`,
    `Completed transition to Leader(epoch=${day}) from CandidateState(epoch=${day})`,
    ...more,
  ].map((text, at) => `[2026-01-0${day} 10:00:0${at},000] INFO [RaftManager id=${id}] ${text}`);

it("counts a line once that a server wrote to two files", () => {
  const { attempts } = historyOfLines({ "server.log": kafka(1, 7), "server.out": kafka(1, 7) });
  expect(attempts.map(({ outcome }) => outcome)).toEqual(["won"]);
});

it("takes neither voters nor causes from a cluster that has been replaced", () => {
  const logs = { "old.log": kafka(1, 7, "Beginning graceful shutdown"), "new.log": kafka(2, 8) };
  expect(historyOfLines(logs).voters.at(-1)?.count).toBe(1);
  expect(textOf(logs)).toMatch(/^Healthy: node 8/);
  expect(textOf(logs)).not.toContain("shut down, so node 8");
});

it("calls no log silent that only has no lines about Raft", () => {
  const other = "[2026-01-01 18:00:00,000] INFO Rolled new log segment";
  const text = textOf({ "server.log": [...kafka(1, 7), other, ...kafka(2, 7)] });
  expect(text).toContain("node 7 stopped (it started again at 10:00:00");
  expect(text).not.toContain("silent");
});
