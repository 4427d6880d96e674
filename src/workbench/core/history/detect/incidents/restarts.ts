/**
 * Tells a restart from a return. A member that is called down may only have been cut off, but no
 * running member loses its commit index.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import type { ClusterChange, ClusterNode } from "#viewer/core/cluster/index.ts";
import { type Origin, committedIn, habitsOf, followsLeader } from "#viewer/core/protocol/index.ts";
import { uuidOfChange } from "./incident-detector.ts";

export interface Restart {
  /** The term that the member woke up in. */
  readonly term: number;
  /** It became a candidate of the next term before a leader had told it of any commit. */
  readonly hasTimedOut?: true;
}

interface Sighting {
  readonly raft: ClusterNode["raft"];
  readonly at: Instant;
}

/** An election timeout is over by then. */
const TIMEOUT_MS = 10_000;

export class Restarts {
  /** The members that are down, as they were last seen. */
  readonly #down = new Map<string, Sighting>();
  /** Those that have restarted, and still have no commit index. */
  readonly #waiting = new Map<string, { readonly term: number; readonly at: Instant }>();

  /** Returns what the change adds to the member's last absence, if anything. */
  onChange(change: ClusterChange, origin: Origin | undefined): Restart | undefined {
    const { at, before, after } = change;
    const uuid = uuidOfChange(change);
    const waiting = this.#waiting.get(uuid);
    this.#waiting.delete(uuid);

    if (after?.isInactive) {
      if (before?.isInactive === false) this.#down.set(uuid, { raft: before.raft, at });
      return undefined;
    }

    const last = this.#down.get(uuid);
    this.#down.delete(uuid);
    const { term, commitIndex } = after?.raft ?? {};
    if (after === undefined || term === undefined || commitIndex !== 0) return undefined;

    if (!followsLeader(after.role)) {
      const isFirst = waiting?.term === term - 1 && at - waiting.at < TIMEOUT_MS;
      const hasTimedOut = isFirst && after.role === "candidate";
      return hasTimedOut ? { term: waiting.term, hasTimedOut } : undefined;
    }

    const hasRestarted = last !== undefined && hasForgotten(last, { raft: after.raft, at }, origin);
    const restart = hasRestarted ? { term, at } : waiting;
    if (restart) this.#waiting.set(uuid, restart);
    return hasRestarted ? { term } : undefined;
  }
}

/**
 * Whether a follower without a commit index has lost it since it was `last` seen. If it had none
 * left to lose, its term tells: had it run all the while, it would have timed out.
 */
function hasForgotten(last: Sighting, now: Sighting, origin: Origin | undefined): boolean {
  if (last.raft?.commitIndex) return true;
  const hasSlept = last.raft?.term === now.raft?.term && now.at - last.at >= TIMEOUT_MS;
  return hasSlept && Boolean(committedIn(now.raft, habitsOf(origin)));
}
