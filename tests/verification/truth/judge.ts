/** Holds the page's claims beside the truth, and measures for how long a claim was false. */
import type { NodeId } from "#classroom/core/raft/index.ts";
import { idOf } from "./node-name.ts";
import type { Claims } from "./page.ts";
import type { Truth } from "./truth.ts";

/** The kinds of statement, as the table names them. */
export const STATEMENTS = [
  "one leads",
  "several lead",
  "claims to lead",
  "nobody leads",
  "majority",
  "no majority",
  "tolerates N failures",
  "node is up",
  "node is down",
  "no leader for T",
  "won the election",
] as const;

export type Statement = (typeof STATEMENTS)[number];

export type OnClaim = (statement: Statement, isTrue: boolean, detail?: string | number) => void;

/** A single node says only that it sees no leader. */
export function isLeaderless(truth: Truth, viewer: NodeId | undefined): boolean {
  return !truth.leaders.some((id) => viewer === undefined || truth.groupOf(viewer).has(id));
}

/**
 * The claims at one instant, each with its truth. `viewer`: the one node whose view is shown; then
 * "up" means that this node reaches the other.
 */
export function judge(
  claims: Claims,
  truth: Truth,
  viewer: NodeId | undefined,
  add: OnClaim,
): void {
  const sides = viewer === undefined ? truth.sides : [truth.sideOf(viewer)];
  const spares = sides.map(({ spare }) => spare);
  const fewest = Math.min(...spares);
  const most = Math.max(...spares);
  const { leadership, leaders, majority } = claims;
  if (leadership === "one") {
    const [leader = ""] = leaders;
    add("one leads", truth.leaders.includes(idOf(leader)), leader);
  } else if (leadership === "several") {
    add("several lead", truth.claimants.length > 1);
  } else if (leadership === "none") {
    add("nobody leads", isLeaderless(truth, viewer));
  }

  // Graph, table and timeline show each of these as a leader, whatever the header says.
  for (const uuid of leaders) add("claims to lead", truth.claimants.includes(idOf(uuid)), uuid);
  if (majority === "yes") {
    add("majority", most >= 0);
  } else if (majority === "no") {
    add("no majority", fewest < 0);
  }

  if (claims.spare !== undefined) {
    const { spare } = claims;
    const isTrue = spare < 0 ? fewest < 0 : spare >= fewest && spare <= most;
    add("tolerates N failures", isTrue, spare);
  }

  // A node that runs is up, also while others don't notice that it is cut off. What one node
  // reports as up it must reach.
  const isUp = (id: NodeId): boolean =>
    viewer === undefined ? truth.groupOf(id).size > 0 : truth.groupOf(viewer).has(id);
  for (const uuid of claims.up) add("node is up", isUp(idOf(uuid)), uuid);

  for (const uuid of claims.down) {
    add("node is down", !sides.every(({ nodes }) => nodes.has(idOf(uuid))), uuid);
  }
}
