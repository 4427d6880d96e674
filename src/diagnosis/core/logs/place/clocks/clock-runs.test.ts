/** Clocks that somebody set while the cluster ran, and logs whose lines are in another order. */
import { expect, test } from "vitest";
import { type LogHistory, LogReader, historyOf } from "../../index.ts";

const START = Date.UTC(2026, 0, 5, 10);
const A = "a1000000000000a1";
const B = "b2000000000000b2";

/** `at`: seconds after 10:00, as the member's clock says. */
const line = (at: number, message: string): string =>
  JSON.stringify({ ts: new Date(START + at * 1_000).toISOString(), msg: message });

function historyIn(files: Readonly<Record<string, readonly string[]>>): LogHistory {
  const reader = new LogReader(2026);
  for (const [name, lines] of Object.entries(files)) {
    const file = reader.open(name, true);
    file.add(lines.join("\n"));
    file.end();
  }
  return historyOf(reader.result);
}

const leadersIn = ({ leaders }: LogHistory): readonly (readonly [string, number])[] =>
  leaders.map(({ leader, from }) => [leader.name, (from - START) / 1_000]);

/** `a` asks `b` at 200 s, whose clock said `there`. */
const asks = (here: number): readonly string[] => [
  line(here, `${A} became candidate at term 4`),
  line(here, `${A} [logterm: 3, index: 9] sent MsgVote request to ${B} at term 4`),
  line(here + 0.01, `${A} received MsgVoteResp from ${B} at term 4`),
  line(here + 0.02, `${A} became leader at term 4`),
];
const votes = (there: number): string =>
  line(there + 0.005, `${B} [logterm: 3, index: 9, vote: 0] cast MsgVote for ${A} [x] at term 4`);

test("a clock that was set back: the votes after it say by how much", () => {
  const history = historyIn({
    "a.log": [line(0, `${A} became follower at term 3`), ...asks(200)],
    "b.log": [line(0, `${B} became leader at term 3`), line(190, "compacted"), votes(140)],
  });

  expect(leadersIn(history)).toEqual([
    ["b", 0],
    ["a", 200.02],
  ]);

  expect(history.clockJumps).toMatchObject([{ place: { file: "b.log", line: 3 } }]);
  expect(Math.round((history.clockJumps[0]?.byMs ?? 0) / 1_000)).toBe(60);

  const set = historyIn({
    "a.log": [line(0, `${A} became follower at term 3`), ...asks(200)],
    "b.log": [
      line(0, `${B} became leader at term 3`),
      line(180, `${B} became follower at term 3`),
      votes(140),
      line(141, `raft.node: ${B} elected leader ${A} at term 4`),
    ],
  });

  expect(set.clockJumps).toMatchObject([
    { member: { name: "b" }, place: { file: "b.log", line: 3 } },
  ]);
  const cast = set.facts.find(({ fact }) => fact.type === "voted");
  expect(((cast?.at ?? 0) - START) / 1_000).toBeCloseTo(200.005, 2);
  expect([...set.ends.values()].map((end) => Math.round((end - START) / 1_000))).toEqual([
    200, 201,
  ]);
});

test("a clock that was set ahead: the votes of two elections show it", () => {
  const C = "c3000000000000c3";
  const election = (
    term: number,
    at: number,
    ahead: number,
  ): Record<string, readonly string[]> => ({
    a: [
      line(at, `${A} became candidate at term ${term}`),
      ...[B, C].map((to) => line(at, `${A} [x] sent MsgVote request to ${to} at term ${term}`)),
      ...[B, C].map((from) =>
        line(at + 0.01, `${A} received MsgVoteResp from ${from} at term ${term}`),
      ),
      line(at + 0.01, `${A} became leader at term ${term}`),
    ],
    b: [line(at + 0.005 + ahead, `${B} [x] cast MsgVote for ${A} [x] at term ${term}`)],
    c: [line(at + 0.005, `${C} [x] cast MsgVote for ${A} [x] at term ${term}`)],
  });

  const parts = [election(2, 0, 0), election(3, 100, 0), election(4, 200, 300)];
  const logOf = (name: string): readonly string[] => parts.flatMap((part) => part[name] ?? []);
  const history = historyIn({ "a.log": logOf("a"), "b.log": logOf("b"), "c.log": logOf("c") });
  expect(history.clockJumps).toMatchObject([{ member: { name: "b" }, place: { line: 3 } }]);
  expect(history.clockJumps[0]?.byMs).toBeCloseTo(-300_000, -2);
  const last = history.facts.findLast(({ owner }) => owner.name === "b");
  expect(((last?.at ?? 0) - START) / 1_000).toBeCloseTo(200.005, 2);
});

test("without votes, time goes on where the clock was set back", () => {
  const { facts, clockJumps } = historyIn({
    "a.log": [
      line(0, `${A} became leader at term 3`),
      line(100, `${A} became follower at term 3`),
      line(40, `${A} became leader at term 4`),
      line(50, `${A} became follower at term 4`),
    ],
  });

  expect(facts.map(({ at }) => (at - START) / 1_000)).toEqual([0, 100, 100, 110]);
  expect(clockJumps).toMatchObject([{ at: START + 100_000, byMs: 60_000 }]);
});

test("lines that somebody put into another order are no clock that was set", () => {
  const story = [
    line(0, `${A} became leader at term 3`),
    line(100, `${A} became follower at term 3`),
    line(140, `${A} became leader at term 4`),
    line(150, `${A} became follower at term 4`),
  ];

  const expected = [0, 100, 140, 150];
  for (const lines of [story.toReversed(), [...story.slice(2), ...story.slice(0, 2)]]) {
    const { facts, clockJumps } = historyIn({ "a.log": lines });
    expect(facts.map(({ at }) => (at - START) / 1_000)).toEqual(expected);
    expect(clockJumps).toEqual([]);
  }
});

test("a step back that is not corrected is listed: between, before and after facts", () => {
  const leads = `${A} became leader at term 3`;
  const follows = `${A} became follower at term 3`;
  const stepsIn = (...lines: string[]) => historyIn({ "a.log": lines }).stepsBack;
  const chatter = (...times: number[]): string[] => times.map((at) => line(at, "compacted"));
  const step = { file: "a.log", line: 4, byMs: 60_000 };
  const early = chatter(0, 50);
  const late = chatter(150, 200);
  expect(stepsIn(...early, line(100, leads), line(40, follows), ...late)).toEqual([step]);
  expect(stepsIn(...early, ...chatter(100, 40), line(60, leads), ...late)).toEqual([step]);
  expect(stepsIn(line(0, leads), ...chatter(50, 100, 40), ...late)).toEqual([step]);
  expect(stepsIn(line(0, leads), ...chatter(50, 100, 99), ...late)).toEqual([]);
});

test("a member has written until a step back that follows its last fact", () => {
  const chatter = [50, 100, 40, 45].map((at) => line(at, "compacted"));
  const { ends } = historyIn({ "a.log": [line(0, `${A} became leader at term 3`), ...chatter] });
  expect([...ends.values()]).toEqual([START + 100_000]);
});

test("one member's log behind another's in a file is no clock that was set", () => {
  const inactive = "peer b2000000000000b2 became inactive";
  const { clockJumps, stepsBack } = historyIn({
    "all.log": [
      line(0, `${A} became leader at term 3`),
      line(100, `${A} became follower at term 4`),
      line(10, inactive),
      line(20, `${B} became follower at term 3`),
      line(100, `${B} became leader at term 4`),
    ],
  });

  expect([...clockJumps, ...stepsBack]).toEqual([]);
});

test("New Year, in a log whose times have no year, is no clock that was set", () => {
  const short = (time: string, message: string): string => `${time} host etcd[7]: ${message}`;
  const { facts, clockJumps, ends, leaders } = historyIn({
    "a.log": [
      "-- Logs begin at Thu 2026-12-31 10:00:00 UTC. --",
      short("Dec 31 23:59:50", `${A} became leader at term 3`),
      short("Jan 01 00:00:05", "compacted"),
      short("Jan 01 00:00:10", `${A} became follower at term 4`),
      short("Jan 01 00:00:20", "compacted"),
    ],
  });

  const newYear = Date.UTC(2027, 0, 1);
  expect(clockJumps).toEqual([]);
  expect(facts.map(({ at }) => at - newYear)).toEqual([-10_000, 10_000]);
  expect([...ends.values()]).toEqual([newYear + 20_000]);
  expect(leaders).toHaveLength(1);
});
