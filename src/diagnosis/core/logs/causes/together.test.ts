import { expect, test } from "vitest";
import { etcdLines, historyOfStory } from "#tests/support/core/etcd-story.ts";
import { diagnosisOf } from "./log-problems.ts";

const { start, win, follow, lose, miss, say } = etcdLines;
const LATE =
  "W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 61ms)";
const led = (names: string) => [start(0, names), win(2, names, "a", 2)];
const missed = (names: string, peers: string, error?: string) =>
  [60, 70, 80].map((at) => miss(at, names, peers, error));
const apart = (one: string, other: string) => [...missed(one, other), ...missed(other, one)];
const cuts = (...times: number[]) => [
  ...led("abc"),
  ...times.flatMap((at) => [lose(at, "c", "a", 2), follow(at + 4, "c", "a", 2)]),
  say(85, "abc"),
];
const SPLIT = [...led("abcde"), ...apart("abc", "de")];
const id = (name: string): string => `${name}1`.repeat(8);
const meet = (at: number, names: string) =>
  names
    .split("")
    .map((peer) =>
      say(at, names.replace(peer, ""), `I | rafthttp: peer ${id(peer)} became active`),
    );
const SHORT = [...led("abcde"), miss(60, "abc", "de"), miss(60, "de", "abc"), ...meet(64, "abcde")];
const CLOSING = "N | pkg/osutil: received terminated signal, shutting down...";
const problemsIn = (...story: Parameters<typeof historyOfStory>) =>
  diagnosisOf(historyOfStory(...story)).problems;

test.each([
  [
    "two logs of one side, one of the other",
    "abd",
    SPLIT,
    ["d and e1e1e1e1e1e1e1e1 are cut off from a, b and c1c1c1c1c1c1c1c1"],
  ],
  ["two against three", "abcde", SPLIT, ["d and e are cut off from a, b and c"]],
  [
    "three sides",
    "abcde",
    [...SPLIT, ...apart("d", "e")],
    ["the cluster is split into 3 sides (d; e; a, b and c)"],
  ],
  [
    "two that may be down",
    "abcde",
    [...led("abcde"), ...missed("abc", "de")],
    ["d is unreachable", "e is unreachable"],
  ],
  ["one against two", "abc", [...led("abc"), ...apart("ab", "c")], ["c is unreachable"]],
  [
    "the same in its own log",
    "c",
    [...led("abc"), ...apart("ab", "c")],
    ["c has lost all its peers"],
  ],
  [
    "peers that refuse",
    "c",
    [...led("abc"), ...missed("c", "ab", "connection refused")],
    ["a1a1a1a1a1a1a1a1 is unreachable from c", "b1b1b1b1b1b1b1b1 is unreachable from c"],
  ],
  [
    "peers whose logs end earlier",
    "abc",
    [...led("abc"), miss(48, "c", "a"), ...missed("c", "ab")],
    ["c has lost all its peers"],
  ],
  ["a short split that the leader survives", "abcde", SHORT, []],
  [
    "one that deposes it",
    "abcde",
    [...SHORT, win(66, "abcde", "b", 4)],
    ["d and e are cut off from a, b and c"],
  ],
  ["two short cuts", "abc", cuts(60, 80), []],
  ["three short cuts", "abc", cuts(40, 60, 80), ["c keeps losing contact"]],
  [
    "late heartbeats after a cut",
    "abc",
    [...cuts(40, 60, 80), ...[41, 61, 81].map((at) => say(at, "a", LATE))],
    ["c keeps losing contact"],
  ],
  [
    "late heartbeats before it",
    "abc",
    [...cuts(40, 60, 80), ...[20, 30, 39].map((at) => say(at, "a", LATE))],
    ["a sends heartbeats late", "c keeps losing contact"],
  ],
])("rule 12: %s", (_, writers, story, expected) => {
  const { problems } = diagnosisOf(historyOfStory(writers, story));
  const causes = problems.filter(({ kind }) => kind !== "no-majority");
  expect(causes.map(({ brief }) => brief)).toEqual(expected);
});

test("a repeated cut gives its times, and is over once the next is overdue", () => {
  const [problem] = diagnosisOf(
    historyOfStory("abc", [...cuts(40, 60, 80), say(400, "abc")]),
  ).problems;
  expect(problem?.sentence).toContain("3 times: 10:00:40 to 10:00:44, 10:01:00 to 10:01:04, ");
  expect(problem?.until).toBeDefined();
});

test("a cut that timeouts tell of has no exact beginning, and no end while they go on", () => {
  const history = historyOfStory("abcde", SPLIT);
  expect(diagnosisOf(history).problems[0]?.sentence).toContain("since 10:01:00 or earlier");
  expect(diagnosisOf(history).problems[0]?.until).toBeUndefined();
});

test("members that are cut off together count once, whatever their clocks say", () => {
  const drift = `W | rafthttp: the clock difference against peer ${id("d")} is too high [2s > 1s]`;
  const story = [40, 60, 80].flatMap((at) => [
    say(at - 5, "abc", drift),
    lose(at, "d", "a", 2),
    lose(at, "e", "a", 2),
    follow(at + 4, "de", "a", 2),
  ]);
  const [first] = problemsIn("abcde", [...led("abcde"), ...story, say(85, "abcde")]);
  expect(first?.sentence).toMatch(/^d and e were probably cut off from the others 3 times/);
});

test("members that stall together were not cut off", () => {
  const story = [...led("abc"), miss(60, "a", "bc"), miss(60, "b", "c"), ...meet(60.3, "abc")];
  expect(historyOfStory("abc", story).events.map(({ type }) => type)).not.toContain("lost-contact");
});

test("shutdowns come before a slow write of two minutes earlier", () => {
  const slow = say(60, "a", "W | wal: sync duration of 2.3s, expected less than 1s");
  const problems = problemsIn("abc", [...led("abc"), slow, say(180, "bc", CLOSING), say(185, "a")]);
  expect(problems.slice(0, 3).map(({ kind }) => kind)).toEqual([
    "unreachable",
    "unreachable",
    "slow-disk",
  ]);
});

test("a shutdown keeps its time, though the member wins once more", () => {
  const stepsDown = say(66, "b", `I | raft: ${id("b")} became follower at term 3`);
  const story = [
    ...led("abc"),
    say(60, "b", CLOSING),
    win(60.2, "abc", "b", 3),
    stepsDown,
    win(68, "ac", "a", 4),
    start(200, "b"),
  ];

  expect(problemsIn("abc", story)[0]?.sentence).toContain("shut down at 10:01:00");
});

test("of two that return, the one that the leader names has deposed it", () => {
  const stands = (at: number, name: string) =>
    say(at, name, `I | raft: ${id(name)} became candidate at term 3`);
  const reply = `received a MsgAppResp message with higher term from ${id("e")} [term: 3]`;
  const lost = `E | rafthttp: failed to read ${id("a")} on stream Message (read tcp: i/o timeout)`;

  const { elections } = historyOfStory("abcde", [
    ...SHORT,
    stands(58, "d"),
    stands(58.1, "e"),
    say(60, "de", lost),
    say(65, "a", `I | raft: ${id("a")} [term: 2] ${reply}`),
    say(65, "a", `I | raft: ${id("a")} became follower at term 3`),
    win(66, "abcde", "b", 4),
  ]);

  expect(JSON.stringify(elections.at(-1))).toContain("e rejoined with term 3");
});

test.each([
  ["etcdserver: name = a", ["started"]],
  ["etcdmain: etcd Version: 3.1.5", ["started", "restarted"]],
])("seconds after a start, %s means %j", (line, expected) => {
  const story = [
    say(0, "a", "I | etcdmain: etcd Version: 3.1.5"),
    say(4, "a", `I | ${line}`),
    win(5, "a", "a", 2),
  ];
  expect(historyOfStory("a", story).events.map(({ type }) => type)).toEqual(expected);
});
