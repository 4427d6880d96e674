import { describe, expect, it } from "vitest";
import { membershipOf } from "#classroom/core/raft/index.ts";
import { loneNode } from "../../support/core/network-fixture.ts";
import { deviationOf } from "./deviations.ts";

const leader = {
  ...loneNode(1, [1, 2], { rules: "etcd" }),
  role: "leader",
} as const;
const remove = (...nodes: readonly number[]) =>
  ({
    type: "change-members",
    change: {
      transition: "auto",
      changes: nodes.map((node) => ({ type: "remove", node }) as const),
    },
  }) as const;
const READ = { type: "read", context: "r1" } as const;

describe("an intended deviation", () => {
  it("is a change that would leave no voter", () => {
    expect(deviationOf(leader, remove(1, 2))).toBe("impossible change");
    expect(deviationOf(leader, remove(1))).toBeUndefined();
    expect(deviationOf({ ...leader, role: "follower" }, remove(1, 2))).toBeUndefined();
  });

  it("is not a change that etcd rejects too", () => {
    expect(deviationOf({ ...leader, pendingChangeIndex: 5 }, remove(1, 2))).toBeUndefined();
  });

  it("is a read from a leader when another node is the only voter", () => {
    expect(deviationOf({ ...leader, membership: membershipOf([2]) }, READ)).toBe("stale read");
    expect(deviationOf({ ...leader, membership: membershipOf([1]) }, READ)).toBeUndefined();
    expect(deviationOf(leader, READ)).toBeUndefined();
  });
});
