/** Lines that were given to the wrong writer or program, or were neither told nor counted. */
import { expect, test } from "vitest";
import { LogReader } from "#diagnosis/core/logs/index.ts";
import {
  changeLines,
  historyOfLines,
  readLines,
  sampleLogs,
  terminalTextOf,
} from "../support/server/log-samples.ts";

const at = (second: number) => new Date(Date.UTC(2026, 0, 5, 10, 0, second)).toISOString();
const textOf = (logs: Record<string, readonly string[]>) =>
  terminalTextOf(readLines(logs)).replaceAll(/\s+/g, " ");
const namesIn = (...lines: string[]) =>
  historyOfLines({ "x.log": lines }).members.map(({ name }) => name);
const etcd = (second: number, msg: string) =>
  JSON.stringify({ level: "info", ts: at(second), msg });
const WIN = etcd(1, "a1000000000000a1 became leader at term 2");
const TIMEOUT = `${at(1)} [WARN]  raft: Election timeout reached, restarting election`;

test("numbered names tell writers apart, though none repeats", () => {
  expect(namesIn(`"db-0","${TIMEOUT}"`, `"db-1","${TIMEOUT}"`)).toEqual(["db-0", "db-1"]);
});

test(
  "the first writer keeps its lines when only a later block shows its label",
  { tags: "long" },
  () => {
    const reader = new LogReader(2026);
    const file = reader.open("x.log", true);
    for (const box of ["oak", "oak", "elm"]) {
      file.add(`${JSON.stringify({ box, log: WIN })}\n`.repeat(box === "oak" ? 1_000 : 3));
    }
    file.end();
    const sources = new Set(reader.result.facts.map(({ source }) => source));
    expect([...sources]).toEqual(["x.log\noak", "x.log\nelm"]);
  },
);

test("other words that differ are named in a note", () => {
  const text = textOf({ "x.log": [`"oak","${TIMEOUT}"`, `"elm","${TIMEOUT}"`] });
  expect(text).toContain('The lines in x.log differ in "column 1".');
});

test("the servers in a program's own fields are not its writers", () => {
  const line = (server: string) =>
    JSON.stringify({ "@message": "Election timeout reached", "@timestamp": at(1), server });
  expect(readLines({ "x.log": [line("db-1"), line("db-2")] }).assumed).toEqual([]);
});

test.each([String.raw`\u001b`, String.raw`\x1b`, "^["])("a colour may begin with %s", (escape) => {
  const log = `[7] 2026/01/05 10:00:08.410000 [${escape}[32mINF${escape}[0m] Starting nats-server`;
  const { facts } = readLines({ "x.log": [`{"log":"${log}"}`] });
  expect(facts.map(({ fact }) => fact.type)).toEqual(["started"]);
});

test.each(["Name:         kube", `${at(0)} Name: kube`])("%s is no NATS server", (line) => {
  const slow = JSON.stringify({ level: "warn", ts: at(1), msg: "slow fdatasync", took: "2s" });
  const { facts, groups } = historyOfLines({ "x.log": [line, slow] });
  expect([facts[0]?.system, groups]).toEqual(["etcd", []]);
});

test("a lease in Kubernetes is not about Raft", () => {
  const event = "I0105 10:00:02.000000 1 event.go:2] reason: 'LeaderElection' kube became leader";
  expect(readLines({ "a.log": [WIN], "b.log": [event] }).unreadCount).toBe(0);
});

test("glog's level counts also before a year", () => {
  const line = "I20260105 10:00:02.000000 35 store.cpp:1] starts with level:fatal";
  expect(readLines({ "a.log": [WIN, line] }).warnings).toEqual([]);
});

test("a quiet member's log ends with its last line, however busy the others are", () => {
  const busy = (second: number) => Array<string>(2_000).fill(`web  | ${at(second)} GET / is done`);
  const lines = [`db   | ${WIN}`, ...busy(2), `db   | ${etcd(50, "stored a hash")}`, ...busy(55)];
  expect([...historyOfLines({ "x.log": lines }).ends.values()]).toEqual([Date.parse(at(50))]);
});

test("a file that gives nothing is named, also when every member has a log", () => {
  expect(textOf({ "a.log": [WIN], "web.log": [`${at(2)} GET / is done`] })).toContain(
    "Raftglass found no event of a member in web.log.",
  );
});

test("an announcement is told once, whatever follows it", () => {
  const news = `${at(5)} [INFO] consul: New leader elected: b`;
  const stop = (second: number) => `${at(second)} [INFO] agent: Caught signal: terminated`;
  const text = textOf({ "a.log": [stop(0)], "b.log": [news, stop(40)], "c.log": [news] });
  expect(text.match(/\S+ b was announced as the new leader\./g)).toEqual([
    "10:00:05.000 b was announced as the new leader.",
  ]);
  expect(text).not.toContain("only warnings");
});

test("a paste may begin with a leader's end, which names its followers", () => {
  const text = textOf({
    "a.log": [
      `${at(1)} [INFO]  raft: aborting pipeline replication: peer="{Voter b 10.0.0.2:8300}"`,
      `${at(1)} [INFO]  agent.server: cluster leadership lost`,
    ],
  });
  expect(text).toContain("stopped leading. The logs don't show its election.");
  expect(text).toContain("Add the log of b.");
});

test("Kafka with ZooKeeper is called that, and its start is seen", () => {
  const text = textOf({
    "server.log": [
      "[2026-01-05 10:00:00,000] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)",
      "[2026-01-05 10:05:00,000] INFO [KafkaServer id=0] started (kafka.server.KafkaServer)",
    ],
  });
  expect(text).toContain("This Kafka uses ZooKeeper, not Raft.");
  expect(text).toContain("restarted");
});

test("Ctrl+C does not hide the shutdown behind it", () => {
  const { facts } = readLines({ "a.log": [`^C${at(1)} [INFO] agent: Caught signal: interrupt`] });
  expect(facts.map(({ fact }) => fact.trouble)).toEqual(["shutdown"]);
});

test.each(["2) then I restarted it", "Any idea? :)"])("the remark %s is not joined", (remark) => {
  const logs = readLines({ "a.log": [`${at(1)} raft: a1 became leader at term 3`, remark] });
  expect(logs.facts.map(({ term }) => term)).toEqual([3]);
});

test("syslog tags may have letters behind their numbers", () => {
  const lines = ["db1a", "db2a"].map((tag) => `Jan  5 10:00:01 box ${tag}[7]: ${WIN}`);
  const sources = readLines({ x: lines }).facts.map(({ source }) => source);
  expect(sources).toEqual(["x\ndb1a", "x\ndb2a"]);
});

test("a numbered field of a store does not split a paste", () => {
  const lines = ["b1", "b2"].map((batch) => JSON.stringify({ batch, log: TIMEOUT }));
  expect(namesIn(...lines)).toHaveLength(1);
});

test.each([
  { attributes: { lines: [TIMEOUT] }, host: "db" },
  { data: { line: TIMEOUT, text: TIMEOUT }, host: "db" },
])("a record with one line keeps the host behind it: %#", (record) => {
  expect(namesIn(JSON.stringify([record, record], undefined, 2))).toEqual(["db"]);
});

const LATER = etcd(9, "a1000000000000a1 became leader at term 3");
test.each([
  JSON.stringify({ msg: "", lines: [WIN, LATER] }),
  JSON.stringify({ a: `${WIN}\n${LATER}`, b: "Minion did not return" }),
  `    "msg": ${JSON.stringify(`${WIN}\n${LATER}`)}`,
])("all lines of a record are read: %#", (record) => {
  expect(readLines({ x: [record] }).facts.map(({ term }) => term)).toEqual([2, 3]);
});

test.each([
  (term: number) => `a1 became leader at term ${term}`,
  (term: number) => `10:00:0${term} raft: a1 became leader at term ${term}`,
  (term: number) => `{"ts":176760720${term}.5,"msg":"a1 became leader at term ${term}"}`,
])("a list loses no line, whatever times they have: %#", (lineOf) => {
  const reader = new LogReader(2026);
  const file = reader.open("x", true);
  file.add(JSON.stringify({ db: [2, 3].map(lineOf) }, undefined, 2));
  file.end();
  reader.takeUndated();
  expect(reader.result.facts.map(({ term }) => term)).toEqual([2, 3]);
});

test("a record with too many lines is counted, and the limit is named", () => {
  const log = `${at(1)} [INF] JetStream cluster no metadata leader\n`.repeat(10_001);
  const { unreadCount, assumed } = readLines({ x: [JSON.stringify({ log })] });
  expect(unreadCount).toBe(1);
  expect(assumed).toContain("A record may hold 10,000 lines, and some in x have more.");
});

test("a new RabbitMQ node that is slow to start has not restarted", () => {
  const { leaders } = historyOfLines({
    "a.log": [
      `${at(0)} [notice] <0.3.0> RabbitMQ metadata store: candidate -> leader in term: 1`,
      `${at(31)} [info] <0.2.0>  Starting RabbitMQ 3.13.7 on Erlang 26`,
    ],
  });
  expect(leaders.map(({ term, until }) => [term, until])).toEqual([[1, undefined]]);
});

test("asking Kafka for a vote makes nobody a voter", () => {
  const lines = [
    "Completed transition to Unattached(epoch=0, voters=[1, 2]) from null",
    "Completed transition to FollowerState(epoch=1, leader=2, voters=[1, 2]) from Voted(epoch=1)",
    "Vote request VoteRequestData(candidateId=3) with epoch 1 is rejected",
  ].map((text, second) => `[${at(second)}] INFO [RaftManager id=1] ${text}`);
  expect(textOf({ "a.log": lines })).toContain("2 of 2 voters");
});

test("two etcd servers with one id get a note", () => {
  const named = (second: number, name: string) =>
    JSON.stringify({ level: "info", ts: at(second), msg: "starting an etcd server", name });
  expect(textOf({ x: [named(0, "s2"), WIN, named(8, "s1"), LATER] })).toContain(
    "s2 and s1 are shown as one member",
  );
});

test("a task's output keeps its containers apart, and its warnings", () => {
  const lines = [`db1  | ${WIN}`, `db2  | ${LATER}`, `db2  | ${at(9)} [ERROR] web: no route`];
  const logs = readLines({ x: [`ok: [box] => ${JSON.stringify({ stdout_lines: lines })}`] });
  expect(logs.facts.map(({ source }) => source)).toEqual(["x\ndb1", "x\ndb2"]);
  expect(logs.warnings.map(({ message }) => message)).toEqual(["web: no route"]);
});

test("a host with only routine lines is mentioned if it is named like a member", () => {
  const routine = ["db2", "web"].map((host) => `${host}  | ${etcd(2, "stored a hash")}`);
  expect(textOf({ x: [`db1  | ${WIN}`, ...routine] })).toContain("of a member in the log of db2.");
});

test.each([
  [1, false],
  [3, true],
])("after an election and %i rejected appends, a follower is behind: %s", (count, isBehind) => {
  const rejected = 'appendEntries rejected, sending older logs: peer="{Voter b b:7000}" next=9';
  const lines = [
    'entering leader state: leader="Node at a:7000 [Leader]"',
    ...Array<string>(count).fill(rejected),
  ];
  const text = textOf({ x: lines.map((line, second) => `${at(second)} [WARN]  raft: ${line}`) });
  expect(text.includes("behind")).toBe(isBehind);
});

test("the leader that another member names is told beside a candidate", () => {
  const text = textOf({
    "a.log": [`${at(1)} [INFO]  raft: entering candidate state: node="Node at a:1 [Candidate]"`],
    "b.log": [
      `${at(1)} [WARN]  raft: rejecting vote request since we have a leader: from=a:1 leader=c:1`,
    ],
  });
  expect(text).toContain("b took c:1 for the leader");
});

test("a leader of NATS whose JetStream starts again leads no more", () => {
  const x = ["Self is new JetStream cluster metadata leader", "Starting JetStream"].map(
    (text, minute) => `[1] 2026/01/05 10:0${minute}:00.000000 [INF] ${text}`,
  );
  expect(textOf({ x })).toMatch(/^Leader not known.*restarted/);
});

test("rqlite says that its leader stops", () => {
  const x = ["[rqlited] 2026/01/05 10:00:00 stepping down as Leader before shutdown"];
  expect(textOf({ x })).toContain("stopped leading");
});

test("a link that a chat has made hides no field", () => {
  const place = "[[raft.rs:1](http://raft.rs:1/)]";
  const line = `[2026/01/05 10:00:00.000 +00:00] [INFO] ${place} ["became leader at term 6"]`;
  expect(readLines({ x: [`${line} [region_id=8]`] }).facts[0]?.group).toBe("region 8");
});

test("logs of NATS that went through grep JetStream are not healthy", () => {
  const logs = changeLines(sampleLogs("nats"), (line) => (line.includes("JetStream") ? line : []));
  expect(historyOfLines(logs).caveat).toContain("All lines mention JetStream");
});

test.each([
  [`${at(1)} [INFO]  raft: entering follower state: follower="Node at a:1 [Follower]" leader=>`],
  [`${WIN.slice(0, 30)}>`],
  [
    WIN,
    `${etcd(2, "prober detected unhealthy status of another member").slice(0, WIN.length - 1)}>`,
  ],
])("a pager that has cut a single line is noticed: %#", (...x) => {
  expect(readLines({ x }).missing).toBeDefined();
});

test("a second PD that finds its port taken is not the leader's crash", () => {
  const x = [
    [0, "INFO", '["a1000000000000a1 became leader at term 2"]'],
    [5, "INFO", '["Welcome to Placement Driver (PD)"]'],
    [5, "INFO", '["closing etcd server"]'],
    [5, "FATAL", '["run server failed"] [error="listen tcp :2380: bind: address already in use"]'],
  ].map(
    ([minute, level, text]) =>
      `[2026/01/05 10:0${minute}:00.000 +00:00] [${level}] [a.go:1] ${text}`,
  );

  expect(textOf({ x })).not.toMatch(/crashed|shut down/);
  expect(textOf({ x })).toContain("as far as is known. The logs end with a start that failed");
});

test("numbered rows are not taken for sorted ones", () => {
  const [lines = []] = Object.values(sampleLogs("outages/vault-2.0.1"));
  const x = lines.map((log, row) => JSON.stringify({ row: 1_000 + row, log }));
  expect(readLines({ x }).assumed.join()).not.toContain("sorted as text");
});
