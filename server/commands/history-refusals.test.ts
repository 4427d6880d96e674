/** What `history` refuses to do, and where its notes about the input go. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it, onTestFinished, vi } from "vitest";
import { fail } from "#viewer/core/base/index.ts";
import { runCommand } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { EXIT } from "../shared/io.ts";
import { type HistoryUse, withHistory } from "./history.ts";

const LOGS = fileURLToPath(new URL("../../tests/fixtures/logs/etcd-3.5-json", import.meta.url));

it.each([
  ["no input", [], "Name logs, a recording, an exporter, or --kubectl SELECTOR."],
  ["two formats", [LOGS, "--json", "--markdown"], "Choose --json or --markdown, not both."],
  ["an address of another scheme", ["ftp://a.test"], "A URL must begin with ws://"],
])("%s is a usage error", async (_, words, sentence) => {
  const { code, err } = await runCommand(["history", ...words]);
  expect([code, err]).toEqual([EXIT.usage, expect.stringContaining(sentence)]);
});

it("an existing output is not replaced without --force", async () => {
  const output = join(await folderOf({ "kept.ndjson": "mine" }), "kept.ndjson");
  const { code, err } = await runCommand(["history", LOGS, "--output", output]);
  expect([code, err]).toEqual([1, `${output} is there already. Add --force to replace it.`]);
  expect(readFileSync(output, "utf8")).toBe("mine");
});

it("no history is printed if the output can't be written", async () => {
  const output = join(await folderOf({}), "missing", "new.ndjson");
  const { code, out, err } = await runCommand(["history", LOGS, "--output", output]);
  expect([code, out, err]).toEqual([1, "", expect.stringContaining(`${output} can't be written`)]);
});

it("a running cluster is not asked if a group is named", async () => {
  const ask = vi.fn<NonNullable<HistoryUse["ask"]>>(() => Promise.resolve(fail({ sentence: "" })));
  const err = vi.fn<(line: string) => void>();
  const io = { out() {}, data() {}, err, stop: new AbortController().signal };
  const use = { ask, refuse: () => EXIT.unknown, print: () => EXIT.done };
  expect(await withHistory(["a.test"], { for: 1, group: "g" }, io, use)).toBe(EXIT.failed);
  expect(err.mock.calls).toEqual([["Only logs have groups. Leave out --group."]]);
  expect(ask).not.toHaveBeenCalled();
});

it("--kubectl needs no target, but kubectl", async () => {
  vi.stubEnv("PATH", await folderOf({}));
  onTestFinished(() => void vi.unstubAllEnvs());
  const { code, err } = await runCommand(["history", "--kubectl", "app=etcd"]);
  expect([code, err]).toEqual([1, "--kubectl needs kubectl, which is not in PATH."]);
});

it("a skipped file is mentioned only in the answer if stderr goes to the same place", async () => {
  const folder = await folderOf({ "core.bin": "\0\u0001\u0002".repeat(100) });
  const note = "1 unrelated file was skipped.";
  const words = ["history", LOGS, join(folder, "core.bin")];
  expect((await runCommand(words)).err).toBe(note);

  const { out, err } = await runCommand(words, { isMerged: true });
  expect([out, err]).toEqual([expect.stringContaining(note), ""]);
});
