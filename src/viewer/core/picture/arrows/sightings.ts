/**
 * Remembers which kinds of packet are in view, for the legend. It is told of each message once, so
 * that nobody has to search the packets in every frame.
 */
import { isSameList } from "../../base/index.ts";
import type { VoteOutcome } from "../overlays/index.ts";

/**
 * A kind counts as in view for this long after its last packet has landed. That bridges the pause
 * between two heartbeats, in which the legend would flicker.
 */
const LINGER_MS = 1_000;

export class Sightings {
  /** Grows when something comes into view, when the bare votes change, and when all is forgotten. */
  version = 0;
  /** The votes that are drawn without their word. */
  bareVotes: readonly VoteOutcome[] = [];
  /** Until when each thing is in view: kinds by their ids, votes by `VOTE`, and lost packets. */
  #until = noSightings();

  /** Notes a packet that was sent at `at`. `id` is 0 for `lost`. */
  note(sort: Sort, id: number, at: number, landsAt: number): void {
    const until = this.#until[sort];
    const known = until[id] ?? -Infinity;
    if (at >= known) this.version += 1;
    until[id] = Math.max(known, landsAt + LINGER_MS);
  }

  noteBareVotes(votes: readonly VoteOutcome[]): void {
    if (!isSameList(votes, this.bareVotes)) this.version += 1;
    this.bareVotes = votes;
  }

  /** Returns the ids that are in view at `at`, in ascending order. */
  inView(sort: Sort, at: number): readonly number[] {
    return this.#until[sort].flatMap((until, id) => (at < until ? id : []));
  }

  forget(): void {
    this.version += 1;
    this.#until = noSightings();
  }
}

type Sort = "kind" | "vote" | "lost";

function noSightings(): Record<Sort, number[]> {
  return { kind: [], vote: [], lost: [] };
}
