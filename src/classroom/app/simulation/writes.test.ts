import { expect, test } from "vitest";
import { opened } from "#tests/support/app/simulation-opened-fixture.ts";

test.each(["pause", "play"] as const)("quick writes each add the next letter: %s", (mode) => {
  const { environment, controls, leader, view } = opened();
  environment.pass(30_000);
  controls[mode]();
  const write = { type: "write", node: leader()?.id ?? 0, key: "x" } as const;
  for (const action of [write, write, write, { ...write, value: "own" }]) controls.act(action);
  environment.pass(2_000);

  const texts = () =>
    leader()
      ?.log.slice(1)
      .map(({ text }) => text);

  expect(texts()).toEqual(["x=A", "x=B", "x=C", "x=own"]);
  expect(view().playing).toBe(mode === "play");
  controls.openRun(view().runText ?? "", view().state.at);
  environment.pass(100);
  expect(texts()).toEqual(["x=A", "x=B", "x=C", "x=own"]);
});

test("a write to a frozen server lets no time pass", () => {
  const { environment, controls, view } = opened(false);
  controls.act({ type: "pause", node: 1 });
  controls.act({ type: "write", node: 1, key: "x" });
  environment.pass(100);
  expect([view().state.at, view().refusal]).toEqual([0, undefined]);
});
