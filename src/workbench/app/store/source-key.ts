/** Tells sources apart, so that what the viewer has chosen in one ends with it. */
import { memoizeWeak } from "#viewer/core/base/index.ts";
import type { Session } from "./session.ts";

let count = 0;
const numberOf = memoizeWeak((_source: object): number => ++count);

/**
 * A React key for whatever holds a filter, a selection or a zoom outside the store, which
 * `clearSession` resets. Seeking keeps the key, and so does showing logs with another group or clock.
 */
export function sourceKey({ session }: { session: Session | undefined }): number | undefined {
  return session && numberOf(session.logs?.identity ?? session.name);
}
