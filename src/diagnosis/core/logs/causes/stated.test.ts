import { expect, test } from "vitest";
import { etcdLines, historyOfStory } from "#tests/support/core/etcd-story.ts";
import { diagnosisOf } from "./log-problems.ts";

const { start, win, say } = etcdLines;
const id = (name: string): string => `${name}1`.repeat(8);
const led = (followers: string) => [start(0, "abc"), win(2, `a${followers}`, "a", 2)];
const doesNotKnow = (writer: string, peer: string, times: readonly number[]) =>
  times.map((at) =>
    say(at, writer, `E | rafthttp: failed to find member ${id(peer)} in cluster c9`),
  );
const findNonMembers = (...story: Parameters<typeof historyOfStory>) =>
  diagnosisOf(historyOfStory(...story))
    .problems.filter(({ kind }) => kind === "not-a-member")
    .flatMap(({ members }) => members);

test("a member without a leader that the leader doesn't know for 20 s is not a member", () => {
  const story = [...led("b"), ...doesNotKnow("a", "c", [60, 70, 80])];
  expect(findNonMembers("abc", story)).toEqual(["c"]);
});

test("it is routine if a member that follows the leader is unknown for a moment", () => {
  const story = [...led("bc"), ...doesNotKnow("a", "c", [60, 61]), say(62, "abc")];
  expect(findNonMembers("abc", story)).toEqual([]);
});

test("it is routine if a member without a leader doesn't know the leader yet", () => {
  const story = [...led("b"), ...doesNotKnow("c", "a", [60, 70, 80])];
  expect(findNonMembers("abc", story)).toEqual([]);
});
