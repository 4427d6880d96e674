import { expect, onTestFinished, test, vi } from "vitest";
import { fakePage } from "../../../tests/support/app/fake-session.ts";
import { readRun } from "../../../tests/support/server/exporter-runs.ts";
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
  expect(store.getState().slowMotion?.replay.title).toBe("How entry 10 was committed");
});
