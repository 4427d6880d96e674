/** Weighs what members say against a leader. One that has lost it may only be cut off itself. */
import type { LogSystem } from "../log-fact.ts";
import type { LogMember } from "../members/members.ts";
import { NOTICED_MS } from "./lives.ts";

interface Doubt {
  readonly at: number;
  lastAt: number;
  /** It only lost a member that may be the leader. */
  readonly isVague: boolean;
  /** The hosts of those members. */
  readonly hosts: Set<string>;
  /** The leader lived on after it: this member was cut off. */
  isRefuted: boolean;
}

export class Doubts {
  readonly #doubts = new Map<LogMember, Doubt>();
  readonly #system: Pick<LogSystem, "namesLeader" | "candidacyMs">;

  constructor(system: Pick<LogSystem, "namesLeader" | "candidacyMs">) {
    this.#system = system;
  }

  get isEmpty(): boolean {
    return this.#doubts.size === 0;
  }

  /** The member has given the leader up, or stands for election. */
  add(member: LogMember, at: number, isVague = false): void {
    const known = this.#doubts.get(member);
    const isNew =
      known === undefined ||
      (known.isVague && (known.isRefuted || !isVague)) ||
      (known.isRefuted && !this.#lasts(known, at));
    if (isNew)
      this.#doubts.set(member, { at, lastAt: at, isVague, hosts: new Set(), isRefuted: false });
    else known.lastAt = at;
  }

  /** It has lost a member at this address, which may be the leader. */
  suspect(member: LogMember, at: number, address: string): void {
    this.add(member, at, true);
    this.#doubts.get(member)?.hosts.add(hostOf(address));
  }

  /** It has a connection to this address again. Without several, the leader may have given up. */
  reconnect(member: LogMember, address: string): void {
    const { isVague = false, hosts } = this.#doubts.get(member) ?? {};
    if (isVague && hosts?.size === 1 && hosts.has(hostOf(address))) this.#doubts.delete(member);
  }

  /** It follows the leader again. */
  withdraw(member: LogMember): void {
    this.#doubts.delete(member);
  }

  /** The leader lived at that time. */
  refute(at: number): void {
    for (const doubt of this.#doubts.values()) doubt.isRefuted ||= doubt.at < at;
  }

  has(member: LogMember): boolean {
    return this.#doubts.has(member);
  }

  /** It is known not to follow the leader at that time. */
  opposes(member: LogMember, at: number): boolean {
    const doubt = this.#doubts.get(member);
    return doubt !== undefined && !doubt.isVague && this.#lasts(doubt, at);
  }

  /** The earliest that nothing has refuted, from that time on; infinite if there is none. */
  first(from = -Infinity, countsVague = false): number {
    const times = [...this.#doubts.values()].flatMap(({ at, isVague, isRefuted }) =>
      isRefuted || at < from || (isVague && !countsVague) ? [] : at,
    );
    return Math.min(...times);
  }

  /** Where nobody logs that it follows again, only repeated candidacies say that it doesn't. */
  #lasts({ lastAt }: Doubt, at: number): boolean {
    const { namesLeader, candidacyMs = namesLeader ? Infinity : NOTICED_MS } = this.#system;
    return at - lastAt <= candidacyMs;
  }
}

function hostOf(address: string): string {
  return address.replace(/:\d+$/, "");
}
