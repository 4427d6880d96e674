import { expect, onTestFinished, test, vi } from "vitest";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { readRun } from "#tests/support/server/exporter-runs.ts";
import { instant, requireValue } from "#viewer/core/base/index.ts";
import { openPlayhead } from "../playback/index.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";
import { Clicker } from "./clicker.ts";

test("a real write's replay opens with the report of its commit", async () => {
  vi.stubGlobal("matchMedia", () => ({ matches: false }));
  const { store, live, advance } = fakePage(undefined, 65_536);
  const { entries } = readRun("../lectures/pfsd-lost-write", "08:18:47");
  const commitIndex = () => replicatedLogOf(live).logsAt(live.liveTime()).committed.at(-1)?.last;

  for (const { at, text } of entries.slice(0, 20)) advance(at, text);
  onTestFinished(new Clicker(store).start());
  await vi.dynamicImportSettled();

  // No timer gets a turn in this loop.
  for (const { at, text } of entries.slice(20)) {
    if (commitIndex() === 10) break;
    advance(at, text);
  }

  await Promise.resolve();
  expect(store.getState().slowMotion?.replay.title).toMatch(/^Write [A-Z]$/);
});

test.each([
  ["plays on while no frame is drawn", ["election"]],
  ["stalls between a frame and a look", ["election"]],
  ["is sought", []],
])("the stops of a recording that %s", (how, stops) => {
  vi.stubGlobal("matchMedia", () => ({ matches: false }));
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const { store, live, advance } = fakePage({ type: "recording", title: "A lecture" }, 65_536);
  const { entries } = readRun("../lectures/pfsd-writes-and-restarts", "21:04:55");
  for (const { at, text } of entries) advance(at, text);

  const playhead = requireValue(openPlayhead(store, performance), "a playhead");
  playhead.seek(instant(live.liveTime() - 75_000));
  playhead.play();
  const clicker = new Clicker(store);
  onTestFinished(clicker.start());

  if (how === "is sought") {
    playhead.seek(live.liveTime());
  } else if (how.startsWith("stalls")) {
    vi.advanceTimersByTime(100);
    playhead.publish(performance.now());
    vi.spyOn(performance, "now").mockReturnValue(performance.now() + 70_000);
    vi.advanceTimersByTime(150);
  } else {
    vi.advanceTimersByTime(70_000);
  }
  playhead.publish(performance.now());
  vi.advanceTimersByTime(250);

  const { shown, waiting } = clicker.stops.getState();
  expect([...shown, ...waiting].map(({ type }) => type)).toEqual(stops);
});
