import { expect, test } from "vitest";
import { type StoryLine, etcdLines, historyOfStory } from "#tests/support/core/etcd-story.ts";
import { diagnosisOf } from "./log-problems.ts";

const { start, win, say } = etcdLines;
const STOP = "N | pkg/osutil: received terminated signal, shutting down...";

test.each<[string, string, (at: number, leader: string) => StoryLine[], string[]]>([
  ["changes without a cause", "abca", () => [], ["leaders keep changing"]],
  ["one leader again and again", "aaaa", () => [], ["elections keep recurring"]],
  ["restarts", "abca", (at, leader) => start(at - 1, leader), []],
  [
    "shutdowns",
    "abca",
    (at, leader) => [...say(at - 1, leader, STOP), ...start(at + 3, leader)],
    [],
  ],
])("rule 11: %s", (_, leaders, fall, expected) => {
  const story = leaders.split("").flatMap((leader, place) => {
    const at = 5 + 70 * place;
    return [fall(at, leaders[place - 1] ?? ""), win(at, "abc", leader, place + 2)];
  });
  const { problems } = diagnosisOf(historyOfStory("abc", [start(0, "abc"), ...story]));
  expect(problems.flatMap(({ kind, brief }) => (kind === "churn" ? brief : []))).toEqual(expected);
});

test("a leader whose log begins with its next start was being restarted, not lost", () => {
  const { follow } = etcdLines;
  const closed = "E | rafthttp: failed to read a1a1a1a1a1a1a1a1 on stream Message (unexpected EOF)";
  const change = [win(60, "bc", "b", 3), say(60.4, "b", closed)];
  const story = [start(0, "bc"), follow(1, "bc", "a", 2), ...change, start(68, "a")];
  expect(historyOfStory("abc", story).elections.at(-1)?.reason).toMatch(
    /^a was probably being restarted/,
  );
});
