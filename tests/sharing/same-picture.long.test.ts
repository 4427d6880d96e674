/** Whoever opens a shared recording sees the same leaders, elections, cards, logs and slow motion. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, it } from "vitest";
import { headerLine } from "#workbench/core/stream/recording/index.ts";
import { watchDemo } from "../support/app/demo-fixture.ts";
import { shortOrLong } from "../support/core/long.ts";
import { runCommand } from "../support/server/run-command.ts";
import { folderOf } from "../support/server/temporary.ts";
import { fixtureInputs, isInShare } from "../verification/against/inputs.ts";
import { plainStreams } from "../verification/against/plain-streams.ts";
import { pictureOf, sharedCopyOf } from "./same-picture.ts";

const SAMPLES = [
  ...["election", "full-disk", "lab-test.ndjson.gz", "own-raft.ndjson", "pfsd.ndjson.gz"].map(
    (name) => `samples/${name}`,
  ),
  "public/recordings/five-nodes-three-crashes.ndjson",
  "src/workbench/app/slow-motion/pfsd-election.ndjson",
  "src/workbench/app/slow-motion/pfsd-partition.ndjson",
];
const isChosen = ({ name }: { name: string }): boolean =>
  shortOrLong(isInShare(name), true) || name.includes("/released/");

/** What `history --output` writes, or undefined if the input has no history. */
async function written(files: readonly string[], ...flags: string[]): Promise<string | undefined> {
  const file = join(await folderOf({}), "out.ndjson");
  const { code } = await runCommand(["history", ...files, "--output", file, ...flags]);
  return code === 0 ? readFile(file, "utf8") : undefined;
}

it.each(SAMPLES)("the sample %s", async (path) => {
  const source = pictureOf((await written([path], "--verbatim")) ?? "");
  expect(source.nodes).not.toEqual([]);
  expect(pictureOf((await written([path])) ?? "")).toEqual(source);
});

it.each(fixtureInputs().filter(isChosen))("$name", async ({ files }) => {
  const [source, copy] = [await written(files, "--verbatim"), await written(files)];
  expect(copy && pictureOf(copy)).toEqual(source && pictureOf(source));
});

it("the demo", () => {
  const { environment, frames } = watchDemo(5, 1);
  const lines = [headerLine({})];
  for (let at = 0; at < 90_000; at += 50) {
    environment.pass(50);
    lines.push(`${JSON.stringify([50, "f", `[${frames.splice(0).join()}]`])}\n`);
  }

  const source = pictureOf(lines.join(""));
  expect(source.cards.length).toBeGreaterThan(1);
  expect(source.replays.length).toBeGreaterThan(2);
  expect(pictureOf(sharedCopyOf(lines.join("")))).toEqual(source);
});

it.each(plainStreams(1).filter(isChosen))("a plain exporter: $name", ({ write }) => {
  const { recording } = write();
  expect(pictureOf(sharedCopyOf(recording))).toEqual(pictureOf(recording));
});
