import { expect, test } from "vitest";
import { etcdLines, historyOfStory } from "#tests/support/core/etcd-story.ts";
import { diagnosisOf } from "./log-problems.ts";

const { start, win, miss, say } = etcdLines;
const SNAPSHOT = `I | rafthttp: database snapshot [index: 7008, to: ${"c1".repeat(8)}] failed to be sent out (EOF)`;

test("a voter that is too far behind is named as a reason for the lack of a majority", () => {
  const history = historyOfStory("ac", [
    start(0, "abc"),
    win(2, "abc", "a", 2),
    ...[30, 40, 50, 60, 70, 80].map((at) => say(at, "a", SNAPSHOT)),
    ...[60, 70, 80].map((at) => miss(at, "ac", "b", "connection refused")),
  ]);

  const outage = diagnosisOf(history).problems.find(({ kind }) => kind === "no-majority");
  expect(outage?.sentence).toBe(
    "A leader needs a majority of the voters, and too few are probably both running and up to date.",
  );
});
