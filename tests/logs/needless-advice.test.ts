/** What is harmless or over gets no next step, and advice asks only for what can exist. */
import { expect, test } from "vitest";
import { answerOf, reportOfLogs } from "#diagnosis/core/answer/index.ts";
import { historyOf } from "#diagnosis/core/logs/index.ts";
import { type LogLines, readLines } from "../support/server/log-samples.ts";
import { answerTo } from "../support/server/paste-answer.ts";

const at = (second: number, line: string): string =>
  `${new Date(Date.UTC(2026, 2, 10, 9, 0, second)).toISOString()} ${line}`;
const voters = (...hosts: readonly number[]): string => {
  const servers = hosts.map((host) => `{Suffrage:Voter ID:s${host} Address:192.0.2.${host}:4647}`);
  return `[INFO]  nomad.raft: initial configuration: index=1 servers="[${servers.join(" ")}]"`;
};
const becomes = (role: string): string =>
  `[INFO]  nomad.raft: entering ${role.toLowerCase()} state: node="Node at 192.0.2.1:4647 [${role}]"`;
const NOMAD = [
  "==> Starting Nomad agent...",
  at(0, voters(1)),
  at(0, becomes("Follower")),
  at(0, "[WARN]  client.fingerprint_mgr.landlock: failed to fingerprint kernel landlock feature"),
];
const etcd = (second: number, msg: string, level = "info"): string =>
  JSON.stringify({ level, ts: at(second, "").trim(), caller: "etcdserver/server.go:1", msg });
const ETCD = [
  etcd(0, "starting an etcd server"),
  etcd(0, "a100000000000000 switched to configuration voters=(11601272640106397696)"),
  etcd(0, "a100000000000000 became follower at term 1"),
  etcd(1, "something odd", "warn"),
];

test.each([
  ["Nomad", NOMAD, /^No leader yet\. s1 started at 09:00:00/],
  ["etcd", ETCD, /^Leader not known/],
])("the first seconds of %s are a start, and no outage", (_, lines, sentence) => {
  const { status, unexplained } = answerTo(...lines);
  expect(status.sentence).toMatch(sentence);
  expect(unexplained?.sentence).toBeUndefined();
  expect(unexplained?.check).toMatch(/^If no leader was elected/);
});

test("a sole voter that stays without a leader is trouble, but has no peers to check", () => {
  const { status, unexplained } = answerTo(...NOMAD, at(60, "[INFO]  client: started client"));
  expect(status.sentence).toMatch(/^No leader since/);
  expect(unexplained?.lasts).toBe(true);
  expect(unexplained?.check).not.toMatch(/members|peer/);
});

const rabbit = (second: number, level: string, text: string): string =>
  at(second, `[${level}] <0.9.0> ${text}`);
const wins = (queue: string): string =>
  rabbit(
    1,
    "notice",
    `queue '${queue}' in vhost '/': candidate -> leader in term: 1 machine version: 3`,
  );
const RABBIT = [wins("a"), wins("b"), rabbit(2, "warning", "something odd")];
const CONSUL = [
  at(1, "[INFO] raft: Node at 10.0.0.1:8300 [Leader] entering Leader state"),
  at(2, "[WARN] agent: something odd"),
];

test.each([
  ["RabbitMQ", RABBIT, (second: number) => rabbit(second, "info", "accepting AMQP connection")],
  ["Consul", CONSUL, (second: number) => at(second, "[INFO] agent: Synced node info")],
])("a warning that a leading %s has long stopped repeating is over", (_, lines, goesOn) => {
  expect(answerTo(...lines, goesOn(60)).unexplained?.warnings).toMatchObject([{ isOver: false }]);
  expect(answerTo(...lines, goesOn(420)).unexplained).toMatchObject({
    check: "",
    warnings: [{ isOver: true }],
  });
});

test.each([
  ["connect: connection refused", /s2 and s3 refuse connections; add their logs\.$/],
  ["i/o timeout", /s2 and s3 may have one; add their logs\.$/],
])("peers that fail with %s", (error, sentence) => {
  const fails = (second: number, host: number): string =>
    at(
      second,
      `[ERROR] nomad.raft: failed to make requestVote RPC: target="{Voter s${host} 192.0.2.${host}:4647}" ` +
        `error="dial tcp 192.0.2.${host}:4647: ${error}"`,
    );

  const tries = [2, 4, 6, 8].flatMap((second) => [
    at(second, `${becomes("Candidate")} term=${second}`),
    fails(second, 2),
    fails(second, 3),
  ]);

  expect(answerTo(at(0, voters(1, 2, 3)), ...tries).status.sentence).toMatch(sentence);
});

const ID = "a100000000000000";
const winsWith = (...voters: readonly string[]): readonly string[] => [
  etcd(1, `${ID} became candidate at term 2`),
  ...voters.map((voter) => etcd(1, `${ID} received MsgVoteResp from ${voter} at term 2`)),
  etcd(1, `${ID} became leader at term 2`),
];
const SERVES = etcd(2, "ready to serve client requests");

test.each([
  ["etcd's win by its own vote", [...winsWith(ID), SERVES]],
  ["the same, without other lines", winsWith(ID)],
  ["etcd's start as a single node", [etcd(0, "started as single-node; fast-forwarding"), ETCD[2]!]],
  [
    "OVSDB's win",
    [`${at(1, "").trim()}|00002|raft|INFO|term 2: elected leader by 1+ of 1 servers`],
  ],
])("a paste of %s is not asked for other members' logs", (_, lines) => {
  const { status, unexplained } = answerTo(...lines);
  expect(`${status.sentence} ${unexplained?.check}`).not.toMatch(/(?:other|every) member/);
  expect(status.state).not.toBe("healthy");
});

test.each([
  ["no vote", winsWith()],
  ["a peer's vote", winsWith(ID, "b200000000000000")],
  ["no candidacy, so that a peer's vote may have come first", winsWith(ID).slice(1)],
])("a win that shows %s is asked for them", (_, lines) => {
  expect(answerTo(...lines, SERVES).status.sentence).toMatch(/add (?:their|the) log/i);
});

test.each([
  ["Cannot assign requested address", "ip -brief address"],
  ["Address already in use", "ss -ltnp"],
])("a winner that can't listen (%s) is not asked for its election", (error, command) => {
  const { status, problems } = answerTo(
    "2026-03-10T09:00:00.002Z|00002|raft|INFO|term 1: 1200 ms timeout expired, starting election",
    "2026-03-10T09:00:00.003Z|00003|raft|INFO|term 1: elected leader by 1+ of 1 servers",
    `2026-03-10T09:00:00.005Z|00005|raft|WARN|ptcp:6644:192.0.2.7: listen failed (${error})`,
  );
  expect(status.sentence).toMatch(/\. Add any later lines\.$/);
  expect(problems).toMatchObject([{ next: { command } }]);
});

test("a log with neither a start nor an election is asked to go back", () => {
  const { status } = answerTo(etcd(0, "started as single-node; fast-forwarding"), SERVES);
  expect(status.sentence).toMatch(/go back to the last election/);
});

function answerToFiles(files: LogLines) {
  const logs = readLines(files);
  return answerOf(reportOfLogs(historyOf(logs), logs));
}

test("lines that show no problem are not asked for again", () => {
  const { unexplained } = answerTo(etcd(0, "started as single-node; fast-forwarding"), SERVES);
  expect(unexplained?.check).toMatch(/check that they cover the time when it began\.$/);
});

test("logs that don't name their writers may be those of the other members", () => {
  const { status } = answerToFiles({
    a: [at(0, voters(1, 2, 3)), at(60, `${becomes("Candidate")} term=2`)],
    b: [at(0, voters(1, 2, 3))],
    c: [at(1, voters(1, 2, 3))],
  });
  expect(status.sentence).toMatch(/may have one; add any logs that are missing\.$/);
});

test("only a log that begins after the last election is asked for earlier lines", () => {
  const { status } = answerToFiles({
    s1: [
      at(0, voters(1, 2, 3)),
      at(1, becomes("Candidate")),
      at(1, becomes("Leader")),
      at(9, becomes("Follower")),
    ],
    s2: [at(0, voters(1, 2, 3))],
    s3: [at(900, becomes("Follower").replace(".1:", ".3:"))],
  });

  expect(status.sentence).toMatch(/ Add earlier lines of s3\.$/);
});
