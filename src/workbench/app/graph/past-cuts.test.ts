/** The crosses of a cut leave when it ends, whether the source reports the cut or it is inferred. */
import { expect, it } from "vitest";
import { writtenPage } from "#tests/support/app/split-fixture.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import { createLayout } from "#viewer/core/picture/layout/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { stageSession } from "#tests/support/app/staged-page.ts";
import { createViewport } from "#viewer/app/graph/viewport.ts";

const SURROUNDINGS = {
  size: { width: 760, height: 512 },
  theme: "light",
  reducedMotion: true,
  hovered: undefined,
} as const;

function watch() {
  const page = writtenPage();

  /** The arrows that end in a cross, such as "13". A new stage draws them, as after a seek. */
  const crossed = (): string => {
    const state = page.store.getState();
    const view = { layout: createLayout(), viewport: createViewport(() => true) };
    const staged = stageSession(requireValue(state.session, "the page is open"), view);
    const { arrows } = staged.compose(state, SURROUNDINGS, Infinity).scene;
    return arrows
      .filter((arrow) => arrow.state === "lost")
      .map(({ from, to }) => `${view.layout.uuids[from]}${view.layout.uuids[to]}`)
      .toSorted()
      .join(" ");
  };

  /** Reports that these links, such as "13 14", are all that are cut. */
  const reportCuts = (links: string): void => {
    const cuts = links
      .split(" ")
      .filter(Boolean)
      .flatMap(([a = "", b = ""]) => [
        { from: a, to: b },
        { from: b, to: a },
      ]);

    const nodes = [...page.store.getState().cluster.nodes.values()].map(
      ({ uuid, commonName, role }) => ({ uuid, commonName, state: role }),
    );
    page.advance(page.live.liveTime() + 100, encode({ type: "state", nodes, origin: { cuts } }));
  };

  return { ...page, crossed, reportCuts };
}

it("a healed split takes its crosses along, but not those of other losses", () => {
  const { repeat, reportCuts, crossed } = watch();
  reportCuts("13 14 15 23 24 25");
  repeat(4, "heartbeat", "12! 13! 14! 15!");
  expect(crossed()).toBe("12 13 14 15");

  reportCuts("");
  expect(crossed()).toBe("12");
});

it("a mended link loses its cross, while one that is still cut keeps it", () => {
  const { repeat, reportCuts, crossed } = watch();
  reportCuts("13 14");
  repeat(4, "heartbeat", "12 13! 14! 15");

  reportCuts("14");
  expect(crossed()).toBe("14");
});

it("an inferred split takes its crosses along when messages get across again", () => {
  const { repeat, crossed } = watch();
  repeat(3, "heartbeat", "12 13 14 15 21 31 41 51");
  expect(repeat(8, "heartbeat", "12 21 13! 14! 15! 34 43 35 53 31! 32!")).toContain("|");
  expect(crossed()).toBe("13 14 15 31 32");

  expect(repeat(2, "heartbeat", "31 13 32 23 34 43 35 53")).toBe("");
  expect(crossed()).toBe("");
});
