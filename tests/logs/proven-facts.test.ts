/** A later or vaguer line never erases what another has proven. Each kind has two systems. */
import { describe, expect, test } from "vitest";
import { answerOf, reportOfLogs } from "#diagnosis/core/answer/index.ts";
import { wholeHistoryOf } from "#diagnosis/core/logs/index.ts";
import { etcdLines, historyOfStory } from "../support/core/etcd-story.ts";
import { type LogLines, historyOfLines, readLines } from "../support/server/log-samples.ts";
import { answerTo } from "../support/server/paste-answer.ts";

const { start, win, follow, lose, miss, say } = etcdLines;
const id = (name: string): string => `${name}1`.repeat(8);
const iso = (second: number): string =>
  new Date(Date.UTC(2026, 1, 10, 9) + 1_000 * second).toISOString();
const raft = (second: number, line: string): string => `${iso(second)} [INFO]  raft: ${line}`;
const address = (host: number): string => `192.0.2.${host}:8300`;
const voters = (...hosts: number[]): string =>
  `servers="[${hosts.map((n) => `{Suffrage:Voter ID:c${n} Address:${address(n)}}`).join(" ")}]"`;
const enters = (second: number, host: number, role: string, rest = ""): string =>
  raft(second, `entering ${role} state: node="Node at ${address(host)} [${role}]"${rest}`);
const stands = (second: number, host: number, term: number): string =>
  enters(second, host, "candidate", ` term=${term}`);
const refuses = (second: number, host: number, leader: number): string =>
  raft(
    second,
    "rejecting vote request since we have a leader: " +
      `from=${address(host)} leader=${address(leader)}`,
  );
const listed = (second: number): string =>
  raft(second, `initial configuration: index=1 ${voters(1, 2, 3)}`);
const etcdStands = (second: number, name: string, term: number) =>
  say(second, name, `I | raft: ${id(name)} became candidate at term ${term}`);
const etcdIgnores = (second: number, name: string, candidate: string) =>
  say(
    second,
    name,
    `I | raft: ${id(name)} [logterm: 2, index: 9, vote: 0] ignored MsgVote from ${id(candidate)} ` +
      "[logterm: 2, index: 9] at term 2: lease is not expired (remaining ticks: 10)",
  );
const ETCD_LED = [start(0, "abc"), win(2, "abc", "a", 2)];

function answerIn(logs: LogLines) {
  const read = readLines(logs);
  return answerOf(reportOfLogs(wholeHistoryOf(read), read));
}

describe("a later exit keeps the cause of a failed start", () => {
  const exit = (time: string, unit: string): string =>
    `Feb 10 ${time} srv-a systemd[1]: ${unit}.service: ` +
    "Main process exited, code=exited, status=1/FAILURE";
  const NOMAD =
    "Feb 10 10:15:01 srv-a nomad[4410]: ==> Error starting agent: server setup failed: " +
    "Failed to start RPC layer: listen tcp 0.0.0.0:4647: bind: address already in use";
  const ETCD =
    "Feb 10 10:15:01 srv-a etcd[812]: 2026-02-10 10:15:01.100000 C | etcdmain: " +
    "cannot access data directory: permission denied";

  test.each([
    ["nomad", NOMAD, "address already in use"],
    ["etcd", ETCD, "permission denied"],
  ])("of %s, in either order", (unit, line, cause) => {
    const run = [line, exit("10:15:01", unit)];
    const later = exit("10:19:22", unit);
    expect(answerTo(...run, later).problems[0]?.sentence).toContain(cause);
    expect(answerTo(later, ...run).problems[0]?.sentence).toContain(cause);
  });

  test("but not if the process has run in between", () => {
    const runs = `Feb 10 10:17:00 srv-a nomad[4000]: ${stands(4_620, 1, 3)}`;
    const { problems } = answerTo(NOMAD, runs, exit("10:19:22", "nomad"));
    expect(JSON.stringify(problems)).not.toContain("already in use");
  });
});

describe("a leader whose majority has shut down", () => {
  const rabbit = (name: string, stopsAt: string): readonly string[] => {
    const line = (time: string, text: string): string =>
      `2026-02-10 ${time}.100000+00:00 [info] <0.208.0> ${text}`;
    const leader = (group: string, name: string): string =>
      line("09:00:06", `${group}: detected a new leader {${name},rabbit@mq1} in term 2`);

    return [
      line("09:00:05", " Starting RabbitMQ 4.2.1 on Erlang 27.3.4 [jit]"),
      line("09:00:05", ` node           : rabbit@${name}`),
      leader("RabbitMQ metadata store", "rabbitmq_metadata"),
      leader("queue 'orders' in vhost '/'", "'%2F_orders'"),
      line(stopsAt, "SIGTERM received - shutting down"),
    ];
  };

  const CLOSING = "N | pkg/osutil: received terminated signal, shutting down...";

  test("leads no queue of RabbitMQ", () => {
    const logs = { "2.log": rabbit("mq2", "09:40:00"), "3.log": rabbit("mq3", "09:40:30") };
    const answer = answerIn(logs);
    expect(answer.problems.map(({ kind }) => kind)).toContain("no-majority");
    expect(answer.status.headline).toBe("One queue has probably lost its majority");
    expect(answer.status.sentence).toBe(
      "The one queue that Raftglass found has probably lost its majority, and so has the " +
        "metadata group. Nothing can be written without a majority.",
    );
  });

  test("says nothing of the majority of a queue that only one of them holds", () => {
    const other = (line: string): string => line.replaceAll("orders", "mail");
    const third = rabbit("mq3", "09:40:30");
    const logs = {
      "2.log": rabbit("mq2", "09:40:00"),
      "3.log": third.toSpliced(4, 0, other(third[3]!)),
    };
    expect(answerIn(logs).status.sentence).toMatch(
      /^1 of 2 queues has probably lost its majority.* 1 more has no known leader\.$/,
    );
  });

  test("leads no region of TiKV", () => {
    const tikv = (store: number, stopsAt: string): readonly string[] => {
      const line = (time: string, text: string): string =>
        `[2026/02/10 ${time}.100 +00:00] [INFO] [raft.rs:1] ${text}`;
      const role = store === 1 ? "leader" : "follower";

      const roles = [10, 20].map((region) =>
        line(
          "09:00:06",
          `["became ${role} at term 6"] [term=6] [raft_id=${region + store}] [region_id=${region}]`,
        ),
      );

      const stop = line(stopsAt, '["receive signal SIGTERM, stopping server..."]');
      return [...roles, store === 1 ? line(stopsAt, '["compaction finished"]') : stop];
    };

    const logs = {
      "kv1.log": tikv(1, "09:41:00"),
      "kv2.log": tikv(2, "09:40:00"),
      "kv3.log": tikv(3, "09:40:30"),
    };

    expect(answerIn(logs).status.sentence).toMatch(/^Both regions have probably lost their maj/);
  });

  test("doesn't lead etcd", () => {
    const story = [...ETCD_LED, say(600, "b", CLOSING), say(630, "c", CLOSING)];
    const { leaders, diagnosis } = historyOfStory("bc", story);
    expect(leaders.at(-1)?.until).toBeDefined();
    expect(diagnosis.problems.map(({ kind }) => kind)).toContain("no-majority");
  });

  test("is not one that has lost a single follower", () => {
    const { leaders } = historyOfStory("bc", [...ETCD_LED, say(600, "c"), say(600, "b", CLOSING)]);
    expect(leaders.at(-1)?.until).toBeUndefined();
  });

  test("lacks nothing if it was shut down with them", () => {
    const { diagnosis } = historyOfStory("abc", [...ETCD_LED, say(600, "abc", CLOSING)]);
    expect(diagnosis.problems.map(({ kind }) => kind)).not.toContain("no-majority");
  });
});

describe("a member whose requests for votes arrive", () => {
  const TIMES = [42, 48, 55];
  const asking = (...changes: string[]): LogLines => ({
    "c1.log": [
      listed(36),
      enters(36, 1, "follower"),
      ...TIMES.map((second, index) => stands(second, 1, 5 + index)),
    ],
    "c2.log": [
      stands(22, 2, 4),
      enters(22.1, 2, "leader"),
      ...changes,
      ...TIMES.map((second) => refuses(second + 0.01, 1, 2)),
    ],
  });

  const change = (second: number, command: string, ...hosts: number[]): string =>
    raft(second, `updating configuration: command=${command} server-id=c1 ${voters(...hosts)}`);
  const REMOVAL = change(30, "RemoveServer", 2, 3);
  const briefsIn = (logs: LogLines) =>
    historyOfLines(logs).diagnosis.problems.map(({ brief }) => brief);

  test("was removed, though Consul has restarted since", () => {
    expect(briefsIn(asking(REMOVAL))).toEqual(["c1 was removed"]);
  });

  test("isn't unable to reach the leader, once it has been added again", () => {
    const briefs = briefsIn(asking(REMOVAL, change(33, "AddVoter", 1, 2, 3)));
    expect(briefs).toEqual(["c1 has probably lost the leader"]);
  });

  test("was removed from etcd", () => {
    const { diagnosis } = historyOfStory("abc", [
      ...ETCD_LED,
      say(30, "ab", `I | etcdserver/membership: removed member ${id("c")} from cluster c1`),
      start(36, "c"),
      ...TIMES.flatMap((at, index) => [etcdStands(at, "c", 3 + index), etcdIgnores(at, "a", "c")]),
    ]);
    expect(diagnosis.problems.map(({ brief }) => brief)).toEqual(["c was removed"]);
  });

  const cutsIn = (heardAt: readonly number[]) =>
    historyOfStory("abc", [
      ...ETCD_LED,
      lose(60, "c", "a", 2),
      ...[60, 64, 68, 72, 76].map((at, index) => etcdStands(at, "c", 3 + index)),
      ...heardAt.map((at) => etcdIgnores(at, "b", "c")),
      follow(80, "c", "a", 2),
      say(85, "abc"),
    ]).events.filter(({ type }) => type === "lost-contact");

  test("at another follower of etcd has contact with a majority", () => {
    expect(cutsIn([60, 64, 68, 72, 76])).toEqual([]);
  });

  test("only at the end had no contact with a majority", () => {
    expect(cutsIn([76])).toHaveLength(1);
  });

  test.each([
    [[64, 68, 72], 0],
    [[], 1],
  ])("at another follower of Consul, at %j, was cut off %i times", (heardAt, cuts) => {
    const lost = `heartbeat timeout reached, starting election: last-leader-addr=${address(2)}`;
    const { events } = historyOfLines({
      "c1.log": [
        listed(0),
        enters(0, 1, "follower"),
        raft(60, lost),
        ...[60, 64, 68, 72].map((second, index) => stands(second, 1, 5 + index)),
        enters(76, 1, "follower"),
      ],
      "c2.log": [listed(0), stands(2, 2, 4), enters(2.1, 2, "leader"), raft(90, "compacting logs")],
      "c3.log": [listed(0), enters(0, 3, "follower"), ...heardAt.map((at) => refuses(at, 1, 2))],
    });

    expect(events.filter(({ type }) => type === "lost-contact")).toHaveLength(cuts);
  });
});

test("a member that exits just before its removal is logged is not out of reach", () => {
  const without = `switched to configuration voters=(${["a", "b"].map((name) => BigInt(`0x${id(name)}`)).join(" ")})`;
  const all = without.replace(")", ` ${BigInt(`0x${id("c")}`)})`);

  const { diagnosis } = historyOfStory("a", [
    ...ETCD_LED,
    say(0, "a", `I | raft: ${id("a")} ${all}`),
    say(60, "a", `I | raft: ${id("a")} ${without}`),
    say(60.1, "a", `E | rafthttp: failed to read ${id("c")} on stream Message (unexpected EOF)`),
    say(60.3, "a", `I | etcdserver/membership: removed member ${id("c")} from cluster c1`),
    say(100, "a"),
  ]);

  expect(diagnosis.problems).toEqual([]);
});

describe("peers that are lost together are one problem, also without a leader", () => {
  test("in Kafka", () => {
    const lines = [1, 2, 3].flatMap((second) =>
      [6, 7].map(
        (node) =>
          `[2026-03-09 10:00:0${second},${node}00] WARN [RaftManager id=5] Connection to node ` +
          `${node} (ctl-${node}/192.0.2.${node}:9093) could not be established. ` +
          "Node may not be available. (org.apache.kafka.clients.NetworkClient)",
      ),
    );

    const { problems } = answerTo(...lines);
    expect(problems).toHaveLength(1);
    expect(problems[0]?.sentence).toMatch(/^node 6 and node 7 have been unreachable from node 5/);
  });

  test("in etcd", () => {
    const story = [start(0, "c"), ...[20, 30, 40].map((at) => miss(at, "c", "ab"))];
    const { problems } = historyOfStory("c", story).diagnosis;
    const lost = problems.filter(({ kind }) => kind === "unreachable");
    expect(lost.map(({ members }) => members)).toEqual([[id("a"), id("b")]]);
  });
});

describe("a member of another cluster", () => {
  const mismatch = (writer: string, peer: string) =>
    say(
      1,
      writer,
      `E | rafthttp: request sent was ignored (cluster ID mismatch: peer[${id(peer)}]=1, local=2)`,
    );

  const story = [
    start(0, "abc"),
    mismatch("ab", "c"),
    mismatch("c", "a"),
    mismatch("c", "b"),
    win(2, "ab", "a", 2),
    ...[5, 8, 11].map((at, index) => etcdStands(at, "c", 3 + index)),
  ];

  test("casts no doubt on a leader that it never had", () => {
    expect(historyOfStory("abc", story).leaders.at(-1)?.until).toBeUndefined();
  });

  test("doesn't silence the doubt of a follower that has met it", () => {
    const { leaders } = historyOfStory("abc", [...story, etcdStands(9, "b", 3)]);
    expect(leaders.at(-1)?.until).toBeDefined();
  });

  test("is told with both ids", () => {
    const line = JSON.stringify({
      level: "warn",
      ts: iso(0),
      caller: "rafthttp/stream.go:682",
      msg: "request sent was ignored by remote peer due to cluster ID mismatch",
      "remote-peer-id": id("b"),
      "remote-peer-cluster-id": "c3d3",
      "local-member-id": id("a"),
      "local-member-cluster-id": "fb9a",
    });

    expect(answerTo(line).problems[0]?.sentence).toContain("The cluster IDs are c3d3 and fb9a.");
  });
});

test.each([
  [
    "etcd",
    JSON.stringify({
      level: "error",
      ts: iso(0),
      caller: "etcdserver/server.go:900",
      msg: "Validation on configuration change failed",
      error: "membership: too many learner members in cluster",
    }),
  ],
  [
    "Consul",
    `${iso(0)} [ERROR] agent.server: failed to reconcile member: error="1 error occurred:\n` +
      "\t* Preventing server addition that would require removal of too many servers",
  ],
])("a member of %s that refuses to add a server has not failed to join", (_, lines) => {
  expect(answerTo(...lines.split("\n")).kinds).toEqual(["not-joined"]);
});
