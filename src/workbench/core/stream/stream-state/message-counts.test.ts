import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { MessageCounts } from "./message-counts.ts";

/** The rate after each 200 ms in which so many messages came. */
function ratesOf(perRound: readonly number[]): number[] {
  const messageCounts = new MessageCounts();
  return perRound.map((count, round) => {
    for (let n = 0; n < count; n++) messageCounts.addMessage("event");
    return messageCounts.snapshot(instant((round + 1) * 200), []).rate;
  });
}

describe("the rate", () => {
  it("comes to what it is, and falls back to nothing, not to nearly nothing", () => {
    const rates = ratesOf(Array.from({ length: 180 }, (_, round) => (round < 60 ? 20 : 0)));
    expect(rates[59]).toBeCloseTo(100, 0);
    expect(rates.slice(0, 60)).toEqual(rates.slice(0, 60).toSorted((a, b) => a - b));
    expect(rates.at(-1)).toBe(0);
  });

  it("is not torn by two looks in one moment", () => {
    const messageCounts = new MessageCounts();
    for (let n = 0; n < 100; n++) messageCounts.addMessage("event");
    const { rate } = messageCounts.snapshot(instant(1_000), []);
    messageCounts.addMessage("event");
    expect(messageCounts.snapshot(instant(1_001), []).rate).toBe(rate);
    expect(messageCounts.snapshot(instant(1_000), []).rate).toBe(rate);
  });
});

it("earlier counts do not change later", () => {
  const messageCounts = new MessageCounts();
  messageCounts.addMessage("state");
  messageCounts.addRefusal(instant(1), { reason: "not-json", sentence: "No JSON.", excerpt: "x" });
  const before = messageCounts.snapshot(instant(200), []);
  const copy = structuredClone(before);
  messageCounts.addMessage("state");
  messageCounts.addFrame(10);
  messageCounts.addConnection();
  messageCounts.addRefusal(instant(2), { reason: "not-json", sentence: "No JSON.", excerpt: "y" });
  expect(before).toEqual(copy);
  const after = messageCounts.snapshot(instant(400), []);
  expect(after).toMatchObject({ frames: 1, bytes: 10, connections: 1, refused: 2 });

  expect(after.refusals.map(({ number, excerpt }) => [number, excerpt])).toEqual([
    [2, "y"],
    [1, "x"],
  ]);
});
