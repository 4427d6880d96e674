/** A line says what it means upstream, and no more. */
import { expect, test } from "vitest";
import { withQuotaEffects } from "#workbench/core/problems/index.ts";
import { answerTo } from "../support/server/paste-answer.ts";

const A = "a1000000000000a1";
const B = "b2000000000000b2";
const NATS = "[1] 2026/03/10 09:00:§.000000 [WRN] JetStream ";
const REDPANDA = "INFO  2026-03-10 09:00:§,000 [shard 0:raft] ";
const VOTE = `${REDPANDA}raft - [group_id:0, {redpanda/controller/0}] vote_stm.cc:381 - `;
const voterKey = (id: number): string =>
  `[2026-03-10 09:00:§,000] INFO [RaftManager id=3] Leader sent a voter key ` +
  `(Optional[ReplicaKey(id=${id}, directoryId=Optional[q])]) in the BEGIN_QUORUM_EPOCH request ` +
  "that doesn't match the local key (OptionalInt[3], Z)";
const zap = (msg: string, fields = {}): string =>
  JSON.stringify({ level: "warn", ts: "2026-03-10T09:00:§.000Z", msg, ...fields });
const repeated = (line: string): string[] =>
  ["20", "30", "40", "50"].map((second) => line.replaceAll("§", second));

test.each([
  [`${NATS}file resource limits exceeded for account: "X"`, /^risk: The account "X"/],
  [`${NATS}account limits exceeded for 'X': resource limits exceeded`, /^risk: The account "X"/],
  [`${NATS}resource limits exceeded for server`, /^no-writes: The storage/],
  [voterKey(3), /probably formatted/],
  [voterKey(2), /wrong server/],
  [`${VOTE}Vote failed`, /asked for votes/],
  [`${VOTE}[pre-vote: true] vote failed`, /asked for votes/],
  [`${REDPANDA}main - a.cc:1 - Cluster UUID mismatch. Controller log value: a`, /own files/],
  ["2026-03-10T09:00:§.000Z [INFO]  agent.server.raft: removed ourself", /probably.*demotion/],
  [zap("failed to find remote peer in cluster", { "remote-peer-id-from": B }), /probably.*of date/],
])("%s", (line, said) => {
  const [first] = answerTo(...repeated(line)).problems;
  expect(`${first?.effect}: ${first?.sentence}`).toMatch(said);
});

test.each([
  ["10.0.0.2", ["certificate"]],
  ["10.0.0.99", []],
])("a failed handshake from %s counts if that is a member", (host, kinds) => {
  const start = [
    zap("starting an etcd server", { name: "a" }),
    zap("added member", { "added-peer-id": B, "added-peer-peer-urls": ["https://10.0.0.2:2380"] }),
    zap(`${A} received MsgVoteResp from ${B} at term 2`),
    zap(`${A} became leader at term 2`),
  ].map((line) => line.replace("§", "00"));

  const error = "tls: first record does not look like a TLS handshake";
  const line = zap("rejected connection on peer endpoint", {
    "remote-addr": `${host}:51884`,
    error,
  });

  expect(answerTo(...start, ...repeated(line)).problems.map(({ kind }) => kind)).toEqual(kinds);
});

test.each([
  ["a", 1, "risk"],
  ["a", 3, "risk"],
  ["a b", 5, "risk"],
  ["a b", 3, "no-writes"],
])("full stores %s of %i known: %s", (names, size, expected) => {
  const full = {
    detail: "replica",
    effect: "no-writes",
    from: 0,
    count: 1,
    confidence: "proven",
    evidence: [],
  } as const;

  const found = names.split(" ").map((name) => ({ ...full, members: [name] }));
  expect(withQuotaEffects(found, size)[0]?.effect).toBe(expected);
});

test.each(["k3s", "rke2"])("the data folder shows that etcd belongs to %s", (name) => {
  const start = zap("starting an etcd server", { "data-dir": `/var/lib/rancher/${name}/db` });
  const lines = repeated(zap("message exceeded backend quota; raising alarm"));
  const { problems } = answerTo(start.replace("§", "00"), ...lines);
  expect(problems[0]?.next.command).toContain("127.0.0.1:2381/metrics");
});
