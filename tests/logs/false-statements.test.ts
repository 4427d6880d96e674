/** What a few lines of one member seem to say, and don't. */
import { describe, expect, test } from "vitest";
import { answerTo } from "../support/server/paste-answer.ts";
import { pastesOf } from "../support/server/pastes.ts";

const paste = pastesOf("false-statements");
const A = "a1000000000000a1";
const B = "b2000000000000b2";
const at = (second: number, line: string): string =>
  `${new Date(Date.UTC(2026, 2, 10, 9, 0, 0, second * 1_000)).toISOString()} ${line}`;
const raft = (second: number, line: string): string => at(second, `[INFO]  raft: ${line}`);
const enters = (second: number, role: string, address = "10.0.0.1:7000"): string =>
  raft(second, `entering ${role} state: node="Node at ${address} [${role}]" term=4`);
const refused = (second: number, address: string): string =>
  raft(second, `failed to heartbeat to: peer=${address} error="dial tcp ${address}: refused"`);
const zap = (second: number, msg: string, fields: object): string =>
  JSON.stringify({ level: "warn", ts: at(second, "").trim(), msg, ...fields });

describe("one member is not shown as two", () => {
  test("if the lines begin in the middle of its id", () => {
    const { states, status } = answerTo(...paste("lines-begin-middle-id"));
    expect(Object.keys(states)).toEqual([A]);
    expect(status.state).toBe("unknown");
  });

  test("if its id is the beginning of its host's name", () => {
    const { states } = answerTo(...paste("id-beginning-hosts-name"));
    expect(Object.keys(states)).toEqual(["db-2", "this member"]);
  });

  test("if it votes for itself", () => {
    const own = [enters(0, "candidate"), raft(0, "vote granted: from=db-1 term=4 tally=1")];
    expect(answerTo(...own).states).toEqual({ "db-1": "asking for votes" });
    expect(answerTo(...own, enters(0, "leader")).status.leaders).toEqual(["10.0.0.1:7000"]);
  });

  test("without saying so, if it lists itself", () => {
    const { status, notes } = answerTo(...paste("without-saying-so-lists-itself"));
    expect(status.sentence).toBe("Leader not known. Add the logs of any other members.");
    expect(notes.join()).toContain("One member may be shown under two names.");
  });

  test("if it is of another cluster, and has two ids", () => {
    const { kinds } = answerTo(...paste("another-cluster-two-ids"));
    expect(kinds).toEqual([`other-cluster ${B}`]);
  });
});

test("a duration names no member", () => {
  const slow = ["100ms", "1s", "100ms", "1s"].map((limit, second) =>
    zap(second, "slow fdatasync", { took: "2s", "expected-duration": limit }),
  );
  expect(Object.keys(answerTo(...slow).states)).toEqual(["this member"]);
});

test("lines that end while etcd builds up its member list don't count the voters", () => {
  const lists = ["26", "26 43"].map((ids) => at(0, `1a switched to configuration voters=(${ids})`));
  expect(answerTo(...lists).about).toBe("etcd.");
  expect(answerTo(...lists, at(0.5, "1a became candidate at term 2")).about).toContain("2 voters");
});

test("a leader that steps down doesn't speak for members that no line names", () => {
  expect(answerTo(enters(0, "leader"), enters(9, "follower")).status.state).toBe("unknown");
});

test("a member with a higher term than the leader's is no follower", () => {
  const { states } = answerTo(...paste("member-higher-term-than-leaders"));
  expect(states[B]).toBe("last seen running, higher term");
});

test("a member that has no leader is no follower", () => {
  const { states } = answerTo(...paste("member-no-leader-no-follower"));
  expect(states["this member"]).toBe("running, no leader");
});

test("a peer is not unreachable because the writer ends the connection, or was removed", () => {
  expect(answerTo(at(0, `failed to dial ${B} on stream Message (context canceled)`)).kinds).toEqual(
    [],
  );
  const { kinds } = answerTo(...paste("peer-not-unreachable-because-writer-2"));
  expect(kinds).toEqual(["removed this member"]);
});

test.each([
  [
    "a leader has sent entries",
    raft(0, "no known peers, aborting election"),
    raft(1, "failed to get previous log: previous-index=1 last-index=0"),
    "not-joined",
  ],
  [
    "the follower has caught up",
    raft(0, 'appendEntries rejected, sending older logs: peer="{Voter b b:7000}" next=2'),
    raft(0.1, 'pipelining replication: peer="{Voter b b:7000}"'),
    "behind",
  ],
  [
    "the peer has accepted the member",
    at(0, `failed to dial ${B} on stream Message (peer ${B} failed to find local node ${A})`),
    at(0.1, `peer ${B} became active`),
    "not-a-member",
  ],
])("a complaint is no problem once %s", (_, complaint, remedy, kind) => {
  expect(answerTo(complaint).kinds.join()).toContain(kind);
  expect(answerTo(complaint, remedy).kinds.join()).not.toContain(kind);
});

test.each([
  at(1, "[INFO]  agent.server: New leader elected: payload=b"),
  raft(1, "election won: term=4 tally=2"),
])("a member does not lack a leader after %s", (news) => {
  const { status, kinds } = answerTo(enters(0, "candidate"), news);
  expect(kinds).toEqual([]);
  expect(status.sentence).toMatch(
    /^(?:Leader not known|b was announced as the new leader|10.0.0.1:7000 leads)/,
  );
});

test("a term that is cut off is no election", () => {
  const { history } = answerTo(...paste("term-cut-off-no-election"));
  expect(history.paragraphs[0]?.sentences.join()).toContain("2 times, in terms 216 to 217");
});

test("a client of OVN's databases is no member", () => {
  const line =
    "2026-03-10T09:00:00.000Z|00007|reconnect|INFO|tcp:a:6642: connection attempt timed out";
  expect(answerTo(line).members).toEqual([]);
  expect(answerTo(line.replace("6642", "6644")).kinds).toEqual(["unreachable tcp:a:6644"]);
});

test("a problem does not begin with the first pasted line", () => {
  const { problems } = answerTo(at(0, "request cluster ID mismatch (got 1 want 2)"));
  expect(problems[0]?.sentence).toContain("since 09:00:00 or earlier");
});

test.each([
  ["ss -ltnp", refused(0, "db.service.consul:7000")],
  ["ss -ltnp", refused(0, "weaviate-1:8300")],
  [
    "pgrep -a k3s",
    `Mar 10 09:00:00 a k3s[7]: health check for peer ${B} could not connect: refused`,
  ],
])("the process is looked for with %s", (command, line) => {
  expect(answerTo(line).problems[0]?.next.command).toBe(command);
});

describe("a member whose process has exited is not running", () => {
  const exit = "systemd[1]: etcd.service: Main process exited, code=exited, status=1/FAILURE";

  test("if only systemd says so, in a line without a time", () => {
    const { states } = answerTo(at(0, "etcdmain: listening for peers on http://a:2380"), exit);
    expect(states).toEqual({ "this member": "crashed" });
  });

  test("if its start has a later time than its crash", () => {
    const { states } = answerTo(at(20, "I | etcdmain: etcd Version: 3.3.1"), at(0, exit));
    expect(Object.values(states)).toEqual(["crashed"]);
  });

  test("if it has closed its ports, and the error says more", () => {
    const closed = at(0, "I | etcdmain: stopping listening for peers on http://a:2380");
    expect(answerTo(closed).states).toEqual({ "this member": "failed to start" });
    const { problems } = answerTo(closed, at(0, "C | etcdmain: cannot access data directory"));
    expect(problems[0]?.sentence).toContain("cannot access data directory");
  });

  test("if only a routine line says which system panics", () => {
    const routine = "[1] 2026/03/10 09:00:00.000000 [DBG] RAFT [a - b] Update peers from leader to";
    expect(answerTo(routine, "panic: boom").kinds).toEqual(["crash this member"]);
  });
});

describe("a problem may be older", () => {
  test("than the first line", () => {
    const { problems } = answerTo(zap(0, "slow fdatasync", { took: "2s" }));
    expect(problems[0]?.sentence).toContain("since 09:00:00 or earlier");
  });

  test("than a candidacy that skips terms", () => {
    const after = (term: number): string =>
      answerTo(
        at(0, `${A} became leader at term 2`),
        at(20, `${A} became candidate at term ${term}`),
      ).status.sentence;
    expect(after(3)).toContain("no leader since 09:00:20.");
    expect(after(9)).toContain("no leader since 09:00:20 or earlier.");
  });
});

test("members that no line lists may have a leader", () => {
  const { status } = answerTo(...paste("members-no-line-lists-may"));
  expect(status.sentence).toContain("unless there are more members than these lines show");
});

test("one lost peer is not why requests time out", () => {
  const { problems } = answerTo(...paste("one-lost-peer-not-why"));
  expect(problems[1]?.sentence).toContain("Requests of this member time out");
});

test("a full buffer without fields blames no peer and no link", () => {
  const { kinds, problems } = answerTo(...paste("full-buffer-without-fields-blames"));
  expect(kinds).toEqual(["slow-network"]);
  expect(problems[0]?.sentence).toContain("a stopped one look the same");
});

describe("Consul's word on its lead", () => {
  const says = (second: number, words: string): string =>
    at(second, `[INFO]  agent.server: ${words}`);

  test("ends a reign whose end Raft's lines lack", () => {
    const { status } = answerTo(enters(0, "leader"), says(9, "cluster leadership lost"));
    expect(status.leaders).toEqual([]);
  });

  test("doesn't end the next reign by coming late", () => {
    const { status } = answerTo(...paste("doesnt-end-next-reign-coming"));
    expect(status.leaders).toEqual(["10.0.0.1:7000"]);
  });

  test("is a cause only if losing the lead isn't the error", () => {
    const failed = (error: string): readonly string[] =>
      answerTo(says(0, `failed to establish leadership: error="${error}"`)).kinds;
    expect(failed("Failed to apply configuration entry")).toEqual(["cannot-lead this member"]);
    expect(failed("leadership lost while committing log")).toEqual([]);
  });
});

test.each([
  ["10.0.0.2:7000", "10.0.0.2:7000", ["not-a-member 10.0.0.1:7000"]],
  ["a", "10.0.0.2:7000", ["wrong-address 10.0.0.1:7000"]],
  ["a", "10.0.0.1:7000", []],
  ["a", "a.example:7000", []],
])("a server starts with a list of %s at %s", (id, address, kinds) => {
  const list = `[{Suffrage:Voter ID:${id} Address:${address}}]`;
  const start = raft(0, `initial configuration: index=1 servers="${list}"`);
  expect(answerTo(start, enters(0, "follower")).kinds).toEqual(kinds);
});

test("TiKV 2 names the region that misses its leader in the message", () => {
  const line =
    "WARN store.rs:1: [region 4] 5 leader missing longer than max_leader_missing_duration";
  expect(answerTo(`2026/03/10 09:00:00.000 ${line}`).kinds).toEqual(["no-majority"]);
});
