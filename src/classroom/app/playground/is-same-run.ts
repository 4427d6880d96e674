/** Tells whether the open run is still the found one, or an action has changed it. */
import { type Run, decodeRun, encodeRun } from "../../core/simulation/index.ts";

/** Actions after the end of the found run do not count. */
export function isSameRun(found: Run, runText: string | undefined): boolean {
  const open = runText === undefined ? undefined : decodeRun(runText);
  if (open?.ok !== true) return false;
  const { setup, actions, until } = open.value;
  const last = Math.min(until, found.until);
  const done = actions.filter(({ at }) => at <= last);
  // An action at the very last instant may be done already or not.
  const isDue = (index: number): boolean => (found.actions[index]?.at ?? last) < last;
  if (isDue(done.length)) return false;
  const same = { setup: found.setup, actions: found.actions.slice(0, done.length), until: 0 };
  return encodeRun({ setup, actions: done, until: 0 }) === encodeRun(same);
}
