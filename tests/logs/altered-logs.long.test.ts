/** Logs that a tool has sorted, reflowed, rounded or merged, and systems' less usual lines. */
import { expect, it } from "vitest";
import { unfolded, wholeHistoryOf } from "#diagnosis/core/logs/index.ts";
import {
  afterFmt,
  afterSort,
  inJoinedRecords,
  inRsyslogDebug,
} from "../support/server/altered-logs.ts";
import {
  type LogLines,
  changeLines,
  historyOfLines,
  readLines,
  sampleLogs,
  terminalTextOf,
} from "../support/server/log-samples.ts";

const textOf = (logs: LogLines) => terminalTextOf(readLines(logs)).replaceAll(/\s+/g, " ");
const headOf = (logs: LogLines) => terminalTextOf(readLines(logs)).split("\n")[0];
const leadersOf = (logs: LogLines, group?: string) =>
  historyOfLines(logs, group).leaders.map(({ leader, term, from }) => [leader.name, term, from]);

it("a banner that `sort` has moved to the end is no restart", () => {
  const logs = sampleLogs("outages/vault-2.0.1");
  const sorted = afterSort(logs);
  expect(headOf(sorted)).toBe(headOf(logs));
  expect(textOf(sorted)).toContain("in alphabetical order, even where");
  expect(textOf(logs)).not.toContain("sorted");
});

it("a member that joins in the second of its start is back", () => {
  const logs = changeLines(sampleLogs("repaired/etcd-crash-at-start"), (line) =>
    line.replace(/(:\d\d:\d\d)\.\d+/, "$1"),
  );
  expect(textOf(logs)).toMatch(/^Healthy.*Earlier: etcd-1 crashed/);
});

it("a crash in the second of the next start is a crash", () => {
  const logs = changeLines(sampleLogs("repaired/etcd-crash-at-start"), (line, file) => {
    const rounded = line.replace(/(:\d\d:\d\d)\.\d+/, "$1");
    if (!file.startsWith("etcd-1")) return rounded;
    return /T10:52:(?:29|31)Z.*"discovery failed/.test(rounded)
      ? []
      : rounded.replace("T10:52:33Z", "T10:52:48Z");
  });
  expect(textOf(logs)).toMatch(/^Healthy.*Earlier: .*etcd-1 crashed at 10:52:48/);
});

it("Consul and Nomad in one paste are two clusters", () => {
  const consul = sampleLogs("stories/consul");
  const nomad = sampleLogs("stories/nomad");
  const both = { "a.log": [...consul["a.log"]!, ...nomad["a.log"]!] };
  const { groups } = historyOfLines(both);
  expect(groups.map(({ name }) => name.split(" ")[0])).toEqual(["consul", "nomad"]);
  expect(leadersOf(both, groups[0]?.name)).toEqual(leadersOf({ "a.log": consul["a.log"]! }));
});

it("a record with several lines is read line by line", () => {
  const logs = sampleLogs("consul");
  expect(leadersOf(inJoinedRecords(logs))).toEqual(leadersOf(logs));
  expect(readLines(inJoinedRecords(logs)).unreadCount).toBe(0);
});

it("what `systemctl status` has shortened may have been a step down", () => {
  const lines = [
    "Mar 31 20:29:10 a etcd[7]: a1000000000000a1 became leader at term 2",
    "Mar 31 20:29:40 a etcd[7]: a1000000000000a1 became fo...m 2",
    "Hint: Some lines were ellipsized, use -l to show in full.",
  ];
  expect(textOf({ "a.log": lines })).toMatch(/^a leads, as far as is known.*are cut off/);
});

it.each([" ", String.raw`\n`])("lines that are joined by '%s' are counted as unread", (gap) => {
  const logs = sampleLogs("etcd-3.3-capnslog");
  const read = readLines({ ...logs, "etcd-b.log": [logs["etcd-b.log"]!.join(gap)] });
  expect(read.unread).toMatchObject([{ file: "etcd-b.log", line: 1 }]);
  expect(read.assumed.join()).toContain("etcd-b.log hold several messages");
});

it.each(["<br>", "<br />\n"])("%j ends a line, and entities are decoded", (gap) => {
  const logs = sampleLogs("consul");
  const html = Object.entries(logs).map(
    ([file, lines]) => [file, [lines.join(gap).replaceAll('"', "&quot;")]] as const,
  );
  expect(readLines(Object.fromEntries(html)).facts.map(({ fact, line }) => [fact, line])).toEqual(
    readLines(logs).facts.map(({ fact, line }) => [fact, line]),
  );
});

it("lines that `<br>` joins within a record are counted as unread", () => {
  const log = sampleLogs("consul")["server-b.log"]!.slice(2, 5).join("<br>");
  expect(readLines({ "a.json": [JSON.stringify({ pod: "b", log })] }).unreadCount).toBe(1);
});

it("a time in the last column, as `aws --output text` has it, is no part of the message", () => {
  const logs = sampleLogs("etcd-3.3-capnslog");
  const rows = changeLines(logs, (line) => `${line}\t1767607200000`);
  expect(readLines(rows).facts.map(({ fact }) => fact)).toEqual(
    readLines(logs).facts.map(({ fact }) => fact),
  );
});

const oldElection = (node: string, second: number, term: number) =>
  [
    `Node at ${node} [Candidate] entering Candidate state in term ${term}`,
    "Election won. Tally: 2",
    `Node at ${node} [Leader] entering Leader state`,
  ].map((message) => `2018/01/05 10:00:0${second} [INFO] raft: ${message}`);

it("Consul and Nomad are two clusters also where both log only `raft:`", () => {
  const consul = oldElection("10.0.0.1:8300", 1, 7);
  const nomad = oldElection("10.0.0.1:4647", 5, 9);
  for (const logs of [{ paste: [...consul, ...nomad] }, { a: consul, b: nomad }] as LogLines[]) {
    expect(historyOfLines(logs).groups).toHaveLength(2);
    expect(historyOfLines(logs).leaders.map(({ term }) => term)).toEqual([7]);
  }
});

it.each([
  ["JSON", (records: readonly object[]) => JSON.stringify(records, undefined, 2).split("\n")],
  [
    "Elasticsearch's YAML",
    (records: readonly object[]) => [
      ..."---|took: 3|hits:|  hits:".split("|"),
      ...records.flatMap((record) => [
        '  - _index: "logs"',
        "    _source:",
        ...Object.entries(record).map(([key, value]) => `      ${key}: ${JSON.stringify(value)}`),
      ]),
    ],
  ],
])("%s is read behind the command that printed it", (_, linesOf) => {
  const logs = sampleLogs("consul");
  const records = Object.entries(logs).flatMap(([file, lines]) =>
    lines.map((message) => ({ host: file.slice(0, 8), message })),
  );
  const copy = ["ada@box:~$ curl localhost:9200/_search", ...linesOf(records)];
  expect(leadersOf({ copy })).toEqual(leadersOf(logs));
});

it.each(["etcd-3.5-json", "consul-json"])("%s is read after `fmt`", (folder) => {
  const logs = sampleLogs(folder);
  const reflowed = afterFmt(logs);
  expect(leadersOf(reflowed)).toEqual(leadersOf(logs));
  expect(readLines(reflowed).unreadCount).toBe(0);
});

it("rsyslog's debug format gives each message once", () => {
  const logs = sampleLogs("consul");
  const debug = inRsyslogDebug(logs);
  expect(leadersOf({ messages: Object.values(debug).flat() })).toEqual(leadersOf(logs));
  expect(readLines(debug).facts).toHaveLength(readLines(logs).facts.length);
});

it("containers on one machine are told apart by their syslog tags", () => {
  const logs = sampleLogs("consul");
  const tagged = changeLines(
    logs,
    (line, file) => `Jan  5 10:00:00 box ${file.slice(0, 8)}[7]: ${line}`,
  );
  const all = { messages: Object.values(tagged).flat() };
  expect(readLines(all).assumed.join()).toContain('"syslog tag", which is a guess');
  expect(leadersOf(all)).toEqual(leadersOf(logs));
});

const tikv = (message: string, fields = "") =>
  `[2026/01/05 10:00:00.000 +00:00] [INFO] [raft.rs:1] ["${message}"]${fields}`;

it("a TiKV store without a log is one member, not one for each region", () => {
  const lines = [4, 5, 6].flatMap((region) => {
    const ids = ` [raft_id=${region}1] [region_id=${region}]`;
    return [
      tikv("became candidate at term 6", ids),
      tikv("broadcasting vote request", ` [to="[${region}2, ${region}3]"] [term=6]${ids}`),
    ];
  });
  expect(wholeHistoryOf(readLines({ "a.log": lines })).members).toHaveLength(3);
});

it("TiKV's old lines are its own, with their regions", () => {
  const { systems, facts, unreadCount } = readLines({
    "a.log": [
      tikv("[region 8] 9 became pre-candidate at term 6"),
      tikv("[region 8] 9 [logterm: 6, index: 4] sent MsgRequestPreVote request to 10 at term 6"),
      tikv("[region 8] 9 received MsgRequestVoteResponse from 10 at term 7"),
    ],
  });

  expect([systems, unreadCount]).toEqual([["TiKV"], 0]);
  expect(facts.at(-1)).toMatchObject({
    group: "region 8",
    fact: { type: "received-vote", other: "peer:10", granted: true },
    term: 7,
  });
});

it("the leader changes of SeaweedFS's goraft are counted as unread", () => {
  const lines = [
    "I0105 10:00:00     1 master_server.go:165] leader change event:  => m2:9333",
    "I0105 10:00:00.100000 master_server.go:168 [m2:9333] m2:9333 becomes leader.",
  ];
  expect(readLines({ "a.log": lines }).unreadCount).toBe(2);
});

it("a message that YAML has folded is shown whole", () => {
  const lines = ["textPayload: 'raft: a became", "  leader at term 2'", "timestamp: x"];
  expect(unfolded(lines)).toBe("raft: a became leader at term 2");
  expect(unfolded(["panic: no", "  goroutine 1"])).toBe("panic: no");
});
