import { expect, it } from "vitest";
import { START, instant } from "#viewer/core/base/index.ts";
import { MemberSnapshots } from "./snapshots.ts";

it("stops showing a snapshot whose parts no longer come", () => {
  const snapshots = new MemberSnapshots();
  snapshots.onSent(
    {
      type: "snapshot",
      at: START,
      ts: undefined,
      leader: "a",
      member: "b",
      index: 90,
      stage: "part",
    },
    10,
  );

  expect(snapshots.newestAt(instant(4_000))).toEqual({ leader: "a", index: 90, formerEnd: 10 });
  expect(snapshots.newestAt(instant(6_000))).toBeUndefined();
});
