/** A full row makes room for what is drawn, and otherwise stands still. */
import { describe, expect, it } from "vitest";
import { type GivenWay, IDLE_MS, LOAN_MS, NONE_GIVEN, giveWay, hasGivenWay } from "./give-way.ts";

const VOTES = new Set(["granted", "refused"]);
type IdleTimes = Record<string, number>;

/**
 * A row in which `room` entries fit. The returned function lets it settle, and gives those in sight.
 * Its `idle` has the time since each was drawn; those that it lacks need room.
 */
function rowOf(keys: readonly string[], room: number, first: GivenWay = NONE_GIVEN) {
  let given = first;
  const isBehind = (key: string): number => Number(hasGivenWay(given, key));

  return (idle: IdleTimes): readonly string[] => {
    for (;;) {
      const order = keys.toSorted((a, b) => isBehind(a) - isBehind(b));
      const row = order.map((key, index) => ({
        key,
        fits: index < room,
        needsRoom: !(key in idle),
        isGuest: VOTES.has(key) || key === "timeout-now",
        isVote: VOTES.has(key),
        idleMs: idle[key] ?? 0,
      }));

      const next = giveWay(row, given);
      if (next === given) return order.slice(0, room);

      given = next;
    }
  };
}

/** Lets a row of one-letter entries settle. */
function settled(keys: string, room: number, idle: IdleTimes, gone = ""): string {
  return rowOf(keys.split(""), room, { behind: gone.split(""), lent: [] })(idle).join("");
}

it("stands still while all that is drawn fits", () => {
  expect(settled("abcd", 4, { a: Infinity, b: 60_000 })).toBe("abcd");
  expect(settled("abcd", 3, { a: Infinity, d: 60_000 })).toBe("abc");
  expect(settled("abcd", 4, {}, "a")).toBe("bcda");
});

it("drops only as many as it must, those that have been idle longest", () => {
  const idle = { a: 29_000, b: 60_000, c: 25_000 };
  expect(settled("abcd", 3, idle)).toBe("acd");
  expect(settled("abcde", 3, idle)).toBe("cde");
  expect(settled("abcde", 3, { ...idle, d: IDLE_MS })).toBe("ace");
});

it("keeps a mark that has only just left", () => {
  expect(settled("abc", 2, { b: IDLE_MS - 1 })).toBe("ab");
  expect(settled("abc", 2, { b: IDLE_MS })).toBe("ac");
});

it("gives an entry its old place when its mark is drawn again", () => {
  expect(settled("abcd", 3, { c: 25_000 }, "a")).toBe("abd");
});

it("keeps the first entries if more is drawn than fits", () => {
  expect(settled("abcd", 2, {}, "ab")).toBe("ab");
});

it("stands still while more kinds than fit recur every few seconds", () => {
  expect(settled("abcd", 2, { a: 12_000, b: 8_000, c: 4_000 })).toBe("ab");
});

describe("a guest", () => {
  const usual = ["heartbeat", "reply", "timer", "request-vote"];

  it.each(["granted", "timeout-now"])("such as %s gives an idle entry its place back", (guest) => {
    const show = rowOf([...usual, guest], 4);
    const idle = { "request-vote": Infinity };

    expect(show(idle)).toEqual(["heartbeat", "reply", "timer", guest]);
    expect(show({ ...idle, [guest]: LOAN_MS - 1 })).toContain(guest);
    expect(show({ ...idle, [guest]: LOAN_MS })).toEqual(usual);
  });

  it("borrows from the timer and then the reply while they are drawn, if it is a vote", () => {
    const show = rowOf([...usual, ...VOTES], 4);

    expect(show({ granted: LOAN_MS })).toEqual(["heartbeat", "reply", "request-vote", "refused"]);
    expect(show({})).toEqual(["heartbeat", "request-vote", "granted", "refused"]);
    expect(show({ granted: LOAN_MS, refused: LOAN_MS })).toEqual(usual);
  });

  it("takes no place from a mark that is drawn, if it is no vote", () => {
    expect(rowOf([...usual, "timeout-now"], 4)({})).toEqual(usual);
  });
});
