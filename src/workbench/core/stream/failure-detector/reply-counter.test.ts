/** Examples for the rules by which calls and answers are counted. */
import { expect, it } from "vitest";
import { ReplyCounter } from "./reply-counter.ts";

function expectedAt(...times: number[]): ReplyCounter {
  const counter = new ReplyCounter();
  for (const at of times) counter.expectReply(at, 250);
  return counter;
}

it("a new call doesn't reopen an old one", () => {
  const counter = expectedAt(0, 1_000);
  counter.receive(1_005);
  counter.receive(1_010);
  expect([counter.expected, counter.received]).toEqual([2, 1]);
});

it("an answer ends a silence, and the next may begin in the same round", () => {
  const counter = expectedAt(0);
  counter.receive(5);
  expect(counter.missedSince).toBe(Infinity);
  counter.expectReply(10);
  expect([counter.missedRounds, counter.missedSince]).toEqual([1, 10]);
});

it("a discarded call gets no answer", () => {
  const counter = expectedAt(0);
  counter.discardSilence();
  counter.receive(5);
  expect([counter.expected, counter.received]).toEqual([0, 0]);
});

it("decay keeps the share of answers", () => {
  const counter = expectedAt(0, 1_000);
  counter.receive(1_005);
  counter.decay();
  expect([counter.expected, counter.received]).toEqual([1, 0.5]);
});
