/** Pastes of a few lines: whose they are, of which program, and what they don't show. */
import { expect, test } from "vitest";
import { reportOfLogs } from "#diagnosis/core/answer/index.ts";
import { LogReader, historyOf, noRaftText } from "#diagnosis/core/logs/index.ts";
import { answerTo } from "../support/server/paste-answer.ts";
import { pastesOf } from "../support/server/pastes.ts";
import { pattern, winSource } from "../support/core/wins.ts";

const paste = pastesOf("short-pastes");
const A = "a1000000000000a1";
const B = "b2000000000000b2";
const at = (second: number, line: string): string =>
  `${new Date(Date.UTC(2026, 2, 10, 9, 0, second)).toISOString()} ${line}`;

test("a line that says that there is no leader names its writer", () => {
  const { states } = answerTo(at(0, `[INFO] raft: ${A} no leader at term 3; dropping proposal`));
  expect(Object.keys(states)).toEqual([A]);
});

test.each([
  [
    "a read",
    'etcdserver: [read-only range request "key:\\"/a\\" " took too long (5.1s) to execute]',
  ],
  ["a write", 'etcdserver: request "header:<ID:7 > put:<> " took too long (5.1s) to execute'],
])("%s that is late without a leader shows no slow disk", (_, late) => {
  const { kinds } = answerTo(
    at(0, `I | raft: ${A} became pre-candidate at term 3`),
    at(1, `W | rafthttp: health check for peer ${B} could not connect: i/o timeout`),
    at(2, `W | ${late}`),
  );
  expect(kinds).toEqual([`unreachable ${B}`, "no-majority"]);
});

test("a panic of bbolt alone does not say that the program is etcd", () => {
  const panic = "panic: freepages: failed to get all reachable pages (page 7: multiple references)";
  const commandFor = (...lines: string[]) => answerTo(...lines).problems[0]?.next.command;
  expect(answerTo(panic).kinds).toEqual(["corrupt this member"]);
  expect(commandFor(panic)).toBeUndefined();
  expect(commandFor(at(0, "I | etcdmain: etcd Version: 3.4.3"), panic)).toMatch(/ etcdctl /);
});

test.each([
  ["10.0.0.1:4647", true],
  ["127.0.0.1:5647", false],
])("a server at %s finds a voter at a loopback address", (own, isOdd) => {
  const { problems } = answerTo(
    at(0, `[INFO] raft: Node at ${own} [Candidate] entering Candidate state`),
    at(
      0,
      "[ERR] raft: Failed to make RequestVote RPC to 127.0.0.1:4647: " +
        "dial tcp 127.0.0.1:4647: connection refused",
    ),
  );
  expect(problems[0]?.next.check.includes("loopback address")).toBe(isOdd);
});

test("Weaviate's failed joins are read", () => {
  const error = "could not join a cluster from [10.0.0.2:8300]";
  const line = (second: number): string =>
    JSON.stringify({
      action: "bootstrap",
      error,
      level: "warning",
      msg: "failed to join cluster",
      time: at(second, "").trim(),
    });

  const { kinds, problems } = answerTo(line(0), line(1));
  expect(kinds).toEqual(["not-joined this member"]);

  // It has Consul's port.
  expect(problems[0]?.next.command).toBeUndefined();
});

test("one peer of two that is out of reach does not explain failing elections", () => {
  const C = "c3000000000000c3";
  const lines = [
    at(0, `W | rafthttp: health check for peer ${B} could not connect: dial tcp b:2380: timeout`),
    at(1, `I | raft: ${A} [logterm: 2, index: 9, vote: 0] ignored MsgPreVote from ${C} at term 2`),
    at(2, `I | raft: ${A} became pre-candidate at term 2`),
  ];

  const why = (...all: string[]) => answerTo(...all).problems.at(-1)?.sentence;
  expect(why(...lines)).toContain(`${A} has had no leader`);
  const both = lines[0]!.replace(B, C).replace("b:", "c:");
  const stepOf = (...all: string[]) => answerTo(...all).problems.at(-1)?.next.check;
  expect(stepOf(...lines)).not.toContain("bring them back");
  expect(stepOf(lines[0]!, both, lines[2]!)).toContain("bring them back");
});

test.each([0, 30])("a peer that answers %i s after a timeout is no longer unreachable", (later) => {
  const peer = "10.0.0.2:4647";
  const { problems } = answerTo(
    at(0, `[ERR] raft: Failed to heartbeat to ${peer}: i/o timeout`),
    at(later, `[ERR] raft: peer ${peer} has newer term, stopping replication`),
  );
  expect(problems.filter(({ until }) => until === undefined).map(({ brief }) => brief)).toEqual([
    `${peer} has a higher term`,
  ]);
});

test("a panic in the journal is put on the clock of the program's own times", () => {
  const { status, clock, problems } = answerTo(...paste("panic-journal-put-clock-programs"));
  expect(clock.dated(status.at!)).toBe("07:27:05 on 2019-09-25 (time zone unknown)");
  expect(clock.time(problems[0]!.from)).toBe("07:27:05");
});

test("a server whose JetStream is disabled leads no more", () => {
  const { states, kinds, problems } = answerTo(...paste("server-whose-jetstream-disabled-leads"));
  expect(Object.values(states).join()).not.toContain("leader");
  expect(kinds).toEqual(["crash this member"]);
  expect(problems[0]?.next.check).not.toContain("crash");
});

test.each([
  ["quota", 'level=warning msg="Errors present on etcd cluster: memberID:7 alarm:NOSPACE "'],
  ["corrupt", "failed to open store: failed to get log at index 7: log not found"],
])("%s is read from the program around Raft", (kind, line) => {
  const time = line.startsWith("level")
    ? 'time="2026-03-10T09:00:00Z"'
    : "[rqlited] 2026/03/10 09:00:00";
  expect(answerTo(`${time} ${line}`).problems.map((each) => each.kind)).toEqual([kind]);
});

test("the half of the day in a log viewer's time is no host", () => {
  const line = `2022-01-10 04:40:50.489007 I | raft: ${A} became follower at term 3`;
  expect(Object.keys(answerTo(`Mon, Jan 10 2022 11:40:50 pm | ${line}`).states)).toEqual([A]);
  expect(Object.keys(answerTo(`Jan 10 04:40:50 pm etcd[7]: ${line}`).states)).toEqual(["pm"]);
});

test("a candidacy counts although the lines begin among its requests", () => {
  const { problems } = answerTo(...paste("candidacy-counts-although-lines-begin"));
  expect(problems[0]?.sentence).toContain("asked for votes at least 3 times");
});

test("a store of TiKV is not named after its id in one region", () => {
  const line = (region: number, id: number) =>
    `2019/05/13 01:11:41.145 INFO <unknown>:722: ` +
    `[region ${region}] ${id} became follower at term 7`;
  expect(Object.keys(answerTo(line(1, 407), line(2, 1467)).states).join()).not.toContain("peer:");
});

test("a server's id and its fallback address are one member", () => {
  const { kinds } = answerTo(...paste("servers-id-fallback-address-one"));
  expect(kinds).toEqual(["unreachable b"]);
});

test("terms that are left out between two candidacies may have had a leader", () => {
  const stands = (second: number, term: number) =>
    at(second, `${A} became candidate at term ${term}`);
  expect(answerTo(stands(0, 4), stands(40, 5)).status.sentence).toContain(
    "since 09:00:00 or earlier",
  );
  expect(answerTo(stands(0, 4), stands(40, 9)).status.sentence).toContain(
    "since 09:00:40 or earlier",
  );
});

test("a winner that is only heard of may have won the term that another member lost", () => {
  const { history } = answerTo(...paste("winner-only-heard-may-won"));
  const told = history.paragraphs.flatMap(({ sentences }) => sentences).join(" ");
  expect(told).toMatch(
    pattern`No winner was logged in term 49\. Candidates: a:8201\. .* ${winSource("b:8201", { shownBy: "sight" })}`,
  );
});

test.each([at(0, ""), ""])("an unused file is named where a member has no log: %j", (time) => {
  const reader = new LogReader(2026);
  const lines = {
    "a.log": `[ERR] raft: Failed to make RequestVote RPC to {Voter b 10.0.0.2:4647}: EOF`,
    "b.log": "[ERR] worker: failed to dequeue evaluation: rpc error: EOF",
  };
  for (const [name, line] of Object.entries(lines)) {
    const file = reader.open(name);
    file.add(`${name === "a.log" ? at(0, "") : time}${line}\n`);
    file.end();
  }

  expect(reportOfLogs(historyOf(reader.result), reader.result).notes).toContain(
    "No line of b.log was used. A member without a log may have written it.",
  );
});

test("the next line's year is no part of a term", () => {
  const line = `I | raft: raft.node: ${A} elected leader ${B} at term 112018-12-08`;
  expect([...answerTo(at(0, line)).leaders].join()).toContain(`${B}, term 11:`);
});

test("rqlite's own lines, in local time beside Raft's, make no restart", () => {
  const { history } = answerTo(...paste("rqlites-own-lines-local-time"));
  expect(history.paragraphs.map(({ restarted }) => restarted)).toEqual([undefined]);
});

test("a member of PD is looked for by PD's name", () => {
  const { problems } = answerTo(...paste("member-pd-looked-pds-name"));
  expect(problems[0]?.next.command).toBe("pgrep -a pd-server");
});

test("a name that keeps a member from joining is looked up", () => {
  const failed = "failed resolving host a.svc:2380 (lookup a.svc on 10.0.0.9:53: no such host)";
  const { problems } = answerTo(at(0, `W | pkg/netutil: ${failed}; retrying in 1s`));
  expect(problems[0]?.next.command).toBe("getent hosts a.svc");
});

test("a Kafka controller is one member by its id and by its host", () => {
  const { states } = answerTo(...paste("kafka-controller-one-member-id"));
  expect(states).toEqual({ "node 0": "asking for votes", "node 1": "unreachable" });
});

test("a wait that gets shorter shows that the peer has answered", () => {
  const { problems, clock } = answerTo(...paste("wait-gets-shorter-shows-peer"));
  expect(clock.time(problems.find(({ kind }) => kind === "unreachable")!.from)).toBe("09:00:05");
});

test.each([
  ["10.0.0.1", true],
  ["10.0.0.3", false],
  ["172.17.0.3", true],
])("the host ip-10-0-0-1 may be the member at %s: %s", (ip, may) => {
  const fails = (host: string, peer: string) =>
    `${host} | ${at(0, `[ERR] raft: Failed to make RequestVote RPC to {Voter ${peer}}: EOF`)}`;
  const { states } = answerTo(fails("ip-10-0-0-1", "b 10.0.0.2:1"), fails("other", `c ${ip}:1`));
  expect(states["c"]?.includes("may be ip-10-0-0-1")).toBe(may);
});

test("Raft's routine lines are said to be there, whatever their logger is called", () => {
  const reader = new LogReader(2026);
  const file = reader.open("zero.log");
  file.add("I0211 13:45:44.865209 21 node.go:83] 2 not forwarding to leader 3 at term 4\n");
  file.end();
  expect(noRaftText(reader.result)).toMatch(/^Raft has logged 1 line in it/);
});
