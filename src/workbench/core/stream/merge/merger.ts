/**
 * Merges the streams of one cluster's exporters into one stream. An exporter sees only the members
 * that it reaches, and dies with its own member, so it takes several to show a partition or a
 * crash. With a single exporter, the merger only decodes the frames and passes them on.
 *
 * One exporter is *watched*: users see the status of its connection, and its frames pass through
 * unchanged while it *hears* every member, which means that it reports a role for each. The
 * *sources* are the live streams that are being merged. An exporter's *past* is its record of the
 * last elections.
 *
 * This file decides which exporter is watched, and moves through the states below. connections.ts
 * decides whom to connect to, failover.ts who replaces a failed exporter, and merger-output.ts what
 * to pass on.
 *
 * | state    | set by          | what happens                       | until                        |
 * | -------- | --------------- | ---------------------------------- | ---------------------------- |
 * | greeting | the start       | nothing is shown                   | an exporter sends a message  |
 * | opening  | `#startOpening` | frames wait for other exporters    | those answer, or 1.5 s pass  |
 * | running  | `endOpening`    | the past is sent, then live frames | the watched exporter fails   |
 * | waiting  | a lost link     | we wait for a replacement          | `#failOver`, or 1.5 s pass   |
 * | lost     | `#reportIfLost` | users are told, and a gap begins   | any exporter answers         |
 *
 * Example: the user names the exporters of a, b and c. The leader a is cut off, and b has won.
 * 1. a is watched. Its first state calls b and c unreachable, so it waits until b has answered.
 * 2. b hears c, so c's exporter is not needed. The past is taken from b, which saw the election.
 * 3. One merged state shows a as it reports itself, and b and c as b reports them. Its
 *    `origin.reach` says which exporter can't reach whom, and from that the page draws the split.
 * 4. If a dies now, b becomes the watched exporter. It was already a source, so there is no gap.
 */
import { type Instant, START } from "#viewer/core/base/index.ts";
import {
  type DecodeResult,
  type Frame,
  FrameDecoder,
  encode,
  originTraits,
  SKEW_MS,
} from "#viewer/core/protocol/index.ts";
import { CHECK_MS, type ConnectionDeps, Connections, type ExporterState } from "./connections.ts";
import { ExporterStream, SILENCE_MS } from "./exporter-stream.ts";
import { chooseSuccessor, leavesGap } from "./failover.ts";
import { type Arrival, MergerOutput, type OutputDeps } from "./merger-output.ts";
import { findExportersToOffer } from "./missed-members.ts";

/** A failover from one watched exporter to another. `from` and `to` are their URLs. */
export interface Handover {
  readonly from: string;
  readonly to: string;
  /** The instant from which the new exporter's frames follow. It may be a few seconds ago. */
  readonly at: Instant;
  /** Set if there is a gap: no exporter has reported the time from this instant until `at`. */
  readonly gapSince?: Instant;
}

interface MergerDeps extends ConnectionDeps, OutputDeps {
  timer(milliseconds: number, fire: () => void): () => void;
  /** Called when another exporter becomes the watched one. */
  onSwitch?(handover: Handover): void;
  /** Called when the watched exporter is lost, and no other has taken its place in time. */
  onLost?(): void;
  /** Called with the URLs of the other exporters, when the watched one lists them. */
  onPeers?(urls: readonly string[]): void;
}

export class Merger {
  readonly #deps: MergerDeps;
  readonly #connections: Connections;
  readonly #output: MergerOutput;
  readonly #decoder = new FrameDecoder();
  #watched: ExporterStream;
  /** Since when each member's `unreachable` has been held back. */
  readonly #awaitedSince = new Map<string, Instant>();
  readonly #mergedUrls = new Set<string>();
  /** The list that `onPeers` was last called with. */
  #peers: readonly string[] | undefined;
  #isLost = false;
  #isClosed = false;
  #checkedAt = START;
  #cancelCheck: (() => void) | undefined;

  /** Nothing is connected until `setExporters` is called. */
  constructor(first: string, deps: MergerDeps) {
    this.#deps = deps;
    this.#watched = new ExporterStream(first, deps.now());

    this.#connections = new Connections(deps, {
      onFrame: (stream, frame) => this.#onFrame(stream, frame, this.#decoder.decode(frame.wire)),
      onLost: () => this.#advance(),
    });

    this.#output = new MergerOutput(deps, {
      watched: () => this.#watched,
      sources: () => this.sources(),
      streams: () => this.#connections.streams,
      isAwaited: (uuid) => this.#isAwaited(uuid),
    });
  }

  get watched(): string {
    return this.#watched.url;
  }

  /** The watched exporter is lost, but another may yet continue the stream without a gap. */
  get isAwaitingFailover(): boolean {
    return this.#watched.isAccepted && this.#watched.lostAt !== undefined && !this.#isLost;
  }

  /** Whether the watched exporter sends every second and keeps a past, which can fill in a gap. */
  get canFillGaps(): boolean {
    return this.#watched.hasPast && originTraits(this.#watched.origin).includesPeerReports;
  }

  /** Whether there are several exporters, and they send more than their daemons' own views. */
  get mergesReports(): boolean {
    return this.#output.isMerging && !this.#watched.localView.isOwnView;
  }

  /** The URLs of the exporters whose streams have been merged. Mere standbys are left out. */
  get mergedUrls(): ReadonlySet<string> {
    return this.#mergedUrls;
  }

  /**
   * Sets the exporters to choose from, in the order of preference. `pinned` ones always stay
   * connected.
   */
  setExporters(urls: readonly string[], pinned: readonly string[] = []): void {
    if (this.#isClosed) return;

    const connections = this.#connections;
    connections.urls = [...new Set([...urls, ...pinned, this.watched])];
    connections.pinned = pinned;

    if (connections.urls.length > 1 && !this.#output.isMerging) this.#startMerging();
    if (connections.streamOf(this.watched) === undefined) connections.open(this.watched);
    this.#advance();
  }

  /**
   * Switches to the first other exporter that answers, unless the watched one sends something
   * first.
   */
  abandonWatched(): void {
    this.#watched.isSilent = true;
  }

  /**
   * The streams that are merged now, beginning with the watched one. Two bridges or simulations each
   * make up their own events, so the second only stands by.
   */
  sources(): readonly ExporterStream[] {
    const watched = this.#watched;
    const others = this.#connections.streams.filter(
      (stream) =>
        stream !== watched &&
        originTraits(watched.origin).hasMemberReports &&
        originTraits(stream.origin).hasMemberReports,
    );
    return [watched, ...others].filter(({ isLive }) => isLive);
  }

  stateOf(url: string): ExporterState {
    return this.#connections.stateOf(url);
  }

  /** The state of each exporter other than the watched one, by URL. */
  others(): ReadonlyMap<string, ExporterState> {
    const urls = this.#connections.urls.filter((url) => url !== this.watched);
    return new Map(urls.map((url) => [url, this.#connections.stateOf(url)]));
  }

  /**
   * Exporters to suggest to the user: the watched one lists them, the user has not named them, and
   * they may hear a member that is unreachable now.
   */
  findOffers(): readonly string[] {
    return findExportersToOffer(this.#watched, this.sources(), this.#connections.urls);
  }

  /** What one exporter has reported so far, as one frame. */
  snapshot(url: string): Frame | undefined {
    const stream = this.#connections.streamOf(url);
    if (stream?.lastAt === undefined) return undefined;
    return { at: stream.lastAt, wire: encode(stream.state()) };
  }

  /**
   * When a frame would have arrived without delay, if its `ts` tells. For example, if a frame with
   * `ts` 5,000 came on time at our instant 200, one with `ts` 6,000 is due at 1,200.
   */
  estimateDueAt(url: string, { wire }: Frame): number | undefined {
    const newest = this.#decoder.decode(wire).at(-1);
    const ts = newest?.ok === true ? newest.value.ts : undefined;
    const stream = this.#connections.streamOf(url);
    const { offset, lateMs } = stream?.offset === undefined ? this.#watched : stream;
    if (ts === undefined || offset === undefined) return undefined;

    // A stream that was late already may have a clock that doesn't run like ours.
    return lateMs > SKEW_MS ? undefined : ts + offset;
  }

  close(): void {
    this.#isClosed = true;
    this.#cancelCheck?.();
    this.#connections.closeAll();
  }

  #startMerging(): void {
    const now = this.#deps.now();
    this.#checkedAt = now;
    this.#output.startMerging(now);
    this.#cancelCheck = this.#deps.timer(CHECK_MS, () => this.#check());
  }

  #onFrame(stream: ExporterStream, frame: Frame, messages: readonly DecodeResult[]): void {
    const { isMerging } = this.#output;
    if (stream.isAccepted) {
      this.#output.add(stream, frame, messages);
    } else {
      this.#greet({ stream, frame, messages });
    }

    if (this.#isClosed) return;
    this.#reportNewPeers();

    // Check on arriving frames too, because a hidden page's timers may fire only once a minute.
    if (isMerging && frame.at - this.#checkedAt >= CHECK_MS) this.#check();
  }

  #reportNewPeers(): void {
    const peers = this.#watched.origin?.exporters;
    if (peers === undefined || peers === this.#peers) return;
    this.#peers = peers;
    this.#deps.onPeers?.(peers);
  }

  /** Handles a connection's frames until one shows that it belongs to the cluster. */
  #greet(arrival: Arrival): void {
    const { stream, frame, messages } = arrival;
    for (const each of messages) if (each.ok) stream.read(each.value, frame.at);
    const hasValidMessage = stream.lastAt !== undefined;

    if (stream.url !== this.watched) {
      if (hasValidMessage && mayShareCluster(stream, this.#watched)) this.#acceptOther(arrival);
    } else if (hasValidMessage) {
      stream.isAccepted = true;
      this.#startOpening(arrival);
    } else {
      // Users should see why the watched exporter's frames can't be read.
      this.#deps.onFrame(frame, messages);
    }
  }

  /** Accepts an exporter other than the watched one, with its first frame. */
  #acceptOther(first: Arrival): void {
    const { stream, frame } = first;
    const watched = this.#watched;
    stream.isAccepted = true;

    if (watched.isAccepted) {
      const isRunning = !this.#output.isOpening && watched.isLive;
      if (isRunning && this.sources().includes(stream)) this.#output.catchUp(stream);
      this.#advance();
    } else if (hasFailed(watched)) {
      // The watched exporter never answered, so this one takes its place.
      this.#watched = stream;
      this.#deps.onSwitch?.({ from: watched.url, to: stream.url, at: frame.at });
      this.#startOpening(first);
    }
  }

  /** Starts the stream, or starts it again after a gap, with the watched exporter's first frame. */
  #startOpening(first: Arrival): void {
    const watched = first.stream;
    this.#watched = watched;
    this.#isLost = false;
    this.#output.startOpening(first);

    // An exporter that answered earlier may turn out to belong to another cluster.
    for (const other of this.#connections.streams) {
      other.isAccepted &&= mayShareCluster(other, watched);
    }

    this.#advance();
  }

  /** Whether to hold back that a member is unreachable, since its exporter is being connected. */
  #isAwaited(uuid: string): boolean {
    const since = this.#awaitedSince.get(uuid) ?? this.#deps.now();
    if (!this.#awaitedSince.has(uuid)) {
      this.#awaitedSince.set(uuid, since);
      if (this.#awaitedSince.size <= this.#connections.urls.length) {
        this.#connections.arrange(this.#watched);
      }
    }

    return this.#isWorthWaiting(since);
  }

  /** Whether an exporter is about to answer, and the wait that began at `since` is still short. */
  #isWorthWaiting(since: Instant): boolean {
    return this.#connections.isConnecting() && this.#connections.waited(since) < SILENCE_MS;
  }

  /** Runs every `CHECK_MS` while there are several exporters, to notice those that fall silent. */
  #check(): void {
    const now = this.#deps.now();
    this.#cancelCheck?.();
    this.#cancelCheck = this.#deps.timer(CHECK_MS, () => this.#check());

    const wasStalled = now - this.#checkedAt > 2 * CHECK_MS;
    if (!this.#output.isOpening) this.#connections.findSilent(wasStalled);
    this.#checkedAt = now;

    this.#advance();
  }

  /** Moves on to the next state if it is time, and opens and closes connections. */
  #advance(): void {
    if (this.#isClosed) return;

    // Each connection has a stream of its own, so look for the newest.
    if (!this.#watched.isAccepted) {
      this.#watched = this.#connections.streamOf(this.watched) ?? this.#watched;
    }

    if (!this.#output.isOpening) this.#failOver();
    this.#connections.arrange(this.#watched);
    const watched = this.#watched;
    for (const { url } of this.sources()) this.#mergedUrls.add(url);

    if (this.#output.isOpening) {
      this.#endOpeningIfDue();
      return;
    }

    for (const uuid of this.#awaitedSince.keys()) {
      if (!watched.unheard.has(uuid)) this.#awaitedSince.delete(uuid);
    }

    if (watched.isLive) this.#output.review();
    this.#reportIfLost(watched);
  }

  #endOpeningIfDue(): void {
    const since = this.#output.awaitsOthersSince();
    if (since !== undefined && this.#isWorthWaiting(since)) return;

    this.#output.endOpening();
    this.#advance();
  }

  /** Reports a lost exporter once, unless another may yet fill in from its past. */
  #reportIfLost({ lostAt, hasPast }: ExporterStream): void {
    if (lostAt === undefined || this.#isLost) return;
    if (hasPast && this.#isWorthWaiting(lostAt)) return;

    this.#isLost = true;
    this.#deps.onLost?.();
  }

  /** Watches another exporter if the watched one has failed. */
  #failOver(): void {
    const old = this.#watched;
    if (!this.#output.isMerging || !hasFailed(old)) return;

    const now = this.#deps.now();
    const next = chooseSuccessor(old, this.#connections.streams, now);
    if (next === undefined) return;

    const knownUntil = old.isSilent ? this.#output.lastAt : (old.lostAt ?? now);
    const hasGap =
      this.#isLost || leavesGap({ old, next, sources: this.sources(), knownUntil, now });

    this.#watched = next;
    this.#isLost = false;
    const when = hasGap ? { at: now, gapSince: knownUntil } : { at: this.#output.lastAt };
    this.#deps.onSwitch?.({ from: old.url, to: next.url, ...when });

    this.#output.continueWith(next, old, hasGap, now);
  }
}

function hasFailed({ lostAt, isSilent }: ExporterStream): boolean {
  return lostAt !== undefined || isSilent;
}

/** Whether the two exporters list a common member, or the watched one has listed none yet. */
function mayShareCluster(other: ExporterStream, { nodes }: ExporterStream): boolean {
  return nodes.size === 0 || [...other.nodes.keys()].some((uuid) => nodes.has(uuid));
}
