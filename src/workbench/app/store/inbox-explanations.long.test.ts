import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { Inbox } from "./inbox.ts";
import { createAppStore } from "./app-store.ts";

it("a later explanation replaces the one with its id, and the oldest are dropped", () => {
  const inbox = new Inbox({
    eventLog: createEventLog(),
    store: createAppStore(),
    onArrival: () => undefined,
  });

  const say = (at: number, ...explanations: readonly object[]): void =>
    inbox.onFrame({
      at: instant(at),
      wire: JSON.stringify({ type: "state", data: {}, ts: 1_000 + at, explanations }),
    });

  const about = { type: "election", at: 1_003 };
  say(
    5,
    { ...about, id: "a", reason: "first" },
    { ...about, id: "b" },
    { ...about, id: "c" },
    about,
  );

  say(9, { ...about, id: "a", reason: "second", until: 1_004 }, { id: "c" });
  expect(inbox.explanations.list).toMatchObject([
    { id: "b", at: 3 },
    { id: "a", reason: "second", at: 3, until: 4 },
  ]);

  for (let id = 0; id < 60; id += 1) {
    say(10, { ...about, id: `${id}`, reason: "x".repeat(500_000) });
  }

  expect(inbox.explanations.size).toBeLessThan(50);
});
