/** Finds the first difference between the two sides' results of a script. */

import type { ScriptAnswer } from "./play.ts";

/** The result of a script, in either of the two formats. */
export type ScriptOutcome = Pick<ScriptAnswer, "steps" | "panic" | "deviates">;

export interface ScriptDifference {
  /** 0 is the start, 1 the first command. */
  readonly step: number;
  readonly ours: string;
  readonly theirs: string;
}

/** Known panics of etcd's library. A script that ends with one of these is not a difference. */
export const KNOWN_PANICS: readonly string[] = [
  // Two leaders of different terms have each left the same joint membership, and both entries are
  // applied. Ours ignores the second one.
  "can't leave a non-joint config",
  // A candidate that has applied its own removal is elected. In ours it leads.
  "runtime error: invalid memory address or nil pointer dereference in becomeLeader",
  // A leader that became a learner has applied its own removal, which made the membership joint,
  // and now appends the entry that leaves it. Ours appends it.
  "runtime error: invalid memory address or nil pointer dereference in appendEntry",
];

/**
 * Undefined when both sides agree as far as they should. When the library ends a script with a
 * known panic, only the steps before it are compared. Any other panic is a difference, on either
 * side.
 */
export function differenceOf(
  ours: ScriptOutcome,
  theirs: ScriptOutcome,
): ScriptDifference | undefined {
  const at = (step: number): ScriptDifference => {
    return { step, ours: stepText(ours, step), theirs: stepText(theirs, step) };
  };

  const end = Math.min(
    theirs.panic === undefined ? Infinity : theirs.steps.length,
    ours.deviates ? ours.steps.length : Infinity,
  );

  const length = Math.min(end, Math.max(ours.steps.length, theirs.steps.length));
  for (let step = 0; step < length; step++) {
    if (ours.steps[step] !== theirs.steps[step]) return at(step);
  }

  if (ours.panic !== undefined) return at(ours.steps.length);
  const isKnown = theirs.panic !== undefined && KNOWN_PANICS.includes(theirs.panic);
  return isEndedByPanic(ours, theirs) && !isKnown ? at(theirs.steps.length) : undefined;
}

/** Whether the library panicked before the script reached an intended deviation. */
export function isEndedByPanic(ours: ScriptOutcome, theirs: ScriptOutcome): boolean {
  if (theirs.panic === undefined) return false;
  return !ours.deviates || ours.steps.length > theirs.steps.length;
}

function stepText({ steps, panic }: ScriptOutcome, step: number): string {
  return steps[step] ?? `ends: ${panic ?? "nothing more follows"}`;
}
