/**
 * Tracks which members have lost contact with a leader. That only casts *doubt* on the leader,
 * because the member itself may be the one that is cut off.
 */
import { hostOf } from "../place/members/addresses.ts";
import type { LogMember } from "../place/members/members.ts";
import type { Habits } from "../read/log-fact.ts";
import { CLOCK_ERROR_MS, NOTICED_MS } from "../read/times.ts";

interface Doubt {
  at: number;
  /** When the vague doubt began that this one has confirmed. Otherwise the same as `at`. */
  readonly suspectedAt: number;
  lastAt: number;
  /** The member only lost a connection to a peer, which may or may not be the leader. */
  readonly isVague: boolean;
  /** For a vague doubt, the hosts of the peers that the member lost. */
  hosts?: Set<string>;
  /** The leader was still alive afterwards, so it was this member that was cut off. */
  isRefuted: boolean;
}

export class LeaderDoubts extends Map<LogMember, Doubt> {
  readonly #habits: Habits;

  constructor(habits: Habits) {
    super();
    this.#habits = habits;
  }

  /** Records that `member` lost the leader or became a candidate. */
  add(member: LogMember, at: number, isVague = false): void {
    const known = this.get(member);
    const isNew =
      known === undefined ||
      (known.isVague && (known.isRefuted || !isVague)) ||
      (known.isRefuted && !this.#lasts(known, at));

    const suspectedAt = known?.isRefuted === false ? known.at : at;
    if (isNew) {
      this.set(member, { at, suspectedAt, lastAt: at, isVague, isRefuted: false });
    } else {
      known.lastAt = at;
    }
  }

  /** Records that `member` complained of having no leader, which may predate its known doubt. */
  addComplaint(member: LogMember, at: number): void {
    const known = this.get(member);
    if (known === undefined) {
      this.add(member, at);
    } else if (at < known.at - CLOCK_ERROR_MS) {
      known.at = at;
    }
  }

  /** Records that `member` lost its connection to `address`, which may be the leader's. */
  suspect(member: LogMember, at: number, address: string): void {
    this.add(member, at, true);
    const doubt = this.get(member);
    if (doubt === undefined) return;
    doubt.hosts ??= new Set();
    doubt.hosts.add(hostOf(address));
  }

  /**
   * The member has reconnected to this address. If it had lost several peers, the doubt stays,
   * because the leader may have stepped down meanwhile.
   */
  reconnect(member: LogMember, address: string): void {
    const { isVague = false, hosts } = this.get(member) ?? {};
    if (isVague && hosts?.size === 1 && hosts.has(hostOf(address))) this.delete(member);
  }

  /**
   * Withdraws the doubt of a candidate that gave up at once, and so was merely out of date. If the
   * leader is really gone, the member will soon campaign again.
   */
  stepBack(member: LogMember, at: number): void {
    if (this.#habits.candidacyMs === undefined) return;
    if (at - (this.get(member)?.at ?? at) <= CLOCK_ERROR_MS) this.delete(member);
  }

  /** Refutes all doubts from before `at`, when the leader was seen alive. */
  refute(at: number): void {
    for (const doubt of this.values()) doubt.isRefuted ||= doubt.at < at;
  }

  /** Whether the member is known not to follow the leader at that time. */
  opposes(member: LogMember, at: number): boolean {
    const doubt = this.get(member);
    return doubt !== undefined && !doubt.isVague && this.#lasts(doubt, at);
  }

  /** The time of the earliest unrefuted doubt at or after `from`; infinite if there is none. */
  first(from = -Infinity, countsVague = false): number {
    let first = Infinity;
    for (const { at, isVague, isRefuted } of this.values()) {
      if (!isRefuted && at >= from && (countsVague || !isVague)) first = Math.min(first, at);
    }
    return first;
  }

  /** Like `first`, but from the lost connection with which a doubt began. */
  firstSuspicion(): number {
    const firm = [...this.values()].filter(({ isRefuted, isVague }) => !isRefuted && !isVague);
    return Math.min(...firm.map(({ suspectedAt }) => suspectedAt));
  }

  /** Whether a member began to campaign after `since`, and went on for long enough to be noticed. */
  hasLongCampaign(since: number): boolean {
    return [...this.values()].some(
      ({ at, lastAt, isVague }) => !isVague && at > since && lastAt - at > NOTICED_MS,
    );
  }

  /**
   * If a system doesn't log finding a leader again, a doubt lasts only while candidacies repeat.
   */
  #lasts({ lastAt }: Doubt, at: number): boolean {
    const { namesLeader, candidacyMs = namesLeader ? Infinity : NOTICED_MS } = this.#habits;
    return at - lastAt <= candidacyMs;
  }
}
