/** Pastes that begin or end anywhere: what they are enough for, and what to add. */
import { expect, test } from "vitest";
import { answerTo } from "../support/server/paste-answer.ts";
import { readLines, terminalTextOf } from "../support/server/log-samples.ts";
import { pastesOf } from "../support/server/pastes.ts";

const paste = pastesOf("cut-pastes");
const A = "a1000000000000a1";
const B = "b2000000000000b2";
const at = (second: number, line: string): string =>
  `${new Date(Date.UTC(2026, 2, 10, 9, 0, second)).toISOString()} ${line}`;
const textOf = (...lines: string[]) =>
  terminalTextOf(readLines({ "a.log": lines })).replaceAll(/\s+/g, " ");
const CANDIDATE = "[INFO] raft: Node at 10.0.0.1:8300 [Candidate] entering Candidate state";
const PEER = "{Voter 10.0.0.2:8300 10.0.0.2:8300}";

test.each([
  "[ERR] store: open /data/raft.db: permission denied",
  "[INFO] rpc: giving up: dial tcp: lookup zero1: no such host",
  "giving up: dial tcp 10.0.0.9:7: connect: connection refused",
])("the error of a line that is not known is pointed out: %s", (line) => {
  const { unexplained } = answerTo(at(0, CANDIDATE), at(9, line));
  expect(unexplained?.check).toContain("Read log.txt from line 2.");
});

test("a failure at the level of debugging is no warning", () => {
  const { unexplained } = answerTo(at(0, CANDIDATE), at(9, "[DEBUG] probe: connection refused"));
  expect(unexplained?.warnings).toEqual([]);
});

test("lines without trouble, or that end as it begins, ask for more", () => {
  const follower = CANDIDATE.replaceAll("Candidate", "Follower");
  expect(textOf(at(0, follower))).toContain("Check next: Raftglass recognises no problem");
  expect(textOf(at(0, CANDIDATE))).toContain("The lines end too soon");
  expect(textOf(at(0, CANDIDATE), at(9, CANDIDATE))).not.toContain("The lines end too soon");
});

test("a connection that is back within the same second is no problem", () => {
  const lost = at(0, `[ERR] raft: Failed to AppendEntries to ${PEER}: EOF`);
  const back = at(0, `[INFO] raft: pipelining replication to peer ${PEER}`);
  expect(answerTo(lost, back).kinds).toEqual([]);
  expect(answerTo(back, lost).kinds).toEqual(["unreachable 10.0.0.2:8300"]);
});

test("a member that closes its own connections has not lost its peer", () => {
  const lost = at(0, `W | rafthttp: lost the TCP streaming connection with peer ${B}`);
  expect(answerTo(lost).kinds).toEqual([`unreachable ${B}`]);
  expect(answerTo(lost, at(0, `I | rafthttp: stopped peer ${B}`)).kinds).toEqual([]);
});

test("repeats are counted only if they have the same message", () => {
  const lost = at(0, `W | rafthttp: lost the TCP streaming connection with peer ${B}`);
  const inactive = at(0, `I | rafthttp: peer ${B} became inactive`);
  const noteOf = (...lines: string[]) => answerTo(...lines).problems[0]?.evidence[0]?.note;
  expect(noteOf(lost, lost)).toBe("2 times");
  expect(noteOf(`${lost} (reader)`, `${lost} (writer)`)).toBe("one of 2 related lines");
  expect(noteOf(lost, inactive)).toBe("one of 2 related lines");
});

test.each([
  [
    "[WARN] raft: Rejecting vote request from 10.0.0.3:8300 since we have a leader: 10.0.0.2:8300",
    "10.0.0.2:8300",
  ],
  [
    "[info] <0.9.0> queue 'q' in vhost '/': term mismatch - follower had entry at 7 with term 1 " +
      "but not with term 2. Asking leader {'%2F_q','rabbit@b'} to resend from 8",
    "rabbit@b",
  ],
])("a leader that a complaint names is told: %s", (line, leader) => {
  expect(answerTo(at(0, line)).status.sentence).toContain(`took ${leader} for the leader at 09:00`);
});

test("a member that keeps asking for votes disrupts, also once it is listened to", () => {
  const { kinds } = answerTo(...paste("member-keeps-asking-votes-disrupts"));
  expect(kinds).toEqual([`unreachable ${B}`]);
});

test("a candidate that later misses heartbeats had a leader in between", () => {
  const timeout = "[WARN] raft: Heartbeat timeout reached, starting election";
  const { status } = answerTo(at(0, CANDIDATE), at(40, timeout), at(40, CANDIDATE));
  expect(status.sentence).toContain("no leader since 09:00:40");
});

test("one peer out of reach is not known to cost the majority", () => {
  const failed = `[ERR] raft: Failed to make RequestVote RPC to ${PEER}: no route to host`;
  expect(textOf(at(0, CANDIDATE), at(0, failed), at(2, CANDIDATE))).not.toContain("reach enough");
});

test("a member that rejects a pre-vote has a log", () => {
  const { states } = answerTo(...paste("member-rejects-pre-vote-log"));
  expect(states[B]).not.toContain("no log");
});

test("the marks of Markdown, or a lost bracket, change nothing", () => {
  const etcd = "Mar 10 09:00:00 one etcd[7]: streaming request ignored (cluster ID mismatch got 1)";
  expect(answerTo(`**${etcd}`, etcd).states).toEqual(answerTo(etcd, etcd).states);
  const tikv =
    '[2026/03/10 09:00:00.000 +00:00] [INFO] [raft.rs:1] ["became candidate at term 7"] ' +
    "[term=7] [raft_id=5] [region_id=4]";
  expect(textOf(tikv.slice(1))).toBe(textOf(tikv));
});

test("a few lines of one NATS server don't show a healthy cluster", () => {
  const wins = ["A", "B"].map(
    (name) =>
      `[7] 2026/03/10 09:00:00.0 [INF] JetStream cluster new stream leader for '$G > ${name}'`,
  );
  expect(textOf(...wins)).toMatch(/^Both streams have a leader, but these lines are from only one/);
  const stall = "[7] 2026/03/10 09:00:00.0 [WRN] 10.0.0.9:4 - cid:7 - Readloop processing time: 3s";
  expect(textOf(stall, ...wins)).toContain("overloaded");
});

test("a leader that an observer has only just heard of is not known to be healthy", () => {
  const heard =
    "[2026-03-10 09:00:00,000] INFO [RaftManager id=9] Completed transition to FollowerState(" +
    "fetchTimeoutMs=2000, epoch=70, leaderId=1, voters=[0, 1, 2], highWatermark=Optional.empty) " +
    "from Unattached(epoch=70, voters=[0, 1, 2], electionTimeoutMs=9)";
  expect(textOf(heard)).toMatch(/^node 1 leads, as far as is known. These lines end just after/);
});

test("a leader that is missed before the first election is named", () => {
  expect(textOf(...paste("leader-missed-before-first-election"))).toMatch(
    /logged this just before: ".*10\.0\.0\.2:8300/,
  );
});

test("a member that is listed a moment later is a member", () => {
  const zap = (msg: string, fields = {}) =>
    JSON.stringify({ level: "warn", ts: "2026-03-10T09:00:00.000Z", msg, ...fields });

  const unknown = zap("failed to find remote peer in cluster", {
    "local-member-id": A,
    "remote-peer-id-from": B,
  });

  const listed = zap(`${A} switched to configuration voters=(${BigInt(`0x${B}`)})`);
  const ongoing = (...lines: string[]) => answerTo(...lines).problems.filter((each) => !each.until);
  expect(ongoing(listed, unknown)).toHaveLength(1);
  expect(ongoing(unknown, listed)).toEqual([]);
});

test("an error without a time may be later than the line before it", () => {
  const { unexplained } = answerTo(at(0, CANDIDATE), at(9, "[INFO] serving"), "ERRO[0011] no luck");
  expect(unexplained?.warnings[0]?.note).toBe("at 09:00:09 or later");
});

test("a candidate's tries are counted alike in the problem and in the history", () => {
  const failed = at(0, `[ERR] raft: Failed to make RequestVote RPC to ${PEER}: no route to host`);
  const text = textOf(failed, at(1, CANDIDATE), at(3, CANDIDATE), at(4, CANDIDATE));
  expect(text).toContain("asked for votes at least 3 times");
  expect(text).toContain("get elected 3 times");
});

test("a refusal in a voter's own line is an answer", () => {
  const refusal = "Rejecting vote request from 10.0.0.1:8300 since we have a leader: 10.0.0.3:8300";
  const logs = {
    "a.log": [at(0, `${CANDIDATE} in term 7`), at(4, `${CANDIDATE} in term 8`)],
    "b.log": [at(2, `[WARN] raft: ${refusal}`)],
  };
  expect(terminalTextOf(readLines(logs)).replaceAll(/\s+/g, " ")).toContain("No winner was logged");
});

test("an etcd that closes its ports again has failed to start", () => {
  const { problems } = answerTo(...paste("etcd-closes-ports-again-failed"));
  expect(problems).toMatchObject([{ sentence: "This member failed to start at 09:00:00." }]);
});

test("a snapshot that is begun has not failed yet", () => {
  const begun = `I | rafthttp: start to send database snapshot [index: 9, to ${B}]...`;
  const failed = `W | rafthttp: database snapshot [index: 9, to: ${B}] failed to be sent out (EOF)`;
  const { problems } = answerTo(at(0, begun), at(1, failed), at(30, begun), at(31, failed));
  expect(problems[0]?.sentence).toContain("failed 2 times");
});

test("a member whose pre-vote was answered is a candidate too", () => {
  const text = textOf(...paste("member-whose-pre-vote-answered"));
  expect(text).toContain(`Candidates: a, ${B}.`);
});

test("lines that end with the tally show the winner", () => {
  const { status } = answerTo(...paste("lines-end-tally-show-winner"));
  expect(status.leaders).toEqual(["10.0.0.1:8300"]);
});

test("one refused request does not last for hours", () => {
  const { problems } = answerTo(...paste("one-refused-request-does-not"));
  expect(problems.filter(({ until }) => until === undefined)).toEqual([]);
});

test("a server that logs on has only begun to shut down", () => {
  const lines = [at(0, CANDIDATE), at(1, "[INFO] consul: shutting down server")];
  expect(textOf(...lines)).toContain("was shut down at 09:00:01");
  expect(textOf(...lines, at(15, "[INFO] agent: done"))).toContain(
    "began to shut down at 09:00:01",
  );
});

test.each([
  "[WARN] raft: Failed to contact quorum of nodes, stepping down",
  "[INFO] agent.server: successfully transferred leadership: attempt=0",
])("a leader's last line may end its lead: %s", (last) => {
  const lines = [at(0, CANDIDATE), at(0, CANDIDATE.replaceAll("Candidate", "Leader"))];
  expect(answerTo(...lines).status.leaders).toHaveLength(1);
  expect(answerTo(...lines, at(4, last)).status.leaders).toEqual([]);
});

test("a member that gets entries has a leader", () => {
  const none = at(0, '[ERROR] agent: Coordinate update error: error="No cluster leader"');
  const entries = at(1, "[WARN] agent.server.raft: failed to get previous log: previous-index=1");
  expect(answerTo(none).kinds).toEqual(["no-majority"]);
  expect(answerTo(none, entries).status.sentence).not.toContain("has had no leader");
});
