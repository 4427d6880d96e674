/** Gives the recorded lecture click by click, and holds it against the daemons' own state. */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { fakePage } from "../../../../tests/support/app/fake-session.ts";
import { readRun } from "../../../../tests/support/server/exporter-runs.ts";
import { instant } from "../../../viewer/core/base/index.ts";
import { watchWrite } from "../slow-motion/index.ts";
import { isAsking, wordedReplay } from "../store/index.ts";
import { CHAPTERS } from "./chapters.ts";
import { LectureClicker } from "./lecture-clicker.ts";

const TRUTH = new URL(
  "../../../../tests/fixtures/lectures/pfsd-lecture-truth.txt.gz",
  import.meta.url,
);
const truth = gunzipSync(readFileSync(TRUTH)).toString().split("\n");
/** When the first line after `since` has these words. */
const timeOf = (words: RegExp, since = "18:07") =>
  truth.find((line) => line > since && words.test(line))?.slice(0, 12) ?? "never";

const newPage = () => fakePage({ type: "recording", title: "A lecture" }, 65_536);
const whole = newPage();
const clicker = new LectureClicker(whole.store);
const screens: ReturnType<typeof look>[] = [];
const { entries, start, end } = readRun(
  new URL("../slow-motion/pfsd-lecture.ndjson.gz", import.meta.url),
);
let stop: () => void;

function look({ store } = whole) {
  const slowMotion = store.getState().slowMotion!;
  const worded = wordedReplay(slowMotion);
  const { headline, explanation } = worded.steps[slowMotion.step]!;
  const said = `${headline} ${explanation}`.trim();
  return { ...slowMotion, worded, said, isQuestion: isAsking(store.getState()) };
}

/** Reads the recording on, up to `until` ms. */
function read({ store, live, inbox, advance }: ReturnType<typeof fakePage>, until = Infinity) {
  const from = live.journal.observer.cluster.isDescribed ? live.liveTime() : -Infinity;
  Object.assign(live, { unixTimeAt: (at: number) => start + at });
  for (const { at, text } of entries.filter((each) => each.at > from && each.at <= until)) {
    if (at - live.liveTime() < 1_000) inbox.onFrame({ at: instant(at), wire: text });
    if (at - live.liveTime() >= 1_000) advance(at, text);
  }

  if (until >= end) inbox.onStatus({ type: "ended", at: instant(end) });
  advance(Math.min(until, end));
  store.getState().showSession(live);
}

beforeAll(async () => {
  vi.stubGlobal("window", globalThis);
  vi.stubGlobal("location", { href: "http://localhost/?sample=lecture" });
  read(whole);

  stop = clicker.start();
  await vi.dynamicImportSettled();
  while (whole.store.getState().notice === undefined) {
    screens.push(look());
    clicker.goOn();
  }
}, 120_000);

afterAll(() => {
  stop();
  vi.unstubAllGlobals();
});

test("clicks lead through every chapter in order, and fit into ten minutes at 8 s each", () => {
  expect([...new Set(screens.map(({ replay }) => replay.title))]).toEqual(
    CHAPTERS.map(({ title }, index) => `Recording, ${index + 1} of 7: ${title}`),
  );
  expect(screens.length * 8).toBeLessThanOrEqual(600);
});

test("each chapter begins just before the operator did what it says", () => {
  const acts = [
    "mkdir a on host-3",
    "kill host-1",
    "cut host-2",
    "mount host-5",
    "thaw host-4",
    "kill host-5",
    "mount host-4",
  ];
  const next = CHAPTERS.map(({ time }) =>
    truth.find((line) => line.startsWith(time) && line.includes("ACT")),
  );
  expect(next.map((line) => /ACT (.*?)( \[|$)/.exec(line ?? "")?.[1])).toEqual(acts);
  expect(timeOf(/mkdir e on host-1 ended \[exit 1\]/)).toBe("18:17:23.748");
});

test("each chapter has one question, which the next click answers", () => {
  const pairs = screens.flatMap(({ isQuestion, said }, n) =>
    isQuestion ? `${said} ${screens[n + 1]?.said}` : [],
  );
  expect(pairs).toEqual([
    expect.stringMatching(/three have K, of term 1\. Does host-1 commit it\? Yes/i),
    expect.stringMatching(/voted in term 2\. May they vote again\? Yes/),
    "Two writes at index 11. Which stays? G stays. W is overwritten: it was never committed.",
    expect.stringMatching(/^Will host-5 accept\? Yes\. .*11 matches/),
    expect.stringMatching(/^Will host-5 accept\? No\. .*term 11/),
    expect.stringMatching(/^Three have Q, of term 11\. Does host-2 commit it\? No/),
    expect.stringMatching(/^Will host-4 accept\? No\. Its log ends at 12/),
  ]);
});

test("the late commit says who comes back, and why its leader changes", () => {
  const first = screens.findIndex(({ said }) => said.endsWith("That is not a majority."));
  expect(screens.slice(first + 1, first + 4).map(({ said }) => said)).toEqual([
    "host-5 is back.",
    "host-1 is deposed. host-5 answered it with the higher term 12.",
    expect.stringMatching(/^host-2 \w+ term 15 with it/),
  ]);
  expect(timeOf(/host-1 stops-sending reply-term=12/, "18:17")).toMatch(/^18:17:35/);
});

// The simulator's leaders append a no-op, so no generated lecture has this answer.
test("host-2 really had Q on three members for 100 s without committing it", () => {
  expect(timeOf(/host-5 append index=13/)).toMatch(/^18:17:49/);
  expect(timeOf(/commit=1[3-9]/)).toMatch(/^18:19:29/);
});

test("a question shows no later step and no title, and adds no step to the replay", () => {
  for (const [n, { isQuestion, worded, replay, step, said }] of screens.entries()) {
    if (!isQuestion) continue;
    expect(worded.steps).toHaveLength(step + 1);
    expect(worded.title).not.toBe(replay.title);
    expect(replay).toBe(screens[n - 1]?.replay);
    expect(said.split(" ").length).toBeLessThanOrEqual(14);
  }
});

test("going back leads to the first slide, and answered questions don't come again", () => {
  for (let count = screens.length; count > 0; count -= 1) clicker.goBack();
  expect(look().said).toBe(screens[0]?.said);

  for (let count = screens.length; count > 0; count -= 1) {
    clicker.goOn();
    expect(look().isQuestion).toBe(false);
  }
  expect(look().said).toBe(screens.at(-1)?.said);
});

const LOADING = "Loading the lecture…";

function drawn({ worded, step }: ReturnType<typeof look>) {
  const { cluster, ...rest } = worded.steps[step]!;
  const nodes = [...cluster.nodes.values()].map(({ uuid, role, raft }) => ({ uuid, role, raft }));
  return { ...rest, nodes, title: worded.title, steps: worded.steps.length };
}

/** A lecture whose recording has been read just beyond the beginning of the second chapter. */
async function startEarly() {
  const page = newPage();
  const early = new LectureClicker(page.store);
  read(page, Date.parse(`${new Date(start).toISOString().slice(0, 11)}18:07:38Z`) - start);
  onTestFinished(early.start());
  await vi.dynamicImportSettled();
  return { page, early };
}

test("the first chapter is given while the rest is read, and a click beyond it is kept", async () => {
  const { page, early } = await startEarly();
  const second = screens.findIndex(({ replay }) => replay.title.includes("2 of 7"));
  for (const screen of screens.slice(0, second)) {
    expect(drawn(look(page))).toEqual(drawn(screen));
    early.goOn();
  }
  expect(look(page).said).toBe(screens[second - 1]?.said);
  expect(page.store.getState().notice).toBe(LOADING);

  read(page);
  await expect.poll(() => look(page).said, { timeout: 30_000 }).toBe("We kill the leader.");
  expect(page.store.getState().notice).toBeUndefined();
}, 120_000);

test("a link's step is the first to be shown, whatever is clicked while it loads", async () => {
  vi.stubGlobal("location", { href: "http://localhost/?sample=lecture&write=11-3" });
  vi.stubGlobal("matchMedia", () => ({ matches: true }));
  const { page, early } = await startEarly();
  early.goOn();
  expect(page.store.getState()).toMatchObject({ slowMotion: undefined, notice: LOADING });

  read(page);
  watchWrite(page.store, { index: 11, term: 3 });
  expect(look(page).replay.title).toBe("Recording, 3 of 7: A cut");
  expect(page.store.getState().notice).toBeUndefined();
}, 120_000);

test("the first chapter opens if a link leads nowhere", async () => {
  vi.stubGlobal("location", { href: "http://localhost/?sample=lecture&write=99-9" });
  const { page } = await startEarly();
  vi.stubGlobal("location", { href: "http://localhost/?sample=lecture" });
  await expect.poll(() => page.store.getState().slowMotion?.step, { timeout: 30_000 }).toBe(0);
});
