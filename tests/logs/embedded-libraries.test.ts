/** An election in the programs that embed a Raft library, each with its own form of lines. */
import { expect, it } from "vitest";
import { historyOfLines, readLines } from "../support/server/log-samples.ts";

const TIME = "2026-01-05T10:00:01.000Z";
const etcd = (own: string, other: string, form: string): readonly string[] =>
  [
    `${own} is starting a new election at term 6`,
    `${own} became candidate at term 7`,
    `${own} received MsgVoteResp from ${other} at term 7`,
    `${own} became leader at term 7`,
    `raft.node: ${own} elected leader ${own} at term 7`,
  ].map((message) => form.replace("MESSAGE", message));
const IDS = ["a1000000000000a1", "b2000000000000b2"] as const;

type Form = (message: string, fields: object) => string;
const hashicorp = (port: number, form: Form): readonly string[] => [
  form("entering candidate state", { node: `Node at db-0:${port} [Candidate]`, term: 7 }),
  form("vote granted", { from: "db-1", term: 7, tally: 2 }),
  form("election won", { term: 7, tally: 2 }),
  form("entering leader state", { leader: `Node at db-0:${port} [Leader]` }),
];
const hclog =
  (logger: string): Form =>
  (message, fields) => {
    const pairs = Object.entries(fields).map(([key, value]) =>
      String(value).includes(" ") ? `${key}="${value}"` : `${key}=${value}`,
    );
    return `${TIME} [INFO]  ${logger}: ${message}: ${pairs.join(" ")}`;
  };
const weaviate =
  (before: string): Form =>
  (message, fields) =>
    JSON.stringify({
      action: "raft",
      build_git_commit: "0af3c9e",
      ...fields,
      level: "info",
      msg: before + message,
      time: TIME,
    });

it.each<[string, readonly string[]]>([
  ["Dgraph", etcd("1", "2", "zero1  | I0105 10:00:01.000000      16 log.go:34] MESSAGE")],
  ["older Dgraph", etcd("1", "2", "2026/01/05 10:00:01 raft.go:533: INFO: MESSAGE")],
  ["PD", etcd(...IDS, '[2026/01/05 18:00:01.000 +08:00] [INFO] [raft.go:771] ["MESSAGE"]')],
  ["older PD", etcd(...IDS, "2026/01/05 10:00:01.000 raft.go:306: [info] MESSAGE")],
  [
    "Swarm",
    etcd(
      ...IDS,
      `Jan 05 10:00:01 m1 dockerd[9]: time="${TIME}" level=info msg="MESSAGE" module=raft`,
    ),
  ],
  ["OpenBao", ["==> OpenBao server configuration:", ...hashicorp(8201, hclog("storage.raft"))]],
  [
    "OpenBao in JSON",
    hashicorp(8201, (message, fields) =>
      JSON.stringify({
        "@level": "info",
        "@message": message,
        "@module": "storage.raft",
        "@timestamp": TIME,
        ...fields,
      }),
    ),
  ],
  ["Weaviate", hashicorp(8300, weaviate(""))],
  ["older Weaviate", hashicorp(8300, weaviate("raft "))],
  [
    "SeaweedFS",
    [
      "I0105 10:00:00.100000 master.go:282 current: db-0:9333 peers:db-0:9333,db-1:9333",
      ...hashicorp(9333, hclog("raft")),
    ],
  ],
])("the election of %s is read", (_, lines) => {
  const logs = { "a.log": lines };
  const { leaders, members } = historyOfLines(logs);
  expect(leaders).toMatchObject([
    { term: 7, from: Date.parse(TIME), leader: { files: ["a.log"] } },
  ]);
  expect([members.length, readLines(logs).unreadCount]).toEqual([2, 0]);
});
