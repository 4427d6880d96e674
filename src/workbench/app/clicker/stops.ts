/**
 * Chooses the *stops*: the elections, writes and returns at which the picture waits for the lecturer.
 *
 * - An election is a stop once it has a winner. So failed rounds, and the campaigns of a minority,
 *   are none of their own.
 * - A client's write is a stop once it is committed, unless it continues a burst.
 * - A write that has waited `LATE_COMMIT_MS` for its commit is a stop then, and again at its end.
 * - A lost write is a stop once it is overwritten, and conflicts with a committed entry.
 * - If the source reports no log, a write request is a stop once the leader's calls follow it,
 *   unless it continues a burst.
 * - A return is a stop once it is complete. Followers that catch up together are one stop. One
 *   that comes during an election is left to that election, whose replay begins before it.
 *
 * Entries are stops only while the logs are drawn as cells, which those of a busy cluster are not.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { BURST_PAUSE_MS } from "#workbench/core/history/detect/replicated-log/index.ts";
import { type Election, wasWatched } from "#workbench/core/history/explain/index.ts";
import { LATE_REPORT_MS } from "#viewer/core/protocol/index.ts";
import {
  type EntryId,
  LATE_COMMIT_MS,
  type TermRun,
  type WriteFacts,
} from "#workbench/core/stream/replicated-log/index.ts";
import {
  findRecentBurst,
  isClientWrite,
  replayOf,
  requestReplayOf,
  sessionElections,
} from "../slow-motion/index.ts";
import { type Session, readUntil } from "../store/index.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";

/** `at` is when the outcome showed, or a request was received. */
export type Stop =
  | { readonly type: "election"; readonly at: Instant; readonly election: Election }
  | { readonly type: "request"; readonly at: Instant }
  | { readonly type: "return"; readonly at: Instant; readonly member: string }
  | WriteStop;

interface WriteStop {
  readonly type: "write" | "waiting write" | "lost write";
  readonly at: Instant;
  readonly entry: EntryId;
}

/** A write is looked for among this many entries, since a no-op or a new member may come first. */
const TRIED_ENTRIES = 4;

/** `ts` is by the source's clock, which is right even if the page has fallen behind. */
interface CommitTime {
  readonly at: number;
  readonly ts?: number | undefined;
}

export class StopFinder {
  /** Only what comes after this instant is a stop. */
  readonly #since: Instant;
  readonly #wins: Election[] = [];
  readonly #termsWithLoss = new Set<number>();
  /** The index of each term's last write that was found waiting. */
  readonly #waited = new Map<number, number>();
  #commitIndex: number;
  /** When the newest write was committed. */
  #lastCommit: CommitTime = { at: -Infinity };
  /** The bursts that began with a stop, the latest last. Only that one may still grow. */
  readonly #bursts: { readonly entry: EntryId; last: number }[] = [];
  #lastRequestAt: Instant;
  /** When the last return was completed, and the last that was a stop. */
  #lastReturn: { readonly at: number; readonly stopAt: number };

  constructor(session: Session, since: Instant) {
    const newest = replicatedLogOf(session).logsAt(since).committed.at(-1);
    const write = newest && findWrite(session, newest, newest.last);
    this.#since = since;
    this.#lastRequestAt = since;
    this.#lastReturn = { at: since, stopAt: -Infinity };
    this.#commitIndex = newest?.last ?? 0;
    this.#lastCommit = write?.committed ?? this.#lastCommit;
  }

  /** The stops up to `now` that no earlier call has returned, the oldest first. */
  take(session: Session, now: Instant): readonly Stop[] {
    const writes = [
      // A return comes before the commit that the same reply brings about.
      ...this.#takeReturns(session, now),
      ...this.#takeWaiting(session, now),
      ...this.#takeLoss(session, now),
      ...this.#takeCommit(session, now),
      ...this.#takeRequest(session, now),
    ];
    return [...this.#takeElections(session, now), ...writes].toSorted((a, b) => a.at - b.at);
  }

  /** The index of the last entry so far in the burst that this stop's write began. */
  endOfBurst({ index, term }: EntryId): number {
    const burst = this.#bursts.find(({ entry }) => entry.index === index && entry.term === term);
    return burst?.last ?? index;
  }

  #takeElections(session: Session, now: Instant): readonly Stop[] {
    return sessionElections(session).flatMap((election): readonly Stop[] => {
      const { winner, to: at } = election;
      if (winner === undefined || at === undefined || at <= this.#since || at > now) return [];
      if (!wasWatched(election) || this.#wins.some((each) => isSameWin(each, election))) return [];

      this.#wins.push(election);
      return replayOf(session, election) ? [{ type: "election", at, election }] : [];
    });
  }

  #takeCommit(session: Session, now: Instant): readonly Stop[] {
    const history = replicatedLogOf(session);
    const view = history.viewAt(now);
    const before = this.#commitIndex;
    if (view.type === "bars") {
      // A long burst turns the cells into bars, and goes on.
      const { commitIndex = before } = view;
      if (commitIndex > before && isInBurst(this.#lastCommit, { at: now })) {
        this.#extendBurst(before, () => commitIndex);
        this.#lastCommit = { at: now };
      }
      this.#commitIndex = view.commitIndex ?? view.head;
    }
    if (view.type !== "cells") return [];

    const newest = view.committed.at(-1);
    this.#commitIndex = newest?.last ?? before;
    if (newest === undefined || newest.last <= before) return [];

    // A look may come late, so the pause is measured between the commits themselves.
    const write = view.committed.map((run) => findWrite(session, run, before + 1)).find(Boolean);
    const isContinued = isInBurst(this.#lastCommit, write?.committed ?? { at: now });
    if (!isContinued && write === undefined) return [];
    const { committed } = history.write({ index: newest.last, term: newest.term }) ?? {};
    this.#lastCommit = committed ?? { at: now };

    const at = write?.committed?.at;
    const isStop = !isContinued && write !== undefined && at !== undefined && at > this.#since;
    if (isStop) {
      this.#bursts.push({ entry: { index: write.index, term: write.term }, last: before });
    }

    if (isStop || isContinued) {
      this.#extendBurst(before, (term) => view.committed.find((run) => run.term === term)?.last);
    }

    return isStop ? [stopOf("write", write, at)] : [];
  }

  /** Later writes wait behind a term's first uncommitted one, so only that is a stop. */
  #takeWaiting(session: Session, now: Instant): readonly Stop[] {
    const view = replicatedLogOf(session).viewAt(now);
    if (view.type !== "cells") return [];

    return [...view.members.values()].flatMap(({ runs }) => {
      const run = runs.at(-1);
      const done = view.committed.find(({ term }) => term === run?.term)?.last ?? 0;
      if (run === undefined || (this.#waited.get(run.term) ?? 0) > done) return [];

      const write = findWrite(session, run, done + 1);
      const at = instant((write?.appended?.at ?? Infinity) + LATE_COMMIT_MS);
      if (write === undefined || at > readUntil(session, now)) return [];
      this.#waited.set(write.term, write.index);

      // An election that came meanwhile has been a stop, and the write's would go back before it.
      const isOvertaken = [write.committed, ...write.leaders.values()].some(
        (each) => each && each.at <= at && each.at > at - LATE_COMMIT_MS,
      );
      return at > this.#since && !isOvertaken ? [stopOf("waiting write", write, at)] : [];
    });
  }

  /** Extends the latest burst, if it ends at `before`, to the last committed entry of its term. */
  #extendBurst(before: number, lastOfTerm: (term: number) => number | undefined): void {
    const burst = this.#bursts.at(-1);
    if (burst?.last === before) burst.last = lastOfTerm(burst.entry.term) ?? before;
  }

  #takeRequest(session: Session, now: Instant): readonly Stop[] {
    const at = findRecentBurst(session, now)?.first.at;
    if (at === undefined || at <= this.#lastRequestAt) return [];

    // Its calls may be still to come.
    const replay = requestReplayOf(session, at);
    if (replay !== undefined || now - at >= BURST_PAUSE_MS) this.#lastRequestAt = at;
    return replay ? [{ type: "request", at }] : [];
  }

  #takeReturns(session: Session, now: Instant): readonly Stop[] {
    const history = replicatedLogOf(session);
    return history.returnsUntil(now).flatMap((found): readonly Stop[] => {
      const { type, at, member, isChallenged } = found;
      // It takes a moment to show whether a challenge has begun an election.
      if (at <= this.#lastReturn.at || (isChallenged && now - at < LATE_REPORT_MS)) return [];

      const isInElection =
        isChallenged &&
        sessionElections(session).some(
          ({ from, to = Infinity }) => from <= at + LATE_REPORT_MS && at < to,
        );

      const { stopAt } = this.#lastReturn;
      const isAlike = type === "catch-up" && at - stopAt < BURST_PAUSE_MS;
      const isStop = !isAlike && !isInElection && history.viewAt(now).type === "cells";
      this.#lastReturn = { at, stopAt: isStop ? at : stopAt };
      return isStop ? [{ type: "return", at, member }] : [];
    });
  }

  /** The lost writes of a term are the end of its leader's log, and so one stop. */
  #takeLoss(session: Session, now: Instant): readonly Stop[] {
    const history = replicatedLogOf(session);
    const lost = history.viewAt(now).type === "cells" ? history.lastLostWrite(now) : undefined;
    if (lost === undefined || this.#termsWithLoss.has(lost.term)) return [];
    this.#termsWithLoss.add(lost.term);

    const { index, last, term, at } = lost;
    // The term's run begins before its lost entries if any of it was committed.
    const { first = index } = history.logsAt(now).committed.find((run) => run.term === term) ?? {};
    const write = clientWritesIn(session, { first, last, term }, index)[0];
    return write && at > this.#since ? [stopOf("lost write", write, at)] : [];
  }
}

function isInBurst(before: CommitTime, { at, ts }: CommitTime): boolean {
  const pause = ts === undefined || before.ts === undefined ? at - before.at : ts - before.ts;
  return pause < BURST_PAUSE_MS;
}

/** Late reports may add an election's term, or move its end. */
export function isSameWin(one: Election, other: Election): boolean {
  if (one.winner !== other.winner) return false;
  const [term, otherTerm] = [one.leadership?.term, other.leadership?.term];
  if (term !== undefined && otherTerm !== undefined) return term === otherTerm;
  return Math.abs((one.to ?? Infinity) - (other.to ?? Infinity)) < LATE_REPORT_MS;
}

function stopOf(type: WriteStop["type"], { index, term }: EntryId, at: Instant): Stop {
  return { type, at, entry: { index, term } };
}

/** The first client's write from index `from` on that was seen on its way. */
function findWrite(session: Session, run: TermRun, from: number): WriteFacts | undefined {
  return clientWritesIn(session, run, from).find(({ appended, sends }) => appended ?? sends[0]);
}

/** The clients' writes among the first entries of a run from index `from` on. */
function clientWritesIn(session: Session, run: TermRun, from: number): readonly WriteFacts[] {
  const history = replicatedLogOf(session);
  const { term } = run;
  const first = Math.max(from, run.first);
  const length = Math.min(TRIED_ENTRIES, run.last - first + 1);

  return Array.from({ length }, (_, n) => history.write({ index: first + n, term }))
    .filter((facts) => facts !== undefined)
    .filter((facts) => isClientWrite(session, facts, run));
}
