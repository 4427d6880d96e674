/**
 * The command `npm run verify -- oracle`: compares random scripts and etcd's own test data. Exit
 * code 1 means a difference or too little coverage, 2 a wrong argument.
 */

import { parseArgs } from "node:util";
import { FAULTS } from "#classroom/core/raft/index.ts";
import { type OracleOptions, runCommand } from "./command.ts";

const USAGE =
  "npm run verify -- oracle [--scripts N] [--seed FIRST] [--play FILE]\n" +
  "  --scripts N    how many random scripts to compare; 100000 by default\n" +
  "  --seed FIRST   the first script's seed, counted up from there; 1 by default\n" +
  "  --play FILE    compares the one script in the file, as a difference prints it\n" +
  "  --broken RULE  switches a rule off on our side, to see that the comparison notices";

function options(args: string[]): OracleOptions | string {
  try {
    const { values } = parseArgs({
      args,
      options: {
        scripts: { type: "string", default: "100000" },
        seed: { type: "string", default: "1" },
        play: { type: "string" },
        broken: { type: "string", multiple: true, default: [] },
      },
    });

    const scripts = Number(values.scripts);
    const seed = Number(values.seed);
    if (!/^\d{1,9}$/.test(values.scripts)) {
      return `--scripts wants a number, not ${values.scripts}.`;
    }

    if (!/^\d{1,9}$/.test(values.seed)) return `--seed wants a number, not ${values.seed}.`;
    const broken = values.broken.map((id) => FAULTS.find((fault) => fault.id === id)?.id);
    if (!broken.every((id) => id !== undefined)) {
      return `--broken wants one of ${FAULTS.map(({ id }) => id).join(", ")}.`;
    }

    return { scripts, seed, play: values.play, broken };
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

/** Returns the exit code. */
export async function main(args: string[]): Promise<number> {
  const chosen = options(args);
  if (typeof chosen === "string") {
    console.error(`${chosen}\n\n${USAGE}`);
    return 2;
  }
  return (await runCommand(chosen)) ? 0 : 1;
}
