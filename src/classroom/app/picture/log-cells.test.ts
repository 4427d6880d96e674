import { expect, test } from "vitest";
import { START, requireValue } from "#viewer/core/base/index.ts";
import { replay, setupOf } from "#classroom/core/simulation/index.ts";
import type { SimulatedNode, SimulationState } from "../simulation-view.ts";
import { simulationState } from "../simulation/index.ts";
import { findStep } from "../lessons/lesson-plans.ts";
import { askedFrames, columnCount, focusedOn, logRows, marksBefore } from "./log-cells.ts";
import { serverRoleText, voterCount, withNewLearners } from "./server-status.ts";

const { plan, planned } = requireValue(findStep({ id: "old-terms", step: "c" }), "a step");

/** A follower whose log has these terms. */
function server(id: number, terms: readonly number[], commitIndex = 0): SimulatedNode {
  return {
    id,
    uuid: `node-${id}`,
    name: `S${id}`,
    status: "running",
    role: "follower",
    term: 4,
    votedFor: undefined,
    timer: undefined,
    ballot: undefined,
    commitIndex,
    applied: 0,
    snapshotIndex: 0,
    log: terms.map((term, index) => ({
      index: index + 1,
      term,
      text: "no-op",
      committed: false,
      conflicting: false,
    })),
    followers: [],
    isVoter: true,
    isLearner: false,
    keys: [],
    clockSpeed: 1_000,
    wiped: false,
  };
}

function stateOf(...nodes: readonly SimulatedNode[]): SimulationState {
  return {
    at: START,
    setup: setupOf(),
    nodes,
    inFlight: [],
    unsent: [],
    groups: [],
    isolated: [],
    network: { latency: 0, jitter: 0, loss: 0 },
    brokenRules: [],
    autopilot: false,
    requests: [],
  };
}

/** Figure 8 (c): the leader has restarted, and knows of nothing that is committed. */
const STATE = stateOf(
  server(1, [1, 2, 4]),
  server(2, [1, 2], 1),
  server(3, [1, 2]),
  server(5, [1, 3]),
);

test("an entry stays committed after all servers that knew of it have restarted", () => {
  const { world } = requireValue(findStep({ id: "log-repair", step: "term-7" }), "a step").planned;
  const cells = logRows(simulationState(world), undefined, []).flatMap((row) => row.cells);
  const statesAt = (at: number) =>
    cells.filter(({ index, term }) => index === at && term === 6).map((cell) => cell.state);
  expect(statesAt(9)).toEqual(["committed", "committed", "committed", "committed"]);
  expect(statesAt(10)).toEqual(["open", "open", "open"]);
});

test("copies that are asked about have one frame", () => {
  const rows = logRows(STATE, planned.before, [{ index: 2, term: 2 }]);
  expect(askedFrames(rows)).toEqual([{ top: 0, bottom: 2, left: 2, right: 2 }]);
});

test("a replaced entry tells its term at the beginning of the step", () => {
  const state = stateOf(server(1, [1, 3]));
  const [row] = logRows(state, planned.before, []);
  expect(row?.cells.map(({ replaced }) => replaced)).toEqual([undefined, 2]);
});

test("a lesson has as many columns as its longest log", () => {
  expect(columnCount(plan.steps)).toBe(3);
});

test("a candidate counts the voters of its own list, and no total in a joint change", () => {
  const countOf = (voters: number[], outgoing: number[]) =>
    voterCount({ ...server(2, [1]), members: { voters, outgoing } });
  expect(countOf([1, 2, 3], [])).toBe(3);
  expect(countOf([1, 2, 3, 4, 5], [1, 2, 3])).toBeUndefined();
});

test("a server that joins without a vote is a learner, even before its first entry", () => {
  const leader: SimulatedNode = {
    ...server(1, [1]),
    role: "leader",
    members: { voters: [1, 2], outgoing: [] },
    followers: [2, 3].map((id) => ({
      uuid: `node-${id}`,
      matchIndex: 0,
      nextIndex: 1,
      state: "probe",
    })),
  };

  const { nodes } = withNewLearners(stateOf(leader, server(2, []), server(3, [])));
  expect(nodes.map(serverRoleText)).toEqual(["leader", "follower", "learner"]);
});

test("a question about an entry shows only the messages that carry it", () => {
  const { run, pausesAt, step } = requireValue(
    findStep({ id: "replication", step: "commit" }),
    "a step",
  ).planned;

  const state = simulationState(replay({ ...run, until: pausesAt }).world);
  const { inFlight } = focusedOn(step.prediction?.about ?? [], state);
  expect(state.inFlight.length).toBeGreaterThan(4);
  expect(inFlight.map(({ kind }) => kind)).toEqual(
    Array.from({ length: 4 }, () => "append-entries"),
  );
});

test("a mark before the cells in view is given as a number", () => {
  const follower = server(2, []);
  const leader = { ...server(1, []), followers: [{ uuid: "node-2", matchIndex: 0, nextIndex: 3 }] };
  expect(marksBefore(3, follower, leader)).toEqual(["●0"]);
  expect(marksBefore(4, follower, leader)).toEqual(["●0", "▲3"]);
  expect(marksBefore(4, leader, leader)).toEqual([]);
});
