/**
 * Draws cause before effect. An election or a write takes milliseconds, but its packets fly long
 * enough to be seen. So the picture shows a *drawn moment* that waits for them: the event log up to
 * a position, which is always a state that the cluster has had, and at most 3 s old.
 */
import { type Instant, clamp, instant } from "../../base/index.ts";
import { type ClusterChange, silentSince } from "../../cluster/index.ts";
import { type EventLog, NO_EDGE, RECORD, VOTE, isLostAt } from "../../event-log/index.ts";
import { HURRIED_MS, type Plans, type RecordPlan, isFloodAt } from "../arrows/index.ts";
import { ElectionOrder } from "./election-order.ts";
import { type Packet, Parts } from "./parts.ts";
import { type DrawnMoment, MOST_BEHIND_MS, Schedule } from "./schedule.ts";
import { Waits } from "./waits.ts";
import { QUIET_MS, WriteOrder } from "./write-order.ts";

/** The longest flight of an ordinary packet that had to wait. */
const WAITED_MS = 400;

export class LiveOrder implements Plans {
  readonly #eventLog: EventLog;
  readonly #parts: Parts;
  readonly #schedule = new Schedule();
  #waits = new Waits();
  #elections = new ElectionOrder(this.#schedule, this.#waits);
  #writes = new WriteOrder(this.#schedule, this.#waits, -Infinity);
  /** By lane and kind: when the last ordinary packet that had to wait leaves. */
  #queued = new Map<string, number>();
  /** By node: when it last sent anything. */
  readonly #sentAt = new Map<string, number>();
  /** When a member last stood for election. */
  #stoodAt = -Infinity;
  /** The next record to read. */
  #next: number;

  /** Begins at the true moment: nothing that has happened by `now` waits. */
  constructor(eventLog: EventLog, now: Instant) {
    this.#eventLog = eventLog;
    this.#parts = new Parts(eventLog.kinds);

    // The last seconds are read only to learn when the last write came.
    this.#next = eventLog.seqAt(instant(now - QUIET_MS));
    this.advance(now);
    this.#jump(now);
    this.#schedule.clear();
  }

  get jumps(): number {
    return this.#schedule.jumps;
  }

  planOf(seq: number): RecordPlan | undefined {
    return this.#schedule.planOf(seq);
  }

  /** Reads the new records, and returns the moment to draw, or undefined for the true one. */
  advance(now: Instant): DrawnMoment | undefined {
    const { first, next } = this.#eventLog;
    if (next > this.#next && isFloodAt(this.#eventLog, next - 1)) {
      this.#jump(now, now);
    } else {
      for (let seq = Math.max(first, this.#next); seq < next; seq += 1) this.#read(seq);
    }

    this.#next = next;
    return this.#schedule.momentAt(now);
  }

  #read(seq: number): void {
    const eventLog = this.#eventLog;
    const { columns, uuids } = eventLog;
    const index = eventLog.indexOf(seq);
    const at = columns.at[index] ?? 0;

    if (columns.record[index] !== RECORD.event) {
      this.#addNote(seq, at);
    } else if (columns.edge[index] !== NO_EDGE) {
      const kind = columns.kind[index] ?? 0;
      this.#addPacket({
        seq,
        at,
        source: uuids.textOf(columns.source[index] ?? 0),
        target: uuids.textOf(columns.target[index] ?? 0),
        kind,
        part: this.#parts.of(kind),
        isLost: isLostAt(columns, index),
        isRefusal: columns.vote[index] === VOTE.refused,
      });
    }
  }

  #addPacket(packet: Packet): void {
    this.#sentAt.set(packet.source, packet.at);
    if (this.#elections.addPacket(packet)) return;
    if (this.#writes.addPacket(packet, this.#parts.namesHeartbeats)) return;
    if (packet.at < this.#waits.until) this.#addOrdinary(packet);
  }

  /**
   * Any other packet waits for its sender, and for the call that it may answer. It holds nobody up
   * unless its sender has held it up, so the waits can't feed each other.
   */
  #addOrdinary(packet: Packet): void {
    const { seq, at, source, target, kind, part } = packet;
    const readyAt = this.#waits.readyAt(packet);
    const leavesAt = Math.max(readyAt, this.#waits.calledAt(packet));
    if (leavesAt <= at) return;

    // One packet stands for all of its kind that wait on its lane.
    const key = `${source} ${target} ${kind}`;
    if (this.#queued.get(key) === leavesAt) {
      this.#schedule.plan(seq, { shownAt: leavesAt });
      return;
    }

    this.#queued.set(key, leavesAt);
    const flightMs = clamp(at + MOST_BEHIND_MS - leavesAt, HURRIED_MS, WAITED_MS);
    this.#schedule.plan(seq, { shownAt: leavesAt, flightMs });
    if (readyAt > at && !part.endsWith("reply")) this.#waits.noteCause(packet, leavesAt + flightMs);
  }

  #addNote(seq: number, at: number): void {
    const note = this.#eventLog.noteAt(seq);
    if (note?.type === "connection" && note.state !== "open") this.#jump(at);
    if (note?.type !== "change") return;

    const { before, after, isPast } = note.change;
    if (isPast || this.#isCrash(note.change, at)) {
      this.#jump(at);
      return;
    }

    const isWin = after?.role === "leader" && before?.role === "candidate";
    if (isWin) this.#hurryTo(after.uuid, seq, at);
    if (after?.role === "candidate") this.#stoodAt = at;
    if (before && after) this.#elections.addChange(seq, at, before, after);

    const { heldUntil } = this.#schedule;
    if (heldUntil > at) this.#schedule.plan(seq, { shownAt: heldUntil });
  }

  /** Skips what is left of failed rounds, if they would take the time of the winner's campaign. */
  #hurryTo(winner: string, won: number, at: number): void {
    const stood = this.#elections.findDelayedCandidacy(winner, at);
    if (stood === undefined || stood < this.#eventLog.first) return;

    this.#schedule.cancelSteps(at);
    this.#jump(at);
    for (let seq = stood; seq < won; seq += 1) this.#read(seq);
  }

  /**
   * Whether a member goes down now. Many exporters learn of a leader's death only when the election
   * has begun, whose requests it doesn't answer. That is old news, and keeps its place in the order.
   */
  #isCrash({ before, after }: ClusterChange, at: number): boolean {
    if (before === undefined || before.isInactive || after?.isInactive !== true) return false;
    if (silentSince(before) !== undefined) return false;

    const isElecting = at - this.#stoodAt < MOST_BEHIND_MS;
    const activeAt = Math.max(this.#sentAt.get(before.uuid) ?? 0, before.changedAt ?? 0);
    return !(before.role === "leader" && isElecting && activeAt < this.#stoodAt);
  }

  /** Goes to the true moment, and lets nothing wait for what came before. */
  #jump(at: number, lastWriteAt = this.#writes.lastAt): void {
    this.#schedule.jump(at);
    this.#waits = new Waits();
    this.#elections = new ElectionOrder(this.#schedule, this.#waits);
    this.#writes = new WriteOrder(this.#schedule, this.#waits, lastWriteAt);
    this.#queued = new Map();
  }
}
