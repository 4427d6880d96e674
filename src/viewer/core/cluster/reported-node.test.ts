import { expect, it } from "vitest";
import { instant } from "../base/index.ts";
import { type ClientRequest, type NodeReport, parseNodeState } from "../protocol/index.ts";
import { type Cluster, type ClusterNode, EMPTY_CLUSTER, markStale, reduce } from "./index.ts";
import type { InterpretedChange, InterpretedMessage } from "./interpreted-message.ts";

/** The term that is known after these reports; `follower 3`: with its term. */
function termAfter(...reports: readonly string[]): number | undefined {
  let cluster = EMPTY_CLUSTER;
  for (const [index, report] of reports.entries()) {
    const [state = "", term] = report.split(" ");
    expect(parseNodeState(state).isUnknown).toBe(false);
    const raft = term === undefined ? {} : { raft: { term: Number(term), commitIndex: 7 } };
    const node = { uuid: "a", state, ...raft };
    cluster = reduce(cluster, { type: "nodechange", action: "update", node }, instant(index));
  }

  const raft = cluster.nodes.get("a")?.raft;
  expect(raft?.commitIndex).toBe(7);
  return raft?.term;
}

it.each([
  [["follower 3", "candidate"], undefined],
  [["follower 3", "leader"], undefined],
  [["follower 3", "candidate 4"], 4],
  [["follower 3", "candidate", "candidate 4", "leader"], 4],
  [["leader 3", "inactive"], 3],
  [["leader 3", "follower"], 3],
])("a node's term, after it was %j, is %s", (reports, term) => {
  expect(termAfter(...reports)).toBe(term);
});

it.each([
  ["inactive|starting", 0],
  ["inactive", 1],
  ["inactive|frozen", 1],
])("a node that runs after it was %s counts as %i possible leaders", (before, mayLead) => {
  let cluster = EMPTY_CLUSTER;
  for (const [index, state] of [before, "running"].entries()) {
    const node = { uuid: "a", state };
    cluster = reduce(cluster, { type: "nodechange", action: "update", node }, instant(index));
  }
  expect(cluster.counts.mayLead).toBe(mayLead);
});

const WRITE: ClientRequest = { id: 1, kind: "write", key: "x" };
const OWN_VIEW = { isOwn: true };

function update(
  fields: Partial<NodeReport>,
  inferred: Partial<InterpretedChange> = {},
): InterpretedMessage {
  return {
    type: "nodechange",
    action: "update",
    node: { uuid: "a", state: "leader", ...fields },
    ...inferred,
  };
}

/** Node a after these steps, which are a second apart. The first is at second 0. */
function nodeAfter(
  ...steps: readonly (InterpretedMessage | "reconnect")[]
): ClusterNode | undefined {
  let cluster: Cluster = EMPTY_CLUSTER;
  for (const [second, step] of steps.entries()) {
    cluster =
      step === "reconnect" ? markStale(cluster) : reduce(cluster, step, instant(second * 1_000));
  }
  return cluster.nodes.get("a");
}

it("dates a request that appears while the node is watched", () => {
  const node = nodeAfter(update({}), update({ requests: [WRITE] }));
  expect(node?.requests).toMatchObject([{ request: WRITE, askedAt: 1_000 }]);
});

it("doesn't date a request in the node's first report on a connection", () => {
  const asked = update({ requests: [WRITE] });
  const undated = [{ request: WRITE, askedAt: undefined }];
  expect(nodeAfter(asked)?.requests).toMatchObject(undated);
  expect(nodeAfter(update({}), "reconnect", asked)?.requests).toMatchObject(undated);
});

it("keeps the requests that an update leaves out", () => {
  expect(nodeAfter(update({ requests: [WRITE] }), update({}))?.requests).toHaveLength(1);
});

it("drops the requests that a complete list, or a new connection, leaves out", () => {
  const asked = update({ requests: [WRITE] });
  const list: InterpretedMessage = { type: "state", nodes: [{ uuid: "a", state: "leader" }] };
  expect(nodeAfter(asked, list)?.requests).toBeUndefined();
  expect(nodeAfter(asked, "reconnect", update({}))?.requests).toBeUndefined();
});

it("keeps a node's own view until it is taken back, or the connection ends", () => {
  const viewed = update({}, { view: OWN_VIEW });
  expect(nodeAfter(viewed, update({}))?.inferred.view).toEqual(OWN_VIEW);
  expect(nodeAfter(viewed, update({}, { view: false }))?.inferred.view).toBeUndefined();
  expect(nodeAfter(viewed, "reconnect", update({}))?.inferred.view).toBeUndefined();
});

it("marks the view as merged if the origin names witnesses", () => {
  const origin = { witnesses: { own: ["a"], heard: ["a"] } };
  const node = nodeAfter({ type: "state", nodes: [{ uuid: "a", state: "leader" }], origin });
  expect(node?.inferred.view).toEqual({ isOwn: false });
});

it("dates hearsay from when the node fell silent", () => {
  const node = nodeAfter(
    update({}),
    update({ state: "follower" }, { hearsay: "silent", quietMs: 300 }),
  );
  expect(node?.inferred.hearsay).toEqual({ kind: "silent", since: 700 });
});

const HEARTBEAT: InterpretedMessage = {
  type: "event",
  source: "a",
  target: "",
  details: "heartbeat",
};
const KEEP_ALIVE: InterpretedMessage = {
  type: "nodechange",
  action: "update",
  node: { uuid: "a" },
};
const DOUBTED = [update({}), update({ state: "unknown" })];
const RESTARTED = [update({ state: "inactive|starting" }), update({ state: "running" })];
const ACTING = [update({ state: "follower", raft: { term: 0 } }), HEARTBEAT];

it.each([
  ["doubted leader", DOUBTED],
  ["restarted", RESTARTED],
  ["acting leader", ACTING],
])("takes a node for %j until a report gives it a role", (takenFor, steps) => {
  expect(nodeAfter(...steps)?.inferred.takenFor).toBe(takenFor);
  expect(nodeAfter(...steps, KEEP_ALIVE)?.inferred.takenFor).toBe(takenFor);
  expect(nodeAfter(...steps, update({ state: "candidate" }))?.inferred.takenFor).toBeUndefined();
});

it("gives all nodes the same fields in the same order", () => {
  const stories = [[HEARTBEAT], DOUBTED, RESTARTED, ACTING, [...DOUBTED, "reconnect" as const]];
  const shapes = stories.map((steps) => {
    const node = nodeAfter(...steps)!;
    return [...Object.keys(node), ...Object.keys(node.inferred)].join();
  });
  expect(new Set(shapes).size).toBe(1);
});

it("makes no new `inferred` for a report that changes no conclusion", () => {
  const before = reduce(EMPTY_CLUSTER, update({}, { view: OWN_VIEW }), instant(0));
  const after = reduce(before, update({ raft: { commitIndex: 8 } }), instant(1));
  expect(after.nodes.get("a")?.raft?.commitIndex).toBe(8);
  expect(after.nodes.get("a")?.inferred).toBe(before.nodes.get("a")?.inferred);
});
