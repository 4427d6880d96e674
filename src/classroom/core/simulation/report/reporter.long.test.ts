import { describe, expect, it } from "vitest";
import { type EventMessage, type Message, decode, encode } from "#viewer/core/protocol/index.ts";
import {
  type Action,
  type ReporterOptions,
  type World,
  worldAfter,
  advance,
  ClusterReporter,
  createWorld,
  milliseconds,
  seconds,
  setupOf,
} from "../index.ts";

interface Reported {
  readonly world: World;
  readonly messages: readonly Message[];
}

/** The messages from the beginning on, with one of these actions each second. */
function reported(options: ReporterOptions, ...actions: readonly Action[]): Reported {
  const reporter = new ClusterReporter(options);
  let world = createWorld(setupOf({ seed: 8 }));
  const first = reporter.state(world);
  for (const action of [undefined, ...actions]) {
    if (action !== undefined) ({ world } = worldAfter(world, action, reporter.onFact));
    ({ world } = advance(world, world.now + seconds(1), { onFact: reporter.onFact }));
  }
  return { world, messages: [first, ...reporter.takeMessages(world)] };
}

function eventsOf(messages: readonly Message[]): readonly EventMessage[] {
  return messages.filter((message) => message.type === "event");
}

describe("the messages of a simulated exporter", () => {
  it("begin with the whole cluster, and mark the first node as the exporter", () => {
    const [state] = reported({ version: "1.2.3" }).messages;
    expect(state).toMatchObject({
      type: "state",
      seq: 1,
      origin: { madeBy: "simulation", kind: "simulation", name: "Raftglass", version: "1.2.3" },
    });

    const nodes = state?.type === "state" ? state.nodes : [];
    expect(nodes.map((node) => node.state)).toEqual([
      "current|follower",
      ...Array.from({ length: 4 }, () => "follower"),
    ]);

    expect(nodes[1]).toMatchObject({ uuid: "node-2", commonName: "node-2", raft: { term: 0 } });
  });

  it("report candidates, leaders, and nodes that stop and return", () => {
    const messages = reported(
      {},
      { type: "time-out-now", node: 3 },
      { type: "crash", node: 3 },
      { type: "restart", node: 3 },
      { type: "pause", node: 2 },
    ).messages;

    const states = (uuid: string): readonly (string | undefined)[] =>
      messages.flatMap((message) =>
        message.type === "nodechange" && message.node.uuid === uuid ? [message.node.state] : [],
      );

    const third = states("node-3");
    expect(third.indexOf("leader")).toBeGreaterThan(third.indexOf("candidate"));
    expect(third.indexOf("inactive")).toBeGreaterThan(third.indexOf("leader"));
    expect(third.lastIndexOf("follower")).toBeGreaterThan(third.indexOf("inactive"));
    expect(states("node-2").at(-1)).toBe("follower|inactive|paused");
  });

  it("take back an entry that a crash has kept from the disk", () => {
    const reporter = new ClusterReporter({ repeatsLogs: true });
    let { world } = reported({}, { type: "time-out-now", node: 3 });

    const factsAfter = (action: Action) => {
      ({ world } = worldAfter(world, action, reporter.onFact));
      return reporter
        .takeMessages(world)
        .flatMap((message) => (message.type === "nodechange" ? message.node : []))
        .findLast(({ uuid }) => uuid === "node-3")?.raft;
    };

    const index = factsAfter({ type: "write", node: 3, key: "x", value: "A" })?.lastLogIndex ?? 0;
    const crashed = factsAfter({ type: "crash", node: 3 });
    expect(crashed?.lastLogIndex).toBe(index - 1);
    expect(crashed?.lastEntries?.at(-1)?.index).toBe(index - 1);
  });

  it("mark a learner as such, even while it is stopped", () => {
    const messages = reported({}, { type: "add-learner" }, { type: "crash", node: 6 }).messages;
    const states = messages.flatMap((message) =>
      message.type === "nodechange" && message.node.uuid === "node-6" ? [message.node.state] : [],
    );
    expect(states.at(-1)).toBe("inactive|learner");
  });

  /** The last reported state of each node, without `current`. */
  function lastStates(...actions: readonly Action[]): Readonly<Record<string, string>> {
    const last: Record<string, string> = {};
    for (const message of reported({}, ...actions).messages) {
      const nodes =
        message.type === "state" ? message.nodes : message.type === "event" ? [] : [message.node];
      for (const { uuid, state = "" } of nodes) last[uuid] = state.replace("current|", "");
      if (message.type === "nodechange" && message.action === "delete") {
        delete last[message.node.uuid];
      }
    }

    return last;
  }

  const isolatedAfter = (...actions: readonly Action[]): readonly string[] =>
    Object.entries(lastStates(...actions)).flatMap(([uuid, state]) =>
      state.includes("isolated") ? [uuid] : [],
    );

  it("mark the nodes that are cut off from a majority, at once and until that is over", () => {
    const cut: Action = {
      type: "partition",
      groups: [
        [1, 2],
        [3, 4, 5],
      ],
    };

    expect(isolatedAfter(cut)).toEqual(["node-1", "node-2"]);
    expect(isolatedAfter(cut, { type: "heal" })).toEqual([]);

    // Node 5 could still lead both ends of a link that is cut on its side.
    expect(isolatedAfter(cut, { type: "cut", from: 3, to: 4 })).toEqual(["node-1", "node-2"]);
    expect(isolatedAfter({ type: "isolate", node: 4 })).toEqual(["node-4"]);

    // Nobody has a majority of the five.
    expect(isolatedAfter({ type: "partition", groups: [[1, 2], [3, 4], [5]] })).toHaveLength(5);
    // One way is not enough, and two paths less leave a majority of three.
    expect(isolatedAfter({ type: "cut", from: 1, to: 2 })).toEqual([]);

    // Crashed nodes are not cut off, and neither are those that are left.
    expect(isolatedAfter({ type: "crash", node: 1 }, { type: "crash", node: 2 })).toEqual([]);
  });

  it("keep a new member's vote when all who know of it have crashed", () => {
    const crashes = [1, 2, 3, 4, 6].map((node): Action => ({ type: "crash", node }));
    const joining: readonly Action[] = [
      { type: "isolate", node: 5 },
      { type: "time-out-now", node: 1 },
      { type: "add-voter" },
    ];
    expect(lastStates(...joining)["node-6"]).toBe("follower");
    expect(lastStates(...joining, ...crashes)["node-6"]).toBe("inactive");
  });

  it("count a removed node no more, and a new one not before it has a vote", () => {
    const removed = lastStates({ type: "isolate", node: 5 }, { type: "remove-node", node: 5 });
    expect(Object.keys(removed)).toEqual(["node-1", "node-2", "node-3", "node-4"]);
    const joined = lastStates({ type: "add-voter" });
    expect(joined["node-6"]).toBe("follower");
    expect(lastStates({ type: "add-learner" })["node-6"]).toBe("follower|learner");
  });

  it.each(["paper", "etcd"] as const)(
    "name a removed leader no more, by the rules of %s",
    (rules) => {
      const reporter = new ClusterReporter();
      const late = new ClusterReporter();
      let { world } = advance(createWorld(setupOf({ seed: 8, rules })), seconds(5));
      const { id = 0 } = world.hosts.find(({ raft }) => raft.role === "leader") ?? {};
      reporter.state(world);
      ({ world } = worldAfter(world, { type: "remove-node", node: id }, reporter.onFact));

      while (world.hosts[id - 1]?.status !== "removed") {
        ({ world } = advance(world, world.now + milliseconds(1), { onFact: reporter.onFact }));
      }

      // As after a seek, while messages to it are on their way.
      late.state(world);
      for (const one of [reporter, late]) advance(world, seconds(20), { onFact: one.onFact });
      const messages = reporter.takeMessages(world);
      const left = messages.findIndex(
        (one) => one.type === "nodechange" && one.action === "delete",
      );
      expect(left).toBeGreaterThan(0);
      const after = [...messages.slice(left + 1), ...late.takeMessages(world)];

      const named = after.flatMap((one) =>
        one.type === "event"
          ? [one.source, one.target]
          : one.type === "state"
            ? []
            : [one.node.uuid],
      );

      expect(new Set(named).size).toBe(4);
      expect(named).not.toContain(`node-${id}`);
    },
  );

  it("call a node that asks for pre-votes a pre-candidate, and a candidate for old pages", () => {
    const states = lastStates(
      { type: "pre-vote", on: true },
      { type: "isolate", node: 5 },
      { type: "time-out-now", node: 5 },
    );
    expect(states["node-5"]).toBe("candidate|pre-candidate|isolated");
  });

  it("mark the first node as the exporter only while it runs", () => {
    const actions: readonly Action[] = [
      { type: "crash", node: 1 },
      { type: "restart", node: 1 },
      { type: "pause", node: 1 },
      { type: "resume", node: 1 },
    ];

    const states = reported({}, ...actions).messages.flatMap((message) =>
      message.type === "nodechange" && message.node.uuid === "node-1" ? [message.node.state] : [],
    );
    for (const state of states) {
      expect(state?.includes("current"), state).toBe(state?.includes("inactive") === false);
    }

    expect(states).toContain("inactive");
    expect(states).toContain("follower|inactive|paused");
    expect(states.at(-1)).toMatch(/^current\|/);
  });

  it("report each message once, with its latency and fields", () => {
    const { world, messages } = reported({});
    const events = eventsOf(messages);
    const ids = events.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    expect(ids).toHaveLength(world.network.nextId - 1);
    const vote = events.find(({ details }) => details === "request-vote");
    expect(vote).toMatchObject({ payload: { term: 1, lastLogIndex: 0, lastLogTerm: 0 } });
    expect(vote?.latencyMs).toBeGreaterThanOrEqual(5);
    expect(vote?.latencyMs).toBeLessThanOrEqual(20);
    expect(messages.map(({ seq }) => seq)).toEqual(messages.map((_message, index) => index + 1));
  });

  it("report immediate losses at once, and later ones with a second event", () => {
    const events = eventsOf(
      reported({}, { type: "crash", node: 1 }, { type: "isolate", node: 2 }).messages,
    );
    const dropped = events.filter(({ outcome }) => outcome === "dropped");
    const refused = events.filter(({ outcome }) => outcome === "refused");
    expect(dropped.length).toBeGreaterThan(0);
    expect(refused.length).toBeGreaterThan(0);
    const times = (id: string | undefined): number =>
      events.filter((event) => event.id === id).length;
    expect(dropped.map(({ id }) => times(id))).toContain(1);
    for (const { id } of refused) expect(times(id)).toBe(2);
  });

  it("report nodes that join or leave, and a client's write as a loop at its node", () => {
    const messages = reported(
      {},
      { type: "add-voter" },
      { type: "write", node: 6, key: "x", value: "1" },
      { type: "remove-node", node: 6 },
    ).messages;

    const changes = messages.flatMap((message) =>
      message.type === "nodechange" && message.node.uuid === "node-6" ? [message.action] : [],
    );
    expect(changes[0]).toBe("add");
    expect(changes).toContain("delete");
    expect(eventsOf(messages)).toContainEqual(
      expect.objectContaining({ source: "node-6", target: "node-6", details: "write" }),
    );
  });

  it("limit how often logs are reported, but always report the last change", () => {
    const reporter = new ClusterReporter({ logEvery: milliseconds(250) });
    const setup = setupOf({ seed: 8, clients: { count: 3, pause: 10_000, reads: 0 } });
    let world = createWorld(setup);
    reporter.state(world);
    ({ world } = advance(world, seconds(2), { onFact: reporter.onFact }));
    const before = reporter.takeMessages(world).filter((message) => message.type === "nodechange");
    expect(before.length).toBeLessThan(5 * 20);
    ({ world } = advance(world, seconds(3), { onFact: reporter.onFact }));
    const last = reporter.takeMessages(world).findLast((message) => message.type === "nodechange");
    expect(last?.node.raft?.commitIndex).toBeGreaterThan(10);
  });

  it("use only version 0.1 of the Export API when asked to", () => {
    const messages = reported({ plain: true }, { type: "loss", permille: 300 }).messages;
    const [state, ...rest] = messages;
    expect(Object.keys(state ?? {}).toSorted()).toEqual(["nodes", "type"]);

    for (const message of rest) {
      expect(Object.keys(message).toSorted()).toEqual(
        message.type === "event"
          ? ["details", "source", "target", "type"]
          : ["action", "node", "type"],
      );
      if (message.type === "nodechange") expect(message.node).not.toHaveProperty("raft");
    }
  });

  it("can be encoded and decoded in both dialects", () => {
    for (const dialect of ["spec", "go"] as const) {
      for (const message of reported({ startedAt: 1_700_000_000_000 }).messages) {
        expect(decode(encode(message, dialect))).toMatchObject([{ ok: true, value: message }]);
      }
    }
  });
});
