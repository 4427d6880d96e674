/**
 * Moves the times of a log, as if the member's clock had been off all the time. libfaketime does
 * not work for programs of Go, which ask the kernel for the time without libc.
 */

const TIME = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d+(?:Z|[+-]\d\d:?\d\d)/g;

export function shiftTimes(log: string, byMs: number): string {
  if (byMs === 0) return log;
  if (log.search(TIME) < 0) throw new Error("The log has no time in a form that can be shifted.");
  return log.replaceAll(TIME, (time) => new Date(Date.parse(time) + byMs).toISOString());
}
