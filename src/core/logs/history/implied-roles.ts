/** Follows the members' roles, and finds the changes that lines imply without naming a role. */
import type { LogRole } from "../log-fact.ts";
import type { TimedFact } from "../log-history.ts";
import type { LogMember } from "../members/members.ts";

export interface ImpliedRole {
  readonly member: LogMember;
  /** `away`: it was told to stop, or a member can't reach it. Its role is not known then. */
  readonly role: LogRole | "away";
  readonly term?: number | undefined;
}

export class ImpliedRoles {
  readonly #roles = new Map<LogMember, LogRole>();
  readonly #away = new Set<LogMember>();
  readonly #members: ReadonlyMap<string, LogMember>;

  constructor(members: readonly LogMember[]) {
    this.#members = new Map(
      members.flatMap((member) => member.names.map((name) => [name, member])),
    );
  }

  /** Takes facts in the order of time. */
  after({ fact, owner }: TimedFact): readonly ImpliedRole[] {
    const other = "other" in fact ? this.#members.get(fact.other ?? "") : undefined;
    if (fact.type === "role") this.#set(owner, fact.role);
    if (fact.type === "follows" && fact.leader !== undefined) {
      const isItself = this.#members.get(fact.leader) === owner;
      return this.#set(owner, isItself ? "leader" : "follower", fact.term);
    }
    if (fact.type === "reconnected") return [...this.#return(other), ...this.#return(owner)];
    if (fact.type !== "trouble") return [];
    if (fact.trouble === "shutdown") return this.#leave(owner);
    return fact.loss === undefined ? [] : this.#leave(other);
  }

  #set(member: LogMember, role: LogRole, term?: number): readonly ImpliedRole[] {
    const isNew = this.#away.delete(member) || this.#roles.get(member) !== role;
    this.#roles.set(member, role);
    return isNew ? [{ member, role, term }] : [];
  }

  /** The end of a leader is that of its reign. */
  #leave(member: LogMember | undefined): readonly ImpliedRole[] {
    if (member === undefined || this.#away.has(member) || this.#roles.get(member) !== "follower")
      return [];
    this.#away.add(member);
    return [{ member, role: "away" }];
  }

  #return(member: LogMember | undefined): readonly ImpliedRole[] {
    return member !== undefined && this.#away.has(member) ? this.#set(member, "follower") : [];
  }
}
