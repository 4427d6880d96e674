/**
 * Passes on what the merger's users receive: first a past, and then live frames. At the start, and
 * after a gap, there is an *opening*, in which the frames wait for exporters that know more. The
 * merger decides which exporter is watched; merger.ts explains the words, and has an example.
 */
import { type Instant, START, instant } from "#viewer/core/base/index.ts";
import { type DecodeResult, type Frame, decode, SKEW_MS } from "#viewer/core/protocol/index.ts";
import type { Past } from "#viewer/core/relay/index.ts";
import type { ExporterStream } from "./exporter-stream.ts";
import type { joinPasts } from "./joined-past.ts";
import { streamWithLastElection, winnerOfMissedElection } from "./last-election.ts";
import { MergedStream } from "./merged-stream.ts";
import { findMissedMembers } from "./missed-members.ts";

export interface OutputDeps {
  now(): Instant;
  onFrame(frame: Frame, messages: readonly DecodeResult[]): void;
  /**
   * Receives the past that precedes the first frame, or the first frame after a gap. `at` is the
   * instant on our clock that corresponds to `past.now`.
   */
  onPast?(past: Past, at: Instant): void;
  /** Joins the pasts of both sides of a partition. If absent, only one side's past is shown. */
  readonly joinPasts?: typeof joinPasts;
}

/** What the merger knows of the exporters. */
interface Exporters {
  readonly watched: () => ExporterStream;
  /** The streams that are merged now. */
  readonly sources: () => readonly ExporterStream[];
  /** All streams, including standbys and those that have failed. */
  readonly streams: () => readonly ExporterStream[];
  /** Whether to hold back that this member is unreachable. */
  readonly isAwaited: (uuid: string) => boolean;
}

/** A frame, with the stream that it came from and its decoded messages. */
export interface Arrival {
  readonly stream: ExporterStream;
  readonly frame: Frame;
  readonly messages: readonly DecodeResult[];
}

interface Opening {
  /** The watched exporter's first frame. */
  readonly first: Arrival;
  /** The frames that have come since, from any exporter, and the number of their characters. */
  readonly later: Arrival[];
  length: number;
}

/** The most characters that are held back while opening. Beyond that, the frames are passed on. */
const WAITING_LIMIT = 1_000_000;

export class MergerOutput {
  readonly #deps: OutputDeps;
  readonly #exporters: Exporters;
  /** Writes the merged stream. Absent while there is only one exporter. */
  #merged: MergedStream | undefined;
  #opening: Opening | undefined;

  constructor(deps: OutputDeps, exporters: Exporters) {
    this.#deps = deps;
    this.#exporters = exporters;
  }

  get isMerging(): boolean {
    return this.#merged !== undefined;
  }

  get isOpening(): boolean {
    return this.#opening !== undefined;
  }

  /** The instant that the merged stream has reached. */
  get lastAt(): Instant {
    return this.#merged?.lastAt ?? START;
  }

  /** Call this once there is a second exporter. */
  startMerging(now: Instant): void {
    const watched = this.#exporters.watched();
    this.#merged = new MergedStream(
      { ...this.#exporters, onFrame: (frame, messages) => this.#deps.onFrame(frame, messages) },
      watched.isAccepted ? now + SKEW_MS : now,
    );

    this.#merged.reset(now);
    this.#merged.lastAt = watched.lastAt ?? START;
  }

  /** Takes a frame of an exporter that is known to belong to the cluster. */
  add(stream: ExporterStream, frame: Frame, messages: readonly DecodeResult[]): void {
    const merged = this.#merged;
    const opening = this.#opening;

    if (merged === undefined) {
      // There is only one exporter.
      for (const each of messages) if (each.ok) stream.read(each.value, frame.at);
      this.#deps.onFrame(frame, messages);
    } else if (opening === undefined) {
      merged.add(stream, frame, messages);
    } else {
      opening.later.push({ stream, frame, messages });
      opening.length += frame.wire.length;
      if (opening.length > WAITING_LIMIT) this.endOpening();
    }
  }

  /** Holds back the watched exporter's first frame, and all that follow it. */
  startOpening(first: Arrival): void {
    this.#opening = { first, later: [], length: 0 };
  }

  /** If the opening should wait for other exporters, returns when it began. */
  awaitsOthersSince(): Instant | undefined {
    const { watched, sources } = this.#exporters;
    return needsOtherExporters(watched(), sources()) ? this.#opening?.first.frame.at : undefined;
  }

  /** Sends the past, and passes on the frames that have waited. */
  endOpening(): void {
    if (this.#opening === undefined) return;
    const { first, later } = this.#opening;
    this.#opening = undefined;

    const { stream: watched, frame, messages } = first;
    const merged = this.#merged;
    const sources = this.#exporters.sources();
    this.#sendPast(choosePastSource(watched, sources), frame.at);
    for (const stream of [watched, ...sources]) stream.past = undefined;

    if (merged !== undefined) {
      merged.reset(frame.at);
      merged.lastAt = frame.at;
    }

    if (needsMergedState(watched, sources)) {
      merged?.restate(frame.at);
    } else {
      this.#deps.onFrame(frame, messages);
    }

    for (const each of later) merged?.add(each.stream, each.frame, each.messages);
  }

  /** Passes on what a source that has only just connected adds to the running stream. */
  catchUp(stream: ExporterStream): void {
    this.#merged?.catchUp(stream);
  }

  /** Passes on the changes that have come about without a frame, as when a source falls silent. */
  review(): void {
    this.#merged?.review(this.#deps.now());
  }

  /** Continues the stream with `next`, which has replaced `old` as the watched exporter. */
  continueWith(next: ExporterStream, old: ExporterStream, hasGap: boolean, now: Instant): void {
    const merged = this.#merged;
    if (merged === undefined) return;

    if (hasGap) {
      this.#sendPast(next, now);
      merged.reset(now);
    } else if (next.past !== undefined) {
      merged.abridge();
      merged.catchUp(next);
    }

    next.past = undefined;
    merged.restate(now, old.own);
  }

  /** Sends a stream's past, if it has one, extended up to `at`. */
  #sendPast(stream: ExporterStream, at: Instant): void {
    const { past } = stream;
    if (past === undefined || this.#deps.onPast === undefined) return;

    const frames = this.#deps.joinPasts?.(stream, this.#exporters.sources()) ?? past.frames;
    const now = instant(Math.max(past.now + at - past.arrivedAt, frames.at(-1)?.at ?? 0));
    this.#deps.onPast({ start: past.start, now, frames }, at);

    // Another exporter may still send the newest of these events live. They must not count twice.
    const newest = frames.filter((frame) => now - frame.at < 2 * SKEW_MS);
    for (const { wire } of newest) {
      for (const each of decode(wire)) {
        if (each.ok && each.value.type === "event") this.#merged?.seen.add(each.value, stream, at);
      }
    }
  }
}

/** Whether other exporters know something that the first picture should have. */
function needsOtherExporters(watched: ExporterStream, sources: readonly ExporterStream[]): boolean {
  const missesMember = findMissedMembers(watched, sources).length > 0;
  const lacksVotes = winnerOfMissedElection(watched, sources) !== undefined;
  // A local view has its peers' roles second-hand, so wait for their own exporters.
  return missesMember || lacksVotes || watched.localView.isOwnView;
}

/**
 * Chooses whose past to show: that of an exporter that saw the last election, or else of one that
 * hears a majority.
 */
function choosePastSource(
  watched: ExporterStream,
  sources: readonly ExporterStream[],
): ExporterStream {
  return (
    streamWithLastElection(sources) ??
    sources.find(({ past, isInMinority }) => past && !isInMinority) ??
    watched
  );
}

/** Whether the other sources may add to the watched exporter's first frame. */
function needsMergedState(watched: ExporterStream, sources: readonly ExporterStream[]): boolean {
  const hasOtherViews = sources.some(
    ({ localView, own }) => localView.isOwnView && own !== watched.own,
  );
  return sources.length > 1 && (watched.unheard.size > 0 || hasOtherViews);
}
