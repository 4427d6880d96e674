/**
 * Puts a write of a quiet cluster into the order in which it happened: its request, the entries, and
 * the answers one by one, which bring the commit. A write that follows another is left alone, or a
 * busy cluster would lag for good.
 */
import type { Packet } from "./parts.ts";
import { BEAT_MS, type Schedule, fitStep } from "./schedule.ts";
import type { Waits } from "./waits.ts";

/** A write is put in order if it comes this long after the one before. */
export const QUIET_MS = 3_000;
/** Calls and answers belong to a write for this long. */
const WRITE_MS = 1_000;
const FLIGHT_MS = 420;
/** A member is seen with the write for this long before it passes it on, or answers. */
const PAUSE_MS = 100;

interface OpenWrite {
  readonly at: number;
  readonly leader: string;
  /** When the entries leave the leader. */
  readonly entriesAt: number;
  /** The followers that have got the entries, and whether each has answered. */
  readonly hasAnswered: Map<string, boolean>;
}

export class WriteOrder {
  /** When a write last came, or may have. */
  lastAt: number;
  readonly #schedule: Schedule;
  readonly #waits: Waits;
  #open: OpenWrite | undefined;

  constructor(schedule: Schedule, waits: Waits, lastAt: number) {
    this.#schedule = schedule;
    this.#waits = waits;
    this.lastAt = lastAt;
  }

  /**
   * Plans the packet if it belongs to a write that is put in order, and returns whether it does.
   * Unless the source `namesHeartbeats`, only a request shows a write.
   */
  addPacket(packet: Packet, namesHeartbeats: boolean): boolean {
    const { at, source, target, part, isLost } = packet;
    if (isLost) return false;

    const isRequest = part === "write-request";
    if (isRequest || (part === "entries" && namesHeartbeats)) {
      const isQuiet = at - this.lastAt >= QUIET_MS && this.#schedule.heldUntil <= at;
      this.lastAt = at;

      if (isQuiet) {
        const entriesAt = isRequest ? this.#addRequest(packet) : this.#waits.readyAt(packet);
        this.#open = { at, leader: isRequest ? target : source, entriesAt, hasAnswered: new Map() };
      }
      if (isRequest) return isQuiet;
    }

    const write = this.#open;
    if (write === undefined || at - write.at > WRITE_MS) return false;
    return this.#addEntries(packet, write) || this.#addAnswer(packet, write);
  }

  /** Returns when the leader may pass the write on. */
  #addRequest(packet: Packet): number {
    const { seq, at, target } = packet;
    const landsAt = this.#schedule.flyStep(seq, at, FLIGHT_MS);

    this.#schedule.holdAfter(seq, at, landsAt);
    this.#waits.noteCause(packet, landsAt);
    this.#waits.delay(target, landsAt + PAUSE_MS);
    return landsAt + PAUSE_MS;
  }

  /** The first call to each follower carries the write. */
  #addEntries(packet: Packet, write: OpenWrite): boolean {
    const { seq, at, source, target, part } = packet;
    if (part !== "entries" || source !== write.leader || write.hasAnswered.has(target)) {
      return false;
    }

    const leavesAt = Math.max(at, write.entriesAt);
    const landsAt = this.#schedule.flyStep(seq, leavesAt, fitStep(at, leavesAt, FLIGHT_MS, 1 / 3));
    if (write.hasAnswered.size === 0) this.#schedule.holdAfter(seq, at, landsAt);

    write.hasAnswered.set(target, false);
    this.#waits.noteCause(packet, landsAt);
    this.#waits.delay(source, landsAt);
    return true;
  }

  /** An answer counts when it lands. What the leader sends afterwards may tell of the commit. */
  #addAnswer(packet: Packet, write: OpenWrite): boolean {
    const { seq, at, source, target, part } = packet;
    const mayAnswer = target === write.leader && (part === "other-reply" || part === "other");
    if (!mayAnswer || write.hasAnswered.get(source) !== false) return false;

    const storedAt = Math.max(at, this.#waits.calledAt(packet));
    const readyAt = storedAt + PAUSE_MS;
    const flightMs = fitStep(at, readyAt, FLIGHT_MS, 1 / 3);
    const landsAt = this.#schedule.flyAnswer(seq, at, readyAt, flightMs, BEAT_MS);

    this.#schedule.showSender(seq, storedAt);
    write.hasAnswered.set(source, true);
    this.#waits.delay(target, landsAt);
    return true;
  }
}
