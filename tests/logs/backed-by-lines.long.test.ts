/** An answer leaves out what is over, and what no line backs. */
import { expect, test } from "vitest";
import { diagnosisOf } from "#diagnosis/core/logs/index.ts";
import {
  historyOfLines,
  readLines,
  sampleLogs,
  terminalTextOf,
} from "../support/server/log-samples.ts";
import { answerTo } from "../support/server/paste-answer.ts";

const time = (second: number): string =>
  new Date(Date.UTC(2026, 2, 10, 9, 0, second)).toISOString();
const etcd = (second: number, msg: string, fields = {}): string =>
  JSON.stringify({ level: "info", ts: time(second), caller: "a/b.go:1", msg, ...fields });
const starts = (second: number): string => etcd(second, "starting an etcd server", { name: "m0" });
const crashes = (second: number): string =>
  etcd(second, "failed to commit tx", {
    level: "fatal",
    error: "write db: no space left on device",
  });

test.each([
  [5, false],
  [90, true],
])("after a new run of %i s, a crash is over: %s", (seconds, isOver) => {
  const { problems } = answerTo(starts(0), crashes(5), starts(60), etcd(60 + seconds, "compacted"));
  expect(problems.map(({ until }) => until !== undefined)).toEqual([isOver]);
});

test.each([
  [100, "and 99 times"],
  [1_000, "and at least 999 times"],
])("%i crashes are counted", (length, words) => {
  const lines = Array.from({ length }, (_, run) => [starts(10 * run), crashes(10 * run + 1)]);
  expect(answerTo(...lines.flat()).problems[0]?.sentence).toContain(words);
});

test("a warning beside a leader gets no next step, before its win or after", () => {
  const warns = (second: number): string => `${time(second)} [ERROR] agent: something odd`;
  const wins = `${time(5)} [INFO] raft: Node at 10.0.0.1:8300 [Leader] entering Leader state`;
  expect(answerTo(warns(0), wins).unexplained?.check).toBe("");
  expect(answerTo(wins, warns(9)).unexplained?.check).toBe("");
});

test("outages that are over are no churn, blame no dead member, and need no check", () => {
  const text = terminalTextOf(readLines(sampleLogs("explained/three-outages")));
  expect(text).toMatch(/^Healthy: m1 /);
  expect(text.replaceAll(/\s+/g, " ")).not.toMatch(/leader change|reach enough|Check next/);
});

test("a member that loses all its peers is one problem, shown by a line about it", () => {
  const { problems } = diagnosisOf(historyOfLines(sampleLogs("explained/leader-cut-off")));
  expect(problems).toMatchObject([{ kind: "unreachable", members: ["m1"] }]);
  expect(problems[0]?.evidence[0]?.file).toMatch(/^m2\.log/);
});

test("a Kafka controller that can't call itself has lost no peer", () => {
  const { kinds } = answerTo(
    `${time(0)} WARN [NodeToControllerChannelManager id=4 name=registration] Error connecting to node c4:9090 (id: 4 rack: null)`,
    "java.net.UnknownHostException: c4",
  );
  expect(kinds).toEqual(["not-joined node 4"]);
});

test("an assumed year is in no sentence", () => {
  const { status, ending } = answerTo(
    "Feb  2 23:59:58 s1 etcd[7]: a1000000000000a1 became candidate at term 3",
    "Feb  3 00:00:01 s1 etcd[7]: a1000000000000a1 became candidate at term 4",
  );
  expect(status.sentence).toContain("since Feb 02 23:59:58");
  expect(ending).toContain("at 00:00:01 on Feb 03");
});
