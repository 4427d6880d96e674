/** Works out who led when, for the playground's time strip. */
import type { TimedExplanation } from "../simulation-view.ts";

/** A time in which the same servers led: one, several or none. */
export interface Stretch {
  readonly from: number;
  readonly to: number;
  readonly leaders: readonly { readonly uuid: string; readonly term: number }[];
}

/**
 * Divides the run into stretches with the same leaders. They begin at the first election in
 * `explanations`, since older explanations may have been dropped, and end at the time `played`.
 */
export function stretchesOf(
  explanations: readonly TimedExplanation[],
  played: number,
): readonly Stretch[] {
  const terms = new Map<string, number>();
  const changes: Omit<Stretch, "to">[] = [];
  for (const { at, kind, uuid, term } of explanations) {
    if (at > played) break;
    const hasEnded = terms.has(uuid) && (kind === "stopped" || kind === "stepped-down");
    if (term !== undefined) {
      terms.set(uuid, term);
    } else if (hasEnded) {
      terms.delete(uuid);
    } else {
      continue;
    }

    changes.push({
      from: at,
      leaders: Array.from(terms, (each) => ({ uuid: each[0], term: each[1] })),
    });
  }

  return changes
    .map(({ from, leaders }, index) => ({ from, to: changes[index + 1]?.from ?? played, leaders }))
    .filter(({ from, to }) => to > from);
}
