/** Stops waiting for a server before its request times out. */
import type { Clock } from "../../shared/clock.ts";

export interface Patience {
  readonly clock: Clock;
  /** Without it, the request's own timeout applies. */
  readonly patienceMs?: number | undefined;
}

/** Undefined if the work takes too long. It goes on until its client is closed. */
export async function inTime<T>(
  work: Promise<T>,
  { clock, patienceMs }: Patience,
): Promise<T | undefined> {
  if (patienceMs === undefined) return work;
  let cancel = (): void => {};
  const late = new Promise<undefined>((resolve) => {
    cancel = clock.after(patienceMs, () => resolve(undefined));
  });
  return Promise.race([work, late]).finally(cancel);
}
