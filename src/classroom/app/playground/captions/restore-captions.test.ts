import { expect, test } from "vitest";
import { decodeRun, encodeRun, setupOf } from "#classroom/core/simulation/index.ts";
import { withCaptionsBack, withoutLaterAction } from "./restore-captions.ts";

function runOf(crashes: readonly number[], captions: Record<number, string>, until = 100) {
  return {
    setup: setupOf(),
    actions: crashes.map((at) => ({ at, action: { type: "crash", node: 1 } as const })),
    until,
    captions: Object.entries(captions).map(([at, text]) => ({ at: Number(at), text })),
  };
}

test.each([
  ["nothing else has changed", runOf([10, 60], { 20: "a" }), runOf([10, 60], { 20: "a", 50: "b" })],
  ["a reload has cut off the run's future", runOf([10], {}, 50), runOf([10, 60], { 50: "b" })],
  [
    "later actions have a caption",
    runOf([10, 55], { 70: "c" }, 70),
    runOf([10, 55], { 50: "b", 70: "c" }, 70),
  ],
  [
    "an action has taken its moment away",
    runOf([10, 30], { 120: "c" }, 120),
    runOf([10, 60], { 50: "b", 120: "c" }, 120),
  ],
  [
    "others have taken its place",
    runOf([10, 60], { 50: "c", 51: "d" }),
    runOf([10, 60], { 50: "b", 51: "c", 52: "d" }),
  ],
])("a caption comes back when %s", (_, now, expected) => {
  const restored = withCaptionsBack(now, { run: runOf([10, 60], { 50: "b" }) });
  expect(decodeRun(encodeRun(restored))).toEqual(decodeRun(encodeRun(expected)));
  expect(decodeRun(encodeRun(restored)).ok).toBe(true);
});

test("an action after the removal is undone first, unless a caption describes it", () => {
  const removal = { run: runOf([10, 60], { 50: "b" }) };
  expect(withoutLaterAction(runOf([10, 55], {}), removal)).toEqual(runOf([10], {}, 55));
  expect(withoutLaterAction(runOf([10, 55], { 70: "c" }), removal)).toBeUndefined();
  expect(withoutLaterAction(runOf([10, 60], {}), removal)).toBeUndefined();
  expect(withoutLaterAction(runOf([10, 30], {}), { ...removal, actionCount: 2 })).toBeUndefined();
});
