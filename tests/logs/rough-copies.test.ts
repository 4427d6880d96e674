/** What copying does to a paste, and lines that come late, make no false detail. */
import { expect, test } from "vitest";
import { readLines, terminalTextOf } from "../support/server/log-samples.ts";
import { pastesOf } from "../support/server/pastes.ts";

const paste = pastesOf("rough-copies");
const A = "a1000000000000a1";
const B = "b2000000000000b2";
const at = (second: number, line: string): string =>
  `${new Date(Date.UTC(2026, 2, 10, 9, 0, second)).toISOString()} ${line}`;
const raft = (second: number, line: string): string => at(second, `[WARN]  raft: ${line}`);
const stands = (second: number, id: string, term: number): string =>
  at(second, `I | raft: ${id} became candidate at term ${term}`);
const textOf = (...lines: readonly string[]): string =>
  terminalTextOf(readLines({ "log.txt": lines })).replaceAll(/\s+/g, " ");

test("a term that has lost its last digits is not read", () => {
  const asks = `I | raft: ${A} [logterm: 1, index: 2] sent MsgVote request to ${B} at term 731`;
  const text = textOf(stands(0, A, 73_120), at(0, asks));
  expect(text).toContain("No winner was logged in term 73120.");
  expect(text).toContain("1 line about Raft could not be read: log.txt:2");
});

test("the terms of an episode go from the lowest to the highest", () => {
  const text = textOf(stands(0, A, 17), stands(1, B, 4), stands(2, A, 18), stands(3, B, 5));
  expect(text).toContain("in terms 4 to 18");
});

test("a log viewer's own time above each line is no step back", () => {
  const lines = [0, 2, 4].map((second) => stands(second, A, 7 + second));
  const text = textOf(...lines.flatMap((line) => ["2026-03-10T12:00:00Z\t", line]));
  expect(text).toContain("The logs end at 09:00:04");
  expect(text).not.toContain("goes back");
});

test("etcd's own “no leader” gets an answer", () => {
  const line = at(0, 'W | etcdserver: failed to revoke 1f2e ("etcdserver: no leader")');
  expect(textOf(line)).toContain("This member has had no leader since 09:00:00 or earlier");
});

test("a leader that has stepped down no longer takes itself for one", () => {
  const text = textOf(...paste("leader-stepped-down-no-longer"));
  expect(text).toMatch(/^b:1 has probably lost the leader\. Leader not known/);
});

test("late calls to a server that was removed are no problem", () => {
  const text = textOf(...paste("late-calls-server-removed-no"));
  expect(text).toMatch(/^Healthy: s1/);
});

const enters = (second: number, role: string, rest = ""): string =>
  raft(second, `entering ${role} state: node="Node at a:1 [${role}]" ${rest}`);

test("a server that wins while it leaves was still told to stop", () => {
  const leaves = at(0, "[INFO]  agent.server: server starting leave");
  const text = textOf(leaves, enters(1, "candidate", "term=4"), enters(2, "leader"));
  expect(text).toContain("began to leave at 09:00:00");
});

test("tries that end with a leader don't last until the logs end", () => {
  const tries = [enters(0, "candidate", "term=4"), enters(2, "candidate", "term=5")];
  expect(textOf(...tries, enters(2, "follower", "leader=b:1"))).toContain("5, until 09:00:02.");
});

test("a vote that is asked for twice is quoted", () => {
  const twice = raft(0, "duplicate requestVote from: candidate=a:1");
  expect(textOf(enters(0, "candidate", "term=4"), twice)).toContain("duplicate requestVote");
});

test("a loser's late request doesn't depose the winner", () => {
  const text = textOf(...paste("losers-late-request-doesnt-depose"));
  expect(text).toContain("History: 09:00:00.000");
  expect(text).not.toContain(`${B} lost the lead`);
});

test("a member whose Raft has stopped is no witness of the member list", () => {
  const unknown = at(0, `E | rafthttp: failed to find member ${B} in cluster ef37ad9dc622a7c4`);
  const stopped = at(0, "W | rafthttp: failed to process raft message (raft: stopped)");
  expect(textOf(unknown)).toContain("isn't in the member list");
  expect(textOf(stopped, unknown)).not.toContain("isn't in the member list");
});

test("rqlite's shutdown is read", () => {
  const stops = '[rqlited] 2026/03/10 09:00:05 received signal "terminated", shutting down';
  expect(textOf(enters(0, "follower"), stops)).toContain("was shut down at 09:00:05");
});

test("OpenBao's shutdown is read", () => {
  expect(textOf(enters(0, "follower"), at(5, "==> OpenBao shutdown triggered"))).toContain(
    "was shut down at 09:00:05",
  );
});

test.each([
  "JetStream cluster new metadata leader: nats-b/east",
  "Self is new JetStream cluster metadata leader",
])("“%s” counts as unread if it is cut at 80 columns", (message) => {
  const lines = ["Starting nats-server", message].map((text) =>
    `[1] 2026/03/10 09:00:00.000000 [INF] ${text}`.slice(0, 80),
  );
  expect(textOf(...lines)).toMatch(/^Leader not known.*1 line about Raft could not be read/);
});

test("the first election says whom its candidate had lost", () => {
  const lost = raft(0, "heartbeat timeout reached, starting election: last-leader=b:1");
  expect(textOf(lost, enters(0, "candidate", "term=4"), enters(1, "leader"))).toContain(
    'a:1 logged this just before: "heartbeat timeout reached, starting election: last-leader=b:1".',
  );
});

test("a queue's leader that a follower hears of may have led before", () => {
  const hears = (queue: string): string =>
    at(0, `[info] <0.5.0> queue '${queue}' in vhost '/': `) +
    `detected a new leader {'%2F_${queue}',rabbit@b} in term 3`;
  expect(textOf(hears("q1"), hears("q2"))).toContain(
    "Both queues had a leader at this time or earlier: rabbit@b led 2.",
  );
});

test("a request for a vote is a sign of life, also in old words", () => {
  const refused = raft(7, "Rejecting vote from b:1 since our last index is greater (9, 7)");
  expect(textOf(enters(0, "follower"), refused)).toContain("09:00:07, seen by a:1");
});

test("a first line without a year is no later than those that have one", () => {
  const dated = [4, 5].map(
    (term) => `raft2022/03/10 09:00:00 INFO: ${A} became candidate at term ${term}`,
  );
  const lines = ["a request took too long", ...dated];
  const text = textOf(...lines.map((line) => `Mar 10 09:00:00 a etcd[1]: ${line}`));
  expect(text).toContain("on 2022-03-10");
  expect(text).not.toContain("goes back");
});

test("the longest pause of a NATS server may be on a client's connection", () => {
  const pause = (second: number, link: string, time: string): string =>
    `[7] 2026/03/10 09:00:0${second}.100000 [WRN] 10.0.0.2:50000 - ${link} - ` +
    `Readloop processing time: ${time}`;
  const text = textOf(pause(0, "rid:8", "4s"), pause(1, "cid:9", "7s"), pause(3, "rid:8", "3s"));
  expect(text).toMatch(/for up to 7(\.0)? s/);
  expect(text).not.toMatch(/the longest of 2(?! like it)/);
});

test("the lines of one partition say which", () => {
  const line =
    "INFO  2026-03-10 09:00:00,000 [shard 1] raft - [group_id:6, {kafka/bills/3}] " +
    "consensus.cc:145 - [heartbeats_majority] Stepping down as leader in term 4, dirty offset 9";
  expect(textOf(line)).toContain("This is about the group kafka/bills/3.");
});

test("a snapshot that can't be restored may be of another version", () => {
  const text = textOf(raft(0, 'failed to restore snapshot: id=2-9-1 error="unknown field"'));
  expect(text).toMatch(/or from another version.*read the upgrade notes first/);
  expect(text).not.toContain("damaged files");
});

test("a controller that only waits for the high water mark may have a leader", () => {
  const waits = "INFO [MetadataLoader id=1] we still don't know the high water mark yet.";
  expect(textOf(`[2026-03-10 09:00:00,000] ${waits}`)).toContain("has probably had no leader");
});

test.each([
  ["home/ann/Downloads/etcd.log", A],
  ["home/user1/Downloads/etcd.log", A],
  ["mnt/disk-b/tickets/var/log/etcd.log", A],
  ["support/node2/etcd.log", "node2"],
  ["case7/node2/var/log/etcd/etcd.log", "node2"],
  ["pods/kube-system_etcd-main_3fa9/etcd/0.log", "etcd-main"],
])("the only log, %s, is that of %s", (file, name) => {
  const text = terminalTextOf(readLines({ [file]: [stands(0, A, 4), stands(2, A, 5)] }));
  expect(text).toMatch(new RegExp(`^${name} has had no leader`));
});

test.each([
  [1, "add their logs"],
  [3, "asked for votes at least 3 times"],
])("after %i rounds of pre-votes one log of three says: %s", (length, words) => {
  const round = (second: number) =>
    [
      `became pre-candidate`,
      ...[B, "c3000000000000c3"].map(
        (id) => `[logterm: 4, index: 2] sent MsgPreVote request to ${id}`,
      ),
    ].map((line) => at(second, `I | raft: ${A} ${line} at term 4`));
  const text = textOf(...Array.from({ length }, (_, index) => round(5 * index)).flat());
  expect(text).toContain(words);
  expect(text).not.toContain("majority");
});

test("a metadata leader that a line names is not called unknown", () => {
  const line = (text: string): string => `2026-03-10 09:00:00.000000+00:00 [info] <0.9.0> ${text}`;
  const logs = {
    "rabbit@a.log": [line("RabbitMQ metadata store: detected a new leader {m,rabbit@b} in term 2")],
    "rabbit@b.log": [line("queue 'q' in vhost '/': candidate -> leader in term: 3"), line("ready")],
  };
  expect(terminalTextOf(readLines(logs))).toContain("it is not known if the metadata group has a");
});
