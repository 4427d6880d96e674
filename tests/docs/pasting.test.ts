/** The manual's commands can be pasted into bash and zsh, and the README's on Windows too. */
import { spawnSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { hasProgram } from "../support/server/programs.ts";
import { blocksIn, commandsIn, unixProblemOf, windowsProblemOf } from "./pasting.ts";

const read = (path: string): string => readFileSync(path, "utf8");

const PAGES: readonly string[] = [".", "bench", "docs", "samples", "src", "tests"].flatMap(
  (folder) =>
    readdirSync(folder, { recursive: folder !== ".", encoding: "utf8" })
      .filter((name) => name.endsWith(".md"))
      .map((name) => join(folder, name)),
);

function problemsIn(path: string, problemOf: (command: string) => string | undefined): string[] {
  return commandsIn(read(path)).flatMap((command) => {
    const problem = problemOf(command);
    return problem === undefined ? [] : `${path}: ${problem}: ${command}`;
  });
}

test("all commands suit the prompts of bash and zsh", () => {
  expect(PAGES.flatMap((path) => problemsIn(path, unixProblemOf))).toEqual([]);
});

test("the README's commands suit PowerShell 5.1 and cmd", () => {
  expect(problemsIn("README.md", windowsProblemOf)).toEqual([]);
});

test.for(["bash", "zsh"])("%s can parse every block", (shell, { skip }) => {
  skip(!hasProgram(shell), `${shell} is not installed`);
  for (const input of PAGES.flatMap((path) => blocksIn(read(path)))) {
    const { status, stderr } = spawnSync(shell, ["-n"], { input, encoding: "utf8" });
    expect({ input, status, stderr }).toMatchObject({ status: 0 });
  }
});

test("commands are found in blocks, sentences and tables", () => {
  const page = "  ```sh\n  a\n  ```\n```console\n$ b\noutput\n```\n| `go test \\| c` | `word` |";
  expect(commandsIn(page)).toEqual(["a\n", "b", "go test | c"]);
});

test.each([
  "npm start  # runs it",
  "raftglass host?token=1",
  "raftglass [::1]:10100",
  "raftglass --follow host:/var/log/*.log",
  "raftglass --follow $host:etcd.log",
  'echo "a!b"',
  "echo =a",
])("%s is refused everywhere", (command) => {
  expect(unixProblemOf(command)).toBeDefined();
});

test.each([
  "npm ci && npm start",
  "npm ci; npm start",
  "npm start -- --etcd",
  "raftglass host-{1,2}",
  "raftglass ~/logs",
  "raftglass 'a b'",
  'raftglass "$HOME"',
  "PORT=1 npm start",
  "cp -r a b",
])("%s is refused only in the README", (command) => {
  expect(unixProblemOf(command)).toBeUndefined();
  expect(windowsProblemOf(command)).toBeDefined();
});
