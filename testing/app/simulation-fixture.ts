/** For tests: the true state of a simulated cluster, written by hand. */
import { START, instant } from "../../src/core/base/index.ts";
import { setupOf } from "../../src/core/teach/simulation/index.ts";
import type {
  SimulatedEntry,
  SimulatedNode,
  SimulationState,
} from "../../src/app/teach/simulation-view.ts";

export function entry(
  index: number,
  term: number,
  more: Partial<SimulatedEntry> = {},
): SimulatedEntry {
  return { index, term, text: `x=${index}`, committed: false, conflicting: false, ...more };
}

/** A follower of term 1 that has nothing. */
export function trueNode(id: number, more: Partial<SimulatedNode> = {}): SimulatedNode {
  return {
    id,
    uuid: `uuid-${id}`,
    name: `node-${id}`,
    status: "running",
    role: "follower",
    term: 1,
    votedFor: undefined,
    timer: { startedAt: START, expiresAt: instant(200) },
    ballot: undefined,
    commitIndex: 0,
    applied: 0,
    snapshotIndex: 0,
    log: [],
    followers: [],
    isVoter: true,
    isLearner: false,
    keys: [],
    clockSpeed: 1_000,
    wiped: false,
    ...more,
  };
}

export function truthOf(
  nodes: readonly SimulatedNode[],
  more: Partial<SimulationState> = {},
): SimulationState {
  const setup = setupOf({ voters: Math.max(1, nodes.length) });
  const { latency, jitter } = setup.pace;
  return {
    at: START,
    setup,
    nodes,
    inFlight: [],
    groups: [],
    isolated: [],
    network: { latency, jitter, loss: setup.loss },
    brokenRules: [],
    autopilot: false,
    ...more,
  };
}
