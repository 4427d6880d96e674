/** Runs a benchmark on two commits by turns, until the comparison is clear. */
import { type Round, compareRounds } from "./comparison.ts";
import { sized } from "./form.ts";
import { MOST_ROUNDS } from "./slowdown.ts";
import type { Result } from "./targets.ts";
import type { Outcome } from "./verdicts.ts";

type Measure = (side: keyof Round) => Promise<readonly Result[] | "crashed">;

/** Yields the comparison after each round. */
export async function* alternate(measure: Measure): AsyncGenerator<Outcome> {
  const rounds: Round[] = [];
  const order: (keyof Round)[] = ["theirs", "ours"];
  while (rounds.length < sized({ tiny: 1, full: MOST_ROUNDS })) {
    const round: Record<keyof Round, readonly Result[]> = { ours: [], theirs: [] };
    for (const side of order) {
      const results = await measure(side);
      if (results === "crashed") {
        yield results;
        return;
      }
      round[side] = results;
    }

    rounds.push(round);
    // A machine that gets steadily busier must not always hit the same side.
    order.reverse();
    const rows = compareRounds(rounds);
    yield rows;
    if (rows.every(({ verdict }) => verdict !== "unclear")) return;
  }
}
