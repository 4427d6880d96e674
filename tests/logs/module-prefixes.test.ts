/** Raft's lines have a prefix of unknown form, and the program's other lines have none. */
import { expect, test } from "vitest";
import { historyOf } from "#diagnosis/core/logs/index.ts";
import { readLines, sampleLogs } from "../support/server/log-samples.ts";

const LOGS = sampleLogs("stories/nomad");

function storyWith(prefix: string) {
  const logs = Object.entries(LOGS).map(
    ([file, lines]) =>
      [file, lines.map((line) => line.replace(/\[[A-Z]+\] +nomad\.raft: /, prefix))] as const,
  );

  const { members, leaders, elections } = historyOf(readLines(Object.fromEntries(logs)));
  return {
    members: members.map(({ name }) => name),
    leaderships: leaders.map(({ leader, from, until }) => [leader.name, from, until]),
    reasons: elections.map(({ reason, confidence }) => [reason, confidence]),
  };
}

test.each(["quux | ", "[INFO] raft | ", "[quux] ", "quux - ", ">> ", "(a/b) => ", "{quux} 7 "])(
  "behind “%s” the story is the same",
  { tags: "long" },
  (prefix) => expect(storyWith(prefix)).toEqual(storyWith("$&")),
);

test.each([
  ["leader lease expired, quorum lost", 1],
  ["cache warmed: owner=leader", 0],
])("of a module called Raft, the unknown “%s” makes %i unread", (message, count) => {
  const line = `2026-12-25T01:30:00.000Z [WARN]  nomad.raft: ${message}`;
  expect(readLines({ "a.log": [...LOGS["a.log"]!, line] }).unreadCount).toBe(count);
});
