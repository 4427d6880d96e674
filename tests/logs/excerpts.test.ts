/** Short, cut and unordered lines: the answer says no more than they show. */
import { expect, test } from "vitest";
import { reportOfLogs, answerOf } from "#diagnosis/core/answer/index.ts";
import { LogReader, historyOf } from "#diagnosis/core/logs/index.ts";
import { pastesOf } from "../support/server/pastes.ts";
import { toldSight } from "../support/core/wins.ts";

const paste = pastesOf("excerpts");

function answerTo(...lines: readonly string[]) {
  const reader = new LogReader(2026);
  const file = reader.open("log.txt");
  file.add(`${lines.join("\n")}\n`);
  file.end();
  const history = historyOf(reader.result);
  const answer = answerOf(reportOfLogs(history, reader.result));
  return { ...answer, read: history, said: JSON.stringify(answer) };
}

const A = "a1000000000000a1";
const B = "b2000000000000b2";
const at = (second: number, line: string): string =>
  `${new Date(Date.UTC(2026, 2, 10, 9, 0, second)).toISOString()} ${line}`;
const failed = (second: number, host: string): string =>
  at(
    second,
    `[ERROR] raft: failed to heartbeat to: peer=${host}:8300 ` +
      `error="dial tcp ${host}:8300: i/o timeout"`,
  );

test("an IPv6 address stays whole", () => {
  const { problems } = answerTo(...paste("ipv6-address-stays-whole"));
  expect(problems[0]?.sentence).toContain("at [fd00::1]:2380, but it uses [fd00::2]:2380.");
  expect(answerTo(failed(0, "[fd00::3]")).problems[0]?.next.command).toContain("fd00::3 8300");
});

test("two lost peers are no majority of an unknown number", () => {
  const { read, status } = answerTo(failed(0, "10.0.0.2"), failed(1, "10.0.0.3"));
  expect(read.events).toEqual([]);
  expect(status.sentence).toContain("This member was probably the leader");
});

test("a heartbeat that fails after a step down shows no leader", () => {
  const follower = at(
    0,
    '[INFO]  raft: entering follower state: follower="Node at a:1 [Follower]"',
  );
  expect(answerTo(follower, failed(5, "10.0.0.2")).status.sentence).not.toContain("the leader");
});

test("excerpts in any order show no clock jump, and no return of a peer", () => {
  const { read, problems } = answerTo(...paste("excerpts-any-order-show-no"));
  expect(read.clockJumps).toEqual([]);
  expect(problems[0]?.until).toBeUndefined();
  expect(problems[1]?.sentence).toMatch(
    /1 timeout at 09:00:00, .* No later contact was recognised/,
  );
});

test("an overdue reply is not called a slow link", () => {
  const { problems } = answerTo(at(0, "[WARN]  raft: failed to contact: server-id=b time=501ms"));
  expect(problems[0]?.sentence).toContain("This member has waited too long for answers from b");
});

test("a client counts once, whatever its ports, and has no log to add", () => {
  const { problems } = answerTo(...paste("client-counts-once-whatever-ports"));
  expect(problems.map(({ members }) => members)).toEqual([["10.0.0.9"]]);
  expect(problems[0]?.next.check).not.toMatch(/Add the log|restart/);
});

test("a leader that is only heard of was not elected at that time", () => {
  const { said } = answerTo(at(0, `INFO: raft.node: ${A} elected leader ${B} at term 9`));
  expect(said).toContain(toldSight(B, 9));
});

test("a reply with a higher term is told", () => {
  const { problems } = answerTo(...paste("reply-higher-term-told"));
  expect(problems[0]?.sentence).toContain(`${B} answered ${A} with a higher term`);
});

test("a peer of another cluster is listed", () => {
  const line = `request sent was ignored (cluster ID mismatch: peer[${B}]=1, local=2)`;
  expect(answerTo(at(0, line)).members.map(({ name }) => name)).toContain(B);
});

test("lines that end among a candidate's requests don't count the voters", () => {
  const round = [
    at(0, `INFO: ${A} became candidate at term 5`),
    at(0, `INFO: ${A} [logterm: 4, index: 9] sent MsgVote request to ${B} at term 5`),
  ];
  expect(answerTo(...round).read.areAllMembersKnown).toBe(false);
  const next = at(2, `INFO: ${A} became candidate at term 6`);
  expect(answerTo(...round, next).read.areAllMembersKnown).toBe(true);
});

test("a year that has lost its first digit is read", () => {
  const { problems } = answerTo(...paste("year-lost-first-digit-read"));
  expect(problems[0]?.from).toBe(Date.UTC(2026, 2, 10, 9));
});

const candidate = `msg="${A} became candidate at term 4"`;

test.each([
  ["Mar 10 09:00:00  dockerd:", A],
  ["docker/example.test/team/etcd:3|0a820c0a6626[7]:", A],
  ["Mar 10 09:00:00 etcd2 etcd[7]:", "etcd2"],
  [`Mar 10 09:00:00 db_b_${"1a".repeat(20)} etcd[7]:`, `db_b_${"1a".repeat(20)}`],
])("neither a program nor a part of a host names a member: %s", (prefix, name) => {
  const { members } = answerTo(`${prefix} time="2026-03-10T09:00:00Z" level=info ${candidate}`);
  expect(members.map((member) => member.name)).toEqual([name]);
});

test("a manager of Docker Swarm is not told to run etcdctl", () => {
  const { problems, said } = answerTo(...paste("manager-docker-swarm-not-told"));
  expect(problems).toMatchObject([{ kind: "no-majority" }]);
  expect(said).not.toContain("etcdctl");
});

test("a level behind a long error is found", () => {
  const line = { error: "x".repeat(500), level: "fatal", msg: "gave up", time: at(1, "").trim() };
  expect(answerTo(JSON.stringify(line)).read.warnings).toMatchObject([{ isFatal: true }]);
});

test("the error of `vault operator raft join` has its cause", () => {
  const reader = new LogReader(2026);
  const file = reader.open("paste");
  file.add("* failed to join raft cluster: x509: certificate signed by unknown authority\n");
  file.end();
  expect(reader.takeUndated()).toBe(true);
  expect(reader.result.signs.map(({ sign }) => sign.kind)).toContain("certificate");
});

test("a lone election points at the leader that was lost", () => {
  const [problem] = answerTo(...paste("lone-election-points-leader-lost")).problems;
  expect(problem?.sentence).toContain(`heartbeats of the leader, ${B}, stopped arriving`);
  expect(problem?.next.check).toMatch(new RegExp(`^See if ${B} still runs`));
});

test.each([
  ["open vault.db: There is not enough space on the disk.", /how much space is left/],
  ["timeout", /a second server uses the same data/],
])("Vault can't start: %s", (error, check) => {
  const { problems } = answerTo(
    at(0, '[INFO]  proxy environment: http_proxy=""'),
    `Error initializing storage of type raft: failed to create fsm: ${error}`,
  );
  expect(problems[0]?.next.check).toMatch(check);
});

test("a lone member that rejects both others can't speak for them", () => {
  const { status, problems } = answerTo(...paste("lone-member-rejects-both-others"));
  expect(problems[0]?.kind).toBe("certificate");
  expect(status.state).toBe("unknown");
});

test("a server that exits has crashed, and no others are known to miss it", () => {
  const { problems } = answerTo(...paste("server-exits-crashed-no-others"));
  expect(problems).toMatchObject([{ kind: "crash" }]);
});

test("a complaint that is not repeated for a minute is neither ongoing nor known to be over", () => {
  const { problems } = answerTo(failed(0, "10.0.0.2"), at(60, "[WARN] memberlist: Refuting"));
  expect(problems).toMatchObject([{ kind: "unreachable" }]);
  expect(problems[0]?.until).toBeDefined();
  expect(problems[0]?.sentence).toContain("and maybe for longer. No later contact was recognised.");
});

const ADDS = at(1, "[INFO]  raft: updating configuration: command=AddVoter server-id=b");
const PEER = 'peer="{Voter b 10.0.0.2:8300}"';
const WON = at(1, "[INFO]  raft: election won: term=3 tally=2");

test.each([
  "[WARN]  raft: failed to contact quorum of nodes, stepping down",
  `[ERROR] raft: peer has newer term, stopping replication: ${PEER}`,
  "[INFO]  raft: removed ourself, transitioning to follower",
  "[WARN]  raft: Election timeout reached, restarting election",
])("a leader without a logged role no longer leads after %s", (line) => {
  for (const lead of [ADDS, at(1, `[INFO]  raft: pipelining replication: ${PEER}`), WON]) {
    expect(answerTo(lead).status.sentence).toContain("leads");
    const { status, read } = answerTo(lead, at(16, line));
    expect(status.sentence).not.toContain("leads");
    expect(read.leaders.filter(({ until }) => until === undefined)).toEqual([]);
  }
});

test("a vote count is a win, and the role that follows is no second one", () => {
  const lost = at(0, "[WARN]  raft: heartbeat timeout reached, starting election: last-leader=a:1");
  const enters = at(1, '[INFO]  raft: entering leader state: leader="Node at b:1 [Leader]"');
  expect(answerTo(lost, WON).read.leaders).toMatchObject([{ term: 3 }]);
  expect(answerTo(lost, WON, enters).read.leaders).toHaveLength(1);
  expect(answerTo(lost, enters, WON).read.leaders).toHaveLength(1);
});

const DISAGREES = "rabbit@a thinks it's clustered with node rabbit@b, but rabbit@b disagrees";
const AT_JOIN = [
  `Mnesia: node ${DISAGREES}`,
  `Could not auto-cluster with node rabbit@a: {error,{inconsistent_cluster,"Node ${DISAGREES}"}}`,
];
const AT_BOOT = [
  `throw:{error,{inconsistent_cluster,"Node ${DISAGREES}"}}`,
  `       "Khepri: node ${DISAGREES}"}}`,
];

test.each([...AT_JOIN, ...AT_BOOT])("the writer decides who is refused in %s", (text) => {
  const problemOf = (...before: readonly string[]) =>
    answerTo(...before, at(1, `[error] <0.300.0> ${text}`)).problems[0]?.sentence;
  const startOf = (node: string) => [
    at(0, "[info] <0.209.0>  Starting RabbitMQ 4.1.4 on Erlang 27.3.4 [jit]"),
    at(0, `[info] <0.209.0>  node           : ${node}`),
  ];

  expect(problemOf(...startOf("rabbit@a"))).toContain(
    "rabbit@a isn't in the member list of rabbit@b",
  );
  expect(problemOf(...startOf("rabbit@b"))).toBe(
    "rabbit@b can't join: rabbit@a still lists it as a member, but rabbit@b doesn't know rabbit@a.",
  );
  // Without the writer's name, the form of the line tells.
  expect(problemOf()).toContain(
    AT_JOIN.includes(text) ? "rabbit@a still lists it" : "isn't in the member list of rabbit@b",
  );
});
