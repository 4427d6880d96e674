/** Two recordings of which one is still being read. */
import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { RecordingPair } from "./pair.ts";
import {
  FakeTicker,
  NOON,
  type RolesAt,
  openPair,
  recording,
  createPaneFixture,
  createSlowRecording,
  stateOf,
} from "#tests/support/app/pair-fixture.ts";

const L = "leader";
const F = "follower";
const STEADY: readonly RolesAt[] = [
  [0, L, F, F],
  [1_000, L, F, F],
  [10_000, L, F, F],
];

describe("two recordings under one clock, while one is read", () => {
  it("do not run ahead of what is still being read", async () => {
    const one = createPaneFixture();
    const { session, receive, end } = createSlowRecording(one.store);
    receive(0);
    receive(500);
    const other = createPaneFixture();
    await other.open(recording(undefined, STEADY));
    const ticker = new FakeTicker();
    const pair = new RecordingPair([one.side, other.side], session, ticker.timers());
    pair.open();
    pair.play();
    ticker.pass(2_000);
    const state = () => stateOf(pair);
    expect(state()).toMatchObject({ at: 500, to: 500, playing: true });
    expect(state().spots.map(({ where }) => where)).toEqual(["within", "within"]);
    receive(3_000);
    ticker.pass(1_000);
    expect(state().at).toBeCloseTo(1_500, 0);
    end();
    ticker.pass(20_000);
    expect(state()).toMatchObject({ at: 10_000, playing: false });
    expect(state().spots[0].where).toBe("after");
  });

  it("leave B without a place until it is known whether they overlap", async () => {
    const changing: readonly RolesAt[] = [
      [0, L, F, F],
      [1_000, F, L, F],
      [10_000, F, L, F],
    ];

    const { pair, ticker, other, state, a, b } = await openPair(recording(NOON, changing));
    const { session, receive, end } = createSlowRecording(other.store, NOON - 20_000);
    receive(0);
    other.store.getState().showSession(session);
    await Promise.resolve();
    pair.seek(instant(1_500));

    const read = (until: number): void => {
      receive(until);
      ticker.pass(1_000);
    };

    read(15_000);
    expect(state()).toMatchObject({
      alignment: { by: "unsettled" },
      spots: [{ where: "within" }, { where: "unsettled", at: 0 }],
      differences: { type: "silent", panes: ["B"] },
      at: 1_500,
      from: 0,
      to: 10_000,
    });

    expect(b()).toMatchObject({ at: 0, greyed: true, isPaused: true });
    // Changes of A alone are stepped to, and time goes over A.
    pair.seek(instant(500));
    expect([pair.step(1, "change"), state().at]).toEqual([true, 1_000]);
    pair.play();
    ticker.pass(500);
    pair.pause();
    const { at } = state();
    expect(at).toBeCloseTo(1_500, 0);
    read(20_000 + at);

    expect(state()).toMatchObject({
      alignment: { by: "wall", shiftMs: -20_000 },
      at,
      from: -20_000,
    });

    expect(a().at).toBeCloseTo(at, 2);
    expect(b().at).toBeCloseTo(20_000 + at, 2);
    end();
    ticker.pass(1_000);
    expect(state()).toMatchObject({ alignment: { by: "wall" }, at, to: 10_000 });
  });

  it("are aligned by their beginnings once the earlier one ends too early", async () => {
    const one = createPaneFixture();
    const other = createPaneFixture();
    const { session, receive, end } = createSlowRecording(one.store, NOON);
    receive(0);
    await other.open(recording(NOON + 60_000, STEADY));
    const ticker = new FakeTicker();
    const pair = new RecordingPair([one.side, other.side], session, ticker.timers());
    pair.open();
    receive(5_000);
    ticker.pass(1_000);
    const state = () => stateOf(pair);
    expect(state()).toMatchObject({ alignment: { by: "unsettled" }, from: 0, to: 5_000 });
    pair.shiftBy(700);
    expect(state()).toMatchObject({ alignment: { by: "hand", shiftMs: 700 } });
    pair.shiftBy(undefined);
    expect(state().alignment.by).toBe("unsettled");
    end();
    ticker.pass(1_000);
    expect(state()).toMatchObject({ alignment: { by: "beginnings", shiftMs: 0 }, to: 10_000 });
    expect(state().spots[1].where).toBe("within");
  });
});
