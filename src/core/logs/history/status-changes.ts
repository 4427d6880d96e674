/** The changes of members' statuses. An election has seven or more, so they are kept in columns. */
import { firstIndexWhere } from "../../base/index.ts";
import type { MemberStatus, StatusChange, StatusChanges } from "./log-history.ts";
import type { LogMember } from "../place/members/members.ts";
import { PerMember } from "../place/members/per-member.ts";

/** A member's state at an instant. */
export interface MemberState {
  readonly member: LogMember;
  readonly life: MemberStatus["life"];
  readonly role?: MemberStatus["role"] | undefined;
  readonly term?: number | undefined;
  readonly why?: MemberStatus["why"] | undefined;
}

/** All have the same fields, which makes them quick to read. */
export function stateOf(
  member: LogMember,
  life: MemberState["life"],
  why?: MemberState["why"],
  role?: MemberState["role"],
  term?: number,
): MemberState {
  return { member, life, why, role, term };
}

type Kind = StatusChanges["kinds"][number];

/** The few statuses that a member has had, and its last one. */
interface Told {
  readonly kinds: Kind[];
  kind?: Kind;
  term?: number | undefined;
}

export class StatusLog {
  readonly changes = { times: [] as number[], kinds: [] as Kind[], terms: [] as number[] };
  readonly #told = new PerMember((): Told => ({ kinds: [] }));

  /** Most states are as before, and add nothing. */
  add(at: number, state: MemberState, isLearner: boolean, isLeaderless: boolean): void {
    const { member, life, role, term, why } = state;
    const told = this.#told.of(member);
    const isSame = told.kind !== undefined && fits(told.kind, state, isLearner, isLeaderless);
    if (isSame && told.term === term) return;
    let kind: Kind | undefined;
    for (const each of told.kinds) if (fits(each, state, isLearner, isLeaderless)) kind = each;
    if (kind === undefined) {
      const status: MemberStatus = {
        life,
        ...(role !== undefined && { role }),
        ...(why !== undefined && { why }),
        ...(isLearner && { isLearner }),
        ...(isLeaderless && { isLeaderless }),
      };
      told.kinds.push((kind = { member, status }));
    }
    told.kind = kind;
    told.term = term;
    this.changes.times.push(at);
    this.changes.kinds.push(kind);
    this.changes.terms.push(term ?? Number.NaN);
  }
}

function fits(
  { status }: Kind,
  { life, role, why }: MemberState,
  isLearner: boolean,
  isLeaderless: boolean,
): boolean {
  return (
    status.life === life &&
    status.role === role &&
    status.why === why &&
    (status.isLearner ?? false) === isLearner &&
    (status.isLeaderless ?? false) === isLeaderless
  );
}

/** The changes whose member and status are wanted, without their terms. */
export function changesWhere(
  { times, kinds }: StatusChanges,
  isWanted: (kind: Kind) => boolean,
): readonly StatusChange[] {
  const changes: StatusChange[] = [];
  kinds.forEach((kind, index) => {
    if (isWanted(kind)) changes.push({ at: times[index] ?? 0, ...kind });
  });
  return changes;
}

/** The index of the first change after that time. */
export function firstChangeAfter({ times }: StatusChanges, at: number): number {
  return firstIndexWhere(0, times.length, (index) => (times[index] ?? 0) > at);
}
