/** What the running picture shows of a write and of a healed split on real pfsd. */
import { expect, it } from "vitest";
import { drawnPage } from "#tests/support/app/drawn-page.ts";
import { ViewedPage } from "#tests/verification/faults/lectures/surfaces.ts";
import { readExporter } from "#tests/verification/laws/runs.ts";
import { logInView } from "#workbench/app/replicated-log/log-in-view.ts";
import { drawnState } from "#workbench/app/store/drawing.ts";

const { start = 0, stream } = readExporter(
  "tests/fixtures/lectures",
  "pfsd-healed-split.ndjson.gz",
)!;

/** Reads each frame between two times of day. */
function film<T>(from: string, to: string, read: (screen: ReturnType<typeof look>) => T): T[] {
  const [first = 0, last = 0] = [from, to].map((time) => Date.parse(`2027-01-08T${time}Z`) - start);
  const viewed = new ViewedPage(stream);
  const page = drawnPage(viewed.page.store);
  return Array.from({ length: (last - first) / 20 }, (_, n) =>
    read(look(viewed, page, first + 20 * n)),
  );
}

function look(viewed: ViewedPage, page: ReturnType<typeof drawnPage>, now: number) {
  viewed.show(now);
  const { scene, picture } = page.frame();
  const { store, eventLog } = viewed.page;
  const flying = Array.from(scene.packets.seq.subarray(0, scene.packets.count), (seq) =>
    eventLog.eventAt(seq)!,
  );
  return {
    picture,
    flying,
    sentence: page.sentence(),
    log: logInView(drawnState(store.getState())),
  };
}

it("shows a follower's cell after the entry has landed, and before its reply leaves", () => {
  const frames = film("16:54:08", "16:54:10.6", ({ flying, log }) => {
    const rows = log?.type === "cells" ? log.rows : [];
    const holders = rows.filter(({ cells }) => cells.some(({ entry }) => entry?.index === 10));
    const kinds = new Set(
      flying.map(({ details }) => details).filter((kind) => kind.startsWith("append")),
    );
    return `${holders.length} ${[...kinds].join()}`.trim();
  });

  expect([...new Set(frames)]).toEqual([
    "0",
    "1",
    "1 append-entries",
    "5",
    "5 append-entries-reply",
  ]);
});

it("takes a healed cut away before a message crosses it, and tells that", () => {
  const sides: (readonly string[])[] = [];
  const frames = film("16:57:07", "16:57:11", ({ picture, flying, sentence }) => {
    if (sides.length === 0) sides.push(...picture.partition!.sides.map(({ members }) => members));
    const isCrossing = flying.some(({ source, target }) =>
      sides.some((side) => side.includes(source) !== side.includes(target)),
    );
    const isCut =
      picture.partition !== undefined ||
      [...(picture.problems?.lines.values() ?? [])].some(({ text }) => text === "cut off");
    return { isCrossing, isCut, lead: sentence.split(".")[0] };
  });

  expect(frames.filter(({ isCrossing }) => isCrossing).length).toBeGreaterThan(20);
  expect(frames.filter(({ isCrossing, isCut }) => isCrossing && isCut)).toEqual([]);
  expect([...new Set(frames.map(({ isCut, lead }) => `${isCut} ${lead}`))]).toEqual([
    "true The cluster has split",
    "false The cut has healed",
  ]);
});
