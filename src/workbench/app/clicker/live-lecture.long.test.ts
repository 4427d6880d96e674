/** Gives two lectures on five real pfsd daemons again, frame by frame, and reads what the class reads. */
import { expect, onTestFinished, test, vi } from "vitest";
import { drawnPage } from "#tests/support/app/drawn-page.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { readRun } from "#tests/support/server/exporter-runs.ts";
import { instant } from "#viewer/core/base/index.ts";
import { isAsking } from "../store/index.ts";
import { Clicker } from "./clicker.ts";

const FLOOR = "pfsd-from-the-floor";
const FRAME_MS = 40;

/** Returns a page, and a function that sends it the recording up to a time. */
function openLecture(name: string) {
  const page = fakePage(undefined, 65_536);
  const { entries } = readRun(`../lectures/${name}`);
  let sent = 0;

  const sendUntil = (until: number): void => {
    for (; (entries[sent]?.at ?? Infinity) <= until; sent += 1) {
      page.inbox.onFrame({ at: instant(entries[sent]!.at), wire: entries[sent]!.text });
    }
    page.advance(until);
  };
  return { store: page.store, sendUntil };
}

/** The steps of all stops between two seconds of the recording. The teacher clicks every `everyMs`. */
async function stepsIn(name: string, from: number, to: number, everyMs = 250) {
  vi.stubGlobal("matchMedia", () => ({ matches: false }));
  const { store, sendUntil } = openLecture(name);
  sendUntil(from * 1_000);
  const clicker = new Clicker(store);
  onTestFinished(clicker.start());
  await vi.dynamicImportSettled();

  const said: string[] = [];
  let last = { title: "", at: 0 };
  for (let ms = 250; ms <= (to - from) * 1_000; ms += 250) {
    sendUntil(from * 1_000 + ms);
    await Promise.resolve();
    if (ms % everyMs !== 0) continue;

    while (store.getState().slowMotion) {
      const { replay, step } = store.getState().slowMotion!;
      const { at, headline, explanation } = replay.steps[step]!;
      // No stop begins before the last one has ended.
      if (replay.title !== last.title) expect(at).toBeGreaterThanOrEqual(last.at);
      last = { title: replay.title, at };
      if (!isAsking(store.getState())) said.push(`${headline} ${explanation}`.trim());
      clicker.goOn();
    }
  }

  return said;
}

/** Each new sentence above the picture between two seconds of the recording, drawn from `start` on. */
function sentencesIn(name: string, from: number, to: number, start = from): readonly string[] {
  const { store, sendUntil } = openLecture(name);
  sendUntil(start * 1_000);
  const page = drawnPage(store);
  const sentences: string[] = [];

  for (let ms = start * 1_000; ms <= to * 1_000; ms += FRAME_MS) {
    sendUntil(ms);
    page.frame();
    const sentence = page.sentence();
    if (ms >= from * 1_000 && sentence !== sentences.at(-1)) sentences.push(sentence);
  }
  return sentences;
}

test("a thawed leader is a stop, also if its timer has raised the term of its calls", async () => {
  expect(await stepsIn(FLOOR, 165, 170)).toEqual([
    "host-3 is back, and still calls as leader, in term 4.",
    "host-1 refuses. It is in term 5.",
    "host-3 stands in term 4: still too old.",
    "host-3 hears host-5, and follows in term 5.",
  ]);
});

test.each([
  [29, "host-1 is back, and still calls as leader of term 1."],
  [89, "host-4 is back, and still calls as leader, in term 4."],
])("so is the leader that is thawed after %d s", async (from, first) => {
  expect((await stepsIn("pfsd-thaws", from, from + 4))[0]).toBe(first);
});

test.each([
  ["at once", 1_000],
  ["only after the commit", 30_000],
])("a write without a majority is told in order, if the teacher clicks %s", async (_, everyMs) => {
  expect(await stepsIn(FLOOR, 195, 225, everyMs)).toEqual([
    "host-1 passes a write to host-5, the leader of term 5.",
    "host-5 appends write M as entry 16. It is not committed yet.",
    "It reaches host-1: two of five. That is not a majority.",
    "Still on two of five. No commit has been seen.",
    "host-2 is back, and lacks entry 16.",
    "host-5 sends entry 16, to follow entry 15 of term 5.",
    "Entry 15 matches, so host-2 stores entry 16.",
    "Entry 16 is committed: three of five have stored it, in host-5’s own term.",
    "host-1 and host-2 learn of the commit from host-5’s next message.",
    expect.stringMatching(/have applied it/),
  ]);
});

test("a return during an election is left to the election", async () => {
  const steps = await stepsIn(FLOOR, 266, 288);
  expect(steps[0]).toMatch(/^host-4 asks for votes in term 6/);
  expect(steps.filter((step) => step.includes("lacks"))).toEqual([
    "host-4 is back, and lacks entry 16.",
  ]);
});

test("the sentence names a write that has no majority", () => {
  expect(sentencesIn(FLOOR, 196, 199).at(-1)).toBe(
    "No majority for 8 s. host-5 took write M, but can't commit it.",
  );
});

test("the sentence tells a write while its packets fly, and then changes only its end", () => {
  expect(sentencesIn(FLOOR, 8, 13).slice(1)).toEqual([
    "host-2 passed a write to host-1: entry 10 (K), not yet committed.",
    "host-2 passed a write to host-1: entry 10 (K), committed in 4 ms.",
  ]);
});

test("the sentence has no doubt that the picture has settled", () => {
  expect(sentencesIn(FLOOR, 60.3, 60.5, 59).join()).toContain("yet to call it");
  expect(sentencesIn(FLOOR, 60.55, 63, 59).join()).not.toContain("yet to call it");
  expect(sentencesIn(FLOOR, 166.75, 169, 166).join()).not.toContain("lacks");
});
