/** The command `npm run verify -- raft`, for both its main thread and its workers. */

import type { Launcher } from "../../support/launcher.ts";
import { readOptions } from "./options.ts";
import { checkSeed } from "./seed.ts";
import { checkSeeds } from "./seeds.ts";
import { searchSmall } from "./states.ts";

/** A property was violated. `raftglass sim` uses the same exit code. */
const FALLEN = 4;
const WRONG_USE = 2;

/** Returns the exit code. */
export async function main(args: readonly string[], { ownUrl }: Launcher): Promise<number> {
  const options = readOptions(args);
  if (!options.ok) {
    console.error(options.error);
    return WRONG_USE;
  }

  const { seed, states, names } = options.value;
  if (states) return searchSmall(names) ? 0 : FALLEN;
  if (seed === undefined) return (await checkSeeds(options.value, ownUrl)) ? 0 : FALLEN;

  const { report, steps } = checkSeed(seed, options.value.steps, true);
  console.log(report ?? `Seed ${seed}: nothing fell in ${steps} steps.`);
  return report === undefined ? 0 : FALLEN;
}
