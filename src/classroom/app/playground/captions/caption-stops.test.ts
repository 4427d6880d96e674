import { expect, it } from "vitest";
import { encodeRun, setupOf } from "#classroom/core/simulation/index.ts";
import type { RunScript } from "../../simulation-view.ts";
import {
  type Answered,
  captionToEdit,
  moveBack,
  moveOn,
  stepText,
  stopAt,
} from "./caption-stops.ts";

const question = { question: "Who leads?", choices: ["S1", "S2"], answer: 0, because: "" };
const SCRIPT: RunScript = {
  captions: [
    { at: 10, text: "one" },
    { at: 20, text: "two", question },
    { at: 30, text: "three" },
  ],
  until: 40,
  lastActionAt: 25,
  actionCount: 1,
};

/** The moves of a clicker, each played to its end. */
function clicks(from: number, move: typeof moveOn): readonly string[] {
  const moves: string[] = [];
  let answered: Answered | undefined;
  for (let at = from; ;) {
    const next = move(SCRIPT, at, stopAt(SCRIPT, at, answered), false);
    if (next === undefined) return moves;
    answered = next.type === "answer" ? { at, lastActionAt: 25 } : undefined;
    at = next.to;
    moves.push(`${next.type} ${at} ${stopAt(SCRIPT, at, answered)?.state ?? "-"}`);
  }
}

it("leads through every caption, forwards and backwards", () => {
  expect(clicks(10, moveOn)).toEqual([
    "play 20 asking",
    "answer 29 answered",
    "seek 30 reading",
    "play 40 -",
  ]);
  expect(clicks(40, moveBack)).toEqual(["seek 30 reading", "seek 20 asking", "seek 10 reading"]);
});

it("skips ahead while it plays, and never holds a clicker in a run without captions", () => {
  expect(moveOn(SCRIPT, 12, undefined, true)).toEqual({ type: "seek", to: 20 });
  expect(moveOn({ ...SCRIPT, captions: [] }, 0, undefined, false)).toBeUndefined();
});

it("goes back from an answer to its question, and drops the answer after an action", () => {
  const stop = stopAt(SCRIPT, 22, { at: 20, lastActionAt: 25 });
  expect(moveBack(SCRIPT, 22, stop)).toEqual({ type: "seek", to: 20 });
  expect(stopAt(SCRIPT, 22, { at: 20, lastActionAt: 21 })).toBeUndefined();
});

it("adds a caption while an earlier answer is in view, except where that answer waits", () => {
  const edited = (at: number) =>
    captionToEdit(SCRIPT, at, stopAt(SCRIPT, at, { at: 20, lastActionAt: 25 }))?.at;
  expect([10, 19, 20, 26, 29, 30].map(edited)).toEqual([10, undefined, 20, undefined, 20, 30]);
});

it("cuts the step to embed out of a run", () => {
  const { captions, until } = SCRIPT;
  const run = { setup: setupOf(), actions: [], until, captions };
  const step = { ...run, until: 29, captions: captions.slice(1, 2) };
  expect(stepText(encodeRun(run), 20)).toBe(encodeRun(step));
  expect(stepText(encodeRun(run), 15)).toBe(encodeRun({ ...run, until: 15, captions: [] }));
});
