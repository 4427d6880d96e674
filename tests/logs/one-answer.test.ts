/** The parts of one answer come from the same facts. All lines are written, in each system's form. */
import { describe, expect, test } from "vitest";
import { type Answer, answerOf, reportOfLogs } from "#diagnosis/core/answer/index.ts";
import { LogReader, historyOf } from "#diagnosis/core/logs/index.ts";
import { discordsOf } from "../scoreboard/discords.ts";

/** Also holds the answer's parts against each other. */
function answerTo(logs: Readonly<Record<string, readonly string[]>>): Answer {
  const reader = new LogReader(2026);
  for (const [name, lines] of Object.entries(logs)) {
    const file = reader.open(`${name}.log`);
    file.add(`${lines.join("\n")}\n`);
    file.end();
  }
  const answer = answerOf(reportOfLogs(historyOf(reader.result), reader.result));
  expect(discordsOf(answer)).toEqual([]);
  return answer;
}

const told = ({ history }: Answer): readonly string[] =>
  history.paragraphs.map(({ sentences }) => sentences.join(" "));
const time = (second: number): string =>
  new Date(Date.UTC(2026, 2, 10, 9) + second * 1_000).toISOString();

const raft = (second: number, line: string): string => `${time(second)} [INFO]  raft: ${line}`;
const address = (id: number): string => `192.0.2.${id}:8300`;
const voter = (id: number): string => `peer="{Voter s${id} ${address(id)}}"`;
const servers = (...ids: number[]): string =>
  `servers="[${ids.map((id) => `{Suffrage:Voter ID:s${id} Address:${address(id)}}`).join(" ")}]"`;
const enters = (second: number, id: number, role: string, rest = ""): string =>
  raft(second, `entering ${role} state: node="Node at ${address(id)} [${role}]" ${rest}`);
const starts = (second: number, id: number): readonly string[] => [
  raft(second, `initial configuration: index=1 ${servers(1, 2, 3)}`),
  enters(second, id, "follower"),
];
const wins = (second: number, id: number, term: number): readonly string[] => [
  enters(second, id, "candidate", `term=${term}`),
  enters(second + 0.01, id, "leader"),
];

const A = "a1000000000000a1";
const B = "b2000000000000b2";
const etcd = (second: number, msg: string): string =>
  JSON.stringify({ level: "info", ts: time(second), logger: "raft", msg });
const became = (second: number, id: string, role: string, term: number): string =>
  etcd(second, `${id} became ${role} at term ${term}`);
const ovsdb = (second: number, line: string): string => `${time(second)}|00001|raft|INFO|${line}`;

describe("a count of tries", () => {
  test("includes the one that was lost to a leader of no known term", () => {
    const s1 = [
      enters(0, 1, "candidate", "term=11"),
      enters(2, 1, "candidate", "term=12"),
      enters(2, 1, "follower", `leader-address=${address(2)}`),
    ];
    expect(told(answerTo({ s1 }))[0]).toMatch(/2 times, in terms 11 to 12.*logged\.$/);
  });

  test("leaves out the one whose election has a winner", () => {
    const s1 = [3, 4, 5].map((term) => ovsdb(term, `term ${term}: starting election`));
    const answer = answerTo({ s1: [...s1, ovsdb(5.1, "server b2b2 is leader for term 5")] });
    expect(told(answer)[0]).toContain("2 times, in terms 3 to 4");
  });
});

describe("a timeout", () => {
  test.each([
    ["in the second of the win is over", 2, true],
    ["after the win is not", 9, false],
  ])("%s", (_title, second, isOver) => {
    const { unexplained } = answerTo({
      s1: [
        enters(0, 1, "candidate", "term=11"),
        enters(2, 1, "leader"),
        `${time(second)} [WARN]  raft: some timeout was reached`,
      ],
    });
    expect(unexplained?.warnings).toMatchObject([{ isOver }]);
  });
});

describe("a late candidacy", () => {
  test.each([7, 30])("%i s on is no part of its term's failed election", (second) => {
    const answer = answerTo({
      s1: [enters(second, 1, "candidate", "term=3")],
      s2: [enters(0, 2, "candidate", "term=3"), ...wins(3, 2, 4)],
    });
    expect(told(answer)[0]).toMatch(/in term 3\. Candidates: s2\. /);
  });

  test("counts with its own term", () => {
    const answer = answerTo({
      s1: [3, 5, 6].map((term, at) => enters(30 + 2 * at, 1, "candidate", `term=${term}`)),
      s2: [enters(0, 2, "candidate", "term=3"), ...wins(3, 2, 4)],
    });
    expect(told(answer).join(" ")).toContain("3 times, in terms 3 to 6");
  });

  test("is an election of its own if its term is still the latest", () => {
    const answer = answerTo({
      a: [became(0, A, "candidate", 3)],
      b: [became(600, B, "candidate", 3)],
    });
    const candidates = told(answer).map((text) => text.split("Candidates: ")[1]);
    expect(candidates).toEqual([expect.stringMatching(/^a\. /), expect.stringMatching(/^b\. /)]);
  });

  test("in a term that is won is no election", () => {
    const answer = answerTo({
      a: [became(0, A, "candidate", 3), became(0.01, A, "leader", 3)],
      b: [became(40, B, "candidate", 3)],
    });
    expect(told(answer).join(" ")).not.toContain("No winner");
  });
});

describe("a leader that meets a newer term", () => {
  test("has that as the reason of the next election", () => {
    const s1 = [
      ...starts(0, 1),
      ...wins(6, 1, 4),
      raft(600, `peer has newer term, stopping replication: ${voter(3)}`),
      enters(600, 1, "follower"),
      ...wins(609, 1, 9),
    ];

    const answer = answerTo({ s1 });
    expect(told(answer).at(-1)).toContain("s1 stepped down because s3 had a newer term (at ");
    expect(answer.unexplained).toBeUndefined();
  });

  test("has it in etcd too", () => {
    const a = [
      became(0, A, "leader", 3),
      etcd(60, `${A} [term: 3] received a MsgAppResp message with higher term from ${B} [term: 7]`),
      became(60, A, "follower", 7),
      became(62, A, "candidate", 8),
      became(62.1, A, "leader", 8),
    ];

    expect(told(answerTo({ a })).at(-1)).toContain(
      `a stepped down because ${B} had a newer term (at `,
    );
  });

  test("has it told where the lines end before an election", () => {
    const newer = raft(600, `peer has newer term, stopping replication: ${voter(3)}`);
    const s1 = [...starts(0, 1), ...wins(6, 1, 4), newer, enters(600, 1, "follower")];
    expect(answerTo({ s1 }).unexplained?.sentence).toContain("because s3 had a newer term");
  });
});

describe("a leader's work", () => {
  const replicates = raft(10, `pipelining replication: ${voter(2)}`);

  test("shows who leads, though not since when", () => {
    const { status, leaders } = answerTo({ s1: [replicates] });
    expect(status.leaders).toHaveLength(1);
    expect([...leaders][0]).toContain("or earlier to the end of the logs");
  });

  test("shows who probably led etcd", () => {
    const late = JSON.stringify({
      level: "warn",
      ts: time(10),
      caller: "etcdserver/raft.go:416",
      msg:
        "leader failed to send out heartbeat on time; took too long, " +
        "leader is overloaded likely from slow disk",
      to: B,
    });

    expect(answerTo({ a: [late] }).status.sentence).toContain("a was probably the leader");
  });

  test("shows no leader once its writer has another role", () => {
    expect(answerTo({ s1: [enters(9, 1, "follower"), replicates] }).status.leaders).toEqual([]);
    expect(answerTo({ s1: [replicates, enters(20, 1, "follower")] }).status.leaders).toEqual([]);
  });
});

describe("a removed member is no voter", () => {
  const removes = (second: number): string =>
    raft(second, `updating configuration: command=RemoveServer server-id=s3 ${servers(1, 2)}`);
  const fails = (second: number): string =>
    raft(second, `failed to appendEntries to: ${voter(3)} error="connect: connection refused"`);
  const s1 = [...starts(0, 1), ...wins(5, 1, 2), fails(300), removes(312), fails(315), fails(325)];
  const logs = { s1, s2: starts(0, 2), s3: starts(0, 3) };

  test.each([
    ["the leader's last tries fail", logs],
    ["it starts with its old list", { ...logs, s3: [...starts(0, 3), ...starts(322, 3)] }],
    ["a follower starts with its old list", { ...logs, s2: [...starts(0, 2), ...starts(322, 2)] }],
  ])("when %s", (_, given) => {
    expect(answerTo(given).about).toContain("2 voters");
  });

  test("when a follower of etcd starts with its old list", () => {
    const C = "c3000000000000c3";
    const lists = (second: number, own: string, ...ids: string[]): string =>
      etcd(
        second,
        `${own} switched to configuration voters=(${ids.map((id) => BigInt(`0x${id}`)).join(" ")})`,
      );

    const removal = {
      level: "info",
      ts: time(60),
      msg: "removed member",
      "local-member-id": A,
      "removed-remote-peer-id": C,
    };

    const a = [
      lists(0, A, A, B, C),
      became(2, A, "leader", 2),
      lists(60, A, A, B),
      JSON.stringify(removal),
    ];

    const b = [lists(0, B, A, B, C), etcd(70, "starting an etcd server"), lists(70, B, A, B, C)];
    expect(answerTo({ a, b }).about).toContain("2 voters");
  });

  test("until it is added again", () => {
    const adds = `updating configuration: command=AddVoter server-id=s3 ${servers(1, 2, 3)}`;
    expect(answerTo({ ...logs, s1: [...s1, raft(400, adds)] }).about).toContain("3 voters");
  });
});

test("the table and the list don't name a leader that the headline doubts", () => {
  const moved =
    `time="${time(5)}" level=info msg="Failed to test data store connection: this server is not ` +
    'a member of the etcd cluster. Found [a-1=https://192.0.2.2:2380], expect: a-1=192.0.2.6"';
  const { status, members, leaders } = answerTo({ a: [became(0, A, "leader", 3), moved] });
  expect(status.leaders).toEqual([]);
  expect(members[0]?.state).not.toContain("leader");
  expect([...leaders][0]).toContain("don't show whether it stayed leader");
});

test("a writer without an id may be one of the servers that it adds, but not its leader", () => {
  const added = ["a1a1", "b2b2", "c3c3"].map((id) =>
    ovsdb(1, `server ${id} added to configuration`),
  );
  const { members, notes } = answerTo({
    nb: [ovsdb(0, "server a1a1 is leader for term 2"), ...added],
  });
  const doubled = members.filter(({ state }) => state.includes("may be"));
  expect(doubled.map(({ name }) => name)).toEqual(["b2b2", "c3c3"]);
  expect(notes.join(" ")).toContain("One member may be shown under two names");
});

test("a leader that one follower has lost is not lost by the others", () => {
  const closed = JSON.stringify({
    level: "warn",
    ts: time(60),
    msg: "lost TCP streaming connection with remote peer",
    "local-member-id": B,
    "remote-peer-id": A,
    error: "unexpected EOF",
  });

  const answer = answerTo({
    a: [became(0, A, "leader", 3)],
    b: [
      etcd(0, `raft.node: ${B} elected leader ${A} at term 3`),
      closed,
      became(61, B, "candidate", 4),
      became(61.1, B, "leader", 4),
      etcd(90, "compact tree index"),
    ],
  });

  expect(answer.problems[0]?.sentence).toContain("its log ends, and b has lost it");
});

describe("a member that stands long after another began to is told at its own time", () => {
  const TIMES = [60, 66, 72, 78, 84];
  const triesIn = ({ history }: Answer) =>
    history.paragraphs.flatMap(({ at, sentences }) => {
      const [tried] = /^.* tried to get elected [^.]*/.exec(sentences[0] ?? "") ?? [];
      return tried === undefined ? [] : `${new Date(at).toISOString().slice(11, 19)} ${tried}`;
    });

  test("in etcd", () => {
    const answer = answerTo({
      a: TIMES.map((second, index) => became(second, A, "candidate", 3 + index)),
      b: [became(0, B, "follower", 2), became(80, B, "candidate", 3)],
    });
    expect(triesIn(answer)).toEqual([
      "09:01:00 a tried to get elected 5 times, in terms 3 to 7, until 09:01:24",
      "09:01:20 b tried to get elected once, in term 3",
    ]);
  });

  test.each([
    [63, ["09:01:00 s1 and s2 tried to get elected 7 times"]],
    [79, ["09:01:00 s1 tried to get elected 5 times", "09:01:19 s2 tried to get elected 2 times"]],
  ])("in Consul, from second %i", (from, expected) => {
    const stands = (id: number, times: readonly number[]): readonly string[] => [
      ...starts(0, id),
      ...times.map((second, index) => enters(second, id, "candidate", `term=${3 + index}`)),
    ];
    const answer = answerTo({ s1: stands(1, TIMES), s2: stands(2, [from, from + 4]) });
    expect(triesIn(answer).map((each) => each.split(",")[0])).toEqual(expected);
  });
});
