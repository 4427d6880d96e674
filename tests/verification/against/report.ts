/** Groups what was found in the inputs by kind, for printing. */
import { countOf } from "#viewer/core/base/index.ts";

export interface Found {
  readonly input: string;
  readonly kind: string;
  readonly detail: string;
}

/** Lists each kind with a few of its inputs. */
export function reportOf(found: readonly Found[], examples: number): readonly string[] {
  const kinds = [...new Set(found.map(({ kind }) => kind))].toSorted();
  return kinds.flatMap((kind) => {
    const all = found.filter((each) => each.kind === kind);
    const first = all.filter(({ input }, index) => input !== all[index - 1]?.input);
    const step = Math.max(1, first.length / examples);

    // Spread over the inputs, which are sorted by story.
    const shown = first.slice(0, examples).map((_, index) => first[Math.floor(index * step)]!);
    return [
      `${kind} (${countOf(first.length, "input")})`,
      ...shown.map(({ input, detail }) => `    ${input}${detail && `: ${detail}`}`),
    ];
  });
}
