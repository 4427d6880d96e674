/** How the messages of docs/reference/export-api.md change the cluster. */
import { describe, expect, it, test } from "vitest";
import { instant } from "../base/index.ts";
import type { Message, NodeReport } from "../protocol/index.ts";
import { CLUSTER_LIMIT, type ClusterChange, type Cluster, EMPTY_CLUSTER } from "./cluster.ts";
import type { ClusterNode } from "./cluster-node.ts";
import { openDraft } from "./draft.ts";
import { markStale } from "./stale.ts";
import { apply, reduce } from "./reduce.ts";

const T0 = instant(0);

const state = (...nodes: NodeReport[]): Message => ({ type: "state", nodes });
const update = (node: NodeReport): Message => ({ type: "nodechange", action: "update", node });
const removal = (uuid: string): Message => ({
  type: "nodechange",
  action: "delete",
  node: { uuid },
});
const event = (source: string, target: string): Message =>
  ({ type: "event", source, target, details: "heartbeat" }) as const;

/** Folds the messages, the n-th at instant n. */
function after(messages: readonly Message[], start: Cluster = EMPTY_CLUSTER): Cluster {
  return messages.reduce((cluster, message, at) => reduce(cluster, message, instant(at)), start);
}

function statesOf(cluster: Cluster): Record<string, string> {
  const words = (node: ClusterNode): string =>
    [
      node.role,
      node.isInactive && "inactive",
      node.isExporter && "current",
      !node.isDescribed && "ghost",
    ]
      .filter((word) => word !== false)
      .join(" ");

  return Object.fromEntries([...cluster.nodes].map(([uuid, node]) => [uuid, words(node)]));
}

it("dates the lack of a majority from its beginning, until the majority is back", () => {
  const messages = [
    state(...["a", "b", "c"].map((uuid) => ({ uuid, state: "follower" }))),
    update({ uuid: "b", state: "inactive" }),
    update({ uuid: "c", state: "inactive" }),
    update({ uuid: "a", state: "candidate" }),
    update({ uuid: "b", state: "follower" }),
  ];
  const since = messages.map((_, at) => after(messages.slice(0, at + 1)).noMajoritySince);
  expect(since).toEqual([undefined, undefined, 2, 2, undefined]);
});

describe("state replaces the membership", () => {
  it("drops the nodes that are absent from it, ghosts too", () => {
    const cluster = after([
      state({ uuid: "a" }, { uuid: "b" }),
      event("a", "g"),
      state({ uuid: "b" }),
    ]);
    expect([...cluster.nodes.keys()]).toEqual(["b"]);
  });

  it("keeps the order of first sight, which is the place on screen", () => {
    const cluster = after([
      state({ uuid: "a" }, { uuid: "b" }),
      state({ uuid: "c" }, { uuid: "b" }, { uuid: "a" }),
    ]);
    const orders = [...cluster.nodes.values()].map(({ uuid, order }) => [uuid, order]);
    expect(Object.fromEntries(orders)).toEqual({ a: 0, b: 1, c: 2 });
  });

  it("takes the last of two that have one uuid", () => {
    const twice = state(
      { uuid: "a", state: "leader", addr: "x" },
      { uuid: "a", state: "follower" },
    );
    expect(after([twice]).nodes.get("a")).toMatchObject({ role: "follower", addr: "x", order: 0 });
  });

  it("says nothing when it holds nobody", () => {
    const cluster = after([state({ uuid: "a", state: "leader" }), state()]);
    expect(statesOf(cluster)).toEqual({ a: "leader" });
    expect(after([state()]).isDescribed).toBe(false);
  });

  it(
    "replaces one full membership by another that shares no node with it",
    { tags: "long" },
    () => {
      const full = (prefix: string): Message =>
        state(
          ...Array.from({ length: CLUSTER_LIMIT }, (_, index) => ({ uuid: `${prefix}${index}` })),
        );
      const cluster = after([full("old-"), full("new-")]);
      expect(cluster.nodes.size).toBe(CLUSTER_LIMIT);
      expect(cluster.nodes.has("new-0")).toBe(true);
      expect(cluster.nodes.has("old-0")).toBe(false);
    },
  );
});

describe("a state in mid-stream that says unknown for everyone", () => {
  const roles = state(
    { uuid: "a", state: "current|leader" },
    { uuid: "b" },
    { uuid: "c", state: "inactive" },
  );

  const unknown = state(...["a", "b", "d"].map((uuid) => ({ uuid, state: "unknown" })));

  it("is the truth about the membership and says nothing about the roles", () => {
    expect(statesOf(after([roles, update({ uuid: "b", state: "follower" }), unknown]))).toEqual({
      a: "leader current",
      b: "follower",
      d: "unknown",
    });
  });

  it("keeps everything else: inactive, unknown words, several roles", () => {
    const cluster = after([
      state({ uuid: "a", state: "inactive" }, { uuid: "b", state: "leader|candidate|Sleepy" }),
      state({ uuid: "a", state: "unknown" }, { uuid: "b", state: "unknown" }),
    ]);
    expect(cluster.nodes.get("a")).toMatchObject({ isInactive: true });
    expect(cluster.nodes.get("b")).toMatchObject({
      otherWords: ["Sleepy"],
      hasSeveralRoles: true,
    });
  });

  it("after a reconnect shows the roles as unknown, because they are from before", () => {
    expect(statesOf(after([unknown], markStale(after([roles]))))).toEqual({
      a: "unknown",
      b: "unknown",
      d: "unknown",
    });
  });

  it("after a reconnect keeps a role that is reported again", () => {
    const again = after(
      [update({ uuid: "a", state: "follower" }), unknown],
      markStale(after([roles])),
    );
    expect(statesOf(again)).toMatchObject({ a: "follower", b: "unknown" });
  });
});

describe("nodechange", () => {
  test.each(["add", "update"] as const)(
    "%s adds a node that is new and changes one that is not",
    (action) => {
      const say = (node: NodeReport): Message => ({ type: "nodechange", action, node });
      const cluster = after([
        say({ uuid: "a", state: "leader" }),
        say({ uuid: "a", state: "candidate" }),
      ]);
      expect(statesOf(cluster)).toEqual({ a: "candidate" });
    },
  );

  it("leaves a field that is absent as it was", () => {
    const node = {
      uuid: "a",
      commonName: "n",
      addr: "h:1",
      state: "current|leader",
      raft: { term: 3 },
    };

    const cluster = after([update(node), update({ uuid: "a", commonName: "m" })]);
    expect(cluster.nodes.get("a")).toMatchObject({
      commonName: "m",
      addr: "h:1",
      role: "leader",
      isExporter: true,
      raft: { term: 3 },
    });
  });

  it("takes an empty text for an empty text, not for an absent one", () => {
    const node = { uuid: "a", commonName: "n", addr: "h:1", state: "leader" };
    const cluster = after([
      update(node),
      update({ uuid: "a", commonName: "", addr: "", state: "" }),
    ]);
    expect(cluster.nodes.get("a")).toMatchObject({ commonName: "", addr: "", role: "follower" });
  });

  it("delete removes, and deleting an unknown node changes nothing", () => {
    const both = [state({ uuid: "a" }, { uuid: "b" }), removal("a"), removal("a"), removal("zzz")];
    expect([...after(both).nodes.keys()]).toEqual(["b"]);
  });

  it("builds the cluster of an exporter that never sends a state", () => {
    const cluster = after([event("a", "b"), update({ uuid: "a", state: "leader" })]);
    expect(statesOf(cluster)).toEqual({ a: "leader", b: "unknown ghost" });
    expect(cluster.isDescribed).toBe(true);
  });
});

describe("event", () => {
  it("makes ghosts of unknown ends, one of a loop, none of empty ones", () => {
    expect(
      statesOf(after([event("a", "b"), event("c", "c"), event("", "d"), event("", "")])),
    ).toEqual(Object.fromEntries(["a", "b", "c", "d"].map((uuid) => [uuid, "unknown ghost"])));
  });

  it("of known ends changes nothing, and gives the same cluster back", () => {
    const cluster = after([state({ uuid: "a" }, { uuid: "b" })]);
    expect(reduce(cluster, event("a", "b"), T0)).toBe(cluster);
    expect(reduce(cluster, event("", "b"), T0)).toBe(cluster);
  });

  it("lets a ghost keep its place when it is described", () => {
    const cluster = after([event("a", "b"), update({ uuid: "b", commonName: "n" })]);
    expect(cluster.nodes.get("b")).toMatchObject({ order: 1, isDescribed: true, commonName: "n" });
  });
});

describe("roles", () => {
  it.each([
    ["inactive alone keeps the role underneath", ["leader", "inactive"], "leader inactive"],
    ["inactive with a role takes it", ["leader", "inactive|follower"], "follower inactive"],
    ["inactive at first sight has no role", ["inactive"], "unknown inactive"],
    ["a word of its own is no role", ["leader", "Learner"], "unknown"],
    ["blank is follower", ["leader", ""], "follower"],
    ["the most powerful of two roles wins", ["follower|leader"], "leader"],
    ["current is reported anew each time", ["current|leader", "leader"], "leader"],
    ["inactive ends when it is not said", ["inactive|leader", "leader"], "leader"],
  ])("%s", (_what, texts, expected) => {
    const cluster = after(texts.map((text) => update({ uuid: "a", state: text })));
    expect(statesOf(cluster)).toEqual({ a: expected });
  });

  it("reports a contradiction until it ends", () => {
    const torn = after([update({ uuid: "a", state: "leader|follower" })]);
    expect(torn.nodes.get("a")?.hasSeveralRoles).toBe(true);
    const whole = after([update({ uuid: "a", state: "leader" })], torn);
    expect(whole.nodes.get("a")?.hasSeveralRoles).toBe(false);
  });
});

describe("uuids that are traps", () => {
  test.each(["__proto__", "constructor", "toString", "valueOf"])(
    "%s is a node like any other",
    (uuid) => {
      const cluster = after([event(uuid, "x"), update({ uuid, state: "leader" })]);
      expect(cluster.nodes.get(uuid)).toMatchObject({ uuid, role: "leader", isDescribed: true });
      expect(after([removal(uuid)], cluster).nodes.has(uuid)).toBe(false);
    },
  );
});

describe("what is observed", () => {
  it("dates a change of role or activity, and nothing else", () => {
    const changedAt = (messages: readonly Message[]) => after(messages).nodes.get("a")?.changedAt;
    const first = update({ uuid: "a", state: "follower" });
    expect(changedAt([first, first])).toBeUndefined();
    expect(changedAt([first, update({ uuid: "a", commonName: "n" })])).toBeUndefined();
    expect(changedAt([first, first, update({ uuid: "a", state: "leader" }), first])).toBe(3);
    expect(changedAt([event("a", ""), first])).toBeUndefined();
  });

  it("dates the time without a leader from the message that left none", () => {
    const lead = (uuid: string, role: string): Message => update({ uuid, state: role });
    const leaders = state({ uuid: "a", state: "leader" }, { uuid: "b" });
    const since = (...messages: Message[]) => after(messages).leaderlessSince;
    expect(since(leaders)).toBeUndefined();
    expect(since(state({ uuid: "a", state: "" }), state({ uuid: "a", state: "" }))).toBe(0);
    expect(since(leaders, lead("a", "follower"))).toBeUndefined();
    expect(since(leaders, lead("a", "follower"), lead("b", "candidate"))).toBe(2);
    expect(since(leaders, lead("b", "follower"), lead("a", "follower"))).toBe(2);
    expect(since(leaders, lead("b", "follower"), event("a", "b"), removal("a"))).toBe(3);
    expect(markStale(after([leaders])).leaderlessSince).toBeUndefined();
  });

  it("reports each node that changed, before and after", () => {
    const changes: ClusterChange[] = [];
    const draft = openDraft(after([state({ uuid: "a", state: "leader" }, { uuid: "b" })]));
    const next = state({ uuid: "b" }, { uuid: "c", state: "leader" });
    apply(draft, next, instant(5), (change) => changes.push(change));

    expect(changes).toMatchObject([
      { at: 5, before: { uuid: "a" } },
      { at: 5, after: { uuid: "c", role: "leader" } },
    ]);

    apply(draft, next, instant(6), (change) => changes.push(change));
    expect(changes).toHaveLength(2);
  });

  it("leaves the cluster from which a draft was opened untouched", () => {
    const before = after([state({ uuid: "a" })]);
    const draft = openDraft(before);
    apply(draft, state({ uuid: "b" }), T0);
    expect([...before.nodes.keys()]).toEqual(["a"]);
  });
});
