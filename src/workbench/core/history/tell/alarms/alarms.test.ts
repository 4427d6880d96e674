import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { duration, instant } from "#viewer/core/base/index.ts";
import type { Incident } from "../../detect/incidents/index.ts";
import { LEADERLESS_MS, THREE_NODES, createAlarmFixture } from "#tests/support/core/index.ts";
import { type Alarm, alarmText, isUrgent, learnedLeaderlessThreshold } from "./alarm.ts";
import { ALARMS_LIMIT, END_AFTER_MS } from "./alarm-tracker.ts";

const FIVE = { ...THREE_NODES, d: "follower", e: "follower" };

describe("alarms", () => {
  it("are raised after the threshold without a leader, and end when one stays", () => {
    const { cluster, tracker, pass } = createAlarmFixture();
    cluster.state(0, THREE_NODES);
    cluster.become(1_000, "a", "follower");
    expect(pass(5_900).raised).toEqual([]);
    expect(pass(6_500).raised).toMatchObject([
      { key: "leaderless", type: "leaderless", begin: 1_000, raisedAt: 6_000 },
    ]);
    expect(pass(6_600)).toEqual({ raised: [], ended: [] });
    cluster.become(8_000, "b", "leader");
    expect(pass(8_500).ended).toEqual([]);
    expect(pass(10_100).ended).toMatchObject([{ type: "leaderless", begin: 1_000, end: 8_000 }]);
    expect(tracker.active).toEqual([]);
    expect(tracker.ended).toHaveLength(1);
  });

  it("go on when their condition returns at once", () => {
    const { cluster, tracker, pass } = createAlarmFixture();
    cluster.state(0, THREE_NODES);
    cluster.become(1_000, "a", "follower");
    pass(7_000);
    cluster.become(8_000, "b", "leader");
    cluster.become(9_000, "b", "follower");
    expect(pass(9_500)).toEqual({ raised: [], ended: [] });
    expect(tracker.active).toMatchObject([{ begin: 1_000 }]);
  });

  it("include two leaders, but not for the moment that Raft allows", () => {
    const fixture = createAlarmFixture();
    const { cluster, pass } = fixture;
    cluster.state(0, THREE_NODES);
    cluster.become(1_000, "b", "leader");
    expect(pass(1_500).raised).toEqual([]);
    expect(pass(2_100).raised).toMatchObject([{ type: "two-leaders", leaders: ["a", "b"] }]);
  });

  it("include a quorum at risk, and lost, each once it has lasted", () => {
    const fixture = createAlarmFixture();
    const { cluster, pass } = fixture;
    cluster.state(0, FIVE);
    cluster.become(1_000, "b", "inactive");
    expect(pass(2_000).raised).toEqual([]);
    const [risk] = pass(3_500).raised;
    expect(risk).toMatchObject({ type: "quorum-at-risk", spare: 1, active: 4, voters: 5 });
    cluster.become(4_000, "c", "inactive");
    expect(pass(6_500).raised).toMatchObject([{ type: "quorum-at-risk", spare: 0 }]);
    cluster.become(7_000, "d", "inactive");
    expect(pass(9_500).raised).toMatchObject([{ type: "quorum-lost", active: 2, voters: 5 }]);
    expect(fixture.types).toEqual(["quorum-lost"]);
    expect(risk !== undefined && isUrgent(risk)).toBe(false);
    expect(fixture.tracker.active.every(isUrgent)).toBe(true);
  });

  it("include a node that keeps going down", () => {
    const fixture = createAlarmFixture();
    const { cluster, pass } = fixture;
    cluster.state(0, FIVE);

    for (const at of [1_000, 3_000, 5_000]) {
      cluster.become(at, "b", "inactive");
      cluster.become(at + 500, "b", "follower");
    }

    expect(pass(6_000).raised).toMatchObject([{ type: "flapping", uuid: "b", times: 3 }]);
    pass(100_000);
    pass(103_000);
    expect(fixture.tracker.ended.map(({ key }) => key).toSorted()).toEqual(["flapping b"]);
  });

  it("are never raised from a stale state, and active ones become unconfirmed", () => {
    const fixture = createAlarmFixture();
    const { cluster, tracker, pass } = fixture;
    cluster.state(0, THREE_NODES);
    cluster.become(1_000, "b", "inactive");
    pass(3_500);
    cluster.become(4_000, "a", "follower");
    fixture.link("stale", 4_000);
    expect(pass(5_000).raised).toEqual([]);
    expect(pass(20_000).raised).toMatchObject([{ type: "gap", begin: 4_000 }]);

    expect(tracker.active).toMatchObject([
      { type: "quorum-at-risk", isUnconfirmed: true },
      { type: "gap" },
    ]);

    fixture.link("live");
    expect(pass(21_000).ended).toMatchObject([{ type: "gap", end: 21_000 }]);
    expect(tracker.active.some(({ isUnconfirmed }) => isUnconfirmed)).toBe(false);
  });

  it("that the loss of the connection cut off end there, and how is not known", () => {
    const fixture = createAlarmFixture();
    const { cluster, tracker, pass } = fixture;
    cluster.connection(0, "open");
    cluster.state(0, { ...THREE_NODES, a: "follower" });
    pass(6_000);
    cluster.connection(7_000, "lost");
    fixture.link("stale", 7_000);
    pass(10_000);
    pass(12_000);
    cluster.connection(20_000, "open");
    cluster.state(20_000, THREE_NODES);
    fixture.link("live");
    pass(20_500);

    expect(tracker.ended).toMatchObject([
      { type: "gap", end: 20_500 },
      { type: "leaderless", begin: 0, end: 7_000, cutOff: true },
    ]);

    expect(tracker.active).toEqual([]);
  });

  it("end with the stream", () => {
    const fixture = createAlarmFixture();
    fixture.cluster.state(0, { ...THREE_NODES, a: "follower" });
    fixture.pass(6_000);
    fixture.link("none");
    expect(fixture.pass(7_000).ended).toMatchObject([{ type: "leaderless", cutOff: true }]);
  });

  it("are remembered up to ALARMS_LIMIT after their end", () => {
    const { cluster, tracker, pass } = createAlarmFixture();
    cluster.state(0, THREE_NODES);

    for (let n = 0; n < ALARMS_LIMIT + 10; n += 1) {
      cluster.become(n * 20_000 + 1_000, "a", "follower");
      pass(n * 20_000 + 8_000);
      cluster.become(n * 20_000 + 9_000, "a", "leader");
      pass(n * 20_000 + 12_000);
    }

    expect(tracker.ended.filter(({ type }) => type === "leaderless").length).toBeGreaterThan(100);
    expect(tracker.ended).toHaveLength(ALARMS_LIMIT);
  });

  it("are the same however often one looks", { tags: "long" }, async () => {
    const moves = fc.array(
      fc.record({
        wait: fc.integer({ min: 1, max: 9_000 }),
        state: fc.constantFrom("leader", "follower", "inactive"),
        look: fc.boolean(),
      }),
      { maxLength: 40 },
    );

    await fc.assert(
      fc.property(moves, (steps) => {
        const seldom = createAlarmFixture();
        const often = createAlarmFixture();
        let at = 0;
        for (const { cluster } of [seldom, often]) cluster.state(0, THREE_NODES);

        for (const { wait, state, look } of steps) {
          for (let now = at + 500; now < at + wait; now += 500) often.pass(now);
          at += wait;
          for (const { cluster } of [seldom, often]) cluster.become(at, "a", state);
          if (look) seldom.pass(at);
        }

        const alarmsOf = ({ tracker, pass }: ReturnType<typeof createAlarmFixture>): unknown => {
          pass(at + 60_000);
          return [...tracker.ended, ...tracker.active]
            .filter(({ type }) => type === "leaderless")
            .map(({ begin, raisedAt, end }) => ({ begin, raisedAt, end }));
        };

        expect(alarmsOf(seldom)).toEqual(alarmsOf(often));
      }),
    );
  });

  it("of no leader are those incidents that lasted, joined where the pause was short", async () => {
    const moves = fc.array(fc.tuple(fc.integer({ min: 1, max: 9_000 }), fc.boolean()));
    await fc.assert(
      fc.property(moves, (steps) => {
        const fixture = createAlarmFixture();
        const { cluster, tracker } = fixture;
        cluster.state(0, THREE_NODES);
        let at = 0;
        for (const [wait, leads] of steps) {
          at += wait;
          cluster.become(at, "a", leads ? "leader" : "follower");
        }

        at += 60_000;
        const expected: { begin: number; end: number | undefined }[] = [];
        for (const { type, begin, end } of cluster.incidentsUntil(at)) {
          if (type !== "leaderless") continue;
          const last = expected.at(-1);
          if (last?.end !== undefined && begin - last.end < END_AFTER_MS) {
            last.end = end;
          } else if ((end ?? at) - begin >= LEADERLESS_MS) {
            expected.push({ begin, end });
          }
        }

        fixture.pass(at);
        const all = [...tracker.ended, ...tracker.active].filter(
          ({ type }) => type === "leaderless",
        );
        expect(all.map(({ begin, end }) => ({ begin, end }))).toEqual(expected);
      }),
    );
  });
});

describe("patience", () => {
  const election = (begin: number, end: number): Incident => ({
    type: "leaderless",
    seq: 0,
    begin: instant(begin),
    end: instant(end),
    candidacies: [],
    rounds: 1,
    winner: "a",
    votesAsked: 0,
    votesAnswered: 0,
  });

  it("is twice the usual election, or the longest reported timeout, in whole seconds", () => {
    const elections = [election(0, 6_900), election(20_000, 28_200), election(40_000, 46_400)];
    expect(learnedLeaderlessThreshold(elections, [], undefined)).toBe(14_000);
    expect(learnedLeaderlessThreshold([], [1_000, 4_000], undefined)).toBe(8_000);
    expect(learnedLeaderlessThreshold([], [], undefined)).toBe(10_000);
  });

  it("is never less than a few seconds, nor than the source usually pauses", () => {
    expect(learnedLeaderlessThreshold([election(0, 20)], [150], undefined)).toBe(3_000);
    expect(learnedLeaderlessThreshold([election(0, 20)], [150], duration(6_000))).toBe(12_000);
    expect(learnedLeaderlessThreshold([], [1e12], undefined)).toBe(600_000);
  });
});

describe("an alarm in words", () => {
  const nameOf = (uuid: string): string => `node-${uuid}`;
  const about = {
    begin: instant(1_000),
    raisedAt: instant(2_000),
    firstAt: instant(1_000),
    lastAt: instant(4_000),
    lost: [],
  } as const;

  it.each([
    [{ type: "leaderless" }, "No leader for 3 s"],
    [{ type: "leaderless", exporter: "1" }, "No leader for 3 s, as node-1 sees it"],
    [{ type: "two-leaders", leaders: ["1", "2"] }, "Two leaders: node-1, node-2"],
    [{ type: "flapping", uuid: "5", times: 4 }, "node-5 keeps going down"],
    [{ type: "quorum-at-risk", spare: 1, active: 4, voters: 5 }, "Tolerates 1 more failure"],
    [{ type: "quorum-at-risk", spare: 0, active: 3, voters: 5 }, "Tolerates no more failures"],
    [{ type: "quorum-lost", active: 2, voters: 5 }, "No majority for 3 s"],
    [{ type: "quorum-lost", active: 1, voters: 3, exporter: "1" }, "node-1 reaches no majority"],
    [{ type: "gap" }, "No data for 3 s"],
  ] satisfies [Partial<Alarm> & Pick<Alarm, "type">, string][])("%j is “%s”", (alarm, title) => {
    const text = alarmText(
      { key: alarm.type, ...about, ...alarm } as Alarm,
      instant(4_900),
      nameOf,
    );
    expect(text.title).toBe(title);
    expect(text.advice).toMatch(/Check .*\.$/);
  });

  it("says what it means", () => {
    const alarm = { ...about, key: "", type: "quorum-at-risk", spare: 1, active: 4, voters: 5 };
    expect(alarmText(alarm as unknown as Alarm, instant(4_000), nameOf).advice).toBe(
      "4 of 5 voters are up. The cluster survives one more failure, not two. " +
        "Check the nodes that are down: their processes, their hosts, the network to them.",
    );
  });
});
