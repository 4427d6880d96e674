/** Remembers which entries were committed, since servers forget their commit index in a crash. */
import type { WorldDraft } from "./draft.ts";
import type { SimulatedCommit, World } from "./world.ts";

/** How many terms' commits are remembered. The page shows fewer entries of a log than this. */
const KEPT_TERMS = 256;

/**
 * Whether the entry was ever committed. The last commit of its term decides that, because
 * committing an entry commits all earlier ones.
 */
export function wasCommitted({ commits }: Pick<World, "commits">, entry: SimulatedCommit): boolean {
  return entry.index <= (commits?.findLast(({ term }) => term === entry.term)?.index ?? 0);
}

export function noteCommit(draft: WorldDraft, entry: SimulatedCommit): void {
  if (wasCommitted(draft, entry)) return;
  const { index, term } = entry;
  const others = draft.commits?.filter((each) => each.term !== term) ?? [];
  draft.commits = [...others.slice(1 - KEPT_TERMS), { index, term }];
}
