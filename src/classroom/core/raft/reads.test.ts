import { describe, expect, it } from "vitest";
import { TestNetwork } from "#tests/support/core/network-fixture.ts";

const READ = { type: "read", context: "r" } as const;

describe("a read (ReadIndex; dissertation, section 6.4)", () => {
  it("is answered with the commit index, after a round of heartbeats", () => {
    const network = new TestNetwork([1, 2, 3]);
    network.campaign(1);
    network.propose(1, "a");
    network.give(1, READ);
    expect(network.reads.get(1)).toEqual([]);
    network.settle();
    expect(network.reads.get(1)).toEqual(["r@2"]);
  });

  it("returns to the follower that was asked", () => {
    const network = new TestNetwork([1, 2, 3]);
    network.campaign(1);
    network.act(2, READ);
    expect(network.reads.get(2)).toEqual(["r@1"]);
  });

  it("gets no answer from a leader without a quorum", () => {
    const network = new TestNetwork([1, 2, 3]);
    network.campaign(1);
    network.isolate(1);
    network.act(1, READ);
    network.tick(1, 5);
    expect(network.reads.get(1)).toEqual([]);
  });

  it("waits for the first commit of the leader's own term", () => {
    const network = new TestNetwork([1, 2, 3]);
    network.passes = ({ type }) => type !== "append-entries";
    network.campaign(1);
    network.act(1, READ);
    expect(network.node(1).earlyReads).toHaveLength(1);
    expect(network.reads.get(1)).toEqual([]);
    network.heal();
    network.tick(1);
    expect(network.reads.get(1)).toEqual(["r@1"]);
  });

  it("confirms all earlier reads", () => {
    const network = new TestNetwork([1, 2, 3]);
    network.campaign(1);
    network.passes = ({ type }) => type !== "heartbeat";
    network.act(1, { type: "read", context: "one" });
    network.act(1, { type: "read", context: "two" });
    network.heal();
    network.tick(1);
    expect(network.reads.get(1)).toEqual(["one@1", "two@1"]);
  });

  it("by lease is answered at once", () => {
    const network = new TestNetwork([1, 2, 3], { readOnly: "lease", checkQuorum: true });
    network.campaign(1);
    network.give(1, READ);
    expect(network.reads.get(1)).toEqual(["r@1"]);
  });

  it("needs a context", () => {
    const network = new TestNetwork([1]);
    expect(network.give(1, { type: "read", context: "" }).refusal).toMatch(/needs a name/);
  });
});

function withLease(): TestNetwork {
  const network = new TestNetwork([1, 2, 3], { readOnly: "timed-lease", checkQuorum: true });
  network.campaign(1);
  return network;
}

describe("a timed lease (dissertation, section 6.4.1)", () => {
  it.each([0, 3, 12, 25])("ends within an election timeout of a cut after %i ticks", (ticks) => {
    const network = withLease();
    for (let tick = 0; tick < ticks; tick++) network.tick(1);
    network.isolate(1);
    network.tick(1, 8);
    expect(network.give(1, READ).reads).toHaveLength(1);
    network.tick(1);
    expect(network.node(1).role).toBe("leader");
    expect(network.give(1, READ).reads).toEqual([]);
  });

  it("counts from when a heartbeat was sent, and then falls back to asking", () => {
    const network = withLease();
    network.isolate(1);
    network.tick(1, 11);
    const message = { type: "heartbeat-reply", from: 2, to: 1, term: 1, sentAt: 1 } as const;
    network.give(1, { type: "message", message });
    network.heal();
    expect(network.give(1, READ).reads).toEqual([]);
    network.settle();
    expect(network.reads.get(1)).toEqual(["r@1"]);
  });

  it("is given up before the leadership is transferred", () => {
    const network = withLease();
    network.give(1, { type: "transfer-leadership", transferee: 2 });
    expect(network.give(1, READ).reads).toEqual([]);
  });
});
