import * as fc from "fast-check";
import { afterEach, expect, it, vi } from "vitest";
import { FileContext } from "../file-context.ts";
import { AlikeMessages, digitsIn, firstMatch } from "../first-match.ts";
import { LogReader } from "../log-reader.ts";
import { plainFact } from "../records/fact-record.ts";
import { textOf } from "../records/wording.ts";
import { SYSTEMS } from "../systems/index.ts";
import { AlikeLines } from "./alike-lines.ts";

afterEach(() => void vi.restoreAllMocks());

/** `#` stands for any digit, and `TIME` for a time of day. */
const LINES = [
  '{"level":"info","ts":"2026-01-0#TTIME.######Z","msg":"a#b1 became leader at term ##"}',
  '{"level":"warn","ts":"2026-01-05TTIME.###+0#00","msg":"slow fdatasync","took":"#.#s"}',
  '{"level":"warn","ts":"2026-01-05TTIME.0Z","msg":"peer became inactive","error":"at TIME.0"}',
  "2026-01-05 TIME.###000 I | raft: a#b1 [term: #] received a MsgVote message with higher term " +
    "from c000000# [term: ##]",
  "2026-01-05TTIME.###Z [ERROR] agent.server.raft: failed to heartbeat to: peer=10.0.0.#:8300 " +
    'error="dial tcp 10.0.0.#:8300: connect: connection refused"',
  '2026-01-05TTIME.###Z [INFO]  raft: entering candidate state: node="Node at a:830# ' +
    '[Candidate]" term=#',
  "[#] 2026/01/05 TIME.###### [INF] JetStream cluster new metadata leader: n#/c",
  "2026/01/05 TIME [INFO] raft: Node at 10.0.0.#:8300 [Leader] entering Leader state",
  "I0105 TIME.###### 1 raft.go:7#] 1#00000001 became follower at term #",
];
const WRAPPERS: readonly ((line: string) => string)[] = [
  (line) => line,
  (line) => `Jan 05 TIME host-# etcd[1#]: ${line}`,
  (line) => `2026-01-05TTIME.#########Z stderr F ${line}`,
  (line) => `Jan 5, 2026 @ TIME PM ${line}`,
  (line) => JSON.stringify({ log: line, time: "2026-01-05TTIME.###Z" }),
  (line) => `pod-# | ${line}`,
];

function read(text: string): unknown {
  const reader = new LogReader(2026);
  const file = reader.open("a.log");
  file.add(text);
  file.end();
  const { facts, signs, unreadCount, assumed } = reader.result;

  return {
    facts: facts.map((fact) => plainFact(Object.assign(fact, { owner: "", at: 0 }))),
    signs: signs.map((each) => [each.sign, each.time, each.count, textOf(each)]),
    unreadCount,
    assumed,
  };
}

it.each(LINES)("reads lines that differ in digits as it reads each by itself: %#", async (line) => {
  const find = vi.spyOn(AlikeLines.prototype, "find");
  const digits = fc.iterator(fc.constantFrom(..."11111111111111290:".split("")), {
    minLength: Infinity,
  });
  const times = fc.array(fc.constantFrom("10:00:01", "10:00:04", "12:59:59", "01:00:00"), {
    minLength: 40,
  });
  let found = 0;
  for (const form of WRAPPERS.map((wrap) => wrap(line))) {
    const check = (each: Iterator<string, unknown>, all: readonly string[]): void => {
      const lines = all.map((time, index) =>
        form
          // Now and then the wrapper's clock is another.
          .replace("TIME", index % 7 === 0 ? "10:00:04" : time)
          .replaceAll("TIME", time)
          .replaceAll("#", () => String(each.next().value)),
      );

      find.mockReset();
      const quickly = read(lines.join("\n"));
      found += find.mock.results.filter(({ value }) => value !== undefined).length;
      find.mockReturnValue(undefined);
      expect(quickly).toEqual(read(lines.join("\n")));
    };

    await fc.assert(fc.property(fc.noShrink(digits), times, check), { numRuns: 2, seed: 1 });
  }

  expect(found).toBeGreaterThan(20);
});

it("matches each sign's sample with other digits as the table does", () => {
  for (const { signs = [] } of SYSTEMS) {
    for (const [, sample] of signs.map((row) => row.sample)) {
      const message = new FileContext(2026).unwrap(sample).message;
      const alike = new AlikeMessages();
      const places = new Set(digitsIn(message));
      const withDigit = (digit: string): string =>
        message.replaceAll(/\d/g, (own, at: number) => (places.has(at) ? digit : own));
      for (const each of [message, ...["0", "5"].map((digit) => withDigit(digit))]) {
        expect(firstMatch(signs, each, alike)).toEqual(firstMatch(signs, each));
      }
    }
  }
});

it("tries a pattern with a digit of its own for each message", () => {
  const table = [{ pattern: /^status 503/ }, { pattern: /^status (\d{3})( again)?/ }];
  const alike = new AlikeMessages();
  const found = ["200", "503", "404"].map((code) => firstMatch(table, `status ${code}`, alike));
  expect(found.map((match) => match?.found.slice(1))).toEqual([
    ["200", undefined],
    [],
    ["404", undefined],
  ]);
});
