/**
 * Turns changes of a cluster into incidents. Changes of one instant count together: a `state` lists
 * its nodes one after the other, and nothing in between was ever true.
 */
import { type Instant, START, instant } from "../../base/index.ts";
import type { ClusterChange } from "../../stream/cluster/index.ts";
import type { Incident } from "./incident.ts";
import { createFlappingDetector } from "./flapping.ts";
import {
  type IncidentDetector,
  type Transfer,
  type Vote,
  uuidOfChange,
  type ClusterUpdate,
} from "./incident-detector.ts";
import { createLeaderlessDetector } from "./leaderless.ts";
import { Members } from "./members.ts";
import { createQuorumDetector } from "./quorum.ts";
import { createTwoLeadersDetector } from "./two-leaders.ts";

/** The most incidents in memory; the oldest is dropped first. */
export const INCIDENTS_LIMIT = 10_000;

export class IncidentFold {
  readonly #ended: Incident[] = [];
  readonly #keep = (incident: Incident): void => {
    this.#ended.push(incident);
    if (this.#ended.length > INCIDENTS_LIMIT) this.#ended.shift();
  };
  readonly #members = new Members();
  readonly #leaderless = createLeaderlessDetector(this.#keep);
  readonly #twoLeaders = createTwoLeadersDetector(this.#keep);
  readonly #detectors: readonly IncidentDetector[] = [
    this.#leaderless,
    this.#twoLeaders,
    createQuorumDetector(this.#keep),
    createFlappingDetector(this.#keep),
  ];
  #pending: (Omit<ClusterUpdate, "members"> & { readonly changes: ClusterChange[] }) | undefined;
  /** The last two instants at which something arrived. */
  #arrivals: readonly [before: Instant, last: Instant] = [START, START];
  #gap: { readonly seq: number; readonly begin: Instant } | undefined;

  /** By their beginnings. Ongoing incidents have no end. */
  get incidents(): readonly Incident[] {
    const ongoing = this.#detectors.flatMap((detector) => detector.ongoing);
    if (this.#gap !== undefined) ongoing.push({ type: "gap", ...this.#gap });
    return [...this.#ended, ...ongoing].toSorted((a, b) => a.begin - b.begin || a.seq - b.seq);
  }

  /** Something arrived. */
  arrive(at: Instant): void {
    const [, last] = this.#arrivals;
    if (at > last) this.#arrivals = [last, at];
  }

  change(seq: number, change: ClusterChange): void {
    this.advance(change.at);
    this.arrive(change.at);
    this.#pending ??= { seq, at: change.at, confirmedAt: this.#arrivals[0], changes: [] };
    this.#pending.changes.push(change);
    this.#members.apply(uuidOfChange(change), change);
  }

  vote(vote: Vote): void {
    this.#settle();
    this.#leaderless.vote(vote);
  }

  transfer(transfer: Transfer): void {
    this.#settle();
    this.#leaderless.transfer(transfer);
    this.#twoLeaders.transfer(transfer);
  }

  /** Nothing came in this time: what lasted is cut off, and begins anew if it still holds. */
  silence(seq: number, begin: Instant, end: Instant): void {
    this.#settle();
    this.#cutOff(begin);
    this.#pending = { seq, at: end, confirmedAt: end, changes: [] };
  }

  connection(seq: number, at: Instant, state: "open" | "lost" | "ended", knownUntil = at): void {
    // A silence that ends with the connection confirms nothing.
    if (this.#pending?.at === at && this.#pending.changes.length === 0) this.#pending = undefined;
    this.#settle();
    if (state === "open") {
      if (this.#gap !== undefined) this.#keep({ type: "gap", ...this.#gap, end: at });
      this.#gap = undefined;
      this.#members.markStale();
      return;
    }
    if (this.#gap !== undefined) return;
    this.#cutOff(knownUntil);
    // After the stream has ended, nothing is missed.
    if (state === "lost") this.#gap = { seq, begin: at };
  }

  /** `now` is later than all changes so far. */
  advance(now: Instant): void {
    if (this.#pending !== undefined && now > this.#pending.at) this.#settle();
    for (const detector of this.#detectors) detector.advance?.(now);
  }

  #cutOff(at: Instant): void {
    for (const detector of this.#detectors) {
      for (const incident of detector.ongoing) {
        this.#keep({ ...incident, end: instant(Math.max(at, incident.begin)), cutOff: true });
      }
      detector.reset();
    }
  }

  #settle(): void {
    if (this.#pending === undefined) return;
    const update = { ...this.#pending, members: this.#members };
    this.#pending = undefined;
    for (const detector of this.#detectors) detector.update(update);
  }
}
