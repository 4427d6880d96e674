import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { folderOf } from "#tests/support/server/temporary.ts";
import { FolderChanges } from "./folder-changes.ts";

it("rests until a change is reported, and never again once one was not", async () => {
  const folder = await folderOf({});
  const folders = new Set([folder]);
  const changes = new FolderChanges();
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });

  onTestFinished(() => {
    changes.close();
    vi.useRealTimers();
  });

  await changes.rest(folders, false);
  const untilWritten = changes.rest(folders, false);
  expect(vi.getTimerCount()).toBe(1);
  writeFileSync(join(folder, "x.log"), "");
  await untilWritten;

  const untilTimeout = changes.rest(folders, true);
  vi.runAllTimers();
  await untilTimeout;
  await changes.rest(folders, true);
  await changes.rest(folders, false);
});
