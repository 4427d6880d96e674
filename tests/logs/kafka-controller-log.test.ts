/** Kafka's `controller.log`, which names leaders but lacks Raft's own lines. All lines are written. */
import { expect, test } from "vitest";
import { answerOf, reportOfLogs } from "#diagnosis/core/answer/index.ts";
import { wholeHistoryOf } from "#diagnosis/core/logs/index.ts";
import { type LogLines, readLines } from "../support/server/log-samples.ts";

function line(second: number, text: string, prefix = "QuorumController id=2"): string {
  const time = new Date(Date.UTC(2026, 3, 14, 10, 0, second)).toISOString();
  return `[${time.slice(0, 10)} ${time.slice(11, 19)},000] INFO [${prefix}] ${text}`;
}

const hears = (second: number, epoch: number, leader: number | "(none)"): string =>
  line(second, `In the new epoch ${epoch}, the leader is ${leader}.`);
const wins = (second: number, epoch: number): string =>
  line(second, `Becoming the active controller at epoch ${epoch}, next write offset 9.`);
const renounces = (second: number, rest: string): string =>
  line(second, `Renouncing the leadership ${rest}. Reverting to last committed offset 9.`);
const replacedBy = (second: number, epoch: number, leader: number | "(none)"): string =>
  renounces(
    second,
    `due to a metadata log event. We were the leader at epoch ${epoch - 1}, ` +
      `but in the new epoch ${epoch}, the leader is ${leader}`,
  );
const becomes = (second: number, states: string): string =>
  line(second, `Completed transition to ${states}`, "RaftManager id=2");

function answerIn(logs: LogLines) {
  const read = readLines(logs);
  const { status, problems, unexplained } = answerOf(reportOfLogs(wholeHistoryOf(read), read));
  return { ...status, unexplained, problems: problems.map(({ sentence }) => sentence) };
}

const answerTo = (...lines: readonly string[]) => answerIn({ "controller.log": lines });
const FAILED = [11, 12, 13, 14].map((epoch) => hears(600 + 5 * (epoch - 11), epoch, "(none)"));

test("a named leader ends the time without one, but shows no health", () => {
  const { state, leaders, sentence } = answerTo(hears(0, 10, 1), ...FAILED, hears(616, 14, 3));
  expect({ state, leaders }).toEqual({ state: "unknown", leaders: ["node 3"] });
  expect(sentence).toContain("add each controller's server.log");
});

test.each([[[hears(0, 10, 1)]], [[]]])("epochs without a leader are still told: %#", (before) => {
  const { leaders, sentence } = answerTo(...before, ...FAILED);
  expect(leaders).toEqual([]);
  expect(sentence).toContain("node 2 has had no leader since 10:10:00");
});

test("a standby without a leader asks for server.log, not for the lost leader's log", () => {
  const { sentence } = answerTo(hears(0, 1, 1), hears(600, 2, "(none)"));
  expect(sentence).toContain("add each controller's server.log");
  expect(sentence).not.toContain("node 1 may have");
});

test("a leader that is replaced names its successor", () => {
  expect(answerTo(wins(0, 7), replacedBy(60, 8, 3)).leaders).toEqual(["node 3"]);
  expect(answerTo(wins(0, 7), replacedBy(60, 8, "(none)")).leaders).toEqual([]);
});

const ofNode = (id: number, text: string): string => text.replace("id=2", `id=${id}`);

test("controllers that agree on a leader are not taken for filtered logs", () => {
  const { state, leaders, sentence } = answerIn({
    "c1.log": [ofNode(1, wins(0, 1))],
    "c2.log": [hears(0, 1, 1)],
    "c3.log": [ofNode(3, hears(0, 1, 1))],
  });
  expect({ state, leaders }).toEqual({ state: "unknown", leaders: ["node 1"] });
  expect(sentence).toContain("add each controller's server.log");
});

test("the warnings of replaced leaders alone don't show who leads", () => {
  const { leaders } = answerIn({
    "c1.log": [ofNode(1, replacedBy(0, 2, 2))],
    "c2.log": [replacedBy(60, 3, 3)],
  });
  expect(leaders).toEqual([]);
});

test("a leader may stay in office in a new epoch", () => {
  const stays = line(
    9,
    "We were the leader in epoch 7, and are still the leader in the new epoch 8.",
  );
  const { leaders } = wholeHistoryOf(readLines({ "controller.log": [wins(0, 7), stays] }));
  expect(leaders.at(-1)).toMatchObject({ term: 8, leader: { name: "node 2" } });
});

test("a leader that is only remembered from disk doesn't outrank server.log", () => {
  const server = [becomes(0, "FollowerState(epoch=7, leaderId=1, voters=[1, 2, 3]) from null")];
  const both = answerIn({ "server.log": server, "controller.log": [hears(0, 7, 1)] });
  expect(both.leaders).toEqual([]);
  expect(both.sentence).not.toContain("server.log");
});

/** The answer's problems if the lead goes from 1 to 2, 3 and 1, with these seconds in between. */
function problemsOfRound(seconds: number): readonly string[] {
  const changes = [2, 3, 4].flatMap((epoch) => {
    const at = 60 + seconds * epoch;
    return [
      epoch === 3 ? replacedBy(at, epoch, "(none)") : hears(at, epoch, "(none)"),
      epoch === 2 ? wins(at + 1, epoch) : hears(at + 1, epoch, epoch === 3 ? 3 : 1),
    ];
  });
  return answerTo(hears(0, 1, 1), ...changes).problems;
}

test("a rolling restart is no instability", () => {
  expect(problemsOfRound(60)).toEqual([]);
});

test("changes that are too quick for a rolling restart are instability", () => {
  expect(problemsOfRound(6).join()).toContain("3 times");
});

test.each([
  ["shows no other winner", (at: number) => replacedBy(at, at + 1, "(none)"), true],
  ["shows another winner", (at: number) => replacedBy(at, at + 1, 3), false],
  ["can't show other winners", (at: number) => renounces(at, `at oldEpoch ${at}`), false],
])("whether a leader was re-elected, if its log %s", (_, loses, isReelected) => {
  const terms = [10, 40, 70, 100, 130, 160].flatMap((at) => [wins(at, at), loses(at + 20)]);
  const problems = answerTo(...terms, wins(190, 190)).problems.join();
  expect(problems).toMatch(/\d+ times/);
  expect(problems.includes("re-elected")).toBe(isReelected);
});

test.each([
  ["org.apache.kafka.controller.QuorumController@5f3a4b84", "an event"],
  ["createTopics", "createTopics"],
  ["handleCommit[baseOffset=12]", "handleCommit"],
])("the event that failed, logged as %s, is %s", (logged, event) => {
  const text =
    `${logged}: failed with unknown server exception NullPointerException at epoch 4 in 912 us.` +
    "  Reverting to last committed offset 1204.";
  const { unexplained } = answerTo(wins(0, 4), line(60, text));
  expect(unexplained?.sentence).toContain(`(${event} failed with NullPointerException)`);
});
