/** Reads one election's records from the event log, and the members as they were before it. */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { type Cluster, type ClusterNode, isLeading } from "#viewer/core/cluster/index.ts";
import {
  electionKindOf,
  isHeartbeat,
  preVoteKindOf,
  readsAsReply,
  usualKindOf,
  LATE_REPORT_MS,
} from "#viewer/core/protocol/index.ts";
import { RECORD, type EventLog, type VoteFacts } from "#viewer/core/event-log/index.ts";
import type { StepMessage } from "#viewer/core/picture/overlays/index.ts";
import type { Election } from "../../explain/index.ts";

export interface TimedRecord {
  readonly record: number;
  readonly at: Instant;
  readonly ts?: number | undefined;
}

export interface ChangeRecord extends TimedRecord {
  readonly node: string;
  readonly before?: ClusterNode;
  readonly after?: ClusterNode;
  /** Until when a lost leader's regular calls went on. */
  readonly lastCallAt?: Instant;
}

export interface MessageRecord extends TimedRecord, StepMessage, VoteFacts {
  readonly kind: "request" | "reply" | "transfer" | "unknown";
  readonly isPreVote: boolean;
  readonly latencyMs: number | undefined;
}

export interface ElectionRecords {
  /** The members before the first of the changes. */
  readonly nodes: ReadonlyMap<string, ClusterNode>;
  readonly changes: readonly ChangeRecord[];
  readonly messages: readonly MessageRecord[];
  readonly win: ChangeRecord | undefined;
  /** The leader before the election. */
  readonly leader: ClusterNode | undefined;
  /** Whether the source reported events of any kind during the election. */
  readonly hasEvents: boolean;
  /** The ends of the times in which the connection was lost or silent. */
  readonly gaps: readonly TimedRecord[];
}

/** Candidates may stand this long before the source notices that the leader is gone. */
export const EARLY_MS = 10_000;
/**
 * Two reports of a candidate within this time are one change. No election timeout is this short.
 */
const SAME_CHANGE_MS = 100;
/** If an outage has more vote messages than this, only its end is read. */
const MESSAGES_LIMIT = 50_000;

/**
 * Reads the event log backwards, and undoes each change to find the members before the election.
 * `cluster` is the state after the event log's last record.
 */
export function readElection(
  eventLog: EventLog,
  cluster: Cluster,
  { after, from, to = eventLog.lastAt, winner, lost }: Election,
): ElectionRecords {
  const first = eventLog.seqAt(instant(Math.max(after, from - EARLY_MS)));
  const end = eventLog.seqAt(instant(to + LATE_REPORT_MS));
  const { columns, kinds } = eventLog;
  const kindsById = Array.from({ length: kinds.size }, (_, id) => replayKindOf(kinds.textOf(id)));
  const nodes = new Map(cluster.nodes);
  const changes: ChangeRecord[] = [];
  const messages: MessageRecord[] = [];
  const gaps: TimedRecord[] = [];
  let hasEvents = false;
  let win: ChangeRecord | undefined;
  for (let record = eventLog.next - 1; record >= first; record -= 1) {
    const index = eventLog.indexOf(record);
    if (columns.record[index] === RECORD.event) {
      if (record >= end) continue;
      hasEvents = true;
      const kind = kindsById[columns.kind[index] ?? 0];
      if (kind !== undefined && messages.length < MESSAGES_LIMIT) {
        messages.push(...readMessage(eventLog, record, kind));
      }
      continue;
    }

    const note = eventLog.noteAt(record);
    const endsGap = note?.type === "connection" && note.state === "open" && note.pause !== "wait";
    if (endsGap && note.at <= to && nodes.size > 0) {
      gaps.unshift({ record, at: note.at });
    }

    if (note?.type !== "change") continue;
    const node = (note.change.after ?? note.change.before)?.uuid ?? "";
    const change = { ...note.change, record, ts: note.ts, node };
    if (isWin(change) && change.at <= to) {
      // Whatever lies before another win belongs to that election.
      if (win === undefined && node === winner) {
        win = change;
      } else if (change.at <= Math.max(from, after)) {
        break;
      }
    }

    if (change.before === undefined) {
      nodes.delete(node);
    } else {
      nodes.set(node, { ...change.before, isStale: false });
    }

    if (record < end) changes.push(change);
  }

  // Without terms, only the account knows which of two claimants was the leader.
  const rankOf = ({ uuid, raft }: ClusterNode): number => raft?.term ?? Number(uuid === lost?.uuid);
  const leader = [...nodes.values()]
    .filter(isLeading)
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .at(-1);

  const inOrder = {
    changes: withNewTerms(changes.toReversed()),
    messages: withLossReportsMerged(messages.toReversed()),
  };

  return { nodes, ...inOrder, win, leader, hasEvents, gaps };
}

/**
 * Whether a node has become a candidate but still shows its old term. A candidate always raises its
 * term, but a source may report the role first.
 */
export function hasOldTerm({ before, after }: ChangeRecord): boolean {
  const term = after?.role === "candidate" ? after.raft?.term : undefined;
  return term !== undefined && before?.role !== "candidate" && before?.raft?.term === term;
}

/** Joins a candidacy that was reported with the old term to the report of the new term. */
export function withNewTerms(reports: readonly ChangeRecord[]): readonly ChangeRecord[] {
  const changes: ChangeRecord[] = [];
  const places = new Map<string, number>();
  for (const report of reports) {
    const { node, after, at } = report;
    const place = places.get(node) ?? -1;
    const last = changes[place];
    if (last && hasOldTerm(last) && after?.role === "candidate" && at - last.at < SAME_CHANGE_MS) {
      changes[place] = { ...last, after };
    } else {
      places.set(node, changes.length);
      changes.push(report);
    }
  }

  return changes;
}

/**
 * Merges the two reports of a lost message into one. Such a message is reported when it is sent,
 * and again, with the same id, when it is lost.
 */
export function withLossReportsMerged(reports: readonly MessageRecord[]): readonly MessageRecord[] {
  const messages: MessageRecord[] = [];
  const places = new Map<string, number>();
  const lostIds = new Set(reports.filter(({ isLost }) => isLost).map(({ id }) => id));
  for (const report of reports) {
    const { id, source, target, details, isLost } = report;
    if (id === undefined || !lostIds.has(id)) {
      messages.push(report);
      continue;
    }

    const key = JSON.stringify([id, source, target, details]);
    const place = isLost ? (places.get(key) ?? -1) : -1;
    const sent = messages[place];
    if (sent === undefined) {
      places.set(key, messages.length);
      messages.push(report);
    } else {
      messages[place] = { ...sent, isLost };
    }
  }

  return messages;
}

/** Since when a member has been gone, if that is earlier than this change shows. */
export function goneSince({ after, lastCallAt }: ChangeRecord): Instant | undefined {
  const isDown = after === undefined || after.isInactive;
  return after?.inferred.absence?.since ?? (isDown ? lastCallAt : undefined);
}

export function isWin({ before, after }: ChangeRecord): boolean {
  if (after === undefined || !isLeading(after)) return false;
  const isNewTerm = (after.raft?.term ?? 0) > (before?.raft?.term ?? Infinity);
  return before?.role !== "leader" || before.isInactive || isNewTerm;
}

/**
 * The part that a kind of message plays in an election. It is "unknown" for a kind that we don't
 * know, and undefined for ordinary traffic such as heartbeats.
 */
export function replayKindOf(details: string): MessageRecord["kind"] | undefined {
  const isKnown = usualKindOf(details) !== undefined;
  const kind = electionKindOf(details) ?? preVoteKindOf(details);
  return kind ?? (isKnown || isHeartbeat(details) ? undefined : "unknown");
}

export function readMessage(
  eventLog: EventLog,
  record: number,
  kind: MessageRecord["kind"],
): MessageRecord[] {
  const event = eventLog.eventAt(record);
  if (!event?.source || !event.target || event.source === event.target) return [];

  const { at, source, target, details, label, outcome, latencyMs } = event;
  const facts = kind === "unknown" ? undefined : eventLog.voteFactsAt(record);
  const isGranted = kind === "reply" ? (event.isGranted ?? facts?.isGranted) : undefined;

  return [
    {
      ...facts,
      record,
      at,
      kind,
      source,
      target,
      details,
      ...(label !== undefined && { label }),
      latencyMs,
      isReply: kind === "reply" || readsAsReply(details),
      isPreVote: facts?.isPreVote === true || preVoteKindOf(details) !== undefined,
      isLost: outcome !== "delivered",
      ...(isGranted !== undefined && { vote: isGranted ? "granted" : "refused" }),
    },
  ];
}
