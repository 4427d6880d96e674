/** An answer says what lines back, and nothing of the time between them. The lines are written. */
import { describe, expect, test } from "vitest";
import { answerWithoutQuotes } from "#diagnosis/core/answer/shared-answer.ts";
import { reportOfLogs } from "#diagnosis/core/answer/sources/log-report.ts";
import { historyOf } from "#diagnosis/core/logs/analyse.ts";
import { LogReader } from "#diagnosis/core/logs/read/log-reader.ts";
import {
  type LogLines,
  historyOfLines,
  readLines,
  sampleLogs,
  terminalTextOf,
} from "../support/server/log-samples.ts";
import { pattern, winSource } from "../support/core/wins.ts";

const BEGIN = Date.UTC(2026, 2, 10, 10);
const iso = (second: number): string => new Date(BEGIN + second * 1_000).toISOString();
const textOf = (logs: LogLines): string => terminalTextOf(readLines(logs)).replaceAll(/\s+/g, " ");
const told = (...lines: string[]): string => textOf({ "a.log": lines });
const ongoingIn = (...lines: string[]) =>
  historyOfLines({ "a.log": lines }).diagnosis.problems.filter(({ until }) => until === undefined);

const kafka = (second: number, text: string): string =>
  `[${iso(second).slice(0, 23).replace("T", " ").replace(".", ",")}] INFO ${text}`;
const manager = (second: number, text: string): string =>
  kafka(second, `[RaftManager id=1] ${text}`);
const becomes = (second: number, state: string, from: string): string =>
  manager(second, `Completed transition to ${state} from ${from}`);
const other = (second: number): string => kafka(second, "[GroupCoordinator 1]: Stabilized group a");
const timeout = (second: number): string =>
  manager(second, "Disconnecting from node 3 due to request timeout.");

const STARTS = becomes(0, "Unattached(epoch=4, voters=[1, 2, 3])", "null");
const LEADS = [STARTS, becomes(1, "Leader(localId=1, epoch=5)", "CandidateState(epoch=5)")];
const TIMEOUTS = [31, 35, 40].map(timeout);

describe("a complaint that a system repeats", () => {
  test("is an ongoing problem if it is repeated up to the end", () => {
    expect(ongoingIn(...LEADS, ...TIMEOUTS)).toMatchObject([{ members: ["node 3"] }]);
    expect(told(...LEADS, ...TIMEOUTS)).toContain(
      "The logs have 3 timeouts from 10:00:31 to 10:00:40.",
    );
  });

  test.each([
    [
      "stops long before the end",
      [...TIMEOUTS, other(600)],
      "3 timeouts from 10:00:31 to 10:00:40",
    ],
    ["is logged once, at the end", [timeout(31)], "1 timeout at 10:00:31"],
  ])("is a doubt if it %s", (_, lines, times) => {
    expect(ongoingIn(...LEADS, ...lines)).toEqual([]);
    const text = told(...LEADS, ...lines);
    expect(text).toContain(`No line shows a contact with node 3 after ${times}.`);
    expect(text).not.toMatch(/Healthy|tolerates/);
  });

  test("is over once the peer answers", () => {
    const answers = manager(
      31.5,
      "Insufficient remaining votes to become leader (rejected by [3])",
    );
    expect(told(...LEADS, timeout(31), answers)).toMatch(/^Healthy/);
    expect(told(...LEADS, timeout(31), answers, other(600))).toMatch(/^Healthy/);
  });

  test("is an ongoing problem if a line states its effect", () => {
    const stands = becomes(32, "CandidateState(localId=1, epoch=6)", "Unattached(epoch=5)");
    const problems = ongoingIn(STARTS, timeout(31), stands);
    expect(problems).toContainEqual(expect.objectContaining({ members: ["node 3"] }));
  });

  const replica = (hasAnswered: boolean): string =>
    "High watermark set to LogOffsetMetadata(offset=9) for the first time for epoch 5 based on " +
    "indexOfHw 1 and voters [ReplicaState(nodeId=2, hasAcknowledgedLeader=true), " +
    `ReplicaState(nodeId=3, endOffset=Optional.empty, hasAcknowledgedLeader=${hasAnswered})]`;

  test.each([
    [replica(true), true],
    [replica(false), false],
    ["Insufficient remaining votes to become leader (rejected by [2, 3]). We will backoff", true],
    [
      "Completed transition to Leader(localId=1, epoch=6) from CandidateState(epoch=6, voteStates={1=GRANTED, 3=GRANTED})",
      true,
    ],
    [
      "Completed transition to Leader(localId=1, epoch=6) from CandidateState(epoch=6, voteStates={2=GRANTED, 3=UNRECORDED})",
      false,
    ],
  ])("is followed by a contact in `%s`: %s", (line, isContact) => {
    const text = told(...LEADS, ...TIMEOUTS, manager(42, line), other(600));
    expect(text.includes("No later contact was recognised")).toBe(!isContact);
    expect(text).toContain("3 timeouts from 10:00:31 to 10:00:40");
  });
});

describe("a controller that starts again", () => {
  const controller = (second: number, text: string): string =>
    kafka(second, `[QuorumController id=1] ${text}`);
  const starts = controller(600, "Creating new QuorumController with clusterId q1.");
  const names = (second: number, epoch: number, leader: string): string =>
    controller(second, `In the new epoch ${epoch}, the leader is ${leader}.`);

  test("has stopped leading by then", () => {
    const wins = controller(1, "Becoming the active controller at epoch 12, next write offset 5.");
    const text = told(wins, starts, names(602, 13, "(none)"), names(604, 14, "(none)"));
    expect(text).toContain("to some time between 10:00:01.000 and 10:10:00.000");
    expect(text).toContain("no leader since 10:10:02 or earlier");
  });

  test("may only remember the leader that it names first", () => {
    const leadersOf = (...lines: string[]) =>
      historyOfLines({ "a.log": lines }).leaders.map(({ leader }) => leader.name);
    expect(leadersOf(starts, names(601, 12, "2"), names(603, 13, "(none)"))).toEqual([]);
    expect(leadersOf(starts, names(601, 12, "2"), other(900))).toEqual(["node 2"]);
  });
});

describe("an election without a known cause", () => {
  const follows = becomes(
    1,
    "FollowerState(epoch=5, leader=3, voters=[1, 2, 3])",
    "Unattached(epoch=4)",
  );
  const lines = [
    STARTS,
    follows,
    manager(60, "Become candidate due to fetch timeout"),
    becomes(60.1, "CandidateState(localId=1, epoch=6)", "FollowerState(epoch=5)"),
    becomes(60.2, "Leader(localId=1, epoch=6)", "CandidateState(epoch=6)"),
  ];

  test("quotes the line before it, and gives no reason", () => {
    expect(told(...lines)).toMatch(/node 1 logged this just before: "[^"]*due to fetch timeout"\./);
    expect(told(...lines)).not.toMatch(/Heartbeats|Reason/);
  });

  test("is shared without that quote", () => {
    const logs = { "a.log": lines };
    const answer = answerWithoutQuotes(reportOfLogs(historyOfLines(logs), readLines(logs)));
    expect(JSON.stringify(answer.history)).toContain("node 1 logged this just before.");
    expect(JSON.stringify(answer.history)).not.toContain("fetch timeout");
  });
});

describe("hashicorp/raft", () => {
  const raft = (second: number, text: string): string => `${iso(second)} [WARN] raft: ${text}`;
  const enters = (second: number, state: string): string =>
    raft(second, `Node at 10.0.0.1:8300 [${state}] entering ${state} state`);
  const stands = (second: number): string[] => [
    raft(second, "Heartbeat timeout reached, starting election"),
    enters(second, "Candidate"),
    enters(second + 2, "Candidate"),
  ];

  test("an announced leader ends the cause of the change before it", () => {
    const deposed = [
      raft(7, "Rejecting vote from 10.0.0.2:8300 since we have a leader: 10.0.0.1:8300"),
      raft(7, "peer 10.0.0.2:8300 has newer term, stopping replication"),
      enters(7, "Follower"),
    ];
    const announced = `${iso(9)} [INFO] consul: New leader elected: server-b`;
    expect(told(...deposed, ...stands(20))).toContain("had a newer term");
    expect(told(...deposed, announced, ...stands(20))).not.toContain("had a newer term");
  });

  test("a member without a member list speaks for itself, and keeps its problem", () => {
    const lines = [...stands(0), ...stands(10), ...stands(20)];
    expect(ongoingIn(...lines)).toMatchObject([{ kind: "no-majority", label: "no leader" }]);
    expect(told(...lines)).not.toMatch(/majority|tolerates/);
  });
});

describe("NATS", () => {
  const WINS = "[INF] Self is new JetStream cluster metadata leader";
  const FOLLOWS = "[INF] JetStream cluster new metadata leader: nats-0/main";
  const dated = (time: string, text: string): string => `[1] 2026/03/10 ${time} ${text}`;

  test("a stall began before the line that tells of it", () => {
    const stall = "[WRN] 10.0.0.2:6222 - rid:10 - Readloop processing time: 22.4s";
    const stalls = ["05:30", "05:55", "06:20"].map((time) => dated(`10:${time}.000000`, stall));
    const text = told(dated("10:00:00.000000", WINS), ...stalls);
    expect(text).toMatch(/overloaded since 10:05:07\b/);
  });

  test("a leadership that only its successor's win ends may have ended earlier", () => {
    const text = told(dated("10:00:00.000000", FOLLOWS), dated("10:01:00.000000", WINS));
    expect(text).toContain("nats-0: 10:00:00.000 or earlier to 10:01:00.000 or earlier");
    expect(text).toContain("nats-0 lost the lead at 10:01:00 or earlier.");
  });

  const readUndated = (...lines: string[]) => {
    const reader = new LogReader(2026);
    const file = reader.open("a.log", true);
    file.add(`${lines.join("\n")}\n`);
    file.end();
    reader.takeUndated();
    return reader.result;
  };

  test("times without dates are read, across midnight too", () => {
    const logs = readUndated(
      `23:58:07.118406 ${WINS}`,
      `00:01:40.688254 ${FOLLOWS}`,
      `00:02:51.210388 ${WINS}`,
    );
    const text = terminalTextOf(logs).replaceAll(/\s+/g, " ");
    expect(text).toMatch(
      pattern`23:58:07\.118 ${winSource("a")}.*00:01:40\.688 nats-0 was .*00:02:51\.210 ${winSource("a")}`,
    );
    expect(text).toContain("The times in a.log have no date.");
  });

  test("lines without any time are not taken for those of several servers", () => {
    const { mixedFiles, members } = historyOf(readUndated(WINS, FOLLOWS, WINS));
    expect(mixedFiles).toEqual([]);
    expect(members.map(({ name }) => name)).toContain("nats-0");
  });

  test("a file that may be mixed is told by what was seen, and by the lines left out", () => {
    const text = told(dated("10:00:00.000000", WINS), dated("10:00:00.002000", FOLLOWS));
    expect(text).toContain(
      "one election is logged from two sides, so 2 lines without a writer's name were not read",
    );
  });
});

describe("real Consul servers", () => {
  const text = textOf(sampleLogs("outages/consul-1.7.3"));

  test("a server is back once it has started, though a follower's call to it failed before", () => {
    expect(text).toContain("was shut down at 03:59:44. It was back at 04:00:06.");
  });

  test("the line with which a thawed leader steps down is cited once", () => {
    expect(text).toContain("s3 probably had no contact with a majority. s3.log.gz:119 03:59:44");
  });
});
