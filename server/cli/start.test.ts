import { EventEmitter } from "node:events";
import { expect, it } from "vitest";
import { listenForSignals, progressLine } from "./start.ts";

function listen(): {
  from: EventEmitter;
  calls: unknown[];
  end: () => void;
  at: (ms: number) => void;
} {
  const from = new EventEmitter();
  const calls: unknown[] = [];
  let now = 0;

  const end = listenForSignals(from, () => now, {
    first: (signal) => calls.push(signal),
    second: (code) => calls.push(code),
  });

  const at = (ms: number): void => {
    now = ms;
  };
  return { from, calls, end, at };
}

it("asks to stop first and stops at once then, with the shell's code", () => {
  const { from, calls, at } = listen();
  from.emit("SIGINT", "SIGINT");
  at(1_000);
  from.emit("SIGTERM", "SIGTERM");
  expect(calls).toEqual(["SIGINT", 143]);
});

it("takes a Ctrl-C that npm passes on as the same", () => {
  const { from, calls, at } = listen();
  from.emit("SIGINT", "SIGINT");
  at(20);
  from.emit("SIGINT", "SIGINT");
  expect(calls).toEqual(["SIGINT"]);
});

it("leaves the process as it was", () => {
  const { from, calls, end } = listen();
  end();
  from.emit("SIGINT", "SIGINT");
  expect(calls).toEqual([]);
  expect(from.listenerCount("SIGINT")).toBe(0);
});

function written(isTTY: boolean, steps: readonly (readonly [ms: number, text: string])[]) {
  const all: string[] = [];
  let now = 0;
  const show = progressLine({ isTTY, columns: 8, write: (text) => all.push(text) }, () => now);
  for (const [ms, text] of steps) {
    now = ms;
    show(text);
  }
  return all;
}

it("shows progress after a second, within one line, and erases it once", () => {
  const steps = [999, 1_000, 1_001, 1_002, 1_003].map(
    (ms, at) => [ms, ["early", "2 MB", "3 MB of many", "", ""][at] ?? ""] as const,
  );
  expect(written(true, steps)).toEqual(["\r\u001b[K2 MB", "\r\u001b[K3 MB of", "\r\u001b[K"]);
  expect(written(true, steps.slice(0, 1))).toEqual([]);
  expect(written(false, steps)).toEqual([]);
});
