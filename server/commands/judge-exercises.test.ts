import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { EXERCISES, Judge, solve, startTextOf } from "../../src/core/teach/exercises/index.ts";
import { encodeRun } from "../../src/core/teach/simulation/index.ts";
import { runCommand } from "../../testing/server/run-command.ts";
import { folderOf } from "../../testing/server/temporary.ts";

const PAGE = "https://raft.example/page/?theme=dark#exercise=";

/** Judges what stands in a file. */
async function judged(text: string) {
  return runCommand(["sim", "--judge", `${await folderOf({ "links.txt": text })}/links.txt`]);
}

test("each link gets a line, after what stands before it", async () => {
  const [exercise] = EXERCISES;
  if (exercise === undefined) throw new Error("there are exercises");
  const solved = `${PAGE}${exercise.id}/${encodeRun(solve(exercise)).replace(/\*$/, "e")}`;
  const { code, out, err } = await judged(
    [
      `Ann Lee: ${solved}`,
      `Bob: ${PAGE}${exercise.id}/${startTextOf(exercise)}`,
      "Cem: later",
      `${PAGE}no-leader/${encodeRun(solve(exercise))}`,
      `${PAGE}no-leader/nonsense`,
      `${PAGE}nothing/x`,
    ].join("\n"),
  );
  expect(out.split("\n")).toEqual([
    expect.stringMatching(/^Ann Lee: another-leader: done at \d\.\d s$/),
    "Bob: another-leader: not done. S1 leads, not S3.",
    "no-leader: does not count. This run did not begin with the cluster of this exercise.",
    expect.stringMatching(/^no-leader: does not count\. This is not the text of a run/),
    "nothing: does not count. There is no such exercise.",
  ]);
  expect(err).toBe("1 of 5 done.");
  expect(code).toBe(4);
});

test("links can come on stdin, and all done is code 0", async () => {
  const lines = EXERCISES.slice(0, 3).map(
    (exercise) => `${PAGE}${exercise.id}/${encodeRun(solve(exercise))}\r\n`,
  );
  const { code, err } = await runCommand(["sim", "--judge", "-"], { input: Readable.from(lines) });
  expect([code, err]).toEqual([0, "3 of 3 done."]);
});

test("the time is rounded down, as in the page", async () => {
  for (const exercise of EXERCISES.slice(0, 4)) {
    const run = solve(exercise);
    const judgement = new Judge(exercise).follow(run, Infinity);
    const tenths = judgement?.type === "done" ? Math.floor(judgement.at / 100_000) : NaN;
    const { out } = await judged(`${PAGE}${exercise.id}/${encodeRun(run)}`);
    expect(out).toContain(`done at ${(tenths / 10).toFixed(1)} s`);
  }
});

test("a file without links, or that is not there, is an error", async () => {
  expect(await judged("hello")).toMatchObject({ code: 1, out: "" });
  const missing = await runCommand(["sim", "--judge", "/nowhere/links.txt"]);
  expect(missing).toMatchObject({ code: 1, err: expect.stringContaining("ENOENT") as string });
});
