/** A RabbitMQ node resets its metadata store while it joins, and elects itself each time. */
import { expect, test } from "vitest";
import { historyOfLines } from "../support/server/log-samples.ts";
import { answerTo } from "../support/server/paste-answer.ts";

const say = (second: number, text: string): string =>
  `${new Date(Date.UTC(2026, 2, 10, 9) + 1_000 * second).toISOString()} [info] <0.9.0> ${text}`;
const store = (second: number, text: string): string =>
  say(second, `RabbitMQ metadata store: ${text}`);
const wins = (second: number, term: number): string =>
  store(second, `candidate -> leader in term: ${term} machine version: 2, last applied 0`);
const follows = (second: number, term: number): string =>
  store(second, `detected a new leader {rabbitmq_metadata,rabbit@seed} in term ${term}`);
const starts = (second: number): readonly string[] => [
  say(second, " Starting RabbitMQ 4.2.5 on Erlang 27.3.4 [jit]"),
  say(second, " node           : rabbit@new"),
];
const joins = (second: number, term: number): readonly string[] => [
  wins(second, term),
  wins(second + 0.3, 1),
  say(
    second + 0.4,
    'Khepri clustering: Node rabbit@new successfully added to cluster "rabbitmq_metadata" ' +
      "through node rabbit@seed",
  ),
  follows(second + 0.5, 1),
];
const FIRST_START = [store(0, "follower -> pre_vote in term: 0"), wins(0, 1), ...starts(1)];

test.each([
  ["at its first start", joins(7, 2)],
  ["at debug level", [store(20, "follower -> pre_vote in term: 1"), ...joins(20, 2)]],
  [
    "by command, much later",
    [
      say(600, "node rabbit@seed up"),
      say(600, "RabbitMQ is asked to stop..."),
      ...joins(602, 2),
      ...starts(604),
    ],
  ],
])("a node that joins %s has only led its own cluster", (_, lines) => {
  const { status, problems, history, unexplained } = answerTo(...FIRST_START, ...lines);
  expect(status.leaders).toEqual(["rabbit@seed"]);
  expect(problems).toEqual([]);
  expect(unexplained?.sentence).toBeUndefined();
  const told = history.paragraphs.flatMap(({ sentences }) => sentences).join(" ");
  expect(told).toContain("its own one-member cluster before it joined");
  expect(told).not.toMatch(/stopped|recognise the cause/);
});

test("a node that has long had peers has led them, though it joins others later", () => {
  const { leaders } = answerTo(...FIRST_START, say(20, "node rabbit@old up"), ...joins(600, 2));
  expect([...leaders].map((line) => line.includes("one-member"))).toEqual([
    false,
    true,
    true,
    false,
  ]);
});

test("its wins don't end the leadership that another node follows", () => {
  const { leaders } = historyOfLines({
    "old.log": [say(3, " node           : rabbit@old"), follows(3, 1), say(30, "compacting")],
    "new.log": [...FIRST_START, say(5, "node rabbit@seed up"), ...joins(7, 2)],
  });
  const real = leaders.filter(({ isAlone }) => !isAlone);
  expect(real.map(({ leader, until }) => [leader.name, until])).toEqual([
    ["rabbit@seed", undefined],
  ]);
});

test("a line of term 0 that ends in 0 is not cut off", () => {
  const line = (change: string): string =>
    store(0, `${change} in term: 0 machine version: 2, last applied 0`);
  const answer = answerTo(line("recovered -> follower"), line("follower -> pre_vote"));
  expect(JSON.stringify(answer.notes)).not.toContain("could not be read");
});
