/**
 * Puts an election into the order in which it happened. With five members that all vote at once:
 *
 * | ms          | drawn                         |
 * | ----------- | ----------------------------- |
 * | 0           | the candidate                 |
 * | 500–1,250   | its requests fly              |
 * | 2,000–2,550 | the votes land, one by one    |
 * | 2,700       | the crown                     |
 * | 2,780–3,000 | the first heartbeats fly      |
 */
import { type ClusterNode, isCandidate } from "../../cluster/index.ts";
import type { Packet } from "./parts.ts";
import { BEAT_MS, type Schedule, fitStep } from "./schedule.ts";
import type { Waits } from "./waits.ts";

/** A candidate is seen for this long before it asks. */
const STANDING_MS = 500;
const FLIGHT_MS = 750;
/** A refusal flies faster, so that a round that fails leaves the time to the next. */
const BRISK_MS = 450;
/** The time between two votes that land. */
const APART_MS = 200;
/** The full ring is seen for this long before the crown. */
const CROWN_MS = 300;
/** What only prepares an election flies faster, to leave the time to the votes. */
const PRELUDE_MS = 200;
/** A candidate is drawn for this long, even if its source reports no messages. */
const CANDIDATE_MS = 1_500;
/** The round that decides waits this long at most. That leaves time for its own pre-vote. */
const LONGEST_DELAY_MS = 600;

interface Candidacy {
  readonly seq: number;
  readonly shownAt: number;
  /** When its requests leave. */
  readonly asksAt: number;
  /** Another has stood in its term before it, so it seldom wins, and asks faster. */
  readonly isLatecomer: boolean;
}

export class ElectionOrder {
  readonly #schedule: Schedule;
  readonly #waits: Waits;
  /** By node: until when its campaign is being drawn. */
  readonly #campaignUntil = new Map<string, number>();

  /** By node: how its last campaign begins. */
  readonly #candidacies = new Map<string, Candidacy>();
  /**
   * By node: when it is crowned, if it has won. An exporter that sees messages arrive may report the
   * last of a campaign after the win, though they were sent before.
   */
  readonly #crownedAt = new Map<string, number>();

  /** The highest term in which a member has stood. */
  #newestTerm = 0;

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

  /**
   * The position of the node's candidacy, if it would stay out of the picture for too long after the
   * win at `at`, and only for rounds without a winner.
   */
  findDelayedCandidacy(node: string, at: number): number | undefined {
    const candidacy = this.#candidacies.get(node);
    const isCrownWaiting = [...this.#crownedAt.values()].some((crownedAt) => crownedAt > at);
    const isDelayed = candidacy !== undefined && candidacy.shownAt > at + LONGEST_DELAY_MS;
    return isDelayed && !isCrownWaiting ? candidacy.seq : undefined;
  }

  /** Lets a change of role or term wait for its cause, and the node's next packets for the change. */
  addChange(seq: number, at: number, before: ClusterNode, after: ClusterNode): void {
    if (before.role === after.role && before.raft?.term === after.raft?.term) return;
    const schedule = this.#schedule;
    const node = after.uuid;
    const isWin = after.role === "leader" && before.role !== "leader";
    const term = after.raft?.term;
    const isLatecomer = term !== undefined && term <= this.#newestTerm;
    const isStanding = after.role === "candidate" && !isLatecomer;
    if (isStanding) this.#newestTerm = term ?? 0;

    // Only its own timer makes a candidate, so it waits for no packet.
    if (isWin) {
      schedule.holdBefore(seq, at, this.#findCrownTime(node, at));
      if (isCandidate(before)) schedule.showWin(node, this.#candidacies.get(node)?.seq ?? 0, seq);
    } else if (!isCandidate(after)) {
      schedule.holdBefore(seq, at, this.#waits.causeLandsAt(node, at));
    }

    const shownAt = Math.max(at, schedule.heldUntil);
    const readyAt = shownAt + fitStep(at, shownAt, isStanding ? STANDING_MS : BEAT_MS);
    this.#crownedAt.delete(node);
    if (isWin) this.#crownedAt.set(node, shownAt);
    if (isCandidate(after)) {
      this.#candidacies.set(node, { seq, shownAt, asksAt: readyAt, isLatecomer });
      this.#extendCampaign(node, shownAt + fitStep(at, shownAt, CANDIDATE_MS, 1 / 2));
    }

    if (isWin || isCandidate(after)) {
      this.#waits.delay(node, readyAt);
    } else if (before.role !== after.role) {
      this.#waits.delay(node, shownAt);
    }
  }

  #addRequest(packet: Packet): void {
    const { seq, at, source, part } = packet;
    const isLate = part === "vote-request" && this.#crownedAt.has(source);
    const leavesAt = isLate
      ? Math.max(at, this.#candidacies.get(source)?.asksAt ?? at)
      : this.#waits.readyAt(packet);
    const askingMs = this.#candidacies.get(source)?.isLatecomer ? BRISK_MS : FLIGHT_MS;
    const flightMs = fitStep(at, leavesAt, part === "vote-request" ? askingMs : PRELUDE_MS, 1 / 3);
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
    const crownedAt = this.#crownedAt.get(target);
    const readyAt = Math.max(
      crownedAt === undefined ? this.#waits.readyAt(packet) : at,
      this.#waits.askedAt(packet),
    );
    const usualMs = part !== "vote" ? PRELUDE_MS : isRefusal ? BRISK_MS : FLIGHT_MS;
    const flightMs = fitStep(at, readyAt, usualMs, 3 / 7);

    let landsAt = readyAt + flightMs;
    if (isLost) {
      schedule.flyStep(seq, readyAt, flightMs);
    } else if (crownedAt === undefined) {
      const apartMs = part === "vote" && !isRefusal ? APART_MS : 0;
      landsAt = schedule.flyAnswer(seq, at, readyAt, flightMs, apartMs);
      this.#extendCampaign(target, landsAt);
    } else {
      // It lands with the crown, after the votes that won.
      landsAt = Math.max(landsAt, crownedAt);
      schedule.flyStep(seq, landsAt - flightMs, flightMs);
      schedule.holdBefore(seq, at, landsAt);
    }

    if (part === "vote") schedule.showSender(seq, landsAt - flightMs);
  }

  /** The crown follows the winner's campaign, if any of that is still being drawn. */
  #findCrownTime(node: string, at: number): number {
    const campaignUntil = this.#campaignUntil.get(node) ?? at;
    if (campaignUntil <= at) return at;

    const from = Math.max(campaignUntil, this.#schedule.heldUntil);
    return from + fitStep(at, from, CROWN_MS, 1 / 3);
  }

  #extendCampaign(node: string, until: number): void {
    this.#campaignUntil.set(node, Math.max(until, this.#campaignUntil.get(node) ?? until));
  }
}
