import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { runCommand } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { expandWildcards } from "./wildcards.ts";

const WIN = "2026-03-10T09:00:00Z I | raft: a1000000000000a1 became leader at term 2\n";
const FILES = { "my logs/a.log": WIN, "my logs/B.LOG": "", "my logs/a_log": "", "[c]/a.log": "" };

it.each([
  ["my logs/*.log", "my logs/B.LOG", "my logs/a.log"],
  ["*/a.log", "[c]/a.log", "my logs/a.log"],
  ["[?]/*", "[c]/a.log"],
  ["none/*.log", "none/*.log"],
])("expands %s", async (word, ...paths) => {
  const folder = await folderOf(FILES);
  expect(expandWildcards(join(folder, word))).toEqual(paths.map((path) => join(folder, path)));
});

it("a command on Windows gets the files that match", async () => {
  const words = ["status", join(await folderOf(FILES), "my logs/a.*")];
  const { platform } = process;
  // The first run loads the command's modules for the real platform.
  await runCommand(words);
  onTestFinished(() => void Object.defineProperty(process, "platform", { value: platform }));
  Object.defineProperty(process, "platform", { value: "win32" });
  expect((await runCommand(words)).out).toContain("leads");
});
