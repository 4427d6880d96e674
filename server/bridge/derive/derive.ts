/** Derives the events that must have happened between two polls. Each one names its evidence. */
import type { EventMessage } from "../../../src/core/stream/protocol/index.ts";
import { deriveContact } from "./contact.ts";
import { deriveReplication } from "./replication.ts";
import { deriveTraffic } from "./traffic.ts";
import { deriveVotes } from "./votes.ts";
import type { ClusterFacts } from "../cluster-facts.ts";

/** In the order in which they must have happened. A vote request's sender may be unknown: empty. */
export function deriveEvents(before: ClusterFacts, now: ClusterFacts): readonly EventMessage[] {
  const events = [
    ...deriveVotes(before, now),
    ...deriveReplication(before, now),
    ...deriveContact(before, now),
    ...deriveTraffic(before, now),
  ];
  if (events.length === 0) return events;
  // Counters still name members that have left.
  const known = new Set(["", ...now.members.map(({ id }) => id)]);
  return events.filter(
    ({ source, target }) => known.has(source) && known.has(target) && source !== target,
  );
}
