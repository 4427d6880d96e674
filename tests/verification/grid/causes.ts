/** Finds the habits that the failed scenes have in common, to say where to look. */
import type { Habits } from "./habits.ts";

const KINDS_LIMIT = 5;

type Failed = ReadonlySet<Habits>;

/** Sorts the failed scenes into kinds, each with few habits that mostly fail together. */
export function findCauses(failed: Failed, all: readonly Habits[]): readonly string[] {
  const causes: string[] = [];
  let rest = all;

  while (countFailures(failed, rest) > 0) {
    if (causes.length === KINDS_LIMIT) return [...causes, `${countFailures(failed, rest)} others`];
    const { kind, habits } = narrowDown(failed, rest);
    causes.push(`${countFailures(failed, kind)} of the ${kind.length} with ${habits}`);
    const taken = new Set(kind);
    rest = rest.filter((each) => !taken.has(each));
  }

  return causes;
}

/** Fixes one habit after another, for as long as that makes the failures stand out more. */
function narrowDown(
  failed: Failed,
  scenes: readonly Habits[],
): { readonly kind: readonly Habits[]; readonly habits: string } {
  const rate = (some: readonly Habits[]): number => countFailures(failed, some) / some.length;
  const worth = (some: readonly Habits[]): number =>
    countFailures(failed, some) * rate(some) ** 1.5;
  const words = new Map<string, string>();
  let kind = scenes;

  for (;;) {
    const choices = (Object.keys(kind[0]!) as (keyof Habits)[]).map((key) => {
      const groups = [...Map.groupBy(kind, (each) => each[key])];
      const worst = Math.max(...groups.map(([, some]) => rate(some)));
      const kept = groups.filter(([, some]) => rate(some) >= worst / 2);
      const text = `${key}=${kept.map(([value]) => value).join("|")}`;
      return { key, text, scenes: kept.flatMap(([, some]) => some) };
    });

    const best = choices.toSorted((a, b) => worth(b.scenes) - worth(a.scenes))[0]!;
    if (worth(best.scenes) < 1.05 * worth(kind)) {
      return { kind, habits: [...words.values()].join(", ") };
    }
    kind = best.scenes;
    words.set(best.key, best.text);
  }
}

function countFailures(failed: Failed, scenes: readonly Habits[]): number {
  return scenes.filter((each) => failed.has(each)).length;
}
