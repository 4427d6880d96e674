/** A full row makes room for what is drawn, and otherwise stands still. */
import { expect, it } from "vitest";
import { IDLE_MS, giveWay } from "./give-way.ts";

/**
 * Lets a row of one-letter entries settle, of which `room` fit. `idle` has the time since each was
 * drawn; those that it lacks are being drawn.
 */
function settled(keys: string, room: number, idle: Record<string, number>, gone = ""): string {
  let behind: readonly string[] = gone.split("");
  for (;;) {
    const isBehind = (key: string): number => Number(behind.includes(key));
    const order = keys.split("").toSorted((a, b) => isBehind(a) - isBehind(b));
    const row = order.map((key, index) => ({
      key,
      fits: index < room,
      isDrawn: !(key in idle),
      idleMs: idle[key] ?? 0,
    }));
    const next = giveWay(row, behind);
    if (next === behind) return order.slice(0, room).join("");
    behind = next;
  }
}

it("stands still while all that is drawn fits", () => {
  expect(settled("abcd", 4, { a: Infinity, b: 60_000 })).toBe("abcd");
  expect(settled("abcd", 3, { a: Infinity, d: 60_000 })).toBe("abc");
  expect(settled("abcd", 4, {}, "a")).toBe("bcda");
});

it("drops only as many as it must, those that have been idle longest", () => {
  const idle = { a: 9_000, b: 60_000, c: 5_000 };
  expect(settled("abcd", 3, idle)).toBe("acd");
  expect(settled("abcde", 3, idle)).toBe("cde");
  expect(settled("abcde", 3, { ...idle, d: IDLE_MS })).toBe("ace");
});

it("keeps a mark that has only just left", () => {
  expect(settled("abc", 2, { b: IDLE_MS - 1 })).toBe("ab");
  expect(settled("abc", 2, { b: IDLE_MS })).toBe("ac");
});

it("gives an entry its old place when its mark is drawn again", () => {
  expect(settled("abcd", 3, { c: 5_000 }, "a")).toBe("abd");
});

it("keeps the first entries if more is drawn than fits", () => {
  expect(settled("abcd", 2, {}, "ab")).toBe("ab");
});
