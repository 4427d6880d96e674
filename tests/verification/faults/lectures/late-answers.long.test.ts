/** Lectures in which replies and losses are reported long after what they seem to follow. */
import { expect, it } from "vitest";
import { drawLecture } from "./lecture.ts";
import { play } from "./play.ts";
import { scoreLecture } from "./score.ts";

it.for([
  ["the request that a reply answers was not reported", 88_007],
  ["voters thaw, and answer several requests at once", 88_008],
  ["a leader that is cut off freezes during the voting", 88_027],
  ["the messages have unknown names, and the leader is missed after the voting", 17],
] as const)("tells no false reason or order if %s", { timeout: 120_000 }, ([, seed]) => {
  expect(scoreLecture(play(drawLecture(seed))).mistakes).toEqual([]);
});
