import { expect, it } from "vitest";
import { writeReplayOf } from "#workbench/app/slow-motion/writes.ts";
import { cutsInSlowMotion } from "#workbench/app/store/replay-cuts.ts";
import { shownIn } from "../../../support/app/exporter-runs.ts";
import { drawLecture } from "./lecture.ts";
import { play } from "./play.ts";
import { ViewedPage } from "./surfaces.ts";

it("draws no split in slow motion where only one link was cut", { timeout: 60_000 }, () => {
  const { viewers } = play({ ...drawLecture(10), lateAt: Infinity, reloadAt: Infinity });
  const viewed = new ViewedPage(viewers[0]!.stream);
  viewed.show(124_000);
  const { live } = viewed.page;
  const replay = writeReplayOf(live, { index: 51, term: 16 })!;
  expect(cutsInSlowMotion({ replay, step: 0 }, live)).toEqual({ partition: undefined, links: [] });
});

it(
  "names the link, and no split, if merged views miss one round of requests",
  { tags: "long" },
  () => {
    // From second 151 to 169, only the link between n2, the leader, and n4 is cut.
    const { viewers } = play({ ...drawLecture(31_500_038), lateAt: Infinity, reloadAt: Infinity });
    const viewed = new ViewedPage(viewers[0]!.stream);
    const claims = viewed.cardsAt(169_000).flatMap((card) => card.claims);

    const recent = claims.filter(({ from }) => from > 150_000);
    expect(recent.map(({ type }) => type)).not.toContain("split");
    expect(shownIn(viewed.page).cards.map(({ text }) => text)).toContainEqual(
      expect.stringMatching(/n4 is not answering/),
    );
  },
);
