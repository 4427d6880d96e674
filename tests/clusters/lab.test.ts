/** The Go file in a lab in miniature, with Go's own test runner and its race detector. */
import { execFile, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { hasProgram } from "../support/server/programs.ts";
import { runCommand } from "../support/server/run-command.ts";

type Line = Readonly<Record<string, unknown>>;

interface Run {
  readonly status: number | null;
  readonly output: string;
  readonly file: string;
  readonly lines: readonly Line[];
}

const folder = mkdtempSync(join(tmpdir(), "raftglass-lab-"));
const program = join(folder, "lab.test");
afterAll(() => rmSync(folder, { recursive: true }));

/** `before`: what the file holds. Every line must be whole. */
function record(tests: string, before = "an earlier run\n", prefix = ""): Run {
  const file = join(folder, `${tests}.ndjson`);
  writeFileSync(file, before);
  const env = { ...process.env, RAFTGLASS_FILE: prefix + file, GORACE: "atexit_sleep_ms=0" };
  const ran = spawnSync(program, ["-test.run", tests], { env, encoding: "utf8" });
  const texts = readFileSync(file, "utf8").trimEnd().split("\n");
  const lines = texts.map((text) => JSON.parse(text) as Line);
  return { status: ran.status, output: ran.stdout + ran.stderr, file, lines };
}

function valuesOf(lines: readonly Line[], field: string): readonly unknown[] {
  return lines.filter((line) => field in line).map((line) => line[field]);
}

describe.runIf(hasProgram("go"))("a lab that the Go file records", () => {
  beforeAll(async () => {
    const cwd = fileURLToPath(new URL("../verification/own-raft/", import.meta.url));
    const race = hasProgram("gcc") ? ["-race"] : [];
    await promisify(execFile)("go", ["test", "-c", ...race, "-o", program, "./lab"], { cwd });
    // On a new machine, Go first compiles its standard library with the race detector.
  }, 600_000);

  it("has all that running instances do, also in processes, and nothing of others", async () => {
    const { status, output, file, lines } = record("Sound");
    expect([status, output]).toEqual([0, "PASS\n"]);
    const tests = ["TestSoundWithStoppedInstance", "TestSoundWithProcesses"];
    expect(valuesOf(lines, "test")).toEqual(tests);
    expect(valuesOf(lines, "passed").filter((value) => value !== true)).toEqual(tests);
    expect(valuesOf(lines, "stop")).toEqual(["S0", "S2"]);
    const healed = [["S0", "S1", "S2"]];
    const first = [healed, [["S0"], ["S1", "S2"]], healed];
    expect(valuesOf(lines, "network").slice(0, 3)).toEqual(first);
    const calls = ["AE", "AEReply", "RV", "RVReply"].flatMap((kind) => Array<string>(4).fill(kind));
    expect(valuesOf(lines, "kind").map(String).toSorted()).toEqual(calls);
    expect(valuesOf(lines, "role")).toHaveLength(2 * 3);

    // Only the reader can leave out the one of the stopped process, by its instance.
    expect(valuesOf(lines, "applied")).toHaveLength(3 * 3 + 3 * 500 + 1);
    expect(Math.max(...lines.map((line) => JSON.stringify(line).length))).toBeLessThan(10_000);
    const { out, code } = await runCommand(["check", file]);
    expect(out).toContain("2 leaders");
    expect([code, out]).toEqual([0, expect.stringContaining("No checked rule was broken.")]);
  });

  it("explains a failed test by what its processes applied", async () => {
    const { output, file } = record("FailsWithProcesses");
    expect(output).toMatch(/lab_test\.go:\d+: 102 is not 101/);
    const { out } = await runCommand(["check", file]);
    expect(out).toMatch(/applied 101 at index 1, but S\d applied 102/);
    expect(out).toMatch(/TestFailsWithProcesses failed at .*: 102 is not 101/);
  });

  it.each([
    ["FailsByLog", { failed: "apply error" }],
    ["FailsUnseen", { failed: "" }],
    ["FailsByPanic", { failed: "the test panicked" }],
    ["FailsByExit", { step: "end badly" }],
  ])("loses no line, and claims no success, in %s", (test, last) => {
    const { status, lines } = record(test);
    expect(status).not.toBe(0);
    expect(valuesOf(lines, "applied")).toEqual([1, 1, 1]);
    expect(valuesOf(lines, "passed")).toEqual([true]);
    expect(lines.at(-1)).toMatchObject(last);
  });

  it("keeps the lines of another program if it is told to append", () => {
    const { lines } = record("FailsByExit", '{"step":"before"}\n', "append:");
    expect(valuesOf(lines, "step").slice(0, 2)).toEqual(["before", "agree on 101"]);
  });

  it("passes and writes nothing without RAFTGLASS_FILE", () => {
    const cwd = mkdtempSync(join(folder, "unset-"));
    const env = { GORACE: "atexit_sleep_ms=0" };
    const { stdout } = spawnSync(program, ["-test.run", "Sound"], { cwd, env, encoding: "utf8" });
    expect([stdout, readdirSync(cwd)]).toEqual(["PASS\n", []]);
  });
});
