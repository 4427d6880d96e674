import { expect, test } from "vitest";
import { type StoryLine, etcdLines, historyOfStory } from "../../../../testing/core/etcd-story.ts";
import { diagnosisOf } from "../log-problems.ts";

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
