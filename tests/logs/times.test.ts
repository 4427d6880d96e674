/** A time belongs to the line that shows it. */
import { describe, expect, test } from "vitest";
import { answerOf, reportOfLogs } from "#diagnosis/core/answer/index.ts";
import { LogReader, historyOf } from "#diagnosis/core/logs/index.ts";
import { readLines } from "../support/server/log-samples.ts";
import { pattern, toldSight, toldWin, winSource } from "../support/core/wins.ts";

type Line = readonly [second: number, message: string];

const A = "a1000000000000a1";
const B = "b2000000000000b2";
const STEPS_DOWN: readonly Line[] = [
  [0, `${A} stepped down to follower since quorum is not active`],
  [0, `${A} became follower at term 5`],
];
const HEARS: Line = [20.01, `raft.node: ${A} elected leader ${B} at term 6`];
const enters = (at: number, role: string, term = 6): Line => [
  at,
  `${A} became ${role} at term ${term}`,
];
const votes = (at: number, how = "cast MsgVote for"): Line => [
  at,
  `${A} [logterm: 5, index: 9, vote: 0] ${how} ${B} [logterm: 5, index: 9] at term 6`,
];

function read(...lines: readonly Line[]) {
  const sorted = lines.toSorted(([a], [b]) => a - b);
  const texts = sorted.map(([second, msg]) => {
    const ts = new Date(Date.UTC(2026, 0, 5, 10) + second * 1_000).toISOString();
    return JSON.stringify({ level: "info", ts, logger: "raft", msg });
  });

  const logs = readLines({ "a.log": texts });
  const history = historyOf(logs);
  const answer = answerOf(reportOfLogs(history, logs));
  const rows = answer.history.paragraphs.map(
    ({ at, sentences }) => `${new Date(at).toISOString().slice(11, 19)} ${sentences.join(" ")}`,
  );

  return { election: history.elections.at(-1), rows, leader: [...answer.leaders].at(-1) };
}

describe("an election", () => {
  test.each<[string, readonly Line[]]>([
    ["news of its winner", []],
    ["a refused vote", [votes(20, "rejected MsgVote from")]],
    ["a vote after the news", [votes(20.02)]],
    ["a vote in a term that was known", [enters(19, "follower"), votes(20)]],
    ["a rival's candidacy", [enters(5, "candidate")]],
    ["a rival's pre-votes", [enters(5, "pre-candidate", 5), enters(12, "pre-candidate", 5)]],
  ])("is neither dated nor explained by %s", (_, lines) => {
    const { election, rows, leader } = read(...STEPS_DOWN, ...lines, HEARS);
    expect(election).toMatchObject({ firstSeen: true, confidence: "unknown" });
    expect(election?.cause).toBeUndefined();
    expect(leader).toContain("10:00:20.010 or earlier to");
    expect(rows.at(-1)).toContain(`10:00:20 ${toldSight(B, 6)}`);
    expect(rows.join().match(/10:00:00:? a lost contact with the majority and/g)).toHaveLength(1);
  });

  test("is dated by a granted vote", () => {
    const { rows, leader } = read(...STEPS_DOWN, enters(20, "follower"), votes(20), HEARS);
    expect(leader).toContain("10:00:20.010 to");
    expect(rows.at(-1)).toContain(`10:00:20 ${toldWin(B, { term: 6, voters: ["a"] })}.`);
    expect(rows.at(-1)).not.toContain("Heartbeats");
  });
});

test("a row begins with what happened at its time", () => {
  const tries = [9, 18].map((at) => enters(at, "pre-candidate", 5));
  expect(read(...STEPS_DOWN, ...tries).rows.at(-1)).toMatch(
    /^10:00:09 a tried to get elected .* Reason, logged at 10:00:00: a lost contact/,
  );
  expect(read(...STEPS_DOWN, enters(9, "candidate"), enters(11, "leader")).rows.at(-1)).toMatch(
    pattern`^10:00:11 ${winSource("a", { term: 6 })}\. Reason, logged at 10:00:00: a lost contact`,
  );
});

test.each([
  ["Apr 25", "Apr 26", "2026-04-25", "2026-04-26"],
  ["Dec 31", "Jan 01", "2026-12-31", "2027-01-01"],
  ["Jan 01", "Apr 25", "2026-01-01", "2026-04-25"],
  // The writer's zone may be ahead.
  ["Jan 01", "Jan 02", "2027-01-01", "2027-01-02"],
])("on 1 January 2027, %s to %s is %s to %s", (first, last, begin, end) => {
  const reader = new LogReader(2027, () => Date.UTC(2027, 0, 1, 20));
  const file = reader.open("a.log", true);

  file.add(
    `${first} 01:00:00 a etcd[7]: compacted revision 9\n` +
      `${last} 01:00:00 a etcd[7]: ${A} became leader at term 6\n`,
  );

  file.end();
  const logs = reader.result;
  const { status } = answerOf(reportOfLogs(historyOf(logs), logs));
  const days = [logs.begins.get("a.log"), status.at].map((at = 0) =>
    new Date(at).toISOString().slice(0, 10),
  );
  expect(days).toEqual([begin, end]);
  expect(logs.assumed.join()).toContain(`${begin.slice(0, 4)} was assumed`);
});

test.each(["\n", "a remark\n"])("a hundred of %j before the first date keep its year", (line) => {
  const reader = new LogReader(2027, () => Date.UTC(2027, 0, 1, 20));
  const file = reader.open("a.log", true);
  file.add(`${line.repeat(100)}Apr 25 01:00:00 a etcd[7]: ${A} became leader at term 6\n`);
  file.end();
  expect(reader.result.assumed.join()).toContain("2026 was assumed");
});
