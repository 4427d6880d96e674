/** Checks Raft in one random world. */

import type { RaftVariant } from "#classroom/core/raft/index.ts";
import { encodeRun, simplifyRun } from "#classroom/core/simulation/index.ts";
import { randomRun } from "#classroom/core/simulation/search/random-run.ts";

export interface SeedResult {
  readonly seed: number;
  readonly steps: number;
  /** The violation and how to reproduce it; undefined when there is none. */
  readonly report: string | undefined;
}

/** Maximum number of replays for simplifying a run. */
const REPLAYS = 2_000;

/** Every second world follows etcd where it differs from the paper. */
function rulesOf(seed: number): RaftVariant {
  return seed % 2 === 0 ? "etcd" : "paper";
}

/** `simplify`: also search for the fewest actions that cause the violation. */
export function checkSeed(seed: number, steps: number, simplify: boolean): SeedResult {
  const again = `npm run verify -- raft --seed ${seed} --steps ${steps}`;
  try {
    const { run, violation, steps: done } = randomRun(seed, steps, { rules: rulesOf(seed) });
    if (violation === undefined) return { seed, steps: done, report: undefined };
    const lines = [`Seed ${seed}: ${violation.invariant} fell. ${violation.sentence}`];
    if (!simplify) return { seed, steps: done, report: [...lines, again].join("\n") };
    const shortest = simplifyRun({ run, violation }, REPLAYS).run;
    for (const { at, action } of shortest.actions) lines.push(`${at} µs ${JSON.stringify(action)}`);
    return { seed, steps: done, report: [...lines, encodeRun(shortest)].join("\n") };
  } catch (error) {
    const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return { seed, steps: 0, report: `Seed ${seed}: ${text}\n${again}` };
  }
}
