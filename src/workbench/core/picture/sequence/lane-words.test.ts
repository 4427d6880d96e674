import { describe, expect, it } from "vitest";
import { createSequenceFixture } from "#tests/support/core/sequence-fixture.ts";

const SIZE = { width: 480, height: 656 };

/** Five seconds of a cluster whose leader fails, 100 pixels to each second. */
function failover() {
  const fixture = createSequenceFixture();
  fixture.connection(0, "open");
  fixture.state(0, { a: "leader", b: "follower", c: "follower" });
  fixture.send(500, "a", "b", { latencyMs: 100 });
  fixture.send(510, "a", "c", { latencyMs: 100 });
  fixture.become(700, "a", "inactive");
  return fixture;
}

function wordsOf(fixture: ReturnType<typeof failover>): readonly string[] {
  const scene = fixture.scene(0, 6_000, { orientation: "down", size: SIZE });
  return scene.remarks.words.map(({ text }) => text);
}

describe("the words beside the lanes", () => {
  it("say what happened, and how long a candidate had received no heartbeat", () => {
    const fixture = failover();
    fixture.become(3_400, "b", "candidate");
    fixture.become(3_700, "b", "leader");
    fixture.become(5_000, "a", "follower");
    fixture.pass(6_000);

    expect(wordsOf(fixture)).toEqual([
      "goes down",
      "is back",
      "candidate",
      "no heartbeat",
      "for 2.8 s",
      "wins",
    ]);
  });

  it("claim no silence where heartbeats were not reported, or the connection was lost", () => {
    const fixture = failover();
    fixture.connection(1_000, "lost");
    fixture.connection(1_100, "open");
    fixture.state(1_100, { a: "inactive", b: "follower", c: "follower" });
    fixture.become(3_400, "b", "candidate");
    fixture.pass(6_000);
    expect(wordsOf(fixture)).not.toContain("no heartbeat");
    const silent = createSequenceFixture();
    silent.state(0, { a: "leader", b: "follower" });
    silent.become(3_400, "b", "candidate");
    silent.pass(6_000);
    expect(wordsOf(silent)).toEqual(["candidate"]);
  });

  it("count no lost heartbeat as received", () => {
    const fixture = failover();
    fixture.send(2_000, "a", "b", { outcome: "dropped" });
    fixture.become(3_400, "b", "candidate");
    fixture.pass(6_000);
    expect(wordsOf(fixture)).toContain("for 2.8 s");
  });

  it("never cover each other", () => {
    const fixture = failover();
    for (let at = 1_000; at < 5_000; at += 20) {
      fixture.become(at, "b", at % 40 === 0 ? "inactive" : "follower");
    }

    fixture.pass(6_000);
    const scene = fixture.scene(0, 6_000, { orientation: "down", size: SIZE });
    const besideB = scene.remarks.words.filter(({ x }) => x > 200 && x < 300).map(({ y }) => y);
    expect(besideB.length).toBeGreaterThan(5);

    for (const [index, y] of besideB.entries()) {
      expect(y - (besideB[index - 1] ?? -Infinity)).toBeGreaterThanOrEqual(16);
    }
  });
});

describe("at the moment shown", () => {
  it("messages in flight stand on their arrows, as far along as in the graph", () => {
    const fixture = failover();
    fixture.send(2_000, "b", "c", { latencyMs: 400 });
    fixture.send(2_050, "c", "b", { latencyMs: 400, outcome: "dropped" });
    fixture.pass(6_000);
    const view = { orientation: "down", size: SIZE } as const;
    const scene = fixture.scene(0, 6_000, { ...view, playheadTime: 2_100 as never });
    expect(scene.playhead).toEqual({ position: 48 + 210, label: "00:02.1" });
    const places = scene.inFlight.map(({ x, y }) => [Math.round(x), Math.round(y)]);
    const [, b = 0, c = 0] = scene.lanes.map(({ position }) => position);

    expect(places).toEqual([
      [Math.round(b + (c - b) / 4), 258],
      [Math.round(c - (c - b) / 8), 258],
    ]);

    const live = fixture.scene(0, 6_000, view);
    expect([live.playhead, live.inFlight]).toEqual([undefined, []]);
  });
});
