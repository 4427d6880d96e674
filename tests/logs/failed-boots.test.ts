/** RabbitMQ's failed boots. The lines are shortened from a run of 3.10.8 whose port was taken. */
import { expect, test } from "vitest";
import { historyOfLines } from "../support/server/log-samples.ts";
import { answerTo } from "../support/server/paste-answer.ts";

const BEGIN = Date.UTC(2026, 2, 10, 9);
const line = (second: number, level: string, text: string): string =>
  `${new Date(BEGIN + 1_000 * second).toISOString()} [${level}] <0.9.0> ${text}`;
const starts = (second: number): string =>
  line(second, "info", " Starting RabbitMQ 3.10.8 on Erlang 25.2.3 [jit]");
const wins = (second: number): string =>
  line(
    second,
    "notice",
    "queue 'a' in vhost '/': candidate -> leader in term: 2 machine version: 3",
  );
const reason = (code: string): string => `                                  ${code}}}}}}},`;
const fails = (second: number, code = "eaddrinuse"): readonly string[] =>
  [
    "BOOT FAILED",
    "===========",
    "Error during startup: {error,",
    "                       {rabbitmq_management,",
    reason(code),
    "                            {gen_server,call,",
  ].map((text) => line(second, "error", text));

test.each([
  ["eaddrinuse", "see which process has the port"],
  ["eaddrnotavail", "see if the machine still has that address"],
])("a failed boot is quoted with the %s from its later lines", (code, check) => {
  const report = line(12.9, "error", reason(code));
  for (const before of [[], [starts(0), report], [starts(0), wins(5), report]]) {
    const { problems } = answerTo(...before, ...fails(13, code));
    const crash = problems.find(({ kind }) => kind === "crash");
    expect(crash?.sentence).toContain(code);
    expect(crash?.count).toBe(1);
    expect(crash?.next.check).toContain(check);
  }
});

test("a node that goes on after such an error has not crashed", () => {
  const lines = [starts(0), wins(5), line(20, "error", reason("eaddrinuse"))];
  expect(answerTo(...lines, line(90, "info", "accepting AMQP connection")).kinds).toEqual([]);
});

function restartsIn(lines: readonly string[]): readonly number[] {
  const { events } = historyOfLines({ "a.log": [...lines] });
  return events.flatMap(({ type, until = 0 }) =>
    type === "restarted" ? (until - BEGIN) / 1_000 : [],
  );
}

test("a boot that fails long after it began is no restart, and each failure counts", () => {
  const lines = [
    starts(0),
    ...fails(30),
    starts(80),
    ...fails(110),
    starts(160),
    wins(165),
    wins(300),
  ];

  expect(restartsIn(lines)).toEqual([80, 160]);
  expect(answerTo(...lines).problems).toMatchObject([{ kind: "crash", count: 2 }]);
});

test("a boot that fails before it is announced is a restart", () => {
  expect(restartsIn([starts(0), ...fails(30), ...fails(80)])).toEqual([80]);
});
