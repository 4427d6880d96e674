/** Works out from what servers report which members run, are down, or are cut off. */
import type { MemberCondition } from "../cluster-facts.ts";

/** What one server that answers reports about the others. */
export interface ServerReport {
  readonly id: string;
  readonly name: string;
  /** The id of the leader that it names, itself included; empty without one. */
  readonly leader: string;
  /** How long it has named this leader, or none, in milliseconds. */
  readonly leaderForMs: number;
  readonly term: number;
  /**
   * How long ago it heard from others, in milliseconds. A leader hears from every member, a
   * follower only from its leader.
   */
  readonly contacts: ReadonlyMap<string, number>;
  /** Members that it reports as gone, with its reason: "has no connection to it". */
  readonly gone: ReadonlyMap<string, string>;
}

/** A member that does not answer us, or was not asked. */
export interface SilentMember {
  readonly id: string;
  /** How long it has not answered, in milliseconds; Infinity if it was never asked. */
  readonly silentForMs: number;
  /** Its host answers, and nobody listens at its port. */
  readonly isRefused: boolean;
}

export interface KnownCondition {
  readonly condition: MemberCondition;
  /** The server whose report decided it. */
  readonly by: ServerReport;
}

export interface Reachability {
  /** The server that claims to lead and can reach a majority; absent if none is known. */
  readonly leader?: ServerReport;
  /** Servers that answer and are cut off from the others, with the one that reports it. */
  readonly isolated: ReadonlyMap<string, ServerReport>;
  /** A majority answers and has long had no leader: they may be cut off from each other. */
  readonly isDivided: boolean;
  readonly conditionOf: (member: SilentMember) => KnownCondition | undefined;
  /** A server that reports this member as leader, unless another report contradicts it. */
  readonly whoNames: (id: string) => ServerReport | undefined;
}

/** A leader hears from every live member each second. NATS calls one late after 10 s. */
export const CONTACT_LOST_MS = 5_000;
/** Longer than an election takes: the timeouts end after 9 s. */
const LEADERLESS_MS = 10_000;
/** After an older contact a member may have stopped. */
export const RECENT_CONTACT_MS = 2_500;

/** `size`: the number of members, also of those that nobody names. */
export function assessReachability(reports: readonly ServerReport[], size: number): Reachability {
  const claimants = reports.filter(isClaimant);
  const [leader] = claimants
    .filter((claimant) => !lacksMajority(claimant, size))
    // If two claim to lead, the earlier one has not noticed yet that it was replaced.
    .toSorted((a, b) => b.term - a.term || a.leaderForMs - b.leaderForMs);
  const isolated =
    leader === undefined ? isolatedWithoutLeader(reports) : isolatedFrom(leader, reports);
  const reliable = reports.filter(({ id }) => !isolated.has(id));
  return {
    ...(leader && { leader }),
    isolated,
    isDivided:
      2 * reports.length > size &&
      reports.every(({ leader, leaderForMs }) => leader === "" && leaderForMs > LEADERLESS_MS),
    conditionOf: (member) => conditionOf(member, reliable, leader, size),
    whoNames: (id) => whoNames(id, reliable),
  };
}

function isClaimant({ id, leader }: ServerReport): boolean {
  return leader === id;
}

/** A leader without a majority keeps saying that it leads, for up to 20 s. */
function lacksMajority({ contacts }: ServerReport, size: number): boolean {
  const lost = [...contacts.values()].filter((ago) => ago > CONTACT_LOST_MS).length;
  return 2 * (size - lost) <= size;
}

function hasLostContact({ contacts }: ServerReport, id: string): boolean {
  return (contacts.get(id) ?? 0) > CONTACT_LOST_MS;
}

/**
 * The server missed the leader's heartbeats. Its requests for votes still count as contact there.
 */
function missesHeartbeatsOf(leader: ServerReport, report: ServerReport): boolean {
  return (
    report.leader === "" && Math.min(leader.leaderForMs, report.leaderForMs) > RECENT_CONTACT_MS
  );
}

function isolatedFrom(
  leader: ServerReport,
  reports: readonly ServerReport[],
): ReadonlyMap<string, ServerReport> {
  const lost = reports.filter(
    (report) =>
      report.id !== leader.id &&
      (hasLostContact(leader, report.id) || missesHeartbeatsOf(leader, report)),
  );
  return new Map(lost.map(({ id }) => [id, leader]));
}

function isolatedWithoutLeader(
  reports: readonly ServerReport[],
): ReadonlyMap<string, ServerReport> {
  const isolated = new Map<string, ServerReport>();
  for (const claimant of reports.filter(isClaimant)) {
    const lost = reports.filter(({ id }) => hasLostContact(claimant, id));
    const near = reports.filter((report) => !lost.includes(report));
    // Both sides run. The smaller one counts as cut off.
    const side = lost.length > near.length ? near : lost;
    for (const { id } of side) isolated.set(id, claimant);
  }
  // The leader isn't polled. A server that stays leaderless while others follow it is cut off.
  const follower = reports.find((report) => !isClaimant(report) && hasFreshLeader(report));
  if (follower === undefined) return isolated;
  for (const { id, leader, leaderForMs } of reports) {
    if (leader === "" && leaderForMs > LEADERLESS_MS) isolated.set(id, follower);
  }
  return isolated;
}

/** The server has heard from its leader just now. Older versions omit this for the meta group. */
function hasFreshLeader({ leader, contacts }: ServerReport): boolean {
  return (contacts.get(leader) ?? Infinity) < RECENT_CONTACT_MS;
}

function conditionOf(
  { id, silentForMs, isRefused }: SilentMember,
  reports: readonly ServerReport[],
  leader: ServerReport | undefined,
  size: number,
): KnownCondition | undefined {
  const hears = reports.find(({ contacts, gone }) => {
    const ago = contacts.get(id);
    // Only a contact since it fell silent shows that it runs.
    return ago !== undefined && ago < RECENT_CONTACT_MS && ago < silentForMs && !gone.has(id);
  });
  if (hears !== undefined) return { condition: "running", by: hears };
  const losers = reports.filter((report) => report.gone.has(id) || hasLostContact(report, id));
  const by = leader !== undefined && losers.includes(leader) ? leader : losers[0];
  // A minority may be cut off itself, together with us.
  const isCertain = by === leader || 2 * losers.length > size || isRefused;
  return by !== undefined && isCertain ? { condition: "down", by } : undefined;
}

function whoNames(id: string, reports: readonly ServerReport[]): ServerReport | undefined {
  const naming = reports.filter(({ leader }) => leader !== "");
  if (naming.some(({ leader }) => leader !== id)) return undefined;
  const informed = naming.find(hasFreshLeader);
  if (informed !== undefined) return informed;
  // Without a majority NATS 2.9 names a dead leader for good, except where elections are started.
  const isCertain = naming.length === reports.length;
  return isCertain
    ? naming.find(({ contacts, gone }) => !contacts.has(id) && !gone.has(id))
    : undefined;
}
