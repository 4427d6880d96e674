/** An absent member is told by the strongest lines about it (rule 8). */
import { expect, test } from "vitest";
import { addressesOfIds, nameShortener } from "#server/diagnosis/answer/short-names.ts";
import { type LogLines, historyOfLines } from "../support/server/log-samples.ts";

const at = (second: number, text: string): string =>
  `${new Date(Date.UTC(2026, 2, 10, 9, 0, second)).toISOString()} [INFO]  agent.server.raft: ${text}`;
const becomes = (second: number, host: number, role: string): string =>
  at(second, `entering ${role.toLowerCase()} state: node="Node at 192.0.2.${host}:8300 [${role}]"`);
const SERVERS = [1, 2, 3].map(
  (host) => `{Suffrage:Voter ID:s${host} Address:192.0.2.${host}:8300}`,
);
const starts = (second: number, host: number): string[] => [
  at(second, `initial configuration: index=1 servers="[${SERVERS.join(" ")}]"`),
  becomes(second, host, "Follower"),
];
const wins = (second: number): string[] => [
  becomes(second, 3, "Candidate"),
  becomes(second, 3, "Leader"),
];
const reaches = (second: number): string =>
  at(second, 'pipelining replication: peer="{Voter s1 192.0.2.1:8300}"');
const fails = (second: number, error = "connect: connection refused", id = "s1"): string =>
  at(
    second,
    `failed to appendEntries to: peer="{Voter ${id} 192.0.2.1:8300}" error="dial tcp 192.0.2.1:8300: ${error}"`,
  );
const waits = (second: number, time = `${second}s`): string =>
  at(second, `failed to contact: server-id=s1 time=${time}`);
const LOSES = at(0, 'Heartbeat timeout from "192.0.2.1:8300" reached, starting election');

function sentencesOf(logs: LogLines): string {
  return historyOfLines(logs)
    .diagnosis.problems.map(({ sentence }) => sentence)
    .join("\n");
}

/** s3 misses s1 from second 0 until `back`, where the log of s1 begins. */
function restart(before: readonly string[], back: number): string {
  const misses = [2, 4, 6].flatMap((second) => [fails(second), waits(second)]);
  return sentencesOf({
    s1: starts(back, 1),
    s3: [...before, fails(0), ...misses, fails(back - 1), reaches(back + 1)],
  });
}

test.each([
  ["leader", [...starts(-200, 3), LOSES, ...wins(0)], "s1, then the leader,"],
  ["follower", [...starts(-200, 3), ...wins(-195)], "s1"],
  ["follower of a young cluster", [...starts(-20, 3), ...wins(-15), reaches(-15)], "s1"],
])("a stopped %s is told by refusals and its start, and never as slow", (_, before, who) => {
  expect(restart(before, 40)).toMatch(
    new RegExp(
      `^${who} was unreachable .*: 5 refused connections from .* It started at 09:00:40.$`,
    ),
  );
  expect(restart(before, 8)).toBe("");
});

test("the last member to start is no problem", () => {
  expect(restart([...starts(-5, 3), ...wins(0)], 40)).toBe("");
});

test("overdue answers alone remain a hint", () => {
  expect(sentencesOf({ s3: [...wins(-60), waits(2), waits(4), waits(6)] })).toMatch(
    /look the same/,
  );
});

test("a lost leader is called so only if it went out of reach then", () => {
  const told = (second: number, error?: string): string =>
    sentencesOf({ s3: [LOSES, ...wins(0), fails(second, error), fails(second + 10, error)] });
  expect(told(10, "i/o timeout")).toMatch(/^s1, then the leader, has been unreachable/);
  expect(sentencesOf({ s3: [LOSES, fails(0), fails(9)] })).toContain("s1, then the leader,");
  expect(told(10)).toMatch(/^s1 has been unreachable/);
});

test("a silence that is older than the log is told with its length", () => {
  expect(sentencesOf({ s3: [fails(0), waits(0, "1h36m39s")] })).toContain("for 1 h 36 min or more");
});

test("the short answer has an address in place of a UUID", () => {
  const id = "74914c04-a992-37f2-b000-0123456789ab";
  const { members, diagnosis } = historyOfLines({ s3: [...wins(0), fails(1, "i/o timeout", id)] });
  const short = nameShortener([id], addressesOfIds(members, diagnosis.problems));
  expect(short(diagnosis.problems[0]?.sentence ?? "")).toMatch(
    /^192\.0\.2\.1:8300 was unreachable from s3/,
  );
});
