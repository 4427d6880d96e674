/** Which writes the page tells of, after each series of the server's answers. */
import { expect, it } from "vitest";
import type { DemoWrite } from "../../core/stream/protocol/index.ts";
import { NO_WRITES, followWrites, writesToShow } from "./followed-writes.ts";

const failed = (id: number): DemoWrite => ({
  id,
  sentence: "",
  isPending: false,
  isCommitted: false,
});
const sent = (id: number): DemoWrite => ({ ...failed(id), isPending: true });
const done = (id: number): DemoWrite => ({ ...failed(id), isCommitted: true });

it.each<[string, DemoWrite[][], DemoWrite[]]>([
  ["no result from before the page", [[done(1), sent(2)]], [sent(2)]],
  ["a result that stays", [[], [sent(1)], [failed(1)], [failed(1)]], [failed(1)]],
  ["no result from before the newest write", [[], [failed(1)], [failed(1), done(2)]], [done(2)]],
  ["both sides", [[], [sent(1)], [sent(1), done(2)], [done(2), failed(1)]], [failed(1), done(2)]],
  ["the newest of many", [[], [sent(1), sent(2), sent(3)]], [sent(3)]],
])("tells %s", (_, answers, told) => {
  expect(writesToShow(answers.reduce(followWrites, NO_WRITES))).toEqual(told);
});
