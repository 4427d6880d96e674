/**
 * Measures how fast the log grows and who is behind. The page draws this as one bar for each member
 * when the cluster is too busy or too large for a cell for each entry.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import {
  CELL_MEMBERS_LIMIT,
  type ReplicationFact,
  type ReportFact,
  impliedLeaderLog,
  wholeNumber,
} from "../../../stream/journal/index.ts";
import { type ExporterHabits, committedIn } from "#viewer/core/protocol/index.ts";
import { type LogBar, type LogBars, willCatchUp } from "../../../stream/replicated-log/index.ts";
import { TERMS_LIMIT } from "./runs.ts";

const MEASURES = ["lastLogIndex", "matchIndex", "commitIndex"] as const;
export const SAMPLE_MS = 1_000;
/**
 * A cluster is busy once it has written more entries a second than this for `BUSY_MS`. It stays
 * busy until it has been slower for `CALM_MS`.
 */
const BUSY_RATE = 5;
const BUSY_MS = 5_000;
export const CALM_MS = 30_000;
export const TREND_MS = 10_000;
const SHORTEST_SPAN = 10;

interface Sample {
  readonly at: Instant;
  readonly measure: LogBars["measure"];
  readonly commitIndex: number | undefined;
  readonly head: number;
  readonly ends: ReadonlyMap<string, number>;
}

export class ReplicationProgress {
  readonly #reports = new Map<string, ReportFact>();
  /** By term: how far its leader's log is known to reach, from what it has sent. */
  readonly #sent = new Map<number, number>();
  /** One sample a second, oldest first. They reach back just over `TREND_MS`. */
  #samples: Sample[] = [];
  #stalledSince = new Map<string, Instant>();
  #fastSince: Instant | undefined;
  #busyUntil = -Infinity;
  #lastAt: Instant | undefined;
  readonly #habits: ExporterHabits;

  constructor(habits: ExporterHabits) {
    this.#habits = habits;
  }

  add(fact: ReplicationFact, at = fact.at): void {
    if (fact.type === "removal") {
      this.#reports.delete(fact.member);
    } else if (fact.type === "gap") {
      this.#samples = [];
      this.#fastSince = undefined;
      this.#lastAt = undefined;
    }

    if (fact.type === "call") this.#addSent({ term: fact.term, index: fact.commitIndex });
    if (fact.type !== "report") return;

    const lastAt = this.#lastAt ?? at;
    if (Math.floor(at / SAMPLE_MS) > Math.floor(lastAt / SAMPLE_MS)) {
      this.#keep(this.#sample(lastAt));
    }

    this.#lastAt = at;
    const known = this.#reports.get(fact.member);
    const isBare = known && MEASURES.every((name) => fact.raft[name] === undefined);
    this.#reports.set(fact.member, isBare ? { ...fact, raft: known.raft } : fact);

    // Forget what an earlier leader of this term has sent: a second one means a new cluster.
    if (fact.role === "leader" && known && known.ledTerm !== fact.ledTerm) {
      this.#sent.delete(fact.ledTerm ?? 0);
    }

    if (fact.role !== "out") this.#addSent(impliedLeaderLog(fact));
  }

  #addSent(sent: ReturnType<typeof impliedLeaderLog>): void {
    if (sent === undefined || sent.index <= (this.#sent.get(sent.term) ?? 0)) return;
    this.#sent.set(sent.term, sent.index);
    if (this.#sent.size > TERMS_LIMIT) this.#sent.delete(Math.min(...this.#sent.keys()));
  }

  /** Takes all members' reports at an instant, in place of the facts that led there. */
  jumpTo(at: Instant, reports: readonly ReportFact[]): void {
    for (const report of reports) this.add(report, at);
    const members = new Set(reports.map(({ member }) => member));
    for (const uuid of this.#reports.keys()) if (!members.has(uuid)) this.#reports.delete(uuid);
  }

  isBusy(now: Instant): boolean {
    return now < this.#busyUntil;
  }

  bars(now: Instant): LogBars | undefined {
    const { measure, commitIndex, head, ends } = this.#sample(now);
    if (ends.size === 0) return undefined;

    const old = this.#before(now - TREND_MS);
    const recent = this.#before(now - BUSY_MS);
    const informed = [...this.#reports.values()].filter(({ raft }) => raft.commitIndex === head);
    const newestTerm = Math.max(0, ...informed.map(({ raft }) => raft.lastLogTerm ?? 0));

    const all = Array.from(ends, ([uuid, end]): LogBar => {
      const behind = Math.max(0, head - end);
      const { at, raft } = this.#reports.get(uuid) ?? {};
      const hasMoved = end !== this.#samples.at(-1)?.ends.get(uuid);

      return {
        uuid,
        end,
        behind,
        commitIndex: wholeNumber(committedIn(raft, this.#habits)),
        endsInOlderTerm: (raft?.lastLogTerm ?? Infinity) < newestTerm,
        isCatchingUp:
          old !== undefined &&
          willCatchUp(
            { at: old.at, entries: old.head - (old.ends.get(uuid) ?? Infinity) },
            { at: now, entries: behind },
          ),
        stalledSince:
          behind === 0 ? undefined : hasMoved ? at : (this.#stalledSince.get(uuid) ?? this.#lastAt),
      };
    });

    const leads = ({ uuid }: LogBar): number => Number(this.#reports.get(uuid)?.role === "leader");
    const bars = all
      .toSorted((a, b) => leads(b) - leads(a) || b.behind - a.behind)
      .slice(0, CELL_MEMBERS_LIMIT);
    const isIdle = recent === undefined || now - (this.#lastAt ?? now) >= BUSY_MS;
    const rate = isIdle ? 0 : rateBetween(recent, { at: this.#lastAt ?? now, head });

    const widest = Math.max(
      SHORTEST_SPAN,
      (rate * BUSY_MS) / 1_000,
      ...bars.map(({ behind }) => behind),
    );

    const entriesPerSecond = Number(rate.toPrecision(2));
    return {
      measure,
      bars,
      omitted: all.length - bars.length,
      commitIndex,
      head,
      isHeadCurrent: this.#showsMajority(measure, ends),
      span: roundUp(widest),
      entriesPerSecond,
    };
  }

  #showsMajority(measure: Sample["measure"], ends: Sample["ends"]): boolean {
    const voters = [...this.#reports.values()].filter(({ isVoter }) => isVoter);
    const shown = voters.filter(({ member, role }) => role !== "out" && ends.has(member));
    // Only a leader keeps match indexes current.
    if (measure === "matchIndex" && !shown.some(({ role }) => role === "leader")) return false;
    return 2 * shown.length > voters.length;
  }

  #before(at: number): Sample | undefined {
    return this.#samples.findLast((sample) => sample.at <= at) ?? this.#samples[0];
  }

  #sample(at: Instant): Sample {
    const reports = [...this.#reports.values()];
    // Prefer an index that the followers have, since one that only the leader has compares nothing.
    const others = reports.filter(({ role }) => role !== "leader");
    const measure = measureOf(others) ?? measureOf(reports) ?? "commitIndex";
    const ends = new Map<string, number>();
    let committed = -1;
    let longest = 0;
    for (const { member, role, ledTerm = 0, raft, isOld } of reports) {
      const isUnmatched = role === "leader" || raft.matchIndex === undefined;
      const own = isUnmatched ? (raft.lastLogIndex ?? raft.commitIndex) : undefined;
      // A new leader's match indexes are 0 until it has asked.
      const end = wholeNumber(measure === "matchIndex" ? raft.matchIndex || own : raft[measure]);
      if (end !== undefined && !isOld) {
        ends.set(member, Math.max(end, this.#sent.get(ledTerm) ?? 0));
      }
      committed = Math.max(committed, wholeNumber(committedIn(raft, this.#habits)) ?? -1);
      longest = Math.max(longest, end ?? 0);
    }

    // Keep the earlier commit index while some log still reaches it: a restart resets commit
    // indexes, but undoes no commit.
    const earlier = this.#samples.at(-1)?.commitIndex ?? -1;
    if (earlier <= longest) committed = Math.max(committed, earlier);
    const commitIndex = committed < 0 ? undefined : committed;
    return { at, measure, commitIndex, head: commitIndex ?? longest, ends };
  }

  #keep(sample: Sample): void {
    const { at, head, ends } = sample;
    const last = this.#samples.at(-1);
    const stalled = new Map<string, Instant>();
    for (const [uuid, end] of ends) {
      const since = end === last?.ends.get(uuid) ? this.#stalledSince.get(uuid) : undefined;
      if (end < head) stalled.set(uuid, since ?? at);
    }

    this.#stalledSince = stalled;
    if (last === undefined || rateBetween(last, sample) <= BUSY_RATE) {
      this.#fastSince = undefined;
    } else {
      // One burst after a pause is not a busy cluster.
      if (this.isBusy(at) || at - (this.#fastSince ?? at) >= BUSY_MS - SAMPLE_MS) {
        this.#busyUntil = at + CALM_MS;
      }
      this.#fastSince ??= at;
    }

    this.#samples.push(sample);
    while ((this.#samples[1]?.at ?? at) <= at - TREND_MS) this.#samples.shift();
  }
}

/** The best index that all have who report any, so that none loses its bar; else the best of any. */
function measureOf(reports: readonly ReportFact[]): LogBars["measure"] | undefined {
  const known = reports
    .map(({ raft }) => MEASURES.filter((name) => raft[name] !== undefined))
    .filter(({ length }) => length > 0);
  const some = MEASURES.filter((name) => known.some((names) => names.includes(name)));
  return some.find((name) => known.every((names) => names.includes(name))) ?? some[0];
}

function rateBetween(from: Sample, to: Pick<Sample, "at" | "head">): number {
  return (1_000 * Math.max(0, to.head - from.head)) / Math.max(SAMPLE_MS, to.at - from.at);
}

/** Rounds up to 1, 2 or 5 times a power of ten, so that the axis seldom changes. */
function roundUp(entries: number): number {
  const power = 10 ** Math.floor(Math.log10(entries));
  return power * ([1, 2, 5].find((step) => step * power >= entries) ?? 10);
}
