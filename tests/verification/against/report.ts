/** Groups the differences by kind, and decides with `accepted.json` whether they pass. */
import { countOf } from "../../../src/core/base/index.ts";
import { CORRECTED, type Difference } from "./differences.ts";

/** An entry of `accepted.json`. It accepts each of its kinds in each of its inputs. */
export interface Acceptance {
  readonly reason: string;
  readonly kinds: readonly string[];
  /** Names of inputs. In a stream's, either the story or the wording may be `*`. */
  readonly inputs: readonly string[];
}

export interface Found extends Difference {
  readonly input: string;
}

interface Report {
  readonly passes: boolean;
  readonly lines: readonly string[];
  /** The entries that accepted nothing. */
  readonly unused: readonly Acceptance[];
}

/** All streams. Only for a correction, which the truth confirms. */
const ANY_STREAM = "* | *";

export function reportOf(
  found: readonly Found[],
  accepted: readonly Acceptance[],
  examples: number,
): Report {
  const groups = new Map<string, Found[]>();
  const used = new Set<Acceptance>();
  let passes = true;
  for (const each of found) {
    const entry = accepted.find((acceptance) => accepts(acceptance, each));
    if (entry === undefined) {
      passes = false;
    } else {
      used.add(entry);
    }

    const refusal = each.isInexcusable === true ? "CAN'T BE EXCUSED" : "NOT ACCEPTED";
    const title =
      entry === undefined
        ? `${refusal}  ${each.kind}`
        : `accepted  ${each.kind}\n  ${entry.reason}`;

    groups.set(title, [...(groups.get(title) ?? []), each]);
  }

  // The worst come last, where they are seen.
  const titles = [...groups.keys()].toSorted().toReversed();
  return {
    passes,
    lines: titles.flatMap((title) => groupLines(title, groups.get(title)!, examples)),
    unused: accepted.filter((entry) => !used.has(entry)),
  };
}

function accepts({ reason, kinds, inputs }: Acceptance, found: Found): boolean {
  if (found.isInexcusable === true || reason.trim() === "" || !kinds.includes(found.kind)) {
    return false;
  }
  const [story, wording] = found.input.split(" | ");
  const names = wording === undefined ? [] : [`${story} | *`, `* | ${wording}`];
  if (found.kind.startsWith(CORRECTED)) names.push(ANY_STREAM);
  return [found.input, ...names].some((name) => inputs.includes(name));
}

function groupLines(title: string, all: readonly Found[], examples: number): readonly string[] {
  const first = all.filter(({ input }, index) => input !== all[index - 1]?.input);
  const [heading, ...reason] = title.split("\n");
  const step = Math.max(1, first.length / examples);

  // Spread over the inputs, which are sorted by story.
  const shown = first.slice(0, examples).map((_, index) => first[Math.floor(index * step)]!);
  return [
    `${heading} (${countOf(first.length, "input")})`,
    ...reason,
    ...shown.map(({ input, detail }) => `    ${input}${detail && `: ${detail}`}`),
  ];
}
