/** Pasted lines that leave open who wrote them, whom a name means, or what program it is. */
import { describe, expect, test } from "vitest";
import { safeStep } from "#workbench/core/problems/index.ts";
import { answerTo } from "../support/server/paste-answer.ts";

const A = "a1000000000000a1";
const B = "b2000000000000b2";
const C = "c3000000000000c3";
const time = (second: number): string => `09:00:${String(second).padStart(2, "0")}`;
const etcd = (host: string, line: string, second = 0): string =>
  `Mar 10 ${time(second)} ${host} etcd[70]: ${line}`;
const probe = (host: string, id: string, error = "dial tcp 10.0.0.2:2380: refused"): string =>
  etcd(host, `health check for peer ${id} could not connect: ${error}`);
const hclog = (second: number, line: string): string =>
  `2026-03-10T${time(second)}.000Z [INFO]  ${line}`;
const enters = (second: number, role: string): string =>
  hclog(
    second,
    `raft: entering ${role} state: node="Node at 10.0.0.1:8300 [${role}]" term=${second + 4}`,
  );

describe("a writer that never gives its id", () => {
  const added = etcd("db1", `added member ${A} [http://10.0.0.1:2380] to cluster ef37`);

  test("may be a member that it has added, but not one that it probes", () => {
    const { states, status, notes } = answerTo(added, probe("db1", B));
    expect(states).toEqual({
      [A]: "not known, may be db1",
      [B]: "unreachable",
      db1: "last seen running",
    });

    expect(status.sentence).toBe(
      `${B} is unreachable from db1. Leader not known. Add the log of ${B}.`,
    );
    expect(notes.join()).toContain("One member may be shown under two names.");
  });

  test("is not a member that it starts as a peer", () => {
    const { states } = answerTo(added, etcd("db1", `starting peer ${A}...`));
    expect(states[A]).toBe("not known");
  });

  test("may be a member that only the other writer probes", () => {
    const lines = [probe("db1", B), probe("db1", C), probe("db2", A), probe("db2", C)];
    const { states, problems } = answerTo(...lines);
    expect([states[A], states[B], states[C]]).toEqual([
      "unreachable, may be db1",
      "unreachable, may be db2",
      "unreachable",
    ]);
    const asked = problems.filter(({ next }) => next.check.startsWith("Add the log"));
    expect(asked.flatMap(({ members }) => members)).toEqual([C]);
  });
});

test("Kafka's nodes are told apart in one paste", () => {
  const refusal = (id: number, source: number): string =>
    `[2026-03-10 09:00:00,00${id}] ERROR [RaftManager id=${id}] Unexpected error ` +
    `INCONSISTENT_CLUSTER_ID in VOTE response: InboundResponse(sourceId=${source})`;
  const { kinds, states } = answerTo(refusal(1, 3), refusal(2, 3));
  expect(kinds).toEqual(["other-cluster node 3"]);
  expect(Object.keys(states)).toEqual(["node 1", "node 2", "node 3"]);
});

test("a server at a new address is one member, in both gossip pools and in Raft", () => {
  const conflict = (pool: string, name: string, port: number): string =>
    hclog(
      2,
      `agent.server.memberlist.${pool}: memberlist: Conflicting address for ${name}. ` +
        `Mine: 10.0.0.2:${port} Theirs: 10.0.0.7:${port} Old state: 2`,
    );

  const { kinds, problems } = answerTo(
    hclog(0, 'agent.server: Removing LAN server: server="b (Addr: tcp/10.0.0.2:8300) (DC: eu)"'),
    hclog(1, `raft: failed to heartbeat to: peer="{Voter ${B} 10.0.0.2:8300}" error="i/o timeout"`),
    conflict("lan", "b", 8301),
    conflict("wan", "b.eu", 8302),
  );

  expect(kinds).toEqual(["wrong-address b"]);
  expect(problems[0]?.sentence).toContain("two addresses, 10.0.0.2 and 10.0.0.7");
});

describe("a leader that only the gossip announces", () => {
  const news = hclog(1, "agent.server: New leader elected: payload=c");
  const told = "c was announced as the new leader at 09:00:01.";

  test("is named in the state and in the history", () => {
    const { status, history } = answerTo(enters(0, "candidate"), enters(1, "follower"), news);
    expect(status).toMatchObject({ state: "unknown", leaders: [] });
    expect(status.sentence).toContain(told);
    expect(history.paragraphs[0]?.sentences.join()).toContain(told);
  });

  test.each(["candidate", "follower"])("is old news once the writer becomes a %s", (role) => {
    expect(answerTo(news, enters(2, role)).status.sentence).not.toContain("announced");
  });
});

describe("a candidate that needs one vote", () => {
  const round = (second: number, needed = 1): readonly string[] => [
    enters(second, "candidate"),
    hclog(second, `raft: calculated votes needed: needed=${needed} term=${second + 4}`),
  ];

  test("and tries again is not the voter of its list", () => {
    const { kinds, status } = answerTo(...round(0), ...round(2));
    expect(kinds).toEqual(["wrong-address 10.0.0.1:8300"]);
    expect(status.sentence).toMatch(/Its member list has only one voter\.$/);
  });

  test.each([
    ["the lines end before the count", round(0)],
    ["it wins", [...round(0), enters(0, "leader")]],
    ["it needs more", [...round(0, 12), ...round(2, 12)]],
  ])("is not accused if %s", (_, lines) => {
    expect(answerTo(...lines).kinds.join()).not.toContain("wrong-address");
  });
});

test.each([
  ["2", undefined],
  [A, "ETCDCTL_ENDPOINTS=URLS etcdctl endpoint status -w table"],
])("only a member with an id like etcd's is asked with etcdctl: %s", (id, command) => {
  const line = `raft2026/03/10 09:00:00 ${id} state.commit 90 is out of range [100, 812]`;
  const { kinds, problems } = answerTo(line);
  expect(kinds).toEqual(["corrupt this member"]);
  expect(problems[0]?.next.command).toBe(command);
});

test("etcd 2.0 has restarted once it listens again", () => {
  const listens = "listening for peers on http://10.0.0.1:2380";
  const failed = [etcd("db1", `etcd: ${listens}`), etcd("db1", `etcd: stopping ${listens}`, 5)];
  expect(answerTo(...failed).states).toEqual({ db1: "failed to start" });
  expect(answerTo(...failed, etcd("db1", `etcd: ${listens}`, 15)).states).toEqual({
    db1: "restarted after a crash",
  });
});

test.each([
  [probe("db1", B, "dial tcp 10.0.0.2:2380: connect: no route to host"), "firewall"],
  [probe("db1", B, "x509: certificate is not authorized to sign other certificates"), "CA:TRUE"],
  [
    hclog(
      0,
      "core: failed to retry join raft cluster: " +
        'err="failed to send answer to raft leader node: i/o timeout"',
    ),
    "MTU",
  ],
])("the next step follows from the error: %s", (line, words) => {
  const [next] = answerTo(line).problems.map((problem) => problem.next);
  expect(next?.check).toContain(words);
  expect(next && safeStep(next)).toEqual(next);
});
