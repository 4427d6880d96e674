import { describe, expect, it } from "vitest";
import type { RaftMessage } from "#classroom/core/raft/index.ts";
import { chooseMessages } from "./flight.ts";

const message = (from: number, to: number): RaftMessage => ({
  type: "timeout-now",
  from,
  to,
  term: 1,
});
const FLIGHT = [message(1, 2), message(1, 3), message(2, 1), message(1, 2)];

describe("choosing messages in flight", () => {
  it("takes all matches, in order", () => {
    const { taken, rest } = chooseMessages(FLIGHT, { to: 2 });
    expect(taken).toEqual([FLIGHT[0], FLIGHT[3]]);
    expect(rest).toEqual([FLIGHT[1], FLIGHT[2]]);
  });

  it("takes a single match, counting in a circle, and leaves its copies", () => {
    const { taken, rest } = chooseMessages(FLIGHT, { from: 1, to: 2, nth: 3 });
    expect(taken).toEqual([FLIGHT[3]]);
    expect(rest).toEqual(FLIGHT.slice(0, 3));
  });

  it("takes nothing without a match", () => {
    expect(chooseMessages(FLIGHT, { to: 9, nth: 0 })).toEqual({ taken: [], rest: FLIGHT });
  });
});
