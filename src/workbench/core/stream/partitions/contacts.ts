/**
 * Reads from the event log which members have reached each other, and which have tried in vain.
 *
 * Most exporters report that a message was sent, and not that it arrived. So in a stream that shows
 * replies, a's heartbeat to b is only an attempt, and b's reply is the *contact*. `partition.ts` finds
 * partitions from the result.
 */
import { type Instant, firstIndexWhere, instant } from "#viewer/core/base/index.ts";
import { type ClusterNode, isIsolated } from "#viewer/core/cluster/index.ts";
import {
  familyOf,
  isHeartbeat,
  isReply,
  requestKindOf,
  usualKindOf,
  withoutUnread,
} from "#viewer/core/protocol/index.ts";
import {
  OUTCOME,
  RECORD,
  type EventLog,
  type EventLogColumns,
  type Note,
} from "#viewer/core/event-log/index.ts";

/** The messages from one member to another. Members are given by their indexes. */
export interface MemberPath {
  readonly from: number;
  readonly to: number;
  /** When a message last showed that the two are in contact. */
  contactAt: number;
  /**
   * When messages were sent, newest first and once per round. Only lost messages, a leader's
   * messages, and kinds that Raft repeats are counted.
   */
  readonly sentAt: number[];
  readonly lostAt: number[];
}

export interface Contacts {
  readonly paths: readonly MemberPath[];
  /** When each member was reported as cut off, if that happened in the time read. */
  readonly cutOffAt: ReadonlyMap<string, number>;
  /** Nothing before this instant was read. */
  readonly from: number;
}

/** Messages on one path that are closer than this are one round. */
const SAME_CONTACT_MS = 250;
const RECORDS_LIMIT = 100_000;

/**
 * Collects the contacts between members from `since` to `until`. It reads backwards, and stops
 * early at a gap in the stream or at the reported end of a cut.
 */
export function readContacts(
  eventLog: EventLog,
  members: readonly ClusterNode[],
  since: number,
  until: Instant,
  maxRecords = RECORDS_LIMIT,
): Contacts {
  const { columns } = eventLog;
  const timeOf = (seq: number): number => columns.at[eventLog.indexOf(seq)] ?? 0;
  const end = firstIndexWhere(eventLog.first, eventLog.next, (seq) => timeOf(seq) > until);
  const first = Math.max(eventLog.seqAt(instant(since)), end - maxRecords);

  const tally = new PathTally(eventLog, members);
  const cutOffAt = new Map<string, number>();
  let seq = end - 1;
  for (; seq >= first; seq--) {
    const index = eventLog.indexOf(seq);
    const at = columns.at[index] ?? 0;
    if (columns.record[index] === RECORD.event) {
      tally.addEvent(index, at);
      continue;
    }

    const note = eventLog.noteAt(seq);
    if (endsGap(note)) break;

    const node = findCutOrHealedNode(note);
    if (node === undefined) continue;
    const endsLastCut = !isIsolated(node) && !members.some(isIsolated);
    if (endsLastCut) break;
    if (!cutOffAt.has(node.uuid)) cutOffAt.set(node.uuid, at);
  }

  // `seq` is now the newest record that was not read.
  const paths = tally.finish();
  const reachedSince = seq < first && seq >= eventLog.first && timeOf(seq) < since;
  if (reachedSince) return { paths, cutOffAt, from: since };

  const hasReadAny = seq + 1 < end;
  return { paths, cutOffAt, from: hasReadAny ? timeOf(seq + 1) : until };
}

function endsGap(note: Note | undefined): boolean {
  return note?.type === "connection" && note.state === "open";
}

/** The running node that the note reports as newly cut off, or as no longer cut off. */
function findCutOrHealedNode(note: Note | undefined): ClusterNode | undefined {
  if (note?.type !== "change") return undefined;
  const { before, after } = note.change;
  if (!before || !after || after.isInactive) return undefined;
  return isIsolated(before) === isIsolated(after) ? undefined : after;
}

interface TalliedPath extends MemberPath {
  /** When the last message was sent that is not known to be lost. */
  deliveredAt: number;
}

/** Sums up events, newest first, into a path for each sender and receiver. */
class PathTally {
  readonly #columns: EventLogColumns;
  readonly #members: readonly ClusterNode[];
  /** Each member's index, by the number that the event log has for its uuid. */
  readonly #indexes: ReadonlyMap<number | undefined, number>;
  readonly #traitsOf: (kind: number) => KindTraits;
  readonly #paths = new Map<number, TalliedPath>();

  constructor(eventLog: EventLog, members: readonly ClusterNode[]) {
    this.#columns = eventLog.columns;
    this.#members = members;
    this.#indexes = new Map(members.map(({ uuid }, index) => [eventLog.uuids.find(uuid), index]));
    this.#traitsOf = cachedTraits(eventLog);
  }

  /** Adds the event at this index of the log's columns. */
  addEvent(index: number, at: number): void {
    const columns = this.#columns;
    const from = this.#indexes.get(columns.source[index]);
    const to = this.#indexes.get(columns.target[index]);
    if (from === undefined || to === undefined || from === to) return;

    const outcome = columns.outcome[index];
    // A node that refuses a message is down, which says nothing about the network.
    if (outcome === OUTCOME.refused) return;

    const path = this.#pathBetween(from, to);
    const { isRepeated, needsReply } = this.#traitsOf(columns.kind[index] ?? 0);
    const isLost = outcome === OUTCOME.dropped;
    if (isLost || isRepeated || this.#members[from]?.role === "leader") addRound(path.sentAt, at);

    if (isLost) {
      addRound(path.lostAt, at);
    } else {
      path.deliveredAt = Math.max(path.deliveredAt, at);
      if (!needsReply) path.contactAt = Math.max(path.contactAt, at);
    }
  }

  /** Returns the paths. Call it after the last event. */
  finish(): readonly MemberPath[] {
    const paths = [...this.#paths.values()];
    // If the source reports lost messages, every other message was delivered and proves contact.
    // Other sources only say what was sent.
    if (paths.some(({ lostAt }) => lostAt.length > 0)) {
      for (const path of paths) path.contactAt = path.deliveredAt;
    }
    return paths;
  }

  #pathBetween(from: number, to: number): TalliedPath {
    const key = from * this.#members.length + to;
    let path = this.#paths.get(key);
    if (path === undefined) {
      path = { from, to, contactAt: -Infinity, deliveredAt: -Infinity, sentAt: [], lostAt: [] };
      this.#paths.set(key, path);
    }
    return path;
  }
}

function addRound(times: number[], at: number): void {
  if ((times.at(-1) ?? Infinity) - at >= SAME_CONTACT_MS) times.push(at);
}

interface KindTraits {
  /**
   * Whether a running node keeps sending this kind, as it does heartbeats, votes and their replies.
   */
  readonly isRepeated: boolean;
  /**
   * Whether only a reply proves contact, because this source is known to show replies to this kind.
   */
  readonly needsReply: boolean;
}

/**
 * Caches each event log's traits of kinds. They change only when the set of kinds in the log
 * changes.
 */
const knownTraits = new WeakMap<EventLog, { seen: string; of: (kind: number) => KindTraits }>();

function cachedTraits(eventLog: EventLog): (kind: number) => KindTraits {
  const seen = eventLog.traffic.byKind.map(Math.sign).join();
  let known = knownTraits.get(eventLog);
  if (known?.seen !== seen) {
    known = { seen, of: readTraits(eventLog) };
    knownTraits.set(eventLog, known);
  }
  return known.of;
}

function readTraits({ kinds, traffic }: EventLog): (kind: number) => KindTraits {
  const nameOf = (kind: number): string => {
    const name = withoutUnread(kinds.textOf(kind));
    return usualKindOf(name) ?? name;
  };

  const seen = traffic.byKind.flatMap((count, kind) => (count > 0 ? nameOf(kind) : []));
  const answered = seen.filter(isReply).map(requestKindOf);
  const showsReplies = answered.some(isHeartbeat);

  // `append-entries` needs a reply too, because an idle leader sends it only to a member that it
  // has lost.
  const needsAnswer = (name: string): boolean => name === "append-entries" || !isHeartbeat(name);
  const isAnswered = (name: string): boolean =>
    answered.includes(name) || answered.includes(familyOf(name));

  const read = (name: string): KindTraits => ({
    isRepeated: isHeartbeat(name) || /vote/i.test(name),
    needsReply: !isReply(name) && (isAnswered(name) || (showsReplies && needsAnswer(name))),
  });

  const known: KindTraits[] = [];
  return (kind) => {
    known[kind] ??= read(nameOf(kind));
    return known[kind];
  };
}
