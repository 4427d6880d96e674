/** Searches small worlds completely, and checks the result. */

import type { RaftVariant } from "#classroom/core/raft/index.ts";
import { ALL_MILESTONES } from "../state-search/coverage.ts";
import { LEAST_FIRST } from "../state-search/visit-order.ts";
import {
  SMALL_SEARCHES,
  type SearchSize,
  type SmallSearch,
  impossibleIn,
} from "../state-search/bounds.ts";
import { explore } from "../state-search/explore.ts";

const RULES: readonly RaftVariant[] = ["paper", "etcd"];
const MAX_STATES = 20_000_000;

/**
 * Searches the named worlds, or all of them. Returns true when each was searched completely without
 * a violation, every expected milestone was reached, and the size is as expected.
 */
export function searchSmall(names: readonly string[]): boolean {
  const chosen = SMALL_SEARCHES.filter(({ name }) => names.length === 0 || names.includes(name));
  const all = chosen.flatMap((search) => RULES.map((rules) => isAsExpected(search, rules)));
  return all.every(Boolean);
}

function isAsExpected(search: SmallSearch, rules: RaftVariant): boolean {
  const { bounds, sizes } = search;
  const never = impossibleIn(search, rules);
  const name = `${search.name}, ${rules}`;
  const size = sizes[rules];
  const started = performance.now();
  const seconds = (): string => `${((performance.now() - started) / 1_000).toFixed(0)} s`;
  const found = explore({ ...bounds, rules }, MAX_STATES, LEAST_FIRST, (states) => {
    console.error(`${name}: ${states} states, ${seconds()}`);
  });
  console.log(`${name}: ${sizeText(found)}, ${seconds()}`);
  const { complete, violation, path, milestones } = found;
  if (violation !== undefined) {
    console.log(`${name}: ${violation.invariant} fell. ${violation.sentence}`);
    console.log(JSON.stringify(path));
    return false;
  }

  if (!complete) {
    console.log(`${name}: not all of it was seen.`);
    return false;
  }

  const missing = ALL_MILESTONES.filter((milestone) => {
    return !milestones.includes(milestone) && !never.includes(milestone);
  });
  for (const milestone of missing) console.log(`${name}: it never happened that ${milestone}.`);
  const expected = size === undefined ? sizeText(found) : sizeText(size);
  const isSame = sizeText(found) === expected;
  if (!isSame) console.log(`${name}: there should be ${expected}.`);

  return isSame && missing.length === 0;
}

function sizeText({ worlds, states, moves }: SearchSize): string {
  return `${worlds} worlds in ${states} states, ${moves} moves`;
}
