import { expect, it } from "vitest";
import { drawnShareOf } from "./timer-share.ts";

const TIMER = { startedAt: 1_000, expiresAt: 5_000 };

function sharesBetween(from: number, to: number, heartbeatMs: number, speed = 1) {
  const times = Array.from({ length: (to - from) / 100 }, (_, n) => from + 100 * n);
  return [...new Set(times.map((at) => drawnShareOf(TIMER, at, heartbeatMs, speed)))];
}

it("begins full, and takes three steps between two heartbeats", () => {
  expect(sharesBetween(1_000, 1_900, 900)).toEqual([1, 0.95, 0.875, 0.8]);
});

it("is exact once a heartbeat is overdue, and while the simulation stands", () => {
  expect(sharesBetween(3_000, 3_300, 900)).toEqual([0.5, 0.475, 0.45]);
  expect(sharesBetween(1_100, 1_400, 900, 0)).toEqual([0.975, 0.95, 0.925]);
});

it("is exact shortly before it runs out, however slow the heartbeats are", () => {
  expect(sharesBetween(4_800, 5_100, 6_000)).toEqual([0.05, 0.025, 0]);
});

it("keeps moving in a slow simulation, where a heartbeat takes many seconds", () => {
  expect(sharesBetween(1_000, 1_900, 900, 0.1)).toHaveLength(9);
});
