/** Marks a role that is inferred from a program's messages, and not reported by the node. */
import type { NodeReport } from "#viewer/core/protocol/index.ts";

export const INFERRED = "|inferred";

export function isInferred({ state }: NodeReport): boolean {
  return state?.endsWith(INFERRED) === true;
}
