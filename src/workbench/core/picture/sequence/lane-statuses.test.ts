import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { createSequenceFixture, linesOf } from "#tests/support/core/sequence-fixture.ts";

const FIVE = { a: "leader", b: "follower", c: "follower" };

describe("the lines of the nodes", () => {
  it("begin with the first message about a node, and hold each change of role", () => {
    const fixture = createSequenceFixture();
    fixture.connection(100, "open");
    fixture.state(100, FIVE);
    fixture.become(300, "a", "inactive");
    fixture.become(500, "b", "candidate");
    fixture.become(600, "b", "leader");
    fixture.pass(800);

    expect(linesOf(fixture.scene(0, 1_000))).toEqual([
      "a: leader 100-300, inactive! 300-800",
      "b: follower 100-500, candidate! 500-600, leader! 600-800",
      "c: follower 100-800",
    ]);
  });

  it("are true at the left edge of a window that begins long after the last change", () => {
    const fixture = createSequenceFixture();
    fixture.state(10, FIVE);
    fixture.become(20, "a", "inactive");
    fixture.become(30, "c", "leader");
    fixture.pass(9_000);

    expect(linesOf(fixture.scene(8_000, 9_000))).toEqual([
      "a: inactive 0-1000",
      "b: follower 0-1000",
      "c: leader 0-1000",
    ]);
  });

  it("are unknown before memory begins, and true from there on", () => {
    const fixture = createSequenceFixture(1_024);
    fixture.state(0, FIVE);
    fixture.become(5, "b", "candidate");
    for (let n = 0; n < 1_500; n++) fixture.send(500 + n / 10, "a", "b");
    fixture.become(700, "b", "leader");

    // The state and the candidacy are forgotten by now; what b was before it led, its change tells.
    const lines = linesOf(fixture.scene(500, 1_500, { liveTime: instant(1_500) }));
    const begin = Math.round(fixture.history.tracksFrom - 500);
    expect(begin).toBeGreaterThan(0);

    expect(lines).toEqual([
      `a: unknown 0-${begin}, leader ${begin}-1000`,
      `b: unknown 0-${begin}, candidate ${begin}-200, leader! 200-1000`,
      `c: unknown 0-${begin}, follower ${begin}-1000`,
    ]);
  });

  it("are the same however often they are read, and from wherever", () => {
    const fixture = createSequenceFixture();
    fixture.state(0, FIVE);

    for (let n = 1; n < 50; n++) {
      fixture.become(n * 10, "b", n % 2 === 0 ? "follower" : "candidate");
      fixture.scene(0, 1_000);
    }

    const before = linesOf(fixture.scene(0, 1_000));
    const other = createSequenceFixture();
    other.state(0, FIVE);
    for (let n = 1; n < 50; n++) other.become(n * 10, "b", n % 2 === 0 ? "follower" : "candidate");
    expect(linesOf(other.scene(0, 1_000))).toEqual(before);
  });

  it("are blind where the connection was lost, and end where the stream did", () => {
    const fixture = createSequenceFixture();
    fixture.connection(0, "open");
    fixture.state(0, { a: "leader" });
    fixture.connection(200, "lost");
    fixture.connection(450, "open");
    fixture.state(450, { a: "leader" });
    fixture.connection(700, "ended");
    fixture.pass(900);
    expect(linesOf(fixture.scene(0, 1_000))).toEqual([
      "a: leader 0-200, blind 200-450, leader 450-700, blind 700-900",
    ]);
  });

  it("end where a node left, and begin again where it came back", () => {
    const fixture = createSequenceFixture();
    fixture.state(0, { a: "leader", b: "follower" });
    fixture.receive(200, { type: "nodechange", action: "delete", node: { uuid: "b" } });
    fixture.state(600, { a: "leader", b: "follower" });
    fixture.pass(1_000);
    const lines = linesOf(fixture.scene(0, 1_000));
    expect(lines[1]).toBe("b: follower 0-200, follower! 600-1000");
    const statusAt = (at: number) =>
      fixture.scene(0, 1_000, { playheadTime: instant(at) }).lanes[1]?.status;

    expect([100, 200, 599, 600].map(statusAt)).toEqual([
      "follower",
      "absent",
      "absent",
      "follower",
    ]);
  });

  it("are read again after a cut: what was cut off did not happen", () => {
    const fixture = createSequenceFixture();
    fixture.state(0, FIVE);
    fixture.become(300, "a", "inactive");
    fixture.scene(0, 1_000);
    fixture.eventLog.cut(instant(200));
    fixture.state(200, FIVE);
    fixture.become(400, "c", "candidate");
    fixture.pass(500);

    expect(linesOf(fixture.scene(0, 1_000))).toEqual([
      "a: leader 0-500",
      "b: follower 0-500",
      "c: follower 0-400, candidate! 400-500",
    ]);
  });

  it("stand in the order of names, numbers by their value", () => {
    const fixture = createSequenceFixture();
    const nodes = ["node-10", "node-9", "Node-2"].map((commonName, n) => ({
      uuid: `${n}`,
      commonName,
    }));
    fixture.receive(0, { type: "state", nodes });
    fixture.scene(0, 1);
    expect(fixture.history.tracks.byName.map(({ uuid }) => uuid)).toEqual(["2", "1", "0"]);
  });
});
