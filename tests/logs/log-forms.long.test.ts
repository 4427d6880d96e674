/** The samples' story in other forms and folders, and with lines that could mislead. */
import { describe, expect, it } from "vitest";
import {
  type LogLines,
  changeLines,
  historyOfLines,
  readLines,
  sampleLogs,
  shifted,
} from "../support/server/log-samples.ts";

const ETCD = sampleLogs("etcd-3.5-json");
const OLD_ETCD = sampleLogs("etcd-3.3-capnslog");
const CONSUL = sampleLogs("consul");
const A = "a1000000000000a1";
const C = "c3000000000000c3";

const timeIn = (line: string) => `2026-01-05T${/\d\d:\d\d:\d\d\.\d+/.exec(line)?.[0]}Z`;
const hostOf = (file: string) => file.replace(/\.\w+$/, "");
const journal = (line: string, file: string, seconds = 0, program = "etcd") =>
  shifted(`Jan 05 ${timeIn(line).slice(11, 19)}`, seconds) +
  ` ${hostOf(file)} ${program}[7]: ${line}`;
const etcdLine = (second: string, msg: string, more = {}) =>
  JSON.stringify({ ts: `2026-01-05T10:00:${second}Z`, msg, ...more });
const inOrder = (lines: readonly string[]) =>
  lines.toSorted((a, b) => timeIn(a).localeCompare(timeIn(b)));
const merged = (logs: LogLines) => inOrder(Object.values(logs).flat());
const renamed = (logs: LogLines, name: (host: string) => string) =>
  Object.fromEntries(Object.entries(logs).map(([file, lines]) => [name(hostOf(file)), lines]));
const withLine = (logs: LogLines, file: string, line: string) => ({
  ...logs,
  [file]: inOrder([...logs[file]!, line]),
});

function storyOf(logs: LogLines, group?: string) {
  const { members, leaders, elections, clockJumps } = historyOfLines(logs, group);
  return {
    members: members.map(({ name }) => name),
    leaders: leaders.map(({ leader, term, from, until }) => [leader.name, term, from, until]),
    reasons: elections.map(({ reason }) => reason.replace("log time", "UTC")),
    clockJumps,
  };
}

describe("the story is the same", () => {
  it.each<[string, LogLines, (line: string, file: string) => string | string[]]>([
    [
      "in etcd's console format",
      ETCD,
      (line) => {
        const { ts, level, logger, caller, msg, ...fields } = JSON.parse(line) as Record<
          string,
          string
        >;
        const rest = Object.keys(fields).length > 0 ? JSON.stringify(fields) : "";
        return [ts, level, logger, caller, msg, rest].filter(Boolean).join("\t");
      },
    ],
    ["indented in a journal", CONSUL, (line, file) => journal(line, file)],
    [
      "in a journal of another zone, among lines without a time of their own",
      ETCD,
      (line, file) => [
        journal(line, file, 7_200),
        journal(line, file, 7_200).replace(line, "all is well"),
      ],
    ],
    [
      "as journalctl -o with-unit prints it",
      ETCD,
      (line, file) =>
        `Mon 2026-01-05 ${timeIn(line).slice(11, 19)} UTC ${hostOf(file)} etcd.service[1]: ${line}`,
    ],
    [
      "behind a weekday",
      ETCD,
      (line, file) =>
        `Mon 2026-01-05 ${timeIn(line).slice(11, 19)} UTC ${hostOf(file)} etcd[1]: ${line}`,
    ],
    [
      "in local time, within Docker's UTC",
      OLD_ETCD,
      (line) => JSON.stringify({ log: shifted(line, 8 * 3_600), time: timeIn(line) }),
    ],
  ])("%s", (_, logs, change) => {
    expect(storyOf(changeLines(logs, change))).toEqual(storyOf(logs));
  });

  it.each<[string, LogLines, readonly string[]]>([
    ["newest first", CONSUL, merged(CONSUL).toReversed()],
    [
      "as a log store exports it",
      CONSUL,
      merged(changeLines(CONSUL, (line, file) => `Jan 5, 2026 @ 11:00\t${line}\t${hostOf(file)}`)),
    ],
    [
      "as Fluent Bit prints it",
      CONSUL,
      merged(
        changeLines(
          CONSUL,
          (line, file) => `[0] ${hostOf(file)}: [[1767607200.000000000, {}], {"log"=>"${line}"}]`,
        ),
      ),
    ],
    ["as grep prints it", ETCD, merged(changeLines(ETCD, (line, file) => `${file}:${line}`))],
  ])("in one file, %s", (_, logs, lines) => {
    expect(storyOf({ "all.log": lines })).toEqual(storyOf(logs));
  });

  it.each([
    (host: string) => `pods/kube-system_${host}_0af3/etcd/0.log`,
    (host: string) => `must-gather/pods/${host}/etcd/etcd/logs/current.log`,
    (host: string) => `${host}/var/log/raft.log`,
  ])("in files of the same name (%#)", (name) => {
    const unnamed = changeLines(ETCD, (line) => (line.includes("an etcd server") ? [] : line));
    for (const logs of [ETCD, unnamed, CONSUL, sampleLogs("consul-json")]) {
      expect(storyOf(renamed(logs, name))).toEqual(storyOf(logs));
    }
  });

  it("in a journal that began in the year before", () => {
    const logs = sampleLogs("etcd-3.3-journald-short");
    expect(storyOf(changeLines(logs, (line) => line.replace("2026-01-05", "2025-11-02")))).toEqual(
      storyOf(logs),
    );
  });

  it.each<[string, LogLines, string, string]>([
    [
      "a reload",
      CONSUL,
      "server-a.log",
      "2026-01-05T10:00:03.000Z [INFO]  agent: Caught: signal=hangup",
    ],
    [
      "the end of another program",
      ETCD,
      "etcd-a.log",
      journal(etcdLine("03.000", "received signal; shutting down"), "etcd-a", 0, "backup"),
    ],
    [
      "a hand-over that failed",
      ETCD,
      "etcd-a.log",
      etcdLine("04.000", `${A} [term 2] starts to transfer leadership to ${C}`),
    ],
    [
      "an ignored request for a vote",
      ETCD,
      "etcd-a.log",
      etcdLine("04.000", `${A} [vote: 0] ignored MsgVote from ${C} [index: 9] at term 2: lease`),
    ],
  ])("after %s", (_, logs, file, line) => {
    expect(storyOf(withLine(logs, file, line))).toEqual(storyOf(logs));
  });

  it("beside the logs of other clusters, each a group of its own", () => {
    const events = changeLines(
      renamed(ETCD, (host) => `events-${host}`),
      (line) =>
        line.includes("voters=")
          ? []
          : line.replaceAll(/(?<=[a-c]\d)0{12}/g, "111111111111").replaceAll('"etcd-', '"events-'),
    );

    const all = { ...ETCD, ...events, ...CONSUL };
    expect(historyOfLines(all).groups).toHaveLength(3);
    expect(storyOf(all, "etcd of etcd-a")).toEqual(storyOf(ETCD));
    expect(storyOf(all, "etcd of events-a")).toEqual(storyOf(events));
    expect(storyOf(all, "hashicorp/raft of id-a")).toEqual(storyOf(CONSUL));
  });

  it("if a member without votes in its log has another time zone", () => {
    const logs = sampleLogs("nats");
    expect(
      storyOf(
        changeLines(logs, (line, file) => (file === "n-b.log" ? shifted(line, 19_800) : line)),
      ),
    ).toEqual(storyOf(logs));
  });
});

it.each([
  ["0.1", false],
  ["1.0", true],
])("reads hashicorp/raft %s", (_, hasTerms) => {
  const say = (second: number, text: string) => `2026/01/05 10:00:0${second} [INFO] raft: ${text}`;
  const enters = (second: number, node: number, role: string, term = 0) =>
    say(second, `Node at 10.0.0.${node}:8300 [${role}] entering ${role} state`) +
    (hasTerms && term > 0 ? ` in term ${term}` : "");

  const { leaders, elections } = historyOfLines({
    "a.log": [
      enters(1, 1, "Candidate", 2),
      enters(1, 1, "Leader"),
      say(7, "Failed to contact quorum of nodes, stepping down"),
      enters(7, 1, "Follower"),
    ],
    "b.log": [enters(8, 2, "Candidate", 3), enters(8, 2, "Leader")],
  });

  expect(leaders.map(({ term }) => term)).toEqual(hasTerms ? [2, 3] : [undefined, undefined]);
  expect(elections[1]).toMatchObject({
    cause: "lost-majority",
    culprit: "a",
    winner: { name: "b" },
  });
});

describe("a clock that no vote aligns", () => {
  const clocksOf = (logs: LogLines) => [...historyOfLines(logs).clocks.values()];

  it("is corrected by the drift that its member logs", () => {
    const drift = { "remote-peer-id": A, "clock-drift": "40.5s" };
    const ahead = [
      etcdLine("41.000", `${C} became follower at term 1`),
      etcdLine("50.000", "prober found high clock drift", drift),
    ];
    expect(clocksOf({ ...ETCD, "etcd-c.log": ahead }).at(-1)).toEqual({
      offsetMs: 40_500,
      errorMs: 1_000,
    });
  });

  it("is moved until the terms are in order, with no error claimed", () => {
    const logs = changeLines(CONSUL, (line, file) =>
      file === "server-b.log" ? shifted(line, -30) : line,
    );
    expect(historyOfLines(logs).leaders.map(({ term }) => term)).toEqual([2, 3]);
    expect(clocksOf(logs)[1]).toEqual({ offsetMs: -23_056 });
    const stop = "2026-01-05T10:00:01.300Z [INFO]  agent: Requesting shutdown";
    const [, election] = historyOfLines(withLine(logs, "server-a.log", stop)).elections;
    expect(election).toMatchObject({ cause: "shutdown", confidence: "probable" });
  });
});

describe("what happened just before an election explains it only if a line links the two", () => {
  const early = changeLines(ETCD, (line) => (timeIn(line) < "2026-01-05T10:00:10" ? line : []));
  const causeAfter = (line: string) =>
    historyOfLines(withLine(early, "etcd-a.log", line)).elections[1];

  it("slow applying doesn't", () => {
    const slow = etcdLine("09.000", "apply request took too long", { took: "2.6s" });
    expect(causeAfter(slow)?.cause).toBeUndefined();
  });

  it("a new member doesn't", () => {
    const added = etcdLine("07.000", "added member", { "added-peer-id": "d4000000000000d4" });
    expect(causeAfter(added)?.cause).toBe(historyOfLines(early).elections[1]?.cause);
  });

  it("a clock that was set doesn't", () => {
    const set = changeLines(early, (line, file) =>
      file === "etcd-b.log" && timeIn(line) > "2026-01-05T10:00:08" ? shifted(line, -600) : line,
    );
    expect(historyOfLines(set).elections[1]?.cause).toBe(historyOfLines(early).elections[1]?.cause);
  });

  it("not a read that waited for a leader", () => {
    const read = { took: "2.6s", prefix: "read-only range " };
    expect(causeAfter(etcdLine("09.000", "apply request took too long", read))?.confidence).toBe(
      "unknown",
    );
  });
});

it("lists lines that a new version words otherwise", () => {
  const { unread } = readLines(
    changeLines(ETCD, (line) => line.replace("became leader", "took over")),
  );
  expect(unread).toMatchObject([
    { file: "etcd-a.log", line: 10 },
    { file: "etcd-b.log", line: 15 },
  ]);
});

it("the leader's log alone tells of the newer term that deposed it", () => {
  const { elections } = historyOfLines({
    "etcd-a.log": [
      etcdLine("02.000", `${A} [vote: ${A}] ignored MsgVote from ${C} [index: 9] at term 8: lease`),
      etcdLine("02.900", `${A} [term: 8] received a MsgAppResp message with higher term from ${C}`),
      etcdLine("02.900", `${A} became follower at term 10`),
      etcdLine("02.900", `raft.node: ${A} lost leader ${A} at term 10`),
      etcdLine("04.000", `${A} became candidate at term 11`),
    ],
  });

  expect(elections).toMatchObject([{ term: 11, cause: "newer-term" }]);
});

it.each([
  ["its host", (name: string) => `${name.replace("rabbit@", "")}.log`],
  ["the term that it won", (name: string) => `saved-${name.at(-1)}.txt`],
])("a RabbitMQ node is known by %s", (_, fileOf) => {
  const { members, elections } = historyOfLines(renamed(sampleLogs("rabbitmq"), fileOf));
  expect(members).toHaveLength(2);
  expect(elections).toMatchObject([{ candidates: [{ name: "rabbit@b" }] }]);
});

it("a candidacy in vain is not the election that is won much later in the same term", () => {
  const later = changeLines(CONSUL, (line) =>
    timeIn(line) > "2026-01-05T10:00:02" ? shifted(line, 600) : line,
  );
  const alone = "2026-01-05T10:01:00.000Z [INFO]  raft: entering candidate state: term=3";
  const [, vain, won] = historyOfLines(withLine(later, "server-c.log", alone)).elections;
  expect(vain).toMatchObject({ term: 3, candidates: [{ name: "id-c" }], confidence: "unknown" });
  expect(won).toMatchObject({ term: 3, candidates: [{ name: "id-b" }], culprit: "id-a" });
});

it.each(["<    0.000412 >", "<    3.100000*>", " ".repeat(15)])(
  "reads journalctl's short-delta with the step '%s'",
  (step) => {
    const delta = (text: string, file: string) =>
      `[  812.250000 ${step}] ${hostOf(file)} server[7]: ${text}`;
    expect(storyOf({ journal: merged(changeLines(ETCD, delta)) })).toEqual(storyOf(ETCD));
    const { leaders } = historyOfLines({ journal: [delta(`${A} became leader at term 2`, "m1")] });
    expect(leaders).toMatchObject([{ leader: { name: "m1" }, from: 812_250 }]);
  },
);
