/** Runs all comparisons with etcd's library, and prints the results. */

import { readFileSync } from "node:fs";
import type { RaftOptions } from "#classroom/core/raft/index.ts";
import { Counts } from "./counts.ts";
import { compareData } from "./data.ts";
import { generate } from "./generate.ts";
import { Library } from "./library.ts";
import { ScriptComparer } from "./script-comparer.ts";
import type { Script } from "./script.ts";

/** How many scripts one side may be ahead of the other. */
const AHEAD = 300;
const MAX_DIFFERENCES = 3;
/** With fewer scripts, some events may never happen by chance. */
const ENOUGH = 5_000;

export interface OracleOptions {
  readonly scripts: number;
  readonly seed: number;
  readonly play: string | undefined;
  readonly broken: RaftOptions["broken"];
}

/** Where build.sh puts the Go program. */
const FOLDER = new URL("../../../dist/oracle/", import.meta.url);
const PROGRAM = new URL("etcd-raft", FOLDER).pathname;

/** True when there is no difference, and everything worth comparing has happened. */
export async function runCommand({ scripts, seed, play, broken }: OracleOptions): Promise<boolean> {
  const library = new Library(PROGRAM);
  try {
    const comparer = new ScriptComparer(library, broken);
    if (play !== undefined) {
      const script = JSON.parse(readFileSync(play, "utf8")) as Script;
      const report = await comparer.compare(script, new Counts());
      console.log(report ?? "No difference.");
      return report === undefined;
    }

    const folder = readFileSync(new URL("etcd-raft-folder", FOLDER), "utf8").trim();
    const dataAgrees = compareData(folder, PROGRAM);
    return (await compareScripts(comparer, scripts, seed)) && dataAgrees;
  } finally {
    library.close();
  }
}

async function compareScripts(
  comparer: ScriptComparer,
  scripts: number,
  first: number,
): Promise<boolean> {
  const counts = new Counts();
  const start = performance.now();
  const waiting: Promise<string | undefined>[] = [];
  let differences = 0;
  for (let seed = first; seed < first + scripts || waiting.length > 0; seed++) {
    if (seed < first + scripts) waiting.push(comparer.compare(generate(seed), counts));
    // Lets the library's answers arrive while ours plays.
    await new Promise((resolve) => setImmediate(resolve));
    if (waiting.length <= AHEAD && seed < first + scripts) continue;

    const report = await waiting.shift();
    if (report === undefined) continue;

    console.log(report);
    differences += 1;
    if (differences < MAX_DIFFERENCES) continue;

    // There are enough differences; the remaining results no longer matter.
    for (const other of waiting) other.catch(() => {});
    break;
  }

  const seconds = (performance.now() - start) / 1000;
  const rate = Math.round(counts.scripts / seconds);

  console.log(
    `${counts.scripts} random scripts from seed ${first} compared in ${seconds.toFixed(1)} s, ` +
      `${rate} a second: ${differences} differences.`,
  );

  for (const [name, count] of counts.entries()) console.log(`  ${name}: ${count}`);
  const missing = counts.missing();
  if (scripts >= ENOUGH && missing.length > 0) {
    console.log(`Never happened, so that nothing was compared of it: ${missing.join(", ")}.`);
    return false;
  }

  if (scripts >= ENOUGH && counts.endsTooOften()) {
    console.log("Too many scripts ended early, so that too little was compared.");
    return false;
  }

  return differences === 0;
}
