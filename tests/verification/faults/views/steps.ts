/** Decides from the times in a leader's stream whether a member's messages must be answers. */
import type { HostRecord, Span } from "./host-record.ts";

/** So many messages in a row, each this close to its partner, are no coincidence. */
const PAIRS = 8;
const CLOSE_MS = 250;

/**
 * Whether the member's last messages in the span pair up with the calls to it, or with another
 * member's messages. Those that don't could be clients' requests, which need not come at all.
 */
export function keptStep(member: string, leader: HostRecord, span: Span): boolean {
  const own = leader.timesOf(member, leader.name, span).slice(-PAIRS);
  if (own.length < PAIRS) return false;

  const partners = leader
    .nodesAt(span.until)
    .map(({ commonName = "" }) =>
      commonName === member
        ? leader.timesOf(leader.name, member, span)
        : leader.timesOf(commonName, leader.name, span),
    );

  return partners.some((times) =>
    times.some((_, first) =>
      own.every((at, index) => Math.abs(at - (times[first + index] ?? Infinity)) <= CLOSE_MS),
    ),
  );
}
