import { expect, it } from "vitest";
import { START, instant } from "#viewer/core/base/index.ts";
import { type LinkHandlers, Merger } from "./index.ts";
import { type Message, type NodeReport, decode, encode } from "#viewer/core/protocol/index.ts";
import { type Cluster, EMPTY_CLUSTER, reduce, snapshotOf } from "#viewer/core/cluster/index.ts";

function node(uuid: string, state?: string): NodeReport {
  return { uuid, commonName: uuid, addr: `${uuid}:7000`, ...(state !== undefined && { state }) };
}

const update = (each: NodeReport): Message => ({
  type: "nodechange",
  action: "update",
  node: each,
});

function after(first: Cluster, messages: readonly Message[]): Cluster {
  return messages.reduce((cluster, message) => reduce(cluster, message, START), first);
}

it.each([
  ["leaves out blanks", [node("b"), node("c", "current")], [node("a")], "follower"],
  ["sends a keep-alive", [node("b")], [{ uuid: "a" }], "leader"],
  ["changes one field", [node("b")], [{ uuid: "a", addr: "a:7001" }], "leader"],
  ["lists a blank", [node("b"), node("c", "")], [node("a")], "leader"],
  ["spells out a follower later", [node("b")], [node("b", "follower"), node("a")], "leader"],
  ["has a follower with other words", [node("b"), node("c", "follower|x")], [node("a")], "leader"],
  ["has a dead follower", [node("b"), node("c", "inactive")], [node("a")], "follower"],
  ["lists every state", [node("b", "inactive")], [node("a")], "leader"],
])("reads a leader's update without a state, if the source %s", (_, others, updates, role) => {
  const first = after(EMPTY_CLUSTER, [{ type: "state", nodes: [node("a", "leader"), ...others] }]);
  const joinedLate = after(EMPTY_CLUSTER, [snapshotOf(first)]);
  for (const cluster of [first, joinedLate]) {
    expect(after(cluster, updates.map(update)).nodes.get("a")?.role).toBe(role);
  }
});

it("takes a peer without a state for a follower, but leaves `unknown` unknown", () => {
  const nodes = [node("a", "leader"), node("b"), node("c", "unknown")];
  const cluster = after(EMPTY_CLUSTER, [{ type: "state", nodes }]);
  const roles = [...cluster.nodes.values()].map(({ role }) => role);
  expect(roles).toEqual(["leader", "follower", "unknown"]);
});

it("remembers that a source has spelled out a follower, whatever a later list lacks", () => {
  const cluster = after(EMPTY_CLUSTER, [
    { type: "state", nodes: [node("a", "leader"), node("b", "follower")] },
    { type: "state", nodes: [node("a"), node("b", "inactive")] },
  ]);
  expect(cluster.nodes.get("a")?.role).toBe("leader");
});

it("takes its peers' roles back once a source that knows only its own calls itself a follower", () => {
  const cluster = after(EMPTY_CLUSTER, [
    { type: "state", nodes: [node("a", "current|leader"), node("b"), node("c")] },
    update(node("a", "current|follower")),
  ]);
  const roles = [...cluster.nodes.values()].map(({ role }) => role);
  expect(roles).toEqual(["follower", "unknown", "unknown"]);
});

it.each([[[node("a")]], [[node("b", "inactive"), node("a")]]])(
  "passes the habit on to a late viewer while nobody leads (%#)",
  (updates) => {
    const nodes = [node("a", "leader"), node("b"), node("c")];
    const first = after(EMPTY_CLUSTER, [{ type: "state", nodes }, ...updates.map(update)]);
    const later = [node("c", "candidate"), node("c")].map(update);
    const cluster = after(EMPTY_CLUSTER, [snapshotOf(first), ...later]);
    expect(["a", "c"].map((uuid) => cluster.nodes.get(uuid)?.role)).toEqual([
      "follower",
      "follower",
    ]);
  },
);

it("tells a late viewer both the habit and the last role of a follower that is down", () => {
  const nodes = [node("a", "leader"), node("b"), node("c")];
  const first = after(EMPTY_CLUSTER, [{ type: "state", nodes }, update(node("b", "inactive"))]);
  const cluster = after(EMPTY_CLUSTER, [snapshotOf(first), update(node("a"))]);
  const roles = [...cluster.nodes.values()].map(({ role }) => role);
  expect(roles).toEqual(["follower", "follower", "follower"]);
});

/** Merges the exporters of a and b. `roles` lets a second pass, and gives the merged roles. */
function mergeTwo() {
  let now = START;
  const timers = new Set<() => void>();
  const links = new Map<string, LinkHandlers>();
  const merged: Message[] = [];

  const merger = new Merger("ws://a/", {
    now: () => now,
    timer(_, fire) {
      timers.add(fire);
      return () => timers.delete(fire);
    },
    onFrame: ({ wire }) => merged.push(...decode(wire).flatMap((it) => (it.ok ? it.value : []))),
    connect(url, link) {
      links.set(url, link);
      return () => {};
    },
  });

  const send = (own: string, message: Message) =>
    links.get(`ws://${own}/`)?.onFrame({ at: now, wire: encode(message) });
  merger.setExporters(["ws://a/", "ws://b/"], ["ws://a/", "ws://b/"]);
  for (const link of links.values()) link.onOpen();

  const roles = () => {
    now = instant(now + 1_000);
    const due = [...timers];
    timers.clear();
    for (const fire of due) fire();
    return [...after(EMPTY_CLUSTER, merged).nodes.values()].map(({ role }) => role);
  };

  return { send, roles };
}

it("merges exporters that know only their own roles", () => {
  const { send, roles } = mergeTwo();
  send("a", { type: "state", nodes: [node("a", "current|leader"), node("b"), node("c")] });
  send("b", { type: "state", nodes: [node("a"), node("b", "current"), node("c")] });
  expect(roles()).toEqual(["leader", "follower", "unknown"]);

  send("a", { type: "event", source: "a", target: "c", details: "heartbeat" });
  send("a", { type: "event", source: "c", target: "a", details: "heartbeat-reply" });
  expect(roles()).toEqual(["leader", "follower", "follower"]);

  send("a", update(node("a", "current")));
  expect(roles()).toEqual(["follower", "follower", "unknown"]);
});

it("merges exporters that leave out blanks", () => {
  const { send, roles } = mergeTwo();
  send("a", { type: "state", nodes: [node("a", "current|leader"), node("b"), node("c")] });
  send("b", { type: "state", nodes: [node("a", "leader"), node("b", "current"), node("c")] });
  send("a", update(node("a", "current")));
  send("b", update(node("a")));
  send("b", update(node("b", "current|leader")));
  send("a", update(node("b", "leader")));
  expect(roles()).toEqual(["follower", "leader", "follower"]);
});
