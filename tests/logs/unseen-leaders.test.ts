/** One member campaigns in vain, in logs that begin after the leader's win. */
import { expect, it } from "vitest";
import {
  type LogLines,
  historyOfLines,
  readLines,
  terminalTextOf,
} from "../support/server/log-samples.ts";
import { twinsOf } from "../support/server/log-twins.ts";
import { pattern, winSource } from "../support/core/wins.ts";

const BEGIN = Date.UTC(2026, 2, 10, 10);
const ROUNDS = [10, 17, 24, 31, 38];
const line = (second: number, text: string): string =>
  `${new Date(BEGIN + second * 1_000).toISOString()} [INFO]  agent.server.raft: ${text}`;
const stands = (second: number, member: number, term: number): string =>
  line(
    second,
    `entering candidate state: node="Node at 192.0.2.${member}:8300 [Candidate]" term=${term}`,
  );
const follows = (second: number, member: number): string =>
  line(
    second,
    `entering follower state: follower="Node at 192.0.2.${member}:8300 [Follower]" leader=`,
  );
const loses = (second: number): string =>
  line(second, "heartbeat timeout reached, starting election: last-leader=192.0.2.1:8300");

const REFUSALS = ROUNDS.map((second) =>
  line(
    second + 0.01,
    "rejecting vote request since we have a leader: from=192.0.2.3:8300 leader=192.0.2.1:8300",
  ),
);
const HEARTBEATS = [8, ...ROUNDS].map((second) =>
  line(second + 1, 'failed to heartbeat to: peer=192.0.2.3:8300 error="i/o timeout"'),
);
const DEPOSED = [
  line(42, 'peer has newer term, stopping replication: peer="{Voter s3 192.0.2.3:8300}"'),
  follows(42.001, 1),
  stands(49, 1, 11),
  line(49.02, 'entering leader state: leader="Node at 192.0.2.1:8300 [Leader]"'),
];
const CAMPAIGN = [...ROUNDS, 45].map((second, round) => stands(second, 3, 5 + round));
const LATE = [loses(47), stands(47.001, 2, 5), follows(49.01, 2)];
const S1 = { "s1.log": [...REFUSALS, ...DEPOSED] };
const S2 = { "s2.log": [...REFUSALS, ...LATE] };
const S3 = { "s3.log": [...CAMPAIGN, follows(49.01, 3)] };

/** The seconds at which the outages begin. */
function outagesIn(logs: LogLines): readonly number[] {
  const { problems } = historyOfLines(logs).diagnosis;
  return problems.flatMap(({ kind, from }) =>
    kind === "no-majority" ? (from - BEGIN) / 1_000 : [],
  );
}

it.each<[string, LogLines]>([
  ["both others refuse their votes", { ...S1, ...S2, ...S3 }],
  ["the leader refuses its vote", { ...S1, ...S3 }],
  ["a follower refuses its vote", { ...S2, ...S3 }],
  ["the leader sends heartbeats", { "s1.log": [...HEARTBEATS, ...DEPOSED], "s2.log": LATE, ...S3 }],
])("there is no outage while %s", (_, logs) => {
  expect(outagesIn(logs)).toEqual([]);
  const json = Object.entries(logs).map(
    ([file, lines]) => [file, [twinsOf(lines.join("\n")).json]] as const,
  );
  expect(outagesIn(Object.fromEntries(json))).toEqual([]);
});

it("the newer term is the reason for the next election", () => {
  const text = terminalTextOf(readLines({ ...S1, ...S2, ...S3 }));
  expect(text).toMatch(
    pattern`${winSource("s1", { term: 11 })}\.\s+Reason.*because s3 had a newer term`,
  );
});

it("an outage that follows is dated after the last refusal", () => {
  const more = (member: number) =>
    [47, 54, 61, 68].map((at, round) => stands(at, member, 11 + round));
  const logs = {
    "s2.log": [...REFUSALS, loses(47), ...more(2)],
    "s3.log": [...CAMPAIGN, ...more(3)],
  };
  expect(outagesIn(logs)).toEqual([47]);
});

it("a follower that has yet to miss a dead leader hides no outage", () => {
  const own = [14, 21, 28, 35].map((second, round) => stands(second, 2, 5 + round));
  expect(outagesIn({ "s2.log": [REFUSALS[0]!, loses(14), ...own], "s3.log": CAMPAIGN })).toEqual([
    10,
  ]);
});

it("a campaign that lasts to the end is still a problem of that member", () => {
  const logs = { "s1.log": REFUSALS, "s2.log": REFUSALS, "s3.log": CAMPAIGN.slice(0, -1) };
  const ongoing = historyOfLines(logs).diagnosis.problems.filter(
    ({ until }) => until === undefined,
  );
  expect(ongoing.map(({ sentence }) => sentence)).toContainEqual(expect.stringContaining("s3"));
});
