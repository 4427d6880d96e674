/** A guess or a next step needs a line that supports it, and none that contradicts it. */
import { describe, expect, test } from "vitest";
import { shortAnswerOf } from "#server/commands/status.ts";
import { answerOf, reportOfLogs } from "#diagnosis/core/answer/index.ts";
import { wholeHistoryOf } from "#diagnosis/core/logs/index.ts";
import {
  type LogLines,
  historyOfLines,
  readLines,
  terminalTextOf,
} from "../support/server/log-samples.ts";

const iso = (second: number): string =>
  new Date(Date.UTC(2026, 1, 10, 9) + 1_000 * second).toISOString();
const raft = (second: number, line: string): string => `${iso(second)} [INFO]  raft: ${line}`;
const address = (host: number): string => `192.0.2.${host}:8300`;
const voters = (hosts: readonly number[]): string =>
  `servers="[${hosts.map((n) => `{Suffrage:Voter ID:s${n} Address:${address(n)}}`).join(" ")}]"`;
const listed = (second: number, ...hosts: number[]): string =>
  raft(second, `initial configuration: index=812 ${voters(hosts)}`);
const enters = (second: number, host: number, role: string): string =>
  raft(second, `entering ${role} state: node="Node at ${address(host)} [${role}]"`);
const stands = (second: number, host: number): string =>
  `${enters(second, host, "candidate")} term=${second}`;
const changes = (second: number, command: string, ...hosts: number[]): string =>
  raft(second, `updating configuration: command=${command} server-id=s3 ${voters(hosts)}`);
const fails = (second: number, peer = address(3)): string =>
  raft(second, `failed to heartbeat to: peer="${peer}" error="connect: connection refused"`);
const textOf = (logs: LogLines): string => terminalTextOf(readLines(logs)).replaceAll(/\s+/g, " ");
const ongoingIn = (logs: LogLines): readonly string[] =>
  historyOfLines(logs).diagnosis.problems.flatMap(({ until, brief }) => (until ? [] : brief));

describe("an address that the leader has dropped", () => {
  const DROPS = [fails(1), fails(20), changes(21, "RemoveServer", 1, 2)];

  test.each([[[]], [[21]], [[22, 50, 80]]])("is no problem, with late calls at %j", (late) => {
    const logs = { "s1.log": [...DROPS, ...late.map((second) => fails(second))] };
    expect(ongoingIn(logs)).toEqual([]);
    expect(textOf(logs)).toContain("s3 was removed.");
  });

  test("is told by `status`, unless something has happened since", () => {
    const othersIn = (lines: string[]) => {
      const logs = readLines({ "s1.log": lines });
      return shortAnswerOf(answerOf(reportOfLogs(wholeHistoryOf(logs), logs)), false).others;
    };
    expect(othersIn(DROPS)).toContain("Last in the history: s3 was removed.");
    expect(othersIn([...DROPS, changes(30, "AddVoter", 1, 2, 3)])).not.toContain("removed");
    expect(othersIn([...DROPS, stands(40, 1), enters(41, 1, "leader")])).not.toContain("removed");
  });

  test("is one again once it is added", () => {
    const lines = [...DROPS, changes(30, "AddVoter", 1, 2, 3), fails(31), fails(45)];
    expect(ongoingIn({ "s1.log": lines }).join()).toContain("s3");
  });

  test("doesn't excuse one that stays listed", () => {
    const lines = [...DROPS, fails(22, address(2)), fails(25, address(2))];
    expect(ongoingIn({ "s1.log": lines })).toContain("s2 is unreachable");
  });
});

test.each([3, 23])(
  "late calls don't undo the removal of a member that asks from host %i",
  (host) => {
    const refusal = `rejecting vote request since we have a leader: from=${address(host)}`;
    const logs = {
      "s1.log": [
        listed(0, 1, 2, 3),
        stands(2, 1),
        enters(2.1, 1, "leader"),
        changes(34, "RemoveServer", 1, 2),
        fails(40, `{Voter s3 ${address(3)}}`),
        ...[42.1, 48.1].map((second) => raft(second, refusal)),
      ],
      "s3.log": [
        listed(36, 1, 2, 3),
        enters(36, host, "follower"),
        stands(42, host),
        stands(48, host),
      ],
    };

    expect(ongoingIn(logs)).toEqual(["s3 was removed"]);
  },
);

test.each([
  ["one of three", [1, 2, 3], undefined],
  ["one of an unknown number", [], undefined],
  ["the only one", [2], "cluster-started"],
])("the cause after the start of %s", (_, hosts, cause) => {
  const lines = [listed(0, ...hosts), enters(0, 2, "follower"), stands(2, 2)];
  expect(historyOfLines({ "s2.log": lines }).elections.map((each) => each.cause)).toEqual([cause]);
});

test("a leader whose last line names its successor has not stopped", () => {
  const nats = (time: string, text: string): string => `[1] 2026/03/09 15:${time} [INF] ${text}`;
  const wins = "Self is new JetStream cluster metadata leader";
  const names = (leader: string): string => `JetStream cluster new metadata leader: ${leader}/lab`;
  const { elections } = historyOfLines({
    "n1.log": [nats("00:01.000000", wins), nats("03:00.130100", names("n2"))],
    "n2.log": [nats("00:01.001000", names("n1")), nats("03:00.130400", wins)],
  });
  expect(elections.at(-1)).toMatchObject({ winner: { name: "n2" }, confidence: "unknown" });
});

test.each([
  ["ends", [], true],
  ["goes on", [`${iso(200)} [INFO]  agent: Synced node info`], false],
])("whether a leader that refuses a call has stopped, if its log %s", (_, more, hasStopped) => {
  const { elections } = historyOfLines({
    "s1.log": [stands(2, 1), enters(2.1, 1, "leader"), ...more],
    "s2.log": [stands(60, 2), enters(60.1, 2, "leader"), fails(60.2, address(1))],
  });
  expect(elections.at(-1)?.cause === "stopped").toBe(hasStopped);
});

test("a leader that answers its successor has not fallen silent", () => {
  const answers = raft(60.2, `pipelining replication: peer="{Voter s1 ${address(1)}}"`);
  const { elections } = historyOfLines({
    "s1.log": [stands(2, 1), enters(2.1, 1, "leader")],
    "s2.log": [stands(60, 2), enters(60.1, 2, "leader"), answers],
  });
  expect(elections.at(-1)).toMatchObject({ winner: { name: "s2" }, confidence: "unknown" });
});

test("only logs that are missing are asked for", () => {
  const leads = [
    stands(2, 1),
    enters(2.1, 1, "leader"),
    raft(3, `pipelining replication: peer="{Voter s2 ${address(2)}}"`),
  ];
  expect(textOf({ "s1.log": leads })).toContain("add the log of s2.");
  const both = textOf({ "s1.log": leads, "s2.log": [enters(1, 2, "follower")] });
  expect(both).toContain("Raftglass found no member list.");
  expect(both).not.toMatch(/\badd /i);
});

test("a warning without a readable time gets no next step beside a leader", () => {
  const warning = "WARN [03-09|05:59:59.000] Cache size lowered";
  const text = textOf({ "s1.log": [warning, stands(2, 1), enters(2.1, 1, "leader")] });
  expect(text).toContain("Cache size lowered");
  expect(text).not.toContain("Check next");
});
