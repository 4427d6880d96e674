/** Checks the clients' operations for linearizability, with one register for each key. */

import type { Violation } from "../../invariants/index.ts";
import type { Operation } from "../clients/operation.ts";
import { inMilliseconds } from "../world/time.ts";
import { findOrder } from "./register.ts";

/**
 * Returns a violation for the first key, in alphabetical order, whose answers no order of the
 * operations explains. Histories that are too long to decide count as linearizable, so check often
 * enough.
 */
export function linearizabilityViolation(operations: readonly Operation[]): Violation | undefined {
  const keys = [...new Set(operations.map(({ key }) => key))].toSorted();
  for (const key of keys) {
    const verdict = findOrder(operations.filter((operation) => operation.key === key));
    if (verdict.type !== "refuted") continue;
    const [read] = verdict.stuck.toSorted((a, b) => (a.returned ?? 0) - (b.returned ?? 0));
    if (read === undefined) continue;
    const place = verdict.value === "" ? "it had no value" : `its value was "${verdict.value}"`;
    return {
      invariant: "Linearizability",
      sentence:
        `Client ${read.client} asked node-${read.node} for ${key} from ${timeText(read.called)} ` +
        `to ${timeText(read.returned ?? 0)} and got ${valueText(read.result)}, but by then ` +
        `${place}: no order of what the clients did explains the answer.`,
      nodes: [read.node],
      at: read.returned ?? read.called,
    };
  }
  return undefined;
}

function valueText(value: string | undefined): string {
  return value === undefined ? "nothing" : `"${value}"`;
}

function timeText(at: number): string {
  return `${inMilliseconds(at)} ms`;
}
