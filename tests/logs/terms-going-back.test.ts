/** A term that goes back across a restart is lost data. Sound logs must never look like that. */
import { describe, expect, test } from "vitest";
import { answerOf, reportOfLogs } from "#diagnosis/core/answer/index.ts";
import { wholeHistoryOf } from "#diagnosis/core/logs/index.ts";
import { partsOf, shortAnswerOf } from "#server/commands/status.ts";
import { type LogLines, readLines } from "../support/server/log-samples.ts";

const A = "a1000000000000a1";
const B = "b2000000000000b2";
const iso = (second: number): string =>
  new Date(Date.UTC(2026, 1, 9, 9) + second * 1_000).toISOString();
const spaced = (second: number): string => iso(second).slice(0, -1).replace("T", " ");

function answerTo(files: LogLines) {
  const logs = readLines(files);
  return answerOf(reportOfLogs(wholeHistoryOf(logs), logs));
}

const lossesIn = (files: LogLines) =>
  answerTo(files).problems.filter(({ kind }) => kind === "lost-data");

const etcd = (second: number, msg: string, level = "info"): string =>
  JSON.stringify({
    level,
    ts: iso(second),
    logger: "raft",
    caller: "etcdserver/zap_raft.go:77",
    msg,
  });
const follows = (second: number, term: number, id = B) => [
  etcd(second, `${id} became follower at term ${term}`),
  etcd(second + 0.01, `raft.node: ${id} elected leader ${A} at term ${term}`),
];
const starts = (second: number, term: number, id = B) => [
  etcd(second, `${id} became follower at term ${term}`),
  etcd(second, `newRaft ${id} [peers: [${A},${id}], term: ${term}, commit: 9, applied: 9]`),
];
const RUNS_ON = etcd(600, "finished scheduled compaction");
const BEFORE = [...follows(0, 7), RUNS_ON];

const kafka = (second: number, state: string, from: string): string =>
  `[${spaced(second).replace(".", ",")}] INFO [RaftManager id=2] Completed transition to ${state} ` +
  `from ${from} (org.apache.kafka.raft.QuorumState)`;
const kafkaFollower = (epoch: number): string =>
  `FollowerState(fetchTimeoutMs=2000, epoch=${epoch}, leaderId=1, voters=[1, 2, 3])`;

const tikv = (second: number, message: string, region = 2, peer = 5): string =>
  `[${spaced(second).replaceAll("-", "/")} +00:00] [INFO] [raft.rs:1] ["${message}"] ` +
  `[raft_id=${peer}] [region_id=${region}]`;
const WELCOME = `[2026/02/09 09:20:00.000 +00:00] [INFO] [lib.rs:1] ["Welcome to TiKV"]`;

const consul = (second: number, message: string): string =>
  `${iso(second)} [INFO]  agent.server.raft: ${message}`;
const stands = (second: number, term: number): string =>
  consul(second, `entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]" term=${term}`);
const CONSUL_RAN = [stands(0, 9), consul(60, "starting snapshot up to: index=7")];
const CONSUL_STARTS = consul(1_200, "initial configuration: index=1 servers=[]");

const redpanda = (second: number, message: string, partition = 0): string =>
  `INFO  ${spaced(second).replace(".", ",")} [shard 0] raft - ` +
  `[group_id:1${partition}, {kafka/orders/${partition}}] consensus.cc:1 - ${message}`;
const redpandaStarts = (term: number) => [
  "INFO  2026-02-09 09:20:00,000 [shard 0] main - application.cc:1 - Redpanda v24.1.1",
  redpanda(1_201, `Starting with voted_for {id: 1, revision: 0} term ${term} initial_state false`),
];

describe("a term that goes back is named with both lines", () => {
  test.each<[string, LogLines, RegExp, readonly number[]]>([
    [
      "etcd",
      { "m2.log": [...BEFORE, ...starts(1_200, 6)] },
      /term 7 at 09:00:00 to term 6 at 09:20:00/,
      [1, 4],
    ],
    [
      "two files, the newer first",
      { "m2.log": starts(1_200, 6), "m2.log.1": BEFORE },
      /term 7 .* term 6/,
      [1, 1],
    ],
    [
      "the newest line first",
      { "m2.log": [...BEFORE, ...starts(1_200, 6)].toReversed() },
      /term 7 .* term 6/,
      [5, 2],
    ],
    [
      "a wiped member under its old id",
      { "m2.log": [...BEFORE, ...starts(1_200, 0), ...follows(1_201, 7)] },
      /term 7 .* term 0/,
      [1, 4],
    ],
    [
      "Kafka",
      {
        "k.log": [
          kafka(0, kafkaFollower(7), "Unattached(epoch=7)"),
          kafka(9, kafkaFollower(6), "null"),
        ],
      },
      /term 7 .* term 6/,
      [1, 2],
    ],
    [
      "Consul",
      { "c.log": [...CONSUL_RAN, CONSUL_STARTS, stands(1_205, 5)] },
      /term 9 .* term 5/,
      [1, 4],
    ],
    [
      "Redpanda",
      {
        "r.log": [
          redpanda(0, "became the leader term: 7"),
          redpanda(0, "became the leader term: 2", 1),
          ...redpandaStarts(6),
        ],
      },
      /term 7 .* term 6 .* "kafka\/orders\/0"/,
      [1, 4],
    ],
    [
      "TiKV",
      {
        "t.log": [
          tikv(0, "became follower at term 9"),
          tikv(60, "became follower at term 6", 3, 8),
          WELCOME,
          tikv(1_201, "became follower at term 8"),
        ],
      },
      /term 9 .* term 8 .* "region 2"/,
      [1, 4],
    ],
  ])("%s", (_, files, sentence, lines) => {
    const [loss, ...more] = lossesIn(files);
    expect(loss?.sentence).toMatch(sentence);
    expect(loss?.evidence.map(({ line }) => line)).toEqual(lines);
    for (const { text } of loss?.evidence ?? []) expect(text).toMatch(/term|epoch/);
    expect(more).toEqual([]);
  });

  test("in the short answer too", () => {
    const short = shortAnswerOf(answerTo({ "m2.log": [...BEFORE, ...starts(1_200, 6)] }), false);
    expect(short.verdict).toBe("wrong");
    expect(partsOf(short).flatMap(({ form, text }) => (form === "quote" ? text : []))).toEqual([
      `m2.log:1  ${B} became follower at term 7`,
      `m2.log:4  ${B} became follower at term 6`,
    ]);
  });

  test("and is over once the member has its term back", () => {
    const [loss] = lossesIn({ "m2.log": [...BEFORE, ...starts(1_200, 6), ...follows(1_203, 7)] });
    expect(loss?.until).toBe(Date.parse(iso(1_203)));
  });
});

test.each<[string, LogLines]>([
  ["a restart", { "m2.log": [...BEFORE, ...starts(1_200, 7)] }],
  [
    "rotated files",
    {
      "m2.log": [...starts(1_200, 7), ...follows(1_300, 8)],
      "m2.log.1": [...starts(-60, 6), ...BEFORE],
    },
  ],
  [
    "rotated files, joined the wrong way",
    {
      "m2.log": [
        ...starts(1_200, 7),
        ...follows(1_300, 8),
        etcd(1_900, "compacted"),
        ...starts(-60, 6),
        ...BEFORE,
      ],
    },
  ],
  [
    "a clock that is set back at a start",
    { "m2.log": [...starts(1_200, 6), etcd(1_900, "compacted"), ...starts(-60, 7), ...BEFORE] },
  ],
  ["a death before the term was written", { "m2.log": [...follows(0, 7), ...starts(1_200, 6)] }],
  [
    "a disk that can't take the term",
    {
      "m2.log": [
        ...follows(0, 7),
        etcd(3, "failed to save Raft hard state and entries: no space left on device", "fatal"),
        ...starts(1_200, 6),
      ],
    },
  ],
  [
    "a member under a new id",
    {
      "m2.log": [
        ...BEFORE,
        ...starts(1_200, 0, "d4000000000000d4"),
        ...follows(1_201, 7, "d4000000000000d4"),
      ],
    },
  ],
  ["a cluster from scratch", { "m2.log": [...BEFORE, ...starts(1_200, 0), ...follows(1_201, 2)] }],
  ["a restored cluster, before its election", { "m2.log": [...BEFORE, ...starts(1_200, 1)] }],
  [
    "another cluster with the same ids",
    { "m2.log": [...BEFORE, ...starts(1_200, 4), ...follows(1_201, 5)] },
  ],
  ["two members in one file", { "all.log": [...BEFORE, ...starts(1_200, 6, "c3000000000000c3")] }],
  [
    "a Consul that was set up anew",
    { "c.log": [...CONSUL_RAN, CONSUL_STARTS.replace("index=1", "index=0"), stands(1_205, 4)] },
  ],
  ["pre-votes, which store no term", { "c.log": [...CONSUL_RAN, CONSUL_STARTS, stands(1_205, 9)] }],
  [
    "several regions",
    {
      "t.log": [
        tikv(0, "became leader at term 9"),
        WELCOME,
        tikv(1_201, "became follower at term 6", 3, 8),
      ],
    },
  ],
  [
    "a region's new replica",
    {
      "t.log": [
        tikv(0, "became leader at term 9"),
        WELCOME,
        tikv(1_201, "became follower at term 5", 2, 77),
      ],
    },
  ],
  [
    "a topic that was created anew",
    { "r.log": [redpanda(0, "became the leader term: 7"), ...redpandaStarts(0)] },
  ],
  [
    "a term in which Redpanda didn't vote",
    {
      "r.log": [
        redpanda(0, "Stepping down as leader in term 7, dirty offset 1"),
        redpanda(60, "starting pre-vote leader election, current term: 7"),
        ...redpandaStarts(6),
      ],
    },
  ],
])("no data is lost in %s", (_, files) => {
  expect(lossesIn(files)).toEqual([]);
});
