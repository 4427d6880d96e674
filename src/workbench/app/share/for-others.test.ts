import { expect, it } from "vitest";
import { shareRecording } from "#workbench/core/stream/sharing/index.ts";
import { forOthers } from "./for-others.ts";

const text = Array.from({ length: 3_000 }, (_, index) => {
  const data = { source: "a", target: "b", details: `put key${index % 7} /FAKE` };
  return JSON.stringify([1, "f", JSON.stringify({ type: "event", data })]);
}).join("\n");

const REDUCED = { keepsTexts: false, onCut: () => {} };

it("gives the same in parts as in one piece", async () => {
  const [whole] = shareRecording([text], false);
  expect(await forOthers({ title: "a run", text }, REDUCED)).toEqual({
    title: "a run",
    text: whole,
  });
});

it("stops when it is aborted", async () => {
  const stopped = await forOthers({ text }, REDUCED, AbortSignal.abort());
  expect(stopped.text.length).toBeLessThan(text.length / 2);
});
