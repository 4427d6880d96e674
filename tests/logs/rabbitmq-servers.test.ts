/** RabbitMQ logs neither a lost majority, nor whether its nodes share their metadata store. */
import { describe, expect, test } from "vitest";
import { answerOf, reportOfLogs } from "../../src/diagnosis/core/answer/index.ts";
import { historyOf, wholeHistoryOf } from "../../src/diagnosis/core/logs/index.ts";
import { type LogLines, readLines } from "../support/server/log-samples.ts";

function answerIn(logs: LogLines) {
  const read = readLines(logs);
  const answer = answerOf(reportOfLogs(wholeHistoryOf(read), read));
  const outages = answer.problems.filter(({ kind }) => kind === "no-majority");
  return { ...answer, ...answer.status, outages, servers: answer.members.map(({ name }) => name) };
}

/** A written line. Each node's name is one letter, and `writers` has one for each log. */
type Line = readonly [second: number, writers: string, text: string];

const STORE = "RabbitMQ metadata store";
const QUEUE = "queue 'orders' in vhost '/'";
const LOST = "One queue has probably lost its majority";
const LED = "The one queue that Raftglass found has a leader";

const wins = (second: number, node: string, group: string, term = 1): Line => [
  second,
  node,
  `${group}: candidate -> leader in term: ${term} machine version: 1`,
];
const follow = (second: number, nodes: string, group: string, leader: string, term = 1): Line => [
  second,
  nodes,
  `${group}: detected a new leader {id,rabbit@${leader}} in term ${term}`,
];
const boots = (second: number, node: string): readonly Line[] => [
  [second, node, " Starting RabbitMQ 3.13.7 on Erlang 26.2.5 [jit]"],
  [second, node, ` node           : rabbit@${node}`],
];
/** The nodes start one after the other, and each elects itself in its own store. */
const start = (nodes: string): readonly Line[] =>
  nodes.split("").flatMap((node, place) => [wins(place, node, STORE), ...boots(place + 5, node)]);
const meet = (second: number, nodes: string): readonly Line[] =>
  nodes
    .split("")
    .map((node) => [second, nodes.replace(node, ""), `rabbit on node rabbit@${node} up`]);
const joinKhepri = (second: number, nodes: string, seed: string): readonly Line[] => [
  wins(second, nodes, STORE, 2),
  wins(second + 1, nodes, STORE),
  follow(second + 2, nodes, STORE, seed),
];
/** Declares the queue, which the first of the nodes leads. */
const declare = (second: number, nodes: string): readonly Line[] => [
  wins(second, nodes.charAt(0), QUEUE),
  follow(second, nodes.slice(1), QUEUE, nodes.charAt(0)),
];
const lose = (second: number, nodes: string, peer: string): Line => [
  second,
  nodes,
  `node rabbit@${peer} down: connection_closed`,
];
const withMnesia = (nodes: string): readonly Line[] => [...start(nodes), ...meet(40, nodes)];
const withKhepri = (nodes: string): readonly Line[] => [
  ...start(nodes),
  ...joinKhepri(20, nodes.replace("a", ""), "a"),
  ...meet(40, nodes),
];

function logsOf(nodes: string, lines: readonly Line[]): LogLines {
  const written = ([second, , text]: Line): string =>
    `${new Date(Date.UTC(2026, 2, 10, 9) + 1_000 * second).toISOString()} [info] <0.9.0> ${text}`;
  const sorted = lines.toSorted(([a], [b]) => a - b);
  const logOf = (node: string) => sorted.filter(([, by]) => by.includes(node)).map(written);
  return Object.fromEntries(nodes.split("").map((node) => [`rabbit@${node}.log`, logOf(node)]));
}

describe.each([
  ["Mnesia", withMnesia],
  ["Khepri", withKhepri],
])("with %s", (_, form) => {
  const three = [...form("abc"), ...declare(60, "abc")];
  const killed = [...three, lose(100, "ac", "b"), lose(200, "a", "c")];
  const five = [...form("abcde"), ...declare(60, "abc")];

  test.each(["abc", "acb", "bac", "bca", "cab", "cba"])("a start as %s is healthy", (order) => {
    const answer = answerIn(logsOf("abc", [...form(order), ...declare(60, "cab")]));
    expect(answer.state).toBe("healthy");
    expect(answer.servers).toEqual(["rabbit@a", "rabbit@b", "rabbit@c"]);
  });

  test("a leader whose followers were both killed has lost its majority", () => {
    expect(answerIn(logsOf("abc", killed)).headline).toBe(LOST);
    expect(answerIn(logsOf("abc", [...killed, [900, "a", "compacting"]])).headline).toBe(LOST);
  });

  test("the outage is listed once a follower is back", () => {
    const back = [...boots(500, "c"), follow(505, "c", QUEUE, "a"), ...meet(506, "ac")];
    const answer = answerIn(logsOf("abc", [...killed, ...back]));
    expect(answer.headline).toBe(LED);
    expect(answer.outages.map(({ sentence }) => sentence).join()).toMatch(
      /from 09:03:20 to 09:08:26.* 1 queue\.$/,
    );
  });

  test("a leader's log alone doesn't show that the others are down", () => {
    const answer = answerIn(logsOf("a", [...three, lose(100, "a", "b"), lose(100, "a", "c")]));
    expect(answer.headline).toBe(LED);
    expect(answer.outages).toEqual([]);
  });

  test("a leader that is cut off is replaced", () => {
    const cut = [lose(100, "a", "b"), lose(100, "a", "c"), lose(100, "bc", "a")];
    if (form === withKhepri) cut.push(wins(102, "b", STORE, 2), follow(102, "c", STORE, "b", 2));
    const elected = [wins(102, "b", QUEUE, 2), follow(102, "c", QUEUE, "b", 2)];
    const answer = answerIn(logsOf("abc", [...three, ...cut, ...elected, [130, "abc", "idle"]]));
    expect(answer.leaders).toEqual(["rabbit@b"]);
    expect(answer.problems.flatMap(({ members }) => members)).toEqual(["rabbit@a"]);
    expect(answer.outages).toEqual([]);
  });

  test.each(["abcde", "ade"])("five nodes may lose two without a replica, in logs %s", (nodes) => {
    const answer = answerIn(
      logsOf(nodes, [...five, lose(100, "abce", "d"), lose(200, "abc", "e")]),
    );
    expect(answer.headline).toBe(LED);
    expect(answer.outages).toEqual([]);
  });

  test("a queue loses its majority only with its own replicas", () => {
    const lines = [...five, lose(100, "abce", "d"), lose(200, "abc", "e"), lose(300, "ab", "c")];
    const answer = answerIn(logsOf("abcde", lines));
    expect(answer.headline).toBe(LED);
    expect(answer.outages).toHaveLength(form === withKhepri ? 1 : 0);
    expect(answerIn(logsOf("abcde", [...lines, lose(400, "a", "b")])).headline).toBe(LOST);
  });

  test("shutting all nodes down is no outage", () => {
    const stop = (second: number, node: string): Line => [second, node, "SIGTERM received"];
    const lines = [...three, stop(100, "b"), stop(105, "c"), stop(110, "a")];
    expect(answerIn(logsOf("abc", lines)).outages).toEqual([]);
  });

  test.each([-1, 0.5, 3])("a node that starts at %d s and never joins is not healthy", (second) => {
    const outsider: Line[] = [wins(second, "c", STORE), ...boots(8, "c"), [60, "c", "compacting"]];
    const answer = answerIn(logsOf("abc", [...form("ba"), ...outsider, ...declare(60, "ab")]));
    expect(answer.state).toBe("unknown");
  });
});

test("nodes that never joined are not a healthy cluster", () => {
  const tried: Line = [20, "a", "node rabbit@b up"];
  const lines = [...start("abc"), tried, wins(60, "abc", QUEUE)];
  expect(answerIn(logsOf("abc", lines)).state).toBe("unknown");
});

test("a node that restarts with Mnesia is no new member, and its store is not drawn", () => {
  const restart = [lose(100, "ab", "c"), wins(120, "c", STORE, 2), ...boots(135, "c")];
  const back = [follow(140, "c", QUEUE, "a"), ...meet(141, "abc")];
  const logs = logsOf("abc", [...withMnesia("abc"), ...declare(60, "abc"), ...restart, ...back]);
  const answer = answerIn(logs);
  expect(answer.state).toBe("healthy");
  expect(JSON.stringify(answer.history)).not.toMatch(/metadata|new member/i);
  expect(answer.notes.join()).not.toContain("No log covers");
  expect(historyOf(readLines(logs)).group).toBe("orders in /");
});

test.each(["a", "b", "c"])("%s leads the metadata once Khepri is enabled", (seed) => {
  const enabled = joinKhepri(600, "abc".replace(seed, ""), seed);
  const lines: Line[] = [...withMnesia("abc"), ...declare(60, "abc"), ...enabled];
  const answer = answerIn(logsOf("abc", [...lines, [603, "abc", "migration finished"]]));
  expect(answer.state).toBe("healthy");
  expect(answer.members.find(({ state }) => state === "metadata leader")?.name).toBe(
    `rabbit@${seed}`,
  );
});
