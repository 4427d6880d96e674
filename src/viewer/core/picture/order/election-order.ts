/**
 * Puts an election into the order in which it happened. With five members that all vote at once:
 *
 * | ms          | drawn                         |
 * | ----------- | ----------------------------- |
 * | 0           | the candidate                 |
 * | 150–610     | its requests fly              |
 * | 960–1,410   | the votes land, one by one    |
 * | 1,560       | the crown                     |
 * | 1,670–2,000 | the first heartbeats fly      |
 */
import { type ClusterNode, isCandidate } from "../../cluster/index.ts";
import type { Packet } from "./parts.ts";
import { BEAT_MS, type Schedule, fitStep } from "./schedule.ts";
import type { Waits } from "./waits.ts";

const FLIGHT_MS = 500;
/** What only prepares an election flies faster, to leave the time to the votes. */
const PRELUDE_MS = 200;
/** A candidate is drawn for this long, even if its source reports no messages. */
const CANDIDATE_MS = 600;

export class ElectionOrder {
  readonly #schedule: Schedule;
  readonly #waits: Waits;
  /** By node: until when its campaign is being drawn. */
  readonly #campaignUntil = new Map<string, number>();

  /**
   * By node: when the requests of its last campaign leave, and whether it has won. An exporter that
   * sees messages arrive may report the last of them after the win, though they were sent before.
   */
  readonly #asksAt = new Map<string, number>();
  readonly #winners = new Set<string>();

  constructor(schedule: Schedule, waits: Waits) {
    this.#schedule = schedule;
    this.#waits = waits;
  }

  /** Plans the packet if it belongs to an election, and returns whether it does. */
  addPacket(packet: Packet): boolean {
    const { part } = packet;
    if (part === "vote" || part === "pre-vote") {
      this.#addVote(packet);
    } else if (part === "vote-request" || part === "pre-vote-request" || part === "transfer") {
      this.#addRequest(packet);
    } else {
      return false;
    }
    return true;
  }

  /** Lets a change of role or term wait for its cause, and the node's next packets for the change. */
  addChange(seq: number, at: number, before: ClusterNode, after: ClusterNode): void {
    if (before.role === after.role && before.raft?.term === after.raft?.term) return;
    const schedule = this.#schedule;
    const node = after.uuid;
    const isWin = after.role === "leader" && before.role !== "leader";

    // Only its own timer makes a candidate, so it waits for no packet.
    if (isWin) {
      schedule.holdBefore(seq, at, this.#findCrownTime(node, at));
    } else if (!isCandidate(after)) {
      schedule.holdBefore(seq, at, this.#waits.causeLandsAt(node, at));
    }

    const shownAt = Math.max(at, schedule.heldUntil);
    const readyAt = shownAt + fitStep(at, shownAt, BEAT_MS);
    this.#winners.delete(node);
    if (isWin) this.#winners.add(node);
    if (isCandidate(after)) {
      this.#asksAt.set(node, readyAt);
      this.#extendCampaign(node, shownAt + fitStep(at, shownAt, CANDIDATE_MS, 1 / 3));
    }

    if (isWin || isCandidate(after)) {
      this.#waits.delay(node, readyAt);
    } else if (before.role !== after.role) {
      this.#waits.delay(node, shownAt);
    }
  }

  #addRequest(packet: Packet): void {
    const { seq, at, source, part } = packet;
    const isLate = part === "vote-request" && this.#winners.has(source);
    const leavesAt = isLate
      ? Math.max(at, this.#asksAt.get(source) ?? at)
      : this.#waits.readyAt(packet);
    const flightMs = fitStep(at, leavesAt, part === "vote-request" ? FLIGHT_MS : PRELUDE_MS);
    const landsAt = this.#schedule.flyStep(seq, leavesAt, flightMs);

    this.#waits.noteCause(packet, landsAt);
    if (part === "transfer") {
      this.#schedule.holdAfter(seq, at, landsAt);
    } else {
      this.#extendCampaign(source, landsAt);
    }
  }

  /** A vote counts when it lands. Refusals fill no ring, so they needn't land one by one. */
  #addVote(packet: Packet): void {
    const { seq, at, target, part, isLost, isRefusal } = packet;
    const schedule = this.#schedule;
    const isLate = this.#winners.has(target);
    const readyAt = Math.max(
      isLate ? at : this.#waits.readyAt(packet),
      this.#waits.askedAt(packet),
    );
    const flightMs = fitStep(at, readyAt, part === "vote" ? FLIGHT_MS : PRELUDE_MS);
    if (isLost) {
      schedule.flyStep(seq, readyAt, flightMs);
    } else if (isLate) {
      // It lands with the crown, after the votes that won.
      schedule.flyAnswer(seq, at, readyAt, flightMs, false);
    } else {
      const isApart = part === "vote" && !isRefusal;
      this.#extendCampaign(target, schedule.flyAnswer(seq, at, readyAt, flightMs, isApart));
    }
  }

  /** The crown follows the winner's campaign, if any of that is still being drawn. */
  #findCrownTime(node: string, at: number): number {
    const campaignUntil = this.#campaignUntil.get(node) ?? at;
    if (campaignUntil <= at) return at;

    const from = Math.max(campaignUntil, this.#schedule.heldUntil);
    return from + fitStep(at, from, BEAT_MS);
  }

  #extendCampaign(node: string, until: number): void {
    this.#campaignUntil.set(node, Math.max(until, this.#campaignUntil.get(node) ?? until));
  }
}
