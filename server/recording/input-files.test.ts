import { expect, it } from "vitest";
import { trackProgress } from "./input-files.ts";

it("counts each byte once, shows what is unpacked, and stops there", async () => {
  const shown = [] as string[];
  const stopping = new AbortController();
  const files = ["a.log", "b.log.gz"].map((file) => ({ file, size: 4e6 }));
  const progress = (text: string) => void shown.push(text);
  const { onRead, onUnpacked } = trackProgress(files, { progress, stop: stopping.signal });
  for (const read of [1e6, 1e6, 4e6]) onRead("a.log", read);
  await onUnpacked(9e6);

  expect(shown.map((text) => text.replace("Reading 2 files: ", ""))).toEqual([
    "1 of 8 MB",
    "1 of 8 MB",
    "4 of 8 MB",
    "4 of 8 MB, 9 MB unpacked",
  ]);

  const next = onUnpacked(1);
  stopping.abort();
  await expect(next).rejects.toThrow("aborted");
});
