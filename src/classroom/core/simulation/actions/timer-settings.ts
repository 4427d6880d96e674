/** Holds and releases the election timers of a running world, and changes their length. */
import { type SimulationSetup, checkSetup } from "../inputs/setup.ts";
import { nodeOptions } from "../world/create.ts";
import { type WorldDraft, editableHost } from "../world/draft.ts";
import { timeoutOf } from "../world/host.ts";

/**
 * Applies new timer settings to all hosts, or returns why they are invalid. Each host's random
 * timeout is scaled in proportion, and not drawn again.
 */
export function changeTimers(
  draft: WorldDraft,
  change: Partial<Pick<SimulationSetup, "holdsTimers" | "pace">>,
): string | undefined {
  const setup = checkSetup({ ...draft.setup, ...change });
  if (!setup.ok) return setup.error;

  draft.setup = setup.value;
  for (const { id, raft, starts } of draft.hosts) {
    const host = editableHost(draft, id);
    const options = nodeOptions(draft.setup, id, starts);
    const scaled = (raft.electionTimeout * options.electionTicks) / raft.options.electionTicks;
    const electionTimeout = Math.max(1, Math.floor(scaled));

    // A longer timeout must not prolong a lease that was granted under the shorter one.
    const gained = Math.max(0, options.electionTicks - raft.options.electionTicks);
    const lease = raft.lease && { ...raft.lease, now: raft.lease.now + gained };
    host.raft = { ...raft, options, electionTimeout, lease };
    const elapsed = raft.electionElapsed + (draft.now - host.tickedAt) / host.tickLength;

    // Overdue timers start again. Otherwise they would all run out in this instant.
    if (raft.role !== "leader" && options.holdsTimer !== true && elapsed > electionTimeout) {
      host.raft = { ...host.raft, electionElapsed: 0 };
      host.tickedAt = draft.now;
    }

    if (host.status === "running" && host.pendingWrite === undefined) {
      host.dueAt = host.inbox.length > 0 ? draft.now : Math.max(draft.now, timeoutOf(host));
    }
  }

  return undefined;
}
