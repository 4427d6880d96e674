import { expect, it, vi } from "vitest";
import { inputFromBytes } from "./recording-input.ts";
import { readFiles } from "./reading/read-files.ts";
import { streamOf } from "./reading/text-chunks.ts";
import type { LoadingTask } from "./loading-progress.ts";
import { StoredRecording } from "./stored-recordings.ts";

const LINES = new Blob(["no line\n".repeat(2_000_000)]);

/** As the viewer has stopped it. */
function stopped(): LoadingTask {
  const nothing = (): void => undefined;
  const signal = AbortSignal.abort();
  return {
    signal,
    totalBytes: LINES.size,
    addBytes: nothing,
    markFirstPart: nothing,
    end: nothing,
  };
}

it("a file that is stopped while its worker is on the way is not read", async () => {
  const slice = vi.spyOn(Blob.prototype, "slice");
  const files = [{ name: "a", data: LINES }];
  expect(await readFiles(files, new StoredRecording(() => files), stopped())).toBeUndefined();
  expect(slice).not.toHaveBeenCalled();
});

it("bytes from elsewhere that are stopped are not read either", async () => {
  const { entries } = inputFromBytes(
    stopped(),
    streamOf(LINES),
    () => LINES,
    () => true,
  );
  expect(await entries.begin()).toMatchObject({ ok: false });
  expect(entries.isOver).toBe(true);
});
