/** Tells whether the open run still matches a known run, or the user has acted differently. */
import { type Run, decodeRun, encodeRun } from "#classroom/core/simulation/index.ts";

/** Compares the setups and actions of both runs, up to the end of the shorter one. */
export function isSameRun(found: Run, runText: string | undefined): boolean {
  const open = runText === undefined ? undefined : decodeRun(runText);
  if (open?.ok !== true) return false;

  const { setup, actions, until } = open.value;
  const last = Math.min(until, found.until);
  const done = actions.filter(({ at }) => at <= last);

  // An action at the very last instant may not have happened yet, so only earlier ones are
  // required.
  const isDue = (index: number): boolean => (found.actions[index]?.at ?? last) < last;
  if (isDue(done.length)) return false;

  const same = { setup: found.setup, actions: found.actions.slice(0, done.length), until: 0 };
  return encodeRun({ setup, actions: done, until: 0 }) === encodeRun(same);
}
