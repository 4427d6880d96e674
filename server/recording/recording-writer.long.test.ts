import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { fileOf, readInputs } from "#tests/support/core/index.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { openFileSink } from "./recording-writer.ts";

const LINES = ['[0,"f","{}"]\n', '[5,"f","{}"]\n'];

it("a packed recording can be read while it is written, and when it is whole", async () => {
  const file = join(await folderOf({}), "run.ndjson.gz");
  const sink = openFileSink(file, false);
  if (!sink.ok) throw new Error(sink.error);

  for (const line of LINES) sink.value.write(line);
  // A kill leaves the file as it is now.
  const readNow = async () => (await readInputs(fileOf("run", readFileSync(file)))).text;
  await expect.poll(readNow).toBe(LINES.join(""));
  expect(sink.value.startNextFile()).toBe(file.replace("run", "run-2"));
  sink.value.close();
  expect(gunzipSync(readFileSync(file)).toString()).toBe(LINES.join(""));
});
