/** The command line of `npm run verify -- raft`. */

import { parseArgs } from "node:util";
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import { SMALL_SEARCHES } from "../state-search/bounds.ts";

export interface CheckOptions {
  /** Number of seeds, starting with `from`. */
  readonly seeds: number;
  readonly from: number;
  /** Number of events in each world. */
  readonly steps: number;
  readonly workers: number;
  /** Check only this seed. */
  readonly seed: number | undefined;
  /** Search the small worlds instead. */
  readonly states: boolean;
  /** Names of the small worlds to search; all when empty. */
  readonly names: readonly string[];
}

const NAMES = SMALL_SEARCHES.map(({ name }) => name);

const USAGE = `Usage: npm run verify -- raft [--seeds 100] [--from 1] [--steps 10000] [--workers 2]
       npm run verify -- raft --seed N --steps M     one world again
       npm run verify -- raft --states [NAME...]     the small worlds, from end to end:
                                                    all of them, or these of
                                                    ${NAMES.join(" ")}`;

export function readOptions(args: readonly string[]): Result<CheckOptions, string> {
  const number = { type: "string" } as const;
  try {
    const { values, positionals } = parseArgs({
      args: [...args],
      allowPositionals: true,
      options: {
        seeds: number,
        from: number,
        steps: number,
        workers: number,
        seed: number,
        states: { type: "boolean" },
      },
    });

    return checked({
      seeds: Number(values.seeds ?? 100),
      from: Number(values.from ?? 1),
      steps: Number(values.steps ?? 10_000),
      workers: Number(values.workers ?? 2),
      seed: values.seed === undefined ? undefined : Number(values.seed),
      states: values.states ?? false,
      names: positionals,
    });
  } catch (error) {
    return fail(`${error instanceof Error ? error.message : String(error)}\n${USAGE}`);
  }
}

function checked(options: CheckOptions): Result<CheckOptions, string> {
  const { seeds, from, steps, workers, seed = 1, states, names } = options;
  for (const [name, value] of Object.entries({ seeds, from, steps, workers, seed })) {
    if (!Number.isSafeInteger(value) || value < 1 || value > 100_000_000) {
      return fail(`--${name} must be a positive integer.\n${USAGE}`);
    }
  }

  const unknown = names.find((name) => !NAMES.includes(name));
  if (unknown !== undefined) return fail(`There is no small world named ${unknown}.\n${USAGE}`);
  if (names.length > 0 && !states) return fail(`A name goes with --states.\n${USAGE}`);

  return workers > 64 ? fail(`--workers must be at most 64.\n${USAGE}`) : ok(options);
}
