/** Times, names and roles that an answer must not take from lines that don't give them. */
import { describe, expect, test } from "vitest";
import { LogReader, historyOf } from "#diagnosis/core/logs/index.ts";
import { answerTo } from "../support/server/paste-answer.ts";
import { pastesOf } from "../support/server/pastes.ts";

const paste = pastesOf("unsupported-claims");
const at = (second: number, line: string): string =>
  `${new Date(Date.UTC(2026, 2, 10, 9, 0, second)).toISOString()} ${line}`;
const raft = (second: number, line: string): string => at(second, `[INFO]  raft: ${line}`);
const enters = (second: number, role: string, term = 4): string =>
  raft(second, `entering ${role} state: node="Node at 10.0.0.1:8300 [${role}]" term=${term}`);
const synced = (second: number, took: string): string =>
  at(second, `W | wal: sync duration of ${took}, expected less than 1s`);

test("a disk is slow from when its slow write began", () => {
  const before = at(0, "I | raft: a1000000000000a1 became leader at term 2");
  expect(answerTo(before, synced(90, "50s")).problems[0]?.sentence).toContain("since 09:00:40:");
});

test("a server that knows nobody may never have tried to join", () => {
  const { problems } = answerTo(...paste("server-knows-nobody-may-never"));
  expect(problems[0]?.sentence).toContain("has been in no Raft cluster since 09:00:07 or earlier");
  expect(problems[0]?.next.check).toContain("bootstrap_expect");
});

describe("a member whose requests for votes are turned down", () => {
  const { problems, states } = answerTo(...paste("member-whose-requests-votes-turned"));

  test("is not back because the witness's log ends", () => {
    expect(problems.find(({ kind }) => kind === "unreachable")).toMatchObject({ members: ["s1"] });
    expect(problems.find(({ until }) => until !== undefined)?.sentence).toContain(
      "to 09:00:16 or later",
    );
  });

  test("does reach the others", () => {
    const { sentence } = problems.find(({ kind }) => kind === "no-majority") ?? {};
    expect(sentence).toContain(
      "it has asked for votes at least 3 times, but no line shows a winner",
    );
  });

  test("may list the witness under another name", () => {
    expect(Object.values(states)).toContain("not known, may be x");
    expect(Object.values(states).join()).not.toContain("no log");
  });
});

test("a NATS server that misses a stream's quorum need not have led it", () => {
  const stalled = "[WRN] JetStream cluster stream '$G > ORDERS' has NO quorum, stalled";
  const { status, problems } = answerTo(`a | ${at(0, stalled)}`, `b | ${at(1, stalled)}`);
  expect(status.sentence).toContain("Nothing can be written to this Raft group");
  expect(problems[0]?.sentence).toContain("a and b have had no leader");
  expect(problems[0]?.sentence).not.toContain("stepped down");
});

test("the rest of a month's name is no member", () => {
  const line = (month: string): string =>
    `${month} 10 09:00:00 db-1 consul[7]: ${enters(0, "candidate")}`;
  expect(Object.keys(answerTo(line("ar")).states)).toEqual(["db-1"]);
});

describe("a log that never says whose it is", () => {
  test("doesn't make one member's lost links those of the cluster", () => {
    const { status, problems } = answerTo(...paste("doesnt-make-one-members-lost"));
    expect(status.state).toBe("unknown");
    expect(problems.map(({ sentence }) => sentence).join()).not.toContain("x probably can't reach");
  });

  test("is not asked for under the name that the leader has for it", () => {
    const { problems, states } = answerTo(...paste("not-asked-under-name-leader"));
    expect(states["10.0.0.1:8201"]).toBe("not known, may be a");
    expect(problems.map(({ members }) => members[0])).toContain("db-3");
    expect(problems.map(({ next }) => next.check).join()).not.toContain("Add the log");
  });
});

test("an answer with a higher term doesn't show that members are out of reach", () => {
  const { problems } = answerTo(...paste("answer-higher-term-doesnt-show"));
  expect(problems.at(-1)?.sentence).toContain("This member has had no leader");
});

test("a long silence says nothing about connections", () => {
  const { problems } = answerTo(raft(0, "failed to contact: server-id=b time=5m0s"));
  expect(problems[0]?.sentence).toBe(
    "b has probably been unreachable from this member since 09:00:00 or earlier. " +
      "The leader has had no answer from it for 5 min 0 s or more.",
  );
});

test("a Kafka node whose shutdown times out is not running, and the others may be", () => {
  const { states, problems } = answerTo(...paste("kafka-node-whose-shutdown-times"));
  expect(states).toEqual({ "node 1": "shut down" });
  expect(problems.at(-1)?.sentence).toContain("node 1 has had no leader");
});

describe("what a few picked lines leave open", () => {
  test("earlier lines don't date a problem's beginning", () => {
    const { problems } = answerTo(...paste("earlier-lines-dont-date-problems"));
    expect(problems[0]?.sentence).toContain("since 09:00:58 or earlier");
  });

  test("there may be no other members", () => {
    expect(answerTo(enters(0, "candidate"), enters(7, "candidate", 5)).status.sentence).toContain(
      "Other members, if any, may have one",
    );
  });

  test("a member that is turned down as bootstrapped may never have had data", () => {
    const refusal = "C | etcdmain: member a1000000000000a1 has already been bootstrapped";
    expect(answerTo(at(0, refusal)).problems).toMatchObject([
      { kind: "lost-data", confidence: "probable" },
    ]);
  });

  test("writers that no other line names may be the peers of each other", () => {
    const fails = (second: number, peer: number): string =>
      `[1] 2026/03/10 09:00:${second}.000000 [ERR] Error trying to connect to route ` +
      `(attempt 1): dial tcp 10.0.0.${peer}:6222: connect: connection refused`;
    const { problems } = answerTo(`left | ${fails(10, 2)}`, `right | ${fails(11, 1)}`);
    expect(problems).not.toEqual([]);
    expect(problems.map(({ next }) => next.check).join()).not.toContain("Add the log of");
  });
});

describe("whom a lone member's lines blame", () => {
  const A = "a1000000000000a1";
  const B = "b2000000000000b2";

  test("the member that has already been bootstrapped is the writer", () => {
    const { kinds } = answerTo(at(0, `C | etcdmain: member ${A} has already been bootstrapped`));
    expect(kinds).toEqual([`lost-data ${A}`]);
  });

  test("a peer is missing only from the writer's list", () => {
    const { problems } = answerTo(at(0, `E | rafthttp: failed to find member ${B} in cluster c3`));
    expect(problems[0]?.brief).toContain("in the member list of this member");
  });

  test("either of two members may be in the wrong cluster", () => {
    const mismatch = `cluster ID mismatch: peer[${B}]=c3, local=c4`;
    const { states } = answerTo(at(0, `E | rafthttp: request sent was ignored (${mismatch})`));
    expect(states[B]).toBe("cluster mismatch");
  });

  test("one peer can't have a leader by itself", () => {
    const { status } = answerTo(...paste("one-peer-cant-leader-itself"));
    expect(status.sentence).toContain(`${B} may have one if there are more members`);
  });

  test("a route whose name doesn't resolve may be the writer's own", () => {
    const { problems } = answerTo(...paste("route-whose-name-doesnt-resolve"));
    expect(problems[0]?.next.check).toMatch(/^On this member, see if the name resolves/);
  });
});

describe("a crash without a time", () => {
  const lines = ["==> Starting Nomad agent...", "panic: log not found"];
  const historyOfLines = (...all: string[]) => {
    const reader = new LogReader(2026);
    const file = reader.open("log.txt");
    file.add(`${all.join("\n")}\n`);
    file.end();
    reader.takeUndated();
    return historyOf(reader.result);
  };

  test.each([[lines], [[enters(0, "follower"), ...lines.slice(1)]]])(
    "leaves its member down where the logs end: %j",
    (all) => {
      const { statuses, gaps } = historyOfLines(...all);
      expect(statuses.kinds.at(-1)?.status.life).toBe("down");
      expect(gaps).toEqual([]);
    },
  );
});

test("a link whose complaints only fade has no end that a line lacks", () => {
  const failed =
    "[ERR] raft: Failed to make RequestVote RPC to 10.0.0.2:8300: dial tcp: i/o timeout";
  const { problems } = answerTo(at(3, failed), at(8, failed), raft(9_000, "Compacting logs"));
  expect(problems[0]?.sentence).toContain(
    "2 timeouts from 09:00:03 to 09:00:08, and maybe for longer.",
  );
});

test("an empty line of a quotation is no line about Raft", () => {
  const { notes } = answerTo(`> ${enters(0, "follower")}`, ">", `> ${enters(1, "candidate")}`);
  expect(notes.join()).not.toContain("could not be read");
});

test("a name that a pager has cut off is nobody's", () => {
  const lines = ["Starting nats-server", "  Name:     n1", "  Server Name: [cut off]"]
    .concat("JetStream cluster new metadata leader: [cut off]")
    .map((line, second) => `[7] 2026/03/10 09:00:0${second}.000001 [INF] ${line}`);
  const { members, status, notes } = answerTo(...lines);
  expect([members.map(({ name }) => name), status.leaders]).toEqual([["n1"], []]);
  expect(notes.join()).toContain("2 lines about Raft could not be read");
});

test("a banner in merged output has the time of its own member's next line", () => {
  const { history } = answerTo(...paste("banner-merged-output-time-own"));
  expect(history.paragraphs).toMatchObject([
    { at: Date.UTC(2026, 2, 10, 9, 0, 50), restarted: "a" },
  ]);
});

test("a win that is logged again as its writer dies is one win", () => {
  const { history } = answerTo(...paste("win-logged-again-writer-dies"));
  expect(history.summary).toBe("1 leader");
});

test("a member whose lines end in its banner has no role", () => {
  const { states } = answerTo(...paste("member-whose-lines-end-banner"));
  expect(states).toEqual({ h1: "last seen running" });
});

test.each([
  ['"CORRUPT"}', ["corrupt"]],
  ['"NOSPACE"}', ["quota"]],
  ['"NOSPAC>', []],
])("an alarm that ends in %s is %j", (end, kinds) => {
  const head = '{"level":"warn","ts":"2026-03-10T09:00:00.000Z","msg":';
  const { problems } = answerTo(
    `${head}"a1000000000000a1 became leader at term 2"}`,
    `${head}"alarm raised","alarm":${end}`,
  );
  expect(problems.map(({ kind }) => kind)).toEqual(kinds);
});

describe("a leader that was handed the lead, and then lost its majority", () => {
  const a = "a1000000000000a1";
  const b = "b2000000000000b2";

  const lines = [
    `b | ${at(0, `I | raft: ${b} became leader at term 4`)}`,
    `b | ${at(45, "N | pkg/osutil: received terminated signal, shutting down...")}`,
    `a | ${at(45, `I | raft: ${a} [term 4] received MsgTimeoutNow from ${b} and starts an election to get leadership.`)}`,
    `a | ${at(45, `I | raft: ${a} became candidate at term 5`)}`,
    `a | ${at(45, `I | raft: ${a} became leader at term 5`)}`,
    `a | ${at(46, "N | pkg/osutil: received terminated signal, shutting down...")}`,
    `a | ${at(47, `W | raft: ${a} stepped down to follower since quorum is not active`)}`,
    `a | ${at(47, `I | raft: ${a} became follower at term 5`)}`,
    ...[6, 7, 8].map(
      (term) => `a | ${at(36 + 2 * term, `I | raft: ${a} became candidate at term ${term}`)}`,
    ),
  ];

  test("did not hand it to itself", () => {
    expect(JSON.stringify(answerTo(...lines))).toContain(
      "a lost contact with the majority and stepped down",
    );
  });

  test("makes the member before it a former leader", () => {
    expect(JSON.stringify(answerTo(...lines))).toContain("b, then the leader,");
  });
});
