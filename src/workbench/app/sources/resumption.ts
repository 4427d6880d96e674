/**
 * Joins a live stream to what came before it, on the page's timeline:
 *
 * - An exporter may begin with its past: the elections before the page connected. Those frames come
 *   first, so all later instants are shifted by their duration.
 * - After a reload the tab's saved past takes that place, and what follows is a reconnection.
 * - After every gap the stream must be of the same cluster, and the exporter's past may fill the gap.
 *
 * All methods take instants of the connection's clock, which starts when the source is opened.
 * For example, if a past of 30 s arrives at second 1 of that clock, the page's timeline begins with
 * it, and a frame of second 2 is shown at about second 31.
 */
import { type Instant, START, instant } from "#viewer/core/base/index.ts";
import { SHORT_GAP_MS } from "#workbench/core/history/detect/tracks/gaps.ts";
import { type Cluster, isSameCluster } from "#viewer/core/cluster/index.ts";
import { type Stamp, endOfPast, sendingTime } from "#workbench/core/stream/merge/missed-past.ts";
import { type DecodeResult, type Frame, originTraits } from "#viewer/core/protocol/index.ts";
import type { Past } from "#viewer/core/relay/index.ts";
import type { BrowserEnvironment } from "#viewer/app/socket/environment.ts";
import { GapFiller } from "./gap-filler.ts";
import { SavedNames } from "./saved-names.ts";
import { movedStatus } from "./source-with-past.ts";
import type { ReplayEnd, SavedPast, Sink } from "./source.ts";
import type { Close, SourceStatus } from "#viewer/app/socket/connection.ts";

interface ResumptionDeps {
  readonly sink: Sink;
  readonly environment: BrowserEnvironment;
  readonly connectionTime: () => Instant;
  /** Whether the watched exporter keeps a past, and is never silent for long. */
  readonly canFillGaps: () => boolean;
  /** Whether an exporter other than the watched one may yet answer. */
  readonly hasStandby: () => boolean;
  readonly onOtherCluster: () => void;
}

/** The time from the end of a saved past until the first live frame. */
interface Reload {
  readonly leftAt: Instant;
  readonly lastStamp: Stamp | undefined;
  /** When the page began to connect. */
  readonly askedAt: Instant;
  /** Set once an attempt has failed. What answers then may have another clock. */
  hasFailed?: true;
  /** A relay's news of its exporter, which must wait until its past has filled the gap. */
  relayed?: SourceStatus | undefined;
}

export class Resumption {
  /** Whether the last status said that the connection is open. */
  isOpen = false;
  isReplaying = false;
  readonly #deps: ResumptionDeps;
  readonly #sink: Sink;
  readonly #filler: GapFiller;
  #pastMs = 0;
  /** The latest instant and the last `ts` that were passed to the sink. */
  #lastAt = START;
  #lastTs: number | undefined;
  #hasFrames = false;
  /** The cluster before a gap, until a message has shown whether it is still the same. */
  #clusterBeforeGap: Cluster | undefined;
  #reload: Reload | undefined;
  /** Masks the stream's uuids and addresses as they were masked in the saved past. */
  #names = new SavedNames();
  #stopReplay: Close | undefined;
  #isClosed = false;

  constructor(deps: ResumptionDeps) {
    this.#deps = deps;
    this.#sink = deps.sink;
    this.#filler = new GapFiller(deps.sink, deps.environment);
  }

  /** The newest instant on the page's timeline. During a replay, time is as far as that has come. */
  now(): Instant {
    if (this.isReplaying) return this.#sink.knownUntil?.() ?? START;
    return this.#toPageTime(this.#deps.connectionTime());
  }

  /** How far the page's timeline is ahead of the connection's clock. */
  get pastMs(): number {
    return this.#pastMs;
  }

  close(): void {
    this.#isClosed = true;
    this.#stopReplay?.();
    this.#filler.stopWaiting();
  }

  /** Shows the saved past as last known, and then calls `connect`. */
  async replay(reading: Promise<SavedPast | undefined>, connect: () => void): Promise<void> {
    this.onStatus({ type: "connecting", at: START, attempt: 1, isRestoring: true });
    const saved = await reading;
    if (this.#isClosed) return;
    if (saved === undefined) return connect();

    const { environment, connectionTime } = this.#deps;
    // The machine's clock may have been set back.
    const age = Math.max(saved.durationMs, environment.unixTime() - saved.start);
    this.#pastMs = age - connectionTime();
    this.isReplaying = true;

    this.#stopReplay = saved.replay(this.#sink, (end) => {
      this.isReplaying = false;
      this.#beginReloadGap(end);
      connect();
    });
  }

  onFrame(frame: Frame, received: readonly DecodeResult[], isVerbatim: boolean): void {
    const { at } = frame;
    const { wire, messages } = this.#names.asSaved({ wire: frame.wire, messages: received });
    if (!this.#checkCluster(messages)) return;

    const last = messages.at(-1);
    if (last?.ok === true) this.#lastTs = last.value.ts;
    this.#hasFrames = true;

    // The first live frame ends a reload.
    const { relayed, lastStamp, hasFailed, askedAt = START } = this.#reload ?? {};
    this.#reload = undefined;
    if (relayed !== undefined) this.onStatus(relayed);

    // A loading page reads its first frame late, and the inbox dates the next ones by that one.
    const readAt = this.#advanceTo(at);
    const sentAt = hasFailed ? readAt : sendingTime(this.#lastTs, lastStamp, askedAt, readAt);
    const dated = { at: this.#filler.resume(sentAt, readAt), wire };
    this.#sink.onFrame(dated, messages, isVerbatim && wire === frame.wire);
  }

  readonly onRefusal: Sink["onRefusal"] = (at, ...refused) => {
    this.#filler.endGap();
    this.#sink.onRefusal(this.#advanceTo(at), ...refused);
  };

  onSwitch(at: Instant): void {
    this.#sink.onSwitch?.(this.#advanceTo(at));
  }

  onStatus(status: SourceStatus): void {
    if (this.#isClosed) return;
    if (this.#reload !== undefined && this.#holdBack(status, this.#reload)) return;

    this.isOpen = status.type === "open";
    if (!this.isOpen && this.#hasFrames) this.#clusterBeforeGap ??= this.#sink.knownCluster?.();

    const moved = {
      ...movedStatus(status, (at) => this.#toPageTime(at)),
      at: this.#advanceTo(status.at),
    };
    const fillsFrom = this.#deps.canFillGaps() ? this.#sink.knownUntil?.() : undefined;
    this.#filler.onStatus(moved, fillsFrom);
  }

  /** Notes a status that comes during a reload. Returns true if it must not be shown now. */
  #holdBack(status: SourceStatus, reload: Reload): boolean {
    reload.relayed = status.type === "open" && status.relayed ? status : undefined;
    if (reload.relayed !== undefined) return true;
    if (status.type !== "offline") return false;

    reload.hasFailed = true;
    // One dead host is no failure to connect, while the others are still being tried.
    return !this.isOpen && this.#deps.hasStandby();
  }

  /**
   * Takes an exporter's past, which ends at `at` with the state `present`. The first one begins the
   * page's history, and a later one fills the gap before it.
   */
  onPast(received: Past, at: Instant, present: readonly DecodeResult[]): void {
    if (!this.#checkCluster(this.#names.messagesAsSaved(present))) return;

    const past = this.#names.pastAsSaved(received);
    const { lastStamp, askedAt = START, leftAt = Infinity } = this.#reload ?? {};
    const end = endOfPast(past, lastStamp, askedAt, this.#advanceTo(at));

    // A slow reload would cut the incidents in two, so even a past without news is of use then.
    const evenIfQuiet = this.#lastAt - leftAt > SHORT_GAP_MS;
    this.#filler.fill(past, end, { lastTs: this.#lastTs, evenIfQuiet });
    if (!this.#hasFrames) this.#beginWithPast(past, at);
  }

  /** Begins the page's history with a past that ends at `at`, and shifts the timeline for it. */
  #beginWithPast(past: Past, at: Instant): void {
    const [first] = past.frames;
    if (first === undefined) return;

    // The past's own times count from this instant, which may be negative.
    const start = at - past.now;
    this.#pastMs = Math.max(0, this.#lastAt - (start + first.at));
    for (const frame of past.frames) {
      this.#sink.onFrame({ at: this.#advanceTo(instant(start + frame.at)), wire: frame.wire });
    }

    this.onSwitch(at);
  }

  /** The saved past has been shown. The time until the first live frame is a gap. */
  #beginReloadGap({ until, lastLineAt, lastStamp }: ReplayEnd): void {
    this.#hasFrames = true;
    this.#lastTs = lastStamp?.ts;
    this.#clusterBeforeGap = this.#sink.knownCluster?.();
    this.#names = new SavedNames(this.#clusterBeforeGap);

    // An exporter that sends all the time is known only up to its last frame. Later ones may have
    // been waiting to be read when the page was unloaded.
    const { includesPeerReports, isDemo } = originTraits(this.#clusterBeforeGap?.origin);
    const leftAt = includesPeerReports || isDemo ? lastLineAt : until;
    this.#reload = { leftAt, lastStamp, askedAt: this.now() };
    this.#filler.onStatus({ type: "connecting", at: leftAt, attempt: 1, isReload: true }, leftAt);
  }

  /** Returns false if the first messages after a gap were of another cluster, which closes us. */
  #checkCluster(messages: readonly DecodeResult[]): boolean {
    for (const each of messages) {
      if (this.#clusterBeforeGap === undefined) break;
      const isSame = each.ok ? isSameCluster(this.#clusterBeforeGap, each.value) : undefined;
      if (isSame !== undefined) this.#clusterBeforeGap = undefined;
      if (isSame === false) this.#deps.onOtherCluster();
    }
    return !this.#isClosed;
  }

  /** Converts an instant to the page's timeline, never earlier than the last one passed on. */
  #advanceTo(at: Instant): Instant {
    this.#lastAt = instant(Math.max(this.#lastAt, this.#toPageTime(at)));
    return this.#lastAt;
  }

  #toPageTime(at: Instant): Instant {
    return instant(at + this.#pastMs);
  }
}
