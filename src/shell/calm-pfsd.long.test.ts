/** Watches five real pfsd daemons before a class, and checks that the graph stays calm and true. */
import { beforeAll, expect, it } from "vitest";
import { drawnPage } from "#tests/support/app/drawn-page.ts";
import { ViewedPage } from "#tests/verification/faults/lectures/surfaces.ts";
import { readExporter } from "#tests/verification/laws/runs.ts";
import { NODE_FLAG } from "#viewer/core/picture/scene/index.ts";
import { termColor } from "#viewer/core/picture/theme/index.ts";
import { logInView } from "#workbench/app/replicated-log/log-in-view.ts";
import { drawnState } from "#workbench/app/store/drawing.ts";

/** The graph beside the log, in a window of 1280x720. */
const SIZE = { width: 760, height: 512 };
const { start = 0, stream } = readExporter("tests/fixtures/pfsd-class", "run.ndjson.gz")!;
const viewed = new ViewedPage(stream);
const page = drawnPage(viewed.page.store);
const { colorTerms } = viewed.page.inbox.termColors;
const frames: ReturnType<typeof look>[] = [];

function look(now: number) {
  viewed.show(now);
  const { scene } = page.frame({ size: SIZE });
  const { nodes, labels, arrows, plates } = scene;
  const log = logInView(drawnState(viewed.page.store.getState()));
  const cells = log?.type === "cells" ? log.rows.flatMap((row) => row.cells) : [];
  const terms = new Set(
    [...labels, ...cells.flatMap(({ entry }) => entry ?? [])].flatMap(({ term }) => term ?? []),
  );
  const deciding = arrows.find(({ isDeciding }) => isDeciding);
  const words = plates.filter(({ isOnNode, text }) => !isOnNode && text).map(({ text }) => text);

  return {
    time: new Date(start + now).toISOString().slice(11, 21),
    sentence: page.sentence(),
    labels,
    terms: [...terms],
    colors: [...terms].map((term) => termColor(term, colorTerms)),
    crosses:
      (scene.failing?.links.length ?? 0) + arrows.filter(({ state }) => state === "lost").length,
    pale: nodes.name.filter((_, i) => nodes.flags[i]! & NODE_FLAG.outdated).join(),
    deciding: deciding && `${nodes.name[deciding.to]}: ${words.join()}`,
  };
}

const between = (from: string, to: string) =>
  frames.filter(({ time }) => from <= time && time < to);
const distinct = <T>(values: readonly T[]): readonly T[] => [...new Set(values)];

beforeAll(() => {
  for (let now = stream[0]!.at + 500; now < stream.at(-1)!.at; now += 250) frames.push(look(now));
}, 120_000);

it("gives each step-down one message in words, which stay as they are", () => {
  expect(distinct(frames.flatMap(({ deciding }) => deciding ?? []))).toEqual([
    "host-4: No: term 8 is newer than 7",
    "host-3: No: term 13 is newer than 12",
    "host-5: No: term 15 is newer than 14",
    "host-1: No: term 22 is newer than 20",
  ]);
});

it("pales the leader that is cut off, from the other's win to the heal", () => {
  const pale = frames.filter((frame) => frame.pale !== "");
  expect(distinct(pale.map((frame) => frame.pale))).toEqual(["host-1"]);
  expect(pale).toEqual(between("18:06:56.5", "18:07:16.2"));
});

it("marks no member as silent once it says that the cut has healed", () => {
  const healed = frames.filter(({ sentence }) => sentence.includes("The cut has healed"));
  expect(healed[0]?.time).toMatch(/^18:07:16/);
  expect(distinct(healed.map(({ crosses }) => crosses))).toEqual([0]);
  expect(distinct(healed.flatMap(({ labels }) => labels.map(({ problem }) => problem)))).toEqual([
    "",
  ]);
});

it("never gives two terms in view one colour, live or after seeking back", () => {
  expect(frames.some(({ terms }) => terms.includes(23) && terms.includes(30))).toBe(true);
  for (const { time, terms, colors } of frames) {
    expect(distinct(colors), time).toHaveLength(terms.length);
    const later = terms.map((term) => termColor(term, colorTerms));
    expect(distinct(later), time).toHaveLength(terms.length);
  }
});

it("changes no term's colour while it is in view", () => {
  for (const [n, { time, terms, colors }] of frames.slice(1).entries()) {
    const before = frames[n]!;
    const kept = terms.map((term, i) => before.colors[before.terms.indexOf(term)] ?? colors[i]);
    expect(colors, time).toEqual(kept);
  }
});

it("keeps each name's size and side while its neighbour gets no heartbeat", () => {
  const shown = [...between("18:04", "18:06:40"), ...between("18:07:16.3", "18:08:50")];
  const labels = shown.flatMap((frame) => frame.labels);
  expect(labels.map(({ problem }) => problem)).toContain("no heartbeat reaches it");
  const looks = labels.map(
    ({ name, size, anchor, isAbove }) => `${name} ${size} ${anchor} ${isAbove}`,
  );
  expect(distinct(looks)).toHaveLength(5);
});
