import { describe, expect, it } from "vitest";
import { requireValue } from "#viewer/core/base/index.ts";
import { decode } from "#viewer/core/protocol/index.ts";
import { FAULTS } from "#classroom/core/raft/index.ts";
import {
  type Run,
  hunt,
  replay,
  seconds,
  setupOf,
  violationIn,
} from "#classroom/core/simulation/index.ts";
import { Engine } from "./engine.ts";
import type { EngineResponse, EngineRequest } from "../engine-protocol.ts";
import { simulationState } from "./simulation-state.ts";

const SETUP = setupOf({ seed: 7 });
const RUN: Run = {
  setup: SETUP,
  actions: [
    { at: seconds(1), action: { type: "crash", node: 1 } },
    { at: seconds(2), action: { type: "restart", node: 1 } },
  ],
  until: seconds(10),
};

/** Small budgets, so that seeking over a few thousand events takes several requests. */
function engine() {
  const own = new Engine({ advance: 100, seek: 500, reported: 200 });
  let number = 0;

  const once = (request: EngineRequest): EngineResponse => {
    number += 1;
    return own.handle({ number, request });
  };

  return {
    once,
    /** Repeats the request until it is complete, as the player does. */
    go: (request: EngineRequest, at: number): readonly EngineResponse[] => {
      const responses = [once(request)];
      while (responses.at(-1)?.isComplete === false) responses.push(once({ type: "seek", at }));
      return responses;
    },
  };
}

function typesOf({ frames }: EngineResponse): readonly string[] {
  return frames.flatMap(({ wire }) => decode(wire).map((read) => (read.ok ? read.value.type : "")));
}

describe("a long seek", () => {
  it("to the end of a run returns the state there, and since when all was reported", () => {
    const { go } = engine();
    const responses = go({ type: "begin-run", run: RUN, at: RUN.until }, RUN.until);
    expect(responses.length).toBeGreaterThan(3);
    const last = requireValue(responses.at(-1), "an answer");
    const { status } = last;
    expect(status?.state).toEqual(simulationState(replay(RUN).world));
    expect(status?.completeFrom).toBeGreaterThan(seconds(8));
    expect(last.frames[0]?.at).toBe(status?.completeFrom);
    expect(typesOf(last)[0]).toBe("state");
    expect(last.frames.length).toBeGreaterThan(100);

    // The page shows the state that was reached, not the events on the way there.
    expect(responses.slice(1, -1).flatMap(({ frames }) => frames)).toEqual([]);
  });

  it("reports everything when the run is short", () => {
    const { go } = engine();
    const at = seconds(0.5);
    const responses = go({ type: "begin-run", run: { ...RUN, until: at }, at }, at);
    expect([responses.length, responses[0]?.status?.completeFrom]).toEqual([1, 0]);
  });

  it("ends where it is when another one starts", () => {
    const { once, go } = engine();
    go({ type: "begin-run", run: RUN, at: seconds(1) }, seconds(1));
    expect(once({ type: "seek", at: seconds(9) }).isComplete).toBe(false);
    const back = requireValue(go({ type: "seek", at: seconds(2) }, seconds(2)).at(-1), "an answer");
    expect(back.at).toBe(seconds(2));
    expect(back.status?.state).toEqual(
      simulationState(replay({ ...RUN, until: seconds(2) }).world),
    );
  });

  it("reports the cluster where it is when an action ends it", () => {
    const { once, go } = engine();
    go({ type: "begin-run", run: RUN, at: seconds(1) }, seconds(1));
    once({ type: "seek", at: seconds(9) });
    const response = once({ type: "act", at: undefined, action: { type: "isolate", node: 2 } });
    expect(typesOf(response)).toContain("state");
    expect([response.isComplete, response.status?.end]).toEqual([true, response.at]);
    expect(response.status?.state.isolated).toEqual([2]);
  });

  it("backwards reports everything from there on", () => {
    const { go } = engine();
    go({ type: "begin-run", run: RUN, at: RUN.until }, RUN.until);
    const responses = go({ type: "seek", at: seconds(3) }, seconds(3));
    expect(responses.at(-1)?.status?.completeFrom).toBe(seconds(3));
    expect(responses.at(-1)?.discardAfter).toBe(seconds(3));
  });
});

describe("a run", () => {
  it("can be requested up to the time in view, and does not move", () => {
    const { once, go } = engine();
    go({ type: "begin-run", run: RUN, at: seconds(3) }, seconds(3));
    const { run, at, frames } = once({ type: "get-run", until: seconds(1.5) });
    expect(run).toEqual({ setup: SETUP, actions: RUN.actions.slice(0, 1), until: seconds(1.5) });
    expect([at, frames]).toEqual([seconds(3), []]);
  });

  it("reports the violation of a rule that it switches off", () => {
    const fault = requireValue(
      FAULTS.find(({ id }) => id === "accepts-old-terms"),
      "the rule is known",
    );

    const found = requireValue(hunt(fault, { seeds: 0, steps: 0 }), "a run in which it falls");
    const { setup, actions, until } = found.run;
    const off = { at: 0, action: { type: "break-rules", faults: [fault.id] } } as const;
    const run = { setup: { ...setup, broken: [] }, actions: [off, ...actions], until };
    const { go } = engine();
    const responses = go({ type: "begin-run", run, at: until }, until);
    expect(responses.at(-1)?.status?.violation).toBe(
      requireValue(violationIn(found.run), "a fall").sentence,
    );
    expect(responses.at(-1)?.status?.state.brokenRules).toEqual([fault.id]);
  });
});

describe("undo", () => {
  const ACTIONS = [
    { type: "crash", node: 1 },
    { type: "isolate", node: 2 },
  ] as const;

  it.each([
    ["at the beginning", 0, 0],
    ["in a pause", seconds(3), 0],
    ["between the events of a step", seconds(3), 7],
  ])("takes back one action at a time, of several %s", (_, at, steps) => {
    const { once, go } = engine();
    go({ type: "begin-run", run: { setup: SETUP, actions: [], until: at }, at }, at);
    for (let step = 0; step < steps; step++) once({ type: "step" });
    const look = () => once({ type: "set-captions", captions: [] }).status;

    const before = ACTIONS.map((action) => {
      const status = look();
      return { status, said: once({ type: "act", at: undefined, action }).explanations };
    });
    go({ type: "seek", at: seconds(6) }, seconds(6));

    for (const { status, said } of before.toReversed()) {
      const undone = once({ type: "undo", from: 0 });
      expect(undone.status?.state).toEqual(status?.state);
      expect(undone.status?.runText).toBe(status?.runText);
      expect(undone.discardAfter).toBe(undone.at - 1);
      expect(undone.explanations).not.toContainEqual(said[0]);
    }
    expect(once({ type: "undo", from: 0 }).refusal).toBe("There is no action to undo.");
  });

  it("leaves the actions of the setup, and those that a caption follows", () => {
    const captioned = { ...RUN, captions: [{ at: seconds(2), text: "It is back." }] };
    for (const [run, from] of [
      [RUN, seconds(3)],
      [captioned, 0],
    ] as const) {
      const { once, go } = engine();
      go({ type: "begin-run", run, at: run.until }, run.until);
      expect(once({ type: "undo", from })).toMatchObject({
        at: run.until,
        refusal: "There is no action to undo.",
      });
    }
  });
});
