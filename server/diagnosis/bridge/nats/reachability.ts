/** Works out from what servers report which members run, are down, or are cut off. */
import type { MemberCondition } from "../cluster-facts.ts";

/** What one server that answers reports about the others. */
export interface ServerReport {
  readonly id: string;
  readonly name: string;
  /** The id of the leader that the server names, which may be its own; empty without one. */
  readonly leader: string;
  /** How long the server has named this leader, or none, in milliseconds. */
  readonly leaderForMs: number;
  readonly term: number;
  /**
   * How long ago the server heard from each member, in milliseconds. A leader hears from all
   * members, a follower only from its leader.
   */
  readonly contacts: ReadonlyMap<string, number>;
  /**
   * The members that the server reports as gone, with a reason such as "has no connection to it".
   */
  readonly gone: ReadonlyMap<string, string>;
}

/** A member that does not answer us, or was not asked. */
export interface SilentMember {
  readonly id: string;
  /** How long the member has not answered, in milliseconds; Infinity if it was never asked. */
  readonly silentForMs: number;
  /** The member's host is up, but refuses connections to its port. */
  readonly isRefused: boolean;
}

interface KnownCondition {
  readonly condition: MemberCondition;
  /** The server whose report shows the condition. */
  readonly by: ServerReport;
}

export interface Reachability {
  /** The server that claims to lead and can reach a majority; absent if none is known. */
  readonly leader?: ServerReport;
  /** Maps each server that answers us but is cut off to the report that shows this. */
  readonly isolated: ReadonlyMap<string, ServerReport>;
  /** A majority answers and has long had no leader: they may be cut off from each other. */
  readonly isDivided: boolean;
  readonly conditionOf: (member: SilentMember) => KnownCondition | undefined;
  /** A server that reports this member as leader, unless another report contradicts it. */
  readonly whoNames: (id: string) => ServerReport | undefined;
}

/** Contact counts as lost after this long. Members reply every second; NATS itself waits 10 s. */
export const CONTACT_LOST_MS = 5_000;
/** A server without a leader for this long is stuck, since election timeouts end after 9 s. */
const LEADERLESS_MS = 10_000;
/** Only a contact more recent than this shows that a member is still running. */
export const RECENT_CONTACT_MS = 2_500;

/** Compares the servers' reports. `size` is the number of members, including unnamed ones. */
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

/** Whether a leader has lost contact with a majority. It still claims to lead for up to 20 s. */
function lacksMajority({ contacts }: ServerReport, size: number): boolean {
  const lost = [...contacts.values()].filter((ago) => ago > CONTACT_LOST_MS).length;
  return 2 * (size - lost) <= size;
}

function hasLostContact({ contacts }: ServerReport, id: string): boolean {
  return (contacts.get(id) ?? 0) > CONTACT_LOST_MS;
}

/**
 * Whether a server misses the leader's heartbeats. The leader's report doesn't show that, since it
 * counts the server's vote requests as contact.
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

  // We may not be polling the leader. A server is cut off if it has none while another follows one.
  const follower = reports.find((report) => !isClaimant(report) && hasFreshLeader(report));
  if (follower === undefined) return isolated;

  for (const { id, leader, leaderForMs } of reports) {
    if (leader === "" && leaderForMs > LEADERLESS_MS) isolated.set(id, follower);
  }

  return isolated;
}

/**
 * Whether the server has just heard from its leader. Older versions omit this for the meta group.
 */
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
    // Only a contact after the member stopped answering us shows that it is running.
    return ago !== undefined && ago < RECENT_CONTACT_MS && ago < silentForMs && !gone.has(id);
  });
  if (hears !== undefined) return { condition: "running", by: hears };

  const losers = reports.filter((report) => report.gone.has(id) || hasLostContact(report, id));
  const by = leader !== undefined && losers.includes(leader) ? leader : losers[0];

  // A minority's word is not enough, since it may be cut off itself, together with us.
  const isCertain = by === leader || 2 * losers.length > size || isRefused;
  return by !== undefined && isCertain ? { condition: "down", by } : undefined;
}

function whoNames(id: string, reports: readonly ServerReport[]): ServerReport | undefined {
  const naming = reports.filter(({ leader }) => leader !== "");
  if (naming.some(({ leader }) => leader !== id)) return undefined;

  const informed = naming.find(hasFreshLeader);
  if (informed !== undefined) return informed;

  // Without a majority, NATS 2.9 keeps naming a dead leader, except on servers that start
  // elections. So all servers must agree.
  const isCertain = naming.length === reports.length;
  return isCertain
    ? naming.find(({ contacts, gone }) => !contacts.has(id) && !gone.has(id))
    : undefined;
}
