/** Answers the page's questions about the replicated log, for any instant of a journal. */
import { type Instant, START, instant } from "#viewer/core/base/index.ts";
import { CELL_MEMBERS_LIMIT, type Journal, reportOf } from "../../../stream/journal/index.ts";
import type { ConnectionStatus } from "../../../stream/stream-state/index.ts";
import { habitsOf } from "#viewer/core/protocol/index.ts";
import type {
  EntryId,
  Evidence,
  ReplicatedLogHistory,
  LogMoment,
  LogView,
  MemberReturn,
  SettledWrites,
  ReplicatedLogs,
  WriteFacts,
} from "../../../stream/replicated-log/index.ts";
import { PastStreamState } from "../../playhead/index.ts";
import { evidenceBetween } from "./evidence.ts";
import { LostWrites } from "./lost-writes.ts";
import { ReplicationProgress, SAMPLE_MS, TREND_MS } from "./progress.ts";
import { TapeReader, factsUntil } from "./tape-reader.ts";
import { WriteOrdinals } from "./write-ordinals.ts";
import { WriteWatch } from "./write-watch.ts";

const NONE: LogView = { type: "none" };
const NO_LOGS: ReplicatedLogs = { members: new Map(), committed: [] };
const WATCHES_LIMIT = 8;
/** A write adds a few facts for each member. More than this within a trend's time are no burst. */
const BURST_FACTS_LIMIT = 2_000;

export class JournalLogHistory<Status extends ConnectionStatus> implements ReplicatedLogHistory {
  readonly #journal: Journal<Status>;
  /**
   * The cached readers, with the most recently used last. The view, a replay and the summary may
   * each be at another instant, and so need one each.
   */
  #readers: readonly TapeReader[] = [];
  readonly #watches = new Map<string, { reader: TapeReader; watch: WriteWatch; isOver: boolean }>();
  readonly #past: readonly (readonly [agoMs: number, past: PastStreamState<Status>])[];
  readonly #view = new Unchanged<LogView>(NONE);
  readonly #lost = new Unchanged<SettledWrites | undefined>(undefined);
  readonly #lostWrites: LostWrites;
  /** When a busy cluster's bars were last worked out. */
  #barsAt = -Infinity;
  /** The writes of a past that was rewound hold no names, so each cut of the tape begins anew. */
  #named = { cuts: 0, ordinals: new WriteOrdinals() };

  constructor(journal: Journal<Status>) {
    this.#journal = journal;
    this.#lostWrites = new LostWrites(journal.logTape, (at) => this.lastLostWrite(at));
    this.#past = [TREND_MS, 0].map((agoMs) => [agoMs, new PastStreamState(journal)]);
  }

  viewAt(at = this.#now): LogView {
    const { logTape, streamState } = this.#journal;
    const isLast = at >= this.#now && streamState.status?.type !== "open";
    if (at >= this.#barsAt && at < this.#barsAt + SAMPLE_MS && !isLast) return this.#view.value;

    const reader = this.#readerAt(factsUntil(logTape, at));
    const isBusy = reader?.progress.isBusy(at) === true;
    this.#barsAt = isBusy ? at : -Infinity;

    if (reader !== undefined && !isBusy && hasCells(reader)) {
      return this.#view.update({
        type: "cells",
        ...reader.partialLogs.addedTo(reader.logs.lastKnownLogs(at)),
        unwatched: logTape.unwatched,
      });
    }

    const bars = (reader?.progress ?? this.#progressBeforeTape(at))?.bars(at);
    return this.#view.update(bars === undefined ? NONE : { type: "bars", ...bars });
  }

  logsAt(moment: Instant | LogMoment): ReplicatedLogs {
    const { at, order } = typeof moment === "number" ? this.momentAt(moment) : moment;
    const logs = this.#readerAt(order + 1)?.logs.logs(at);
    return logs === undefined ? NO_LOGS : { ...logs, unwatched: this.#journal.logTape.unwatched };
  }

  momentAt(at: Instant): LogMoment {
    return { at, ts: undefined, order: factsUntil(this.#journal.logTape, at) - 1 };
  }

  evidenceBetween(from: Instant, to: Instant): readonly Evidence[] {
    return evidenceBetween(this.#journal.logTape, from, to);
  }

  lastLostWrite(at = this.#now): SettledWrites | undefined {
    return this.#lost.update(
      this.#readerAt(factsUntil(this.#journal.logTape, at))?.logs.lastLostWrite,
    );
  }

  lastLateCommit(at: Instant): SettledWrites | undefined {
    return this.#readerAt(factsUntil(this.#journal.logTape, at))?.lateCommits.newest;
  }

  lastBurst(at: Instant): SettledWrites | undefined {
    return this.#quietReaderAt(at)?.bursts.newest;
  }

  returnsUntil(at: Instant): readonly MemberReturn[] {
    return this.#quietReaderAt(at)?.returns.found ?? [];
  }

  lostWrites(): readonly SettledWrites[] {
    return this.#lostWrites.upTo(this.#now);
  }

  write({ index, term }: EntryId): WriteFacts | undefined {
    const { logTape, streamState } = this.#journal;
    const key = `${index} ${term}`;
    let followed = this.#watches.get(key);
    if (!followed?.reader.isValid) {
      const after = logTape.chunks.find(({ reports }) =>
        reports.some(
          ({ raft: { lastLogIndex = 0, lastLogTerm = term } }) =>
            lastLogTerm >= term && lastLogIndex >= index,
        ),
      );

      const reader = this.#newReader(after?.first ?? logTape.next);
      followed = { reader, watch: new WriteWatch({ index, term }, reader.logs), isOver: false };
      if (this.#watches.size >= WATCHES_LIMIT) this.#watches.clear();
      this.#watches.set(key, followed);
    }

    const { reader, watch } = followed;
    while (!followed.isOver) {
      const fact = reader.read();
      if (fact === undefined) break;
      watch.add(fact, reader.next - 1);
      followed.isOver = watch.isOver(fact.at);
    }

    const { facts } = watch;
    return facts && streamState.known.counts.listed === 0
      ? { ...facts, voters: [], majority: undefined }
      : facts;
  }

  get #now(): Instant {
    return this.#journal.streamState.lastFrameAt ?? START;
  }

  /** It is undefined in a busy cluster, whose logs needn't be worked out for this. */
  #quietReaderAt(at: Instant): TapeReader | undefined {
    const { logTape } = this.#journal;
    const count = factsUntil(logTape, at);
    const isBusy = count - factsUntil(logTape, instant(at - TREND_MS)) > BURST_FACTS_LIMIT;
    return isBusy ? undefined : this.#readerAt(count);
  }

  #newReader(target: number): TapeReader {
    const { logTape, streamState } = this.#journal;
    const { cuts } = logTape;
    if (cuts !== this.#named.cuts) this.#named = { cuts, ordinals: new WriteOrdinals() };
    return new TapeReader(
      logTape,
      target,
      habitsOf(streamState.known.origin),
      this.#named.ordinals,
    );
  }

  /**
   * Returns a reader that has read the first `count` facts; undefined if the tape has dropped them.
   */
  #readerAt(count: number): TapeReader | undefined {
    if (count <= (this.#journal.logTape.chunks[0]?.first ?? Infinity)) return undefined;
    const usable = this.#readers.filter((each) => each.isShortlyBefore(count));
    const reader = usable.toSorted((a, b) => b.next - a.next)[0] ?? this.#newReader(count);
    this.#readers = [...this.#readers.filter((each) => each !== reader).slice(-2), reader];
    for (let left = count - reader.next; left > 0; left -= 1) reader.read();
    return reader;
  }

  /**
   * Works out the bars for an instant that the tape of facts no longer covers. The journal reaches
   * further back, and has the members' indexes.
   */
  #progressBeforeTape(at: Instant): ReplicationProgress | undefined {
    if (!this.#journal.logTape.chunks[0]?.first) return undefined;
    const progress = new ReplicationProgress(habitsOf(this.#journal.streamState.known.origin));
    for (const [agoMs, past] of this.#past) {
      const then = instant(Math.max(past.from, at - agoMs));
      const reports = Array.from(past.at(then).known.nodes.values(), (node) =>
        reportOf(node, then),
      );
      if (reports.length > 0) progress.jumpTo(then, reports);
    }

    this.#barsAt = at;
    return progress;
  }
}

/** Whether the logs can be drawn as cells, which needs a small cluster and the terms of entries. */
function hasCells({ logs: { members } }: TapeReader): boolean {
  if (members.size > CELL_MEMBERS_LIMIT) return false;
  return [...members.values()].some(
    ({ lastIndex, labels, report }) =>
      labels.length > 0 || (lastIndex === 0 && report?.raft.lastLogTerm === 0),
  );
}

/** Keeps a small value's identity for as long as its content stays the same. */
class Unchanged<Value> {
  value: Value;
  #text = "";

  constructor(value: Value) {
    this.value = value;
  }

  update(value: Value): Value {
    const text = JSON.stringify([value], (_, each: unknown) =>
      each instanceof Map ? [...each] : each,
    );
    if (text !== this.#text) {
      this.value = value;
      this.#text = text;
    }
    return this.value;
  }
}
