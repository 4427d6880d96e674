/** Says who had a vote at any time, and whether some of the voters are a majority. */
import { lastBy } from "./fact-index.ts";
import type { LogHistory, Voters } from "./log-history.ts";

/**
 * Whether a majority is working, given that `working` voters are known to be up and `out` to be out
 * (rule 6). An incomplete list is rounded up to a usual cluster size: odd, and at least three.
 */
export function majorityAmong(
  { count, isWhole }: Pick<Voters, "count" | "isWhole">,
  { working = 0, out = 0 }: { readonly working?: number; readonly out?: number },
): "yes" | "no" | "unknown" {
  const size = isWhole ? count : Math.max(3, count + 1 - (count % 2));
  if (2 * working > size) return "yes";
  return 2 * out >= size ? "no" : "unknown";
}

export function votersAt({ voters }: Pick<LogHistory, "voters">, at: number): Voters {
  return lastBy(voters, at) ?? voters[0] ?? { at, names: [], count: 0, isWhole: false };
}

/**
 * Whether the last winner was the only voter: its line says so, or it won on its own vote alone.
 */
export function hasWonAlone({ facts }: Pick<LogHistory, "facts">): boolean {
  const place = facts.findLastIndex(({ fact }) => fact.role === "leader");
  const win = facts[place];
  if (win === undefined) return false;
  const vote = facts[place - 1]?.fact;
  const isOwnVote = vote?.type === "received-vote" && win.owner.names.includes(vote.other);
  return win.fact.isSole === true || (isOwnVote && facts[place - 2]?.fact.role === "candidate");
}
