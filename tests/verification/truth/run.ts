/** The command `npm run verify -- truth`, for both its main thread and its workers. */
import { parseArgs } from "node:util";
import type { Launcher } from "../../support/launcher.ts";
import { Workers } from "../workers.ts";
import { observersNamed } from "./observers.ts";
import { QUESTIONS, type Tally } from "./scorecard.ts";
import { type Score, watchWorld } from "./watch-world.ts";
import { STATEMENTS } from "./judge.ts";

const USAGE = `Usage: npm run verify -- truth [--worlds 300] [--from 1] [--workers 2]
       npm run verify -- truth --seed N     one world, with every claim as it is made
With --observer TEXT, only the observers whose names contain that text watch.`;
/** A definite claim was false for longer than anybody needs to notice, or too few were made. */
const FALSE_CLAIM = 4;
/** With fewer, the share of "not known" is a matter of luck. */
const ENOUGH_WORLDS = 100;

const WORKERS = new Workers(({ seed, observer }: { seed: number; observer: string }) =>
  watchWorld(seed, observersNamed(observer)),
);

/** Returns the exit code. */
export async function main(args: readonly string[], { ownUrl }: Launcher): Promise<number> {
  const text = { type: "string" } as const;
  const { values } = parseArgs({
    args: [...args],
    options: { worlds: text, from: text, workers: text, seed: text, observer: text },
  });

  const worlds = Number(values.worlds ?? 300);
  const from = Number(values.from ?? 1);
  const workers = Number(values.workers ?? 2);
  const seed = Number(values.seed ?? 1);
  const { observer = "" } = values;
  const observers = observersNamed(observer);
  if (
    ![worlds, from, workers, seed, observers.length].every((n) => Number.isSafeInteger(n) && n > 0)
  ) {
    console.error(USAGE);
    return 2;
  }

  if (values.seed !== undefined) {
    const falseClaims = watchWorld(seed, observers, console.log).flatMap((score) =>
      [...score.falseClaims.values()].map((claim) => [score.observer, claim]),
    );
    for (const claim of falseClaims) console.log(JSON.stringify(claim));
    return falseClaims.length === 0 ? 0 : FALSE_CLAIM;
  }

  const sum = new Summary();
  const tasks = Array.from({ length: worlds }, (_, index) => ({ seed: from + index, observer }));
  await WORKERS.run(ownUrl, tasks, (world) => sum.add(world), workers);
  sum.print();
  const mute = observers.filter(
    ({ name, knowsLeader }) => worlds >= ENOUGH_WORLDS && sum.leaderShare(name) < knowsLeader,
  );
  for (const { name } of mute) console.log(`${name} says too seldom who leads.`);

  return sum.isTrue && mute.length === 0 ? 0 : FALSE_CLAIM;
}

class Summary {
  readonly #tallies = new Map<string, Tally>();
  /** By observer and statement, the number of false claims. */
  readonly #wrong = new Map<string, number>();
  readonly #observers = new Set<string>();
  #worlds = 0;

  get isTrue(): boolean {
    return this.#wrong.size === 0;
  }

  /** The share of the time for which that observer said who leads. */
  leaderShare(observer: string): number {
    const { claimed = 0, unknown = 1 } = this.#tallies.get(`${observer}\twho leads`) ?? {};
    return claimed / (claimed + unknown);
  }

  add(world: readonly Score[]): void {
    this.#worlds += 1;
    for (const score of world) this.#addScore(score);
  }

  #addScore({ seed, observer, tallies, falseClaims }: Score): void {
    this.#observers.add(observer);
    for (const [name, { claimed, unknown, longestMs }] of tallies) {
      const key = `${observer}\t${name}`;
      const all = this.#tallies.get(key) ?? { claimed: 0, unknown: 0, longestMs: 0 };
      all.claimed += claimed;
      all.unknown += unknown;
      all.longestMs = Math.max(all.longestMs, longestMs);
      this.#tallies.set(key, all);
    }

    for (const { statement, detail, atMs, forMs } of falseClaims.values()) {
      const key = `${observer}\t${statement}`;
      this.#wrong.set(key, (this.#wrong.get(key) ?? 0) + 1);
      // At once: a long run need not end before somebody looks at it.
      const claim = `${observer}: “${statement}” ${detail}`.trimEnd();
      console.log(`${claim} is false from ${atMs} ms on, for ${forMs} ms: --seed ${seed}`);
    }
  }

  print(): void {
    console.log(`${this.#worlds} worlds.`);
    this.#table(
      'Share of time answered "not known"',
      Object.keys(QUESTIONS),
      ({ claimed, unknown }) => `${((100 * unknown) / (claimed + unknown)).toFixed(0)} %`,
    );

    this.#table(
      "The longest time that it took to notice a change, in seconds",
      STATEMENTS,
      ({ longestMs }) => (longestMs / 1_000).toFixed(1),
    );

    this.#table(
      "Claims that were false for longer than their observer may need, of all judged",
      STATEMENTS,
      ({ claimed }, key) => `${this.#wrong.get(key) ?? 0} of ${claimed}`,
    );
  }

  #table(
    title: string,
    columns: readonly string[],
    cell: (tally: Tally, key: string) => string,
  ): void {
    console.log(`\n${title}:\n`);
    row("observer", columns);

    for (const name of this.#observers) {
      const cells = columns.map((column) => {
        const key = `${name}\t${column}`;
        const tally = this.#tallies.get(key);
        return tally === undefined ? "–" : cell(tally, key);
      });
      row(name, cells);
    }
  }
}

function row(name: string, cells: readonly string[]): void {
  console.log(`| ${name} | ${cells.join(" | ")} |`);
}
