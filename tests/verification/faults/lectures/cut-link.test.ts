import { expect, it } from "vitest";
import { writeReplayOf } from "../../../../src/workbench/app/slow-motion/writes.ts";
import { cutsInSlowMotion } from "../../../../src/workbench/app/store/replay-cuts.ts";
import { drawLecture } from "./lecture.ts";
import { play } from "./play.ts";
import { ViewedPage } from "./surfaces.ts";

it("draws no split in slow motion where only one link was cut", { timeout: 60_000 }, () => {
  const { viewers } = play({ ...drawLecture(10), lateAt: Infinity, reloadAt: Infinity });
  const viewed = new ViewedPage(viewers[0]!.stream);
  viewed.show(124_000);
  const { live } = viewed.page;
  const replay = writeReplayOf(live, { index: 51, term: 16 })!;
  expect(cutsInSlowMotion({ replay, step: 0 }, live)).toEqual({ split: undefined, links: [] });
});
