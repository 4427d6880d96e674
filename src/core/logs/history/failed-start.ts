/** The lines of a process that found its port taken don't show that the member still runs. */
import { firstFrom } from "./fact-index.ts";
import type { TimedSign } from "./log-history.ts";

/** A process logs its last line within this time of a fatal error. */
const EXIT_MS = 500;

export function doubtOfFailedStart(signs: readonly TimedSign[], end: number): string | undefined {
  const last = signs.slice(firstFrom(signs, end - EXIT_MS));
  return last.some(({ sign }) => sign.needsDowntime && sign.detail?.includes("in use"))
    ? "The logs end with a start that failed because its port was in use: see which process has it"
    : undefined;
}
