/** Chooses the one problem that `status` names of those that are over. */
import { EFFECTS, type Problem } from "#viewer/core/protocol/index.ts";

/**
 * Names the worst problem of the last trouble: of those that lasted until the last problem began. A
 * worse one that was over by then is older news. `ended` must be sorted by time.
 */
export function earlierText(ended: readonly Problem[]): string {
  const last = ended.at(-1);
  if (last === undefined) return "";
  if (ended.length === 1) return `Earlier: ${last.sentence}`;

  const together = ended.filter(({ until = Infinity }) => until > last.from);
  const worst = together.reduceRight((a, b) => (rankOf(b) < rankOf(a) ? b : a), last);
  const all = `${ended.length} earlier problems`;
  if (worst === last) return `The last of ${all}: ${last.sentence}`;

  const isWorstOfAll = ended.every((each) => rankOf(each) >= rankOf(worst));
  return `${isWorstOfAll ? "The worst" : "One"} of ${all}: ${worst.sentence}`;
}

/** Lower is worse. A lost majority outranks a lost vote, even if only one member reports it. */
function rankOf({ kind, effect }: Problem): number {
  return EFFECTS.indexOf(kind === "no-majority" ? "no-leader" : effect);
}
