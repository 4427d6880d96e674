/** Alarms while a source says nothing, on a connection that stands. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { LEADERLESS_MS, THREE_NODES, createAlarmFixture } from "#tests/support/core/index.ts";

describe("alarms", () => {
  it("wait for a message when a pause is longer than usual: time alone raises none", () => {
    const fixture = createAlarmFixture();
    const { cluster, pass } = fixture;
    cluster.state(0, THREE_NODES);
    cluster.become(1_000, "a", "follower");
    fixture.link("quiet", 1_000);
    for (const now of [4_000, 6_500, 9_500]) expect(pass(now).raised).toEqual([]);
    cluster.requestVote(10_000, "b", "a");
    fixture.link("live", 10_000);
    expect(pass(10_200).raised).toMatchObject([{ type: "leaderless", begin: 1_000 }]);
  });

  it("are not raised by a pause that a new leader ends, however long it was", () => {
    for (const between of [[], [["stale", 30_000] as const]]) {
      const fixture = createAlarmFixture();
      const { cluster, tracker, pass } = fixture;
      cluster.state(0, THREE_NODES);
      cluster.become(1_000, "a", "follower");
      fixture.link("quiet", 1_000);
      pass(4_000);

      for (const [link, now] of between) {
        fixture.link(link, 1_000);
        pass(now);
      }

      cluster.become(31_000, "b", "leader");
      fixture.link("live", 31_000);
      expect(pass(31_500).raised).toEqual([]);
      expect(pass(34_500).raised).toEqual([]);
      expect([...tracker.active, ...tracker.ended]).toEqual([]);

      // The next one is reported as ever.
      cluster.become(40_000, "b", "follower");
      fixture.link("live", 45_500);
      expect(pass(45_600).raised).toMatchObject([{ type: "leaderless", begin: 40_000 }]);
    }
  });

  it("are unconfirmed during such a pause, and go on when it ends", () => {
    const fixture = createAlarmFixture();
    const { cluster, tracker, pass } = fixture;
    cluster.state(0, THREE_NODES);
    cluster.become(1_000, "a", "follower");
    fixture.link("live", 6_900);
    pass(7_000);
    fixture.link("quiet");
    expect(pass(10_000)).toEqual({ raised: [], ended: [] });
    expect(tracker.active).toMatchObject([{ type: "leaderless", isUnconfirmed: true }]);
    fixture.link("live", 11_000);
    expect(pass(11_000)).toEqual({ raised: [], ended: [] });
    expect(tracker.active).toEqual([expect.not.objectContaining({ isUnconfirmed: true })]);
  });

  it("are not confirmed by a message that ends their condition after the pause", () => {
    const fixture = createAlarmFixture();
    const { cluster, tracker, pass } = fixture;
    cluster.state(0, THREE_NODES);
    cluster.become(1_000, "a", "follower");
    fixture.link("live", 6_900);
    pass(7_000);
    fixture.link("quiet");
    pass(10_000);
    cluster.become(11_000, "b", "leader");
    fixture.link("live", 11_000);
    pass(11_500);
    expect(tracker.active).toMatchObject([{ type: "leaderless", isUnconfirmed: true }]);
    expect(pass(13_500).ended).toMatchObject([{ type: "leaderless", end: 11_000 }]);
  });

  it("are unconfirmed as soon as their condition is no longer known", () => {
    const { cluster, tracker, pass } = createAlarmFixture();
    cluster.state(0, THREE_NODES);
    cluster.become(1_000, "b", "inactive");
    expect(pass(3_500).raised).toMatchObject([{ type: "quorum-at-risk", active: 2 }]);
    cluster.become(4_000, "c", "unreachable");
    pass(4_500);
    expect(tracker.active).toMatchObject([{ type: "quorum-at-risk", isUnconfirmed: true }]);
    cluster.become(5_000, "c", "follower");
    expect(pass(5_500)).toEqual({ raised: [], ended: [] });
    expect(tracker.active).toEqual([expect.not.objectContaining({ isUnconfirmed: true })]);
  });

  it("that were due at the last message are raised late, and unconfirmed", () => {
    const fixture = createAlarmFixture();
    const { cluster, tracker, pass } = fixture;
    cluster.state(0, THREE_NODES);
    cluster.become(1_000, "a", "follower");
    cluster.requestVote(8_000, "b", "a");
    fixture.link("quiet", 8_000);
    expect(pass(60_000).raised).toHaveLength(1);
    expect(tracker.active).toMatchObject([
      { type: "leaderless", begin: 1_000, isUnconfirmed: true },
    ]);
  });

  it("whose condition had ended by the last message end during the pause", () => {
    for (const link of ["quiet", "stale"] as const) {
      const fixture = createAlarmFixture();
      const { cluster, tracker, pass } = fixture;
      cluster.state(0, THREE_NODES);
      cluster.become(1_000, "a", "follower");
      pass(7_000);
      cluster.become(8_000, "b", "leader");
      fixture.link("live", 8_000);
      pass(8_500);
      fixture.link(link);
      pass(9_000);
      expect(pass(11_000).ended).toMatchObject([{ type: "leaderless", begin: 1_000, end: 8_000 }]);

      // Once, though the connection is looked at again later.
      fixture.link("live", 20_000);
      cluster.requestVote(20_000, "b", "a");
      expect(pass(20_100).raised).toEqual([]);
      expect(tracker.ended.filter(({ type }) => type === "leaderless")).toHaveLength(1);
    }
  });

  it("are confirmed only while messages arrive in time", { tags: "long" }, async () => {
    const QUIET_MS = 2_500;
    const SILENT_MS = 15_000;

    const moves = fc.array(
      fc.record({
        wait: fc.integer({ min: 1, max: 20_000 }),
        says: fc.constantFrom("leader", "follower", "nothing new"),
      }),
      { maxLength: 30 },
    );

    await fc.assert(
      fc.property(moves, (steps) => {
        const fixture = createAlarmFixture();
        const { cluster, tracker, pass } = fixture;
        cluster.state(0, THREE_NODES);
        let lastMessageAt = 0;
        let leaderlessFrom: number | undefined;

        /** An outage lasted long enough, and ended before the alarms were looked at again. */
        let isDue = false;
        for (const { wait, says } of steps) {
          for (let now = lastMessageAt + 500; now < lastMessageAt + wait; now += 500) {
            const age = now - lastMessageAt;
            const link = age >= SILENT_MS ? "stale" : age >= QUIET_MS ? "quiet" : "live";
            fixture.link(link, lastMessageAt);
            const { raised } = pass(now);
            const leaderless = raised.filter(({ type }) => type === "leaderless");
            const isKnown = leaderlessFrom !== undefined && now - leaderlessFrom >= LEADERLESS_MS;
            if (leaderless.length > 0) expect([link, isKnown || isDue]).toEqual(["live", true]);
            isDue = false;
            const present = tracker.active.filter(({ isUnconfirmed, type }) => {
              return isUnconfirmed === undefined && type !== "gap";
            });
            if (link !== "live") expect(present).toEqual([]);
          }

          lastMessageAt += wait;
          if (says === "nothing new") {
            cluster.requestVote(lastMessageAt, "b", "c");
          } else {
            cluster.become(lastMessageAt, "a", says);
          }

          isDue ||= lastMessageAt - (leaderlessFrom ?? Infinity) >= LEADERLESS_MS;
          if (says === "leader") {
            leaderlessFrom = undefined;
          } else if (says === "follower") {
            leaderlessFrom ??= lastMessageAt;
          }
        }
      }),
    );
  });
});
