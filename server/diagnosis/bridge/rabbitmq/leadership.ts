/** Tracks the queue's leader, its term, and whether RabbitMQ's record of it is outdated. */
import type { ProcessClock } from "../../../shared/clock.ts";
import type { ReadFigures } from "./node-metrics.ts";
import type { MemberFigures } from "./member-figures.ts";

export function createQueueLeadership(first: string | undefined, clock: ProcessClock) {
  const lastLeader = createLastKnownLeader();
  let term = firstLeaderTerm(first, clock.now());
  let isOld = false;

  return {
    /** Updates the state from the leader that RabbitMQ names and the members' newest metrics. */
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
    /** Forgets the last leader. Call it when the queue is not found. */
    reset: lastLeader.forget,
    leaderTerm: () => term,
    /** Whether RabbitMQ's record is outdated: another member has led in the named leader's term. */
    isOld: () => isOld,
  };
}

/** Matches a leader with its term, which RabbitMQ reports up to five seconds after the leader. */
export interface QueueLeadership {
  readonly leader: string;
  /** When RabbitMQ first named this leader, on the process clock. */
  readonly since: number;
  /**
   * The highest term known before this leader, whose own term must be higher. Infinity for the
   * first leader that we see.
   */
  readonly above: number;
}

/**
 * The leadership at the first poll. The leader may have just been elected, so its reported term is
 * trusted only after `TICK_MS`.
 */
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

/** How long new metrics may take: RabbitMQ's default interval of 5 s, plus 1 s for requests. */
const TICK_MS = 6_000;

/** Whether the leader's figures are recent enough to be from the term in which it leads. */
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
    /** Records the leader that RabbitMQ names, with the term that this member reports itself. */
    setLeader(leader: string, term: number) {
      if (!hasOtherLeader(leader, term)) last = { leader, term };
    },
    /** Whether a different member has led in the given term. */
    hasOtherLeader,
    /**
     * Forgets the leader if a member's commit index has fallen, which means that the queue is new.
     */
    checkIndexes(figures: ReadonlyMap<string, MemberFigures>) {
      const now = new Map<string, number>();
      for (const [node, { commitIndex }] of figures) {
        if (commitIndex === undefined) continue;
        if (commitIndex < (commits.get(node) ?? 0)) last = undefined;
        now.set(node, commitIndex);
      }
      commits = now;
    },
    /** Forgets the leader when the queue is not found, since a new queue may take its name. */
    forget: () => {
      last = undefined;
    },
  };
}
