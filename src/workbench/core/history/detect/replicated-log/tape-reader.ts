/**
 * Reads the tape (`log-tape.ts`), which keeps the newest facts about the replicated log in chunks.
 * From any chunk on, it rebuilds the members' logs and their progress.
 */
import { type Instant, firstIndexWhere } from "#viewer/core/base/index.ts";
import type { ReplicationFact, LogTape } from "../../../stream/journal/index.ts";
import type { ExporterHabits } from "#viewer/core/protocol/index.ts";
import { Bursts } from "./bursts.ts";
import { LateCommits } from "./late-commits.ts";
import { PartialLogs } from "./partial-logs.ts";
import { CALM_MS, ReplicationProgress, TREND_MS } from "./progress.ts";
import { type RebuiltLogs, rebuildLogs } from "./rebuild-logs.ts";
import { Returns } from "./returns.ts";
import type { WriteOrdinals } from "./write-ordinals.ts";

/**
 * A new reader starts this many chunks before its target. It then knows only what a viewer who came
 * late would know, but the cost of a jump is bounded.
 */
const RUN_UP = 2;

export class TapeReader {
  readonly logs: RebuiltLogs;
  readonly partialLogs: PartialLogs;
  readonly progress: ReplicationProgress;
  readonly returns: Returns;
  readonly lateCommits = new LateCommits();
  readonly bursts = new Bursts();
  /** The number of the next fact. */
  next: number;
  readonly #tape: LogTape;
  readonly #cuts: number;

  /** Begins some way before the fact with the number `target`. */
  constructor(tape: LogTape, target: number, habits: ExporterHabits, ordinals?: WriteOrdinals) {
    this.progress = new ReplicationProgress(habits);
    const earlier = tape.chunks.slice(0, Math.max(0, chunkOf(tape, target) - RUN_UP) + 1);
    const { at = 0, first = 0, reports = [] } = earlier.at(-1) ?? {};
    for (const chunk of earlier) {
      if (at - chunk.at <= CALM_MS + TREND_MS) this.progress.jumpTo(chunk.at, chunk.reports);
    }

    this.logs = rebuildLogs(reports, habits, ordinals);
    this.partialLogs = new PartialLogs(this.logs);
    this.returns = new Returns(this.logs);
    this.next = first;
    this.#tape = tape;
    this.#cuts = tape.cuts;
  }

  /** Whether this reader can go on: the tape has not been cut, and still has the reader's place. */
  get isValid(): boolean {
    const { cuts, chunks } = this.#tape;
    return cuts === this.#cuts && this.next > (chunks[0]?.first ?? 0);
  }

  isShortlyBefore(target: number): boolean {
    const distance = chunkOf(this.#tape, target) - chunkOf(this.#tape, this.next);
    return this.isValid && this.next <= target && distance <= RUN_UP;
  }

  read(): ReplicationFact | undefined {
    const chunk = this.#tape.chunks[chunkOf(this.#tape, this.next)];
    const fact = chunk?.facts[this.next - chunk.first];
    if (fact === undefined) return undefined;
    this.next += 1;
    this.partialLogs.add(fact);
    this.logs.add(fact);
    this.lateCommits.add(fact, this.logs);
    this.bursts.add(fact, this.logs);
    this.returns.add(fact, this.next - 1);
    this.progress.add(fact);
    return fact;
  }
}

/** The number of facts up to and including the instant. */
export function factsUntil({ chunks }: LogTape, at: Instant): number {
  const { first = 0, facts = [] } = chunks.findLast((chunk) => chunk.at <= at) ?? {};
  return first + firstIndexWhere(0, facts.length, (n) => (facts[n]?.at ?? 0) > at);
}

function chunkOf({ chunks }: LogTape, fact: number): number {
  return firstIndexWhere(0, chunks.length, (n) => (chunks[n]?.first ?? 0) > fact) - 1;
}
