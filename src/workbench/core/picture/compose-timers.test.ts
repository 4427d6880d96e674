import { describe, expect, it, vi } from "vitest";
import { createPictureFixture } from "#tests/support/core/picture-fixture.ts";
import { instant } from "#viewer/core/base/index.ts";
import type { ReplayStep } from "../history/tell/election-replay/index.ts";
import { ElectionTimers, StreamState } from "../stream/stream-state/index.ts";
import { decode } from "#viewer/core/protocol/index.ts";
import {
  type PictureInput,
  createSceneComposer,
} from "#viewer/core/picture/scene/compose-scene.ts";
import { composeTimers } from "#viewer/core/picture/scene/compose-timers.ts";

function cluster(names = "abc") {
  const fixture = createPictureFixture(names.split(""));
  const composer = createSceneComposer(fixture.eventLog);
  const timers = new ElectionTimers();

  const compose = (at: number, more?: Partial<PictureInput>) => {
    const picture = fixture.at(at, { hasTimers: true, ...more });
    return composeTimers(composer(picture).scene, picture, timers);
  };

  return {
    ...fixture,
    timers,
    compose,
    sharesAt: (...moment: Parameters<typeof compose>) =>
      compose(...moment).rings.map(({ uuid, share }) => `${uuid} ${share}`),
    report: (
      at: number,
      uuid: string,
      electionTimer: unknown = { timeoutMs: 4_000, leftMs: 4_000 },
    ) => {
      const data = { action: "update", node: { uuid, electionTimer } };
      for (const decoded of decode(JSON.stringify({ type: "nodechange", data }))) {
        if (decoded.ok) timers.add(decoded.value, instant(at), new StreamState());
      }
    },
  };
}

describe("an election timer", () => {
  it("runs down from its last report, at any instant, and goes soon after its end", () => {
    const { report, sharesAt, compose } = cluster();
    report(1_000, "a", { timeoutMs: 4_000, leftMs: 3_000 });
    report(3_000, "a");
    const shares = [7_500, 7_100, 4_000, 2_000, 999].map((at) => sharesAt(at).join());
    expect(shares).toEqual(["", "a 0", "a 0.75", "a 0.5", ""]);
    expect([compose(4_000).nextAt, compose(7_500).nextAt]).toEqual([7_500, Infinity]);
  });

  it.each(["leader", "inactive", "candidate", "follower|isolated"])("ends with %s", (state) => {
    const { report, become, sharesAt } = cluster();
    report(0, "a");
    become(500, "a", state);
    expect(sharesAt(1_000)).toEqual([]);
    report(500, "a");
    expect(sharesAt(1_500)).toEqual(/leader|inactive/.test(state) ? [] : ["a 0.75"]);
  });

  it.each([{ greyed: true }, { isLastKnown: true }])("is not drawn if %o", (more) => {
    const { report, sharesAt } = cluster();
    report(0, "a");
    expect(sharesAt(1_000, more)).toEqual([]);
  });

  it("takes four steps if motion is reduced, but is exact in a pause", () => {
    const { report, compose, sharesAt } = cluster();
    report(0, "a");
    const steps: string[] = [];
    for (let at = 0; at < Infinity; at = compose(at, { reducedMotion: true }).nextAt) {
      steps.push(sharesAt(at, { reducedMotion: true }).join());
    }
    expect(steps).toEqual(["a 1", "a 0.75", "a 0.5", "a 0.25", "a 0", ""]);
    expect(sharesAt(500, { reducedMotion: true, standsStill: true })).toEqual(["a 0.875"]);
  });

  it.each([
    null,
    { timeoutMs: 4_000 },
    { timeoutMs: 0, leftMs: 0 },
    { timeoutMs: 10, leftMs: 11 },
    { timeoutMs: "10", leftMs: 1 },
    { timeoutMs: 10, leftMs: -1 },
  ])("is not guessed from %j", (timer) => {
    const { report, timers } = cluster();
    report(0, "a", timer);
    expect(timers.hasRings).toBe(false);
  });

  it("is forgotten with the time that is cut off, and beyond 32 members", () => {
    const { report, timers, sharesAt } = cluster();
    report(0, "a");
    report(2_000, "a");
    timers.cut(instant(1_000));
    expect(sharesAt(3_000)).toEqual(["a 0.25"]);
    for (let n = 0; n < 31; n++) report(3_000, `${n}`);
    expect(sharesAt(3_000)).toEqual(["a 0.25"]);
    report(3_000, "one more");
    expect(sharesAt(3_000)).toEqual([]);
  });
});

it("shows no refill by a heartbeat in the steps before its sender leads", () => {
  const { at, become, timers, sharesAt } = cluster();
  const ringsIn = (isVote: boolean, changes: ReplayStep["changes"] = []) => {
    const bound = { minMs: 3_000, restart: { at: instant(100), caller: "a", isVote } };
    const timer = { reportedAt: instant(100), timeoutMs: 6_000, endsAt: 6_100, bound };
    vi.spyOn(timers, "timerAt").mockImplementation(({ uuid }) =>
      uuid === "b" ? timer : undefined,
    );
    const empty = {
      messages: [],
      requests: [],
      tallies: [],
      label: "",
      headline: "",
      explanation: "",
    };
    const moment = { at: instant(100), offset: 0, cluster: at(100).cluster };
    return sharesAt(100, { step: { kind: "role", ...moment, ...empty, changes } });
  };

  become(0, "b", "follower");
  become(0, "a", "candidate");
  expect([ringsIn(false), ringsIn(true)]).toEqual([[], ["b 1"]]);
  become(100, "a", "leader");
  expect(ringsIn(false, [{ node: "a", status: "leader", text: "leads" }])).toEqual([]);
  expect(ringsIn(false)).toEqual(["b 1"]);
});
