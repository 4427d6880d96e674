/** Logs that end just as something begins: a loss of the leader, a handover, a call, a leave. */
import { describe, expect, test } from "vitest";
import { answerOf, reportOfLogs } from "#diagnosis/core/answer/index.ts";
import { wholeHistoryOf } from "#diagnosis/core/logs/index.ts";
import { withAddresses } from "#server/diagnosis/answer/short-names.ts";
import { readLines, terminalTextOf } from "../support/server/log-samples.ts";

const A = "a1000000000000a1";
const B = "b2000000000000b2";
const at = (second: number, line: string): string =>
  `${new Date(Date.UTC(2026, 1, 9, 9, 0, second)).toISOString()} ${line}`;
const textOf = (...lines: string[]): string =>
  terminalTextOf(readLines({ "m.log": lines })).replaceAll(/\s+/g, " ");

function answerTo(...lines: string[]) {
  const logs = readLines({ "m.log": lines });
  const history = wholeHistoryOf(logs);
  return withAddresses(answerOf(reportOfLogs(history, logs)), history.members);
}

const enters = (second: number, role: string, rest = ""): string =>
  at(
    second,
    `[INFO]  agent.server.raft: entering ${role} state: node="Node at 10.0.0.1:8300 [${role}]" ${rest}`,
  );

test.each([
  ["a timeout", at(9, "[WARN] raft: Heartbeat timeout reached, starting election")],
  ["a candidacy", enters(9, "candidate", "term=4")],
])("a loss has the time of its first complaint, although %s follows", (_, last) => {
  const complaint = (second: number) =>
    at(second, "[ERR] http: Request GET /v1/kv/a, error: No cluster leader");
  const text = textOf(
    at(4, "[INFO] consul: cluster leadership lost"),
    complaint(4),
    complaint(9),
    last,
  );
  expect([...new Set(text.match(/no leader since [\d:]+/g))]).toEqual(["no leader since 09:00:04"]);
});

test("a loss doesn't take the time of an earlier one", () => {
  const stands = (second: number, term: number) =>
    at(second, `INFO: ${A} became candidate at term ${term}`);
  const text = textOf(stands(0, 4), stands(40, 9));
  expect([...new Set(text.match(/no leader since [\d:]+/g))]).toEqual(["no leader since 09:00:40"]);
});

describe("a handover that no known leader follows", () => {
  const HANDED = [
    at(
      0,
      `INFO: ${B} [term 7] received MsgTimeoutNow from ${A} and starts an election to get leadership.`,
    ),
    at(0, `INFO: ${B} became candidate at term 8`),
  ];
  const BEGINS = at(0, `INFO: ${A} [term 7] starts to transfer leadership to ${B}`);
  const redpanda = (rest: string): string => `INFO  2026-02-09 09:00:00,100 [shard 0] ${rest}`;
  const stepsDown = (partition: number): string =>
    redpanda(
      `raft - [group_id:1${partition}, {kafka/orders/${partition}}] consensus.cc:187 - [leadership_transfer] Stepping down as leader in term 4, dirty offset 1`,
    );
  const DRAINED = redpanda(
    "cluster - drain_manager.cc:256 - Node draining has completed on shard 0",
  );
  const tikv = (message: string, region: number): string =>
    `[2026/02/09 09:00:00.000 +00:00] [INFO] [raft.rs:1] ["${message}"] [raft_id=${region}1] [region_id=${region}]`;
  const ovsdb = (message: string): string => `2026-02-09T09:00:00.000Z|00001|raft|INFO|${message}`;

  test.each([
    ["etcd's successor", HANDED, `${A} handed the lead to m at 09:00:00.`],
    [
      "etcd's leader",
      [BEGINS, at(0, `INFO: ${A} became follower at term 8`)],
      `m handed the lead to ${B} at`,
    ],
    ["a leader that has only begun", [BEGINS], `m began to hand the lead to ${B} at`],
    [
      "Consul",
      [
        enters(-60, "leader"),
        at(
          0,
          "[DEBUG] agent.server.raft: starting leadership transfer: id=s2 address=10.0.0.2:8300",
        ),
        enters(0, "follower", "leader="),
      ],
      "m handed the lead to s2 at",
    ],
    [
      "OVSDB",
      [
        ovsdb("received leadership transfer from 1a2b in term 7"),
        ovsdb("term 8: starting election"),
      ],
      "1a2b handed the lead to m at",
    ],
    ["one partition", [stepsDown(0)], "m handed over the lead at"],
    ["partitions", [stepsDown(0), stepsDown(1)], "m handed over the lead of both partitions at"],
    [
      "a drained node",
      [0, 1, 2].map(stepsDown).concat(DRAINED),
      "m was drained, and handed over the lead of all 3 partitions at",
    ],
    [
      "regions",
      [2, 3].flatMap((region) => [
        tikv("[term 7] starts to transfer leadership to 9", region),
        tikv("became follower at term 8", region),
      ]),
      "m handed over the lead of both regions at",
    ],
  ])("is in the status, and is no fault: %s", (_, lines, sentence) => {
    const { status, problems, unexplained } = answerTo(...lines);
    expect(status.sentence).toContain(sentence);
    expect(problems).toEqual([]);
    expect(unexplained?.sentence).toBeUndefined();
    expect(unexplained?.check).toContain("A handover is routine");
  });

  test("is a fault if the elections go on", () => {
    const retries = [5, 10, 15].map((second) =>
      at(second, `INFO: ${B} became candidate at term ${8 + second / 5}`),
    );
    const { status, problems } = answerTo(...HANDED, ...retries);
    expect(status.sentence).toContain("handed the lead to m at 09:00:00.");
    expect(problems.map(({ kind }) => kind)).toEqual(["no-majority"]);
  });

  test.each([
    [
      "a win",
      [
        ...HANDED,
        at(0, `INFO: ${B} became leader at term 8`),
        at(60, `INFO: ${B} became follower at term 9`),
      ],
    ],
    ["a long pause", [...HANDED, at(600, `INFO: ${B} became candidate at term 12`)]],
    ["an attempt that was given up", [BEGINS, at(60, `INFO: ${A} became follower at term 8`)]],
  ])("explains nothing after %s", (_, lines) => {
    expect(answerTo(...lines).status.sentence).not.toContain("hand");
  });
});

describe("a warning that precedes a call", () => {
  const ID = "22222222-2222-2222-2222-222222222222";
  const warns = (second: number): string =>
    at(
      second,
      `[WARN]  agent.server.raft: unable to get address for server, using fallback address: id=${ID} fallback=10.0.0.2:8300 error="Could not find address"`,
    );
  const fails = (second: number): string =>
    at(
      second,
      '[ERROR] agent.server.raft: failed to heartbeat to: peer=10.0.0.2:8300 error="dial tcp 10.0.0.2:8300: connect: no route to host"',
    );
  const LATER = at(9_000, "[INFO]  agent: Synced node info");

  test("is not counted", () => {
    expect(textOf(warns(1), fails(4), warns(9), LATER)).toContain(": 1 failed call at 09:00:04,");
    expect(textOf(warns(1), warns(9), LATER)).not.toContain("failed call");
  });

  test("dates a failure only if its own call fails", () => {
    const text = textOf(warns(0), warns(30), warns(60), fails(61), warns(70), fails(71));
    expect(text).toContain("since 09:01:00 or earlier");
    expect(text).toContain("2 failed calls from 09:01:01 to 09:01:11");
  });

  test("gives the peer one name, and its id in a note", () => {
    const { status, problems, members, notes } = answerTo(warns(1), fails(4));
    expect([status.sentence, problems[0]?.sentence].join()).not.toContain(ID);
    expect(members.map(({ name }) => name)).toContain("10.0.0.2:8300");
    expect(notes).toContain(`10.0.0.2:8300 has the id ${ID}.`);
  });
});

describe("a server that leaves", () => {
  const LEAVES = at(10, "[INFO]  agent.server: server starting leave");
  const SIGNALLED = [
    at(10, "[INFO]  agent: Caught: signal=interrupt"),
    at(10, "[INFO]  agent: Gracefully shutting down agent..."),
  ];

  test.each([
    ["a follower", [enters(0, "follower"), LEAVES]],
    ["after a signal", [enters(0, "follower"), ...SIGNALLED, LEAVES]],
    [
      "a leader",
      [enters(0, "leader"), LEAVES, enters(11, "follower"), enters(13, "candidate", "term=4")],
    ],
    [
      "NATS",
      [
        "Self is new JetStream cluster metadata leader",
        "Entering lame duck mode, stop accepting new clients",
      ].map((line, place) => `[1] 2026/02/09 09:00:${place}0.000000 [INF] ${line}`),
    ],
  ])("was not yet shut down: %s", (_, lines) => {
    const text = textOf(...lines);
    expect(text).toContain("began to leave at 09:00:1");
    expect(text).not.toContain("shut down");
  });

  test.each([
    ["says so", at(12, "[INFO]  agent.server: shutting down server")],
    [
      "starts again",
      at(60, "[INFO]  agent.server.raft: initial configuration: index=1 servers=[]"),
    ],
  ])("was shut down once it %s", (_, line) => {
    expect(textOf(enters(0, "follower"), LEAVES, line)).toContain("was shut down");
  });
});
