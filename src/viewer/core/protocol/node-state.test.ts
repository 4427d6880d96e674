import { describe, expect, it, test } from "vitest";
import { type NodeState, parseNodeState } from "./node-state.ts";

const PLAIN: NodeState = {
  isInactive: false,
  isExporter: false,
  isUnknown: false,
  flags: [],
  otherWords: [],
  hasSeveralRoles: false,
};

describe("node.state is split at |, trimmed, and read in any case", () => {
  test.each<[string, Partial<NodeState>]>([
    ["leader", { role: "leader" }],
    ["candidate", { role: "candidate" }],
    ["follower", { role: "follower" }],
    ["", { role: "follower" }],
    ["   ", { role: "follower" }],
    ["|", { role: "follower" }],
    ["current", { role: "follower", isExporter: true }],
    ["current|leader", { role: "leader", isExporter: true }],
    ["leader|current", { role: "leader", isExporter: true }],
    [" LEADER | Current ", { role: "leader", isExporter: true }],
    ["leader||", { role: "leader" }],
    ["\tleader\n", { role: "leader" }],
    ["inactive", { isInactive: true }],
    ["current|inactive", { isInactive: true, isExporter: true }],
    ["inactive|leader", { role: "leader", isInactive: true }],
    ["unknown", { isUnknown: true }],
    ["UNKNOWN|current", { isUnknown: true, isExporter: true }],
    ["unknown|leader", { isUnknown: true, role: "leader" }],
    ["leader|leader", { role: "leader" }],
    ["leader|follower", { role: "leader", hasSeveralRoles: true }],
    ["follower|candidate", { role: "candidate", hasSeveralRoles: true }],
    ["follower|leader|candidate", { role: "leader", hasSeveralRoles: true }],
    ["pre-candidate", { role: "pre-candidate" }],
    ["Candidate|Pre-Candidate", { role: "pre-candidate" }],
    // From recordings made before it was a role.
    ["candidate|pre-vote", { role: "pre-candidate" }],
    ["pre-candidate|leader", { role: "leader", hasSeveralRoles: true }],
    ["Learner", { flags: ["learner"] }],
    ["follower| Non-Voter ", { role: "follower", otherWords: ["Non-Voter"] }],
    ["__proto__|constructor", { otherWords: ["__proto__", "constructor"] }],
    ["leaderish", { otherWords: ["leaderish"] }],
  ])("%j", (text, expected) => {
    expect(parseNodeState(text)).toEqual({ ...PLAIN, ...expected });
  });

  it("reads the same again from its cache, and after the cache was flooded", () => {
    const before = parseNodeState("current|leader|word");
    for (let i = 0; i < 2_000; i++) parseNodeState(`word-${i}`);
    expect(parseNodeState("current|leader|word")).toEqual(before);
  });

  it("keeps a bounded number of words from a megabyte of them", () => {
    const { otherWords } = parseNodeState("a|b|c|".repeat(200_000));
    expect(otherWords).toHaveLength(8);
  });
});
