/** A write of `--output` that fails is named as such, and not blamed on the input. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { runCommand } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";

const RECORDING = fileURLToPath(
  new URL("../../public/recordings/five-nodes-three-crashes.ndjson", import.meta.url),
);
const LOGS = fileURLToPath(new URL("../../samples/election", import.meta.url));

async function withoutTemporaryFiles(): Promise<string> {
  const folder = await folderOf({ "old.ndjson": "mine" });
  for (const name of ["TMPDIR", "TEMP"]) vi.stubEnv(name, join(folder, "missing"));
  onTestFinished(() => void vi.unstubAllEnvs());
  return folder;
}

describe.each(["history", "status"])("%s", { tags: "long" }, (command) => {
  it("names the output and the temporary folder, and keeps the old file", async () => {
    const folder = await withoutTemporaryFiles();
    const output = join(folder, "old.ndjson");
    const { code, err } = await runCommand([command, RECORDING, "-o", output, "--force"]);
    expect(code).toBe(1);
    expect(err).toContain(`${output} can't be written, because a temporary file in ${folder}`);
    expect(readFileSync(output, "utf8")).toBe("mine");
  });

  it("needs no copy of the input to write a new file", async () => {
    const output = join(await withoutTemporaryFiles(), "new.ndjson");
    await runCommand([command, RECORDING, "-o", output]);
    expect(readFileSync(output, "utf8")).toContain('"commonName":"node-4"');
  });

  it("says that the output's folder is missing", async () => {
    const output = join(await folderOf({}), "missing", "new.ndjson");
    const { code, err } = await runCommand([command, LOGS, "-o", output]);
    expect([code, err]).toEqual([1, expect.stringContaining("its folder does not exist")]);
  });

  it.runIf(existsSync("/dev/full"))("names a full disk", async () => {
    const { code, err } = await runCommand([command, LOGS, "-o", "/dev/full", "--force"]);
    expect([code, err]).toEqual([1, expect.stringMatching(/full can't be written: ENOSPC/)]);
  });
});
