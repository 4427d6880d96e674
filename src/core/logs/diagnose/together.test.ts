import { expect, test } from "vitest";
import { etcdLines, historyOfStory } from "../../../../testing/core/etcd-story.ts";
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
  const lost = history.events.filter(({ type }) => type === "lost-contact");
  expect(lost.map(({ member, until }) => [member.name, until])).toEqual([
    ["d", undefined],
    ["e", undefined],
  ]);
});
