import { describe, expect, it, test } from "vitest";
import { reportOfLogs, answerOf } from "#diagnosis/core/answer/index.ts";
import { historyOf, readLogs } from "#diagnosis/core/logs/index.ts";

type Files = readonly (readonly [name: string, text: string])[];

/** In small parts, so that lines lie across them. */
async function* partsOf(text: string): AsyncGenerator<Uint8Array> {
  const bytes = new TextEncoder().encode(text);
  for (let at = 0; at < bytes.length; at += 50) yield bytes.subarray(at, at + 50);
}

async function told(files: Files) {
  const texts = files.map(([name, text]) => ({ name, parts: partsOf(text) }));
  const { logs } = await readLogs({ texts, notes: [] }, 2026);
  const history = historyOf(logs);
  const { status, members, problems, unexplained } = answerOf(reportOfLogs(history, logs));
  const { assumed, unread, warnings, systems, begins, ends } = logs;
  const read = { assumed, unread, warnings, systems, begins, ends };
  return { status, members, problems, unexplained, read, others: history.unusedFiles };
}

const AT = "2026-03-09 10:00:01.000000";
const LEADER: Files = [["m1/etcd.log", `${AT} I | raft: a1a1a1a1 became leader at term 2`]];
const CRASHES: Files = [1, 2, 3].map((host) => [
  `host-${host}/etcd.log`,
  `${AT} C | etcdmain: listen tcp 192.0.2.${host}:2380: bind: address already in use`,
]);
const OTHERS: Files = [
  ["nodes.json", JSON.stringify({ at: AT, message: "node-1 became leader" }, undefined, 2)],
  ["events.yaml", "---\nkind: Event\nmessage: node-1 became leader\n"],
  ["scheduler.log", "W0309 12:00:06.100200 1 reflector.go:324] pods is forbidden\n".repeat(3)],
  ["csi.log", "I0309 12:00:06.100200 1 leader_election.go:205] became leader, starting\n"],
  ["cut.json", '{\n  "items": [\n    {\n      "name": "a'],
];
const BUNDLE: Files = [1, 2, 3, 4].flatMap((pod) =>
  OTHERS.map(([name, text]) => [`pod-${pod}/${name}`, text] as const),
);

describe("rule 9: other files are counted, and change nothing", () => {
  test.each<[string, Files]>([
    ...OTHERS.map((file): [string, Files] => [file[0], [file]]),
    ["a bundle", BUNDLE],
  ])("%s", async (_, files) => {
    for (const logs of [LEADER, CRASHES]) {
      const expected = { ...(await told(logs)), others: files.map(([name]) => name) };
      expect(await told([...files, ...logs])).toEqual(expected);
      expect(await told([...logs, ...files])).toEqual(expected);
    }
  });

  test.each([
    ["pods/web/0.log", "received terminated signal, shutting down", ["m1"]],
    ["m2/etcd.log", "received terminated signal, shutting down", ["m1", "m2"]],
    ["daemon.log", "Running: systemctl start crio", ["m1"]],
  ])("%s with only '%s' leaves the members %j", async (file, text, names) => {
    const { members } = await told([...LEADER, [file, `${AT} ${text}`]]);
    expect(members.map(({ name }) => name)).toEqual(names);
  });

  it("but a member's log in an unknown form counts as unread", async () => {
    const { read } = await told([...LEADER, ...BUNDLE, ["m2", "b2b2b2b2 became leader at term 3"]]);
    expect(read.unread).toMatchObject([{ file: "m2", line: 1 }]);
  });
});

it("the name of a program does not make one member of several hosts", async () => {
  const { members } = await told([...CRASHES.slice(1), ["m1.log", CRASHES[0]?.[1] ?? ""]]);
  expect(members.map(({ name }) => name)).toEqual(["host-2", "host-3", "m1"]);
});

test.each([
  [1, 1],
  [2, 2],
])("a server that times out and has won with %i votes shows %i members", async (tally, count) => {
  const lines = [
    '[WARN]  agent: error getting server health from server: server=s1 error="deadline exceeded"',
    `[INFO]  agent.server.raft: election won: term=2 tally=${tally}`,
    '[INFO]  agent.server.raft: entering leader state: leader="Node at 127.0.0.1:8300 [Leader]"',
  ];
  const text = lines.map((line, at) => `2026-03-09T10:00:0${at}.500Z ${line}\n`).join("");
  expect((await told([["paste.log", text]])).members).toHaveLength(count);
});

test("a Consul client is known by its logger, even without its startup lines", async () => {
  const at = (second: number): string => `2026-03-09T10:00:0${second}.000Z [INFO]  agent`;
  const { members, problems } = await told([
    ["a.log", `${at(1)}.server.raft: entering leader state: leader="Node at a:8300 [Leader]"\n`],
    ["web.log", `${at(6)}: Caught: signal=terminated\n${at(6)}.client: shutting down client\n`],
  ]);
  expect(members).toHaveLength(1);
  expect(problems).toEqual([]);
});
