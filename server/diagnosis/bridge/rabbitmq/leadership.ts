/** Tracks the queue's leader, its term, and whether RabbitMQ's record of it is outdated. */
import type { ProcessClock } from "../../../shared/clock.ts";
import type { ReadFigures } from "./node-metrics.ts";
import type { MemberFigures } from "./member-figures.ts";

export function createQueueLeadership(first: string | undefined, clock: ProcessClock) {
  const lastLeader = createLastKnownLeader();
  let term = firstLeaderTerm(first, clock.now());
  let isOld = false;
  return {
    /** Takes the leader that RabbitMQ names, and the members' newest figures. */
    update(leader: string | undefined, figures: ReadonlyMap<string, ReadFigures>) {
      const terms = [...figures.values()].map(({ term }) => term);
      term = nextLeaderTerm(term, leader, clock.now(), terms);
      lastLeader.checkIndexes(figures);
      const own = term && figures.get(term.leader);
      isOld = false;
      if (term === undefined || own === undefined || !isOfLeaderTerm(term, own)) return;
      lastLeader.setLeader(term.leader, own.term);
      isOld = lastLeader.hasOtherLeader(term.leader, own.term);
    },
    /** The queue was not found. */
    reset: lastLeader.forget,
    leaderTerm: () => term,
    /** RabbitMQ names a leader in whose term another one has led. */
    isOld: () => isOld,
  };
}

// Matches a leader with its term, which RabbitMQ reports up to five seconds after the leader.

export interface QueueLeadership {
  readonly leader: string;
  /** When it was first named as the leader, by the clock. */
  readonly since: number;
  /** The highest term known by then; the leader's own is higher. Infinity if none was known. */
  readonly above: number;
}

/** The first leader may have just been elected, so only time shows that its term is current. */
export function firstLeaderTerm(
  leader: string | undefined,
  now: number,
): QueueLeadership | undefined {
  return leader === undefined ? undefined : { leader, since: now, above: Infinity };
}

export function nextLeaderTerm(
  before: QueueLeadership | undefined,
  leader: string | undefined,
  now: number,
  terms: readonly number[],
): QueueLeadership | undefined {
  if (leader === before?.leader) return before;
  return leader === undefined ? undefined : { leader, since: now, above: Math.max(-1, ...terms) };
}

/** RabbitMQ's default interval of five seconds, and one second for requests. */
const TICK_MS = 6_000;

/** The figures are from the term in which it leads. */
export function isOfLeaderTerm(
  { above, since }: QueueLeadership,
  figures: MemberFigures & { readonly askedAt: number },
): boolean {
  return figures.term > above || figures.askedAt >= since + TICK_MS;
}

/**
 * Remembers the last leader and its term, to detect an outdated record. After a partition RabbitMQ
 * may name an earlier leader for good, but in one term there is only one leader (Raft, section
 * 5.2).
 */
export function createLastKnownLeader() {
  let last: { readonly leader: string; readonly term: number } | undefined;
  let commits = new Map<string, number>();
  const hasOtherLeader = (leader: string, term: number): boolean =>
    last !== undefined && last.term === term && last.leader !== leader;
  return {
    /** RabbitMQ names this leader, and the member itself reports this term. */
    setLeader(leader: string, term: number) {
      if (!hasOtherLeader(leader, term)) last = { leader, term };
    },
    /** Another member has led in that term. */
    hasOtherLeader,
    /** Takes the members' own figures. A log that got shorter belongs to a new queue. */
    checkIndexes(figures: ReadonlyMap<string, MemberFigures>) {
      const now = new Map<string, number>();
      for (const [node, { commitIndex }] of figures) {
        if (commitIndex === undefined) continue;
        if (commitIndex < (commits.get(node) ?? 0)) last = undefined;
        now.set(node, commitIndex);
      }
      commits = now;
    },
    /** The queue was not found, so the next one may be another with the same name. */
    forget: () => {
      last = undefined;
    },
  };
}
