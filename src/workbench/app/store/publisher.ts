/**
 * Copies what the inbox has taken in to the store, no more often than is of use: a changed cluster
 * with the next animation frame, and the tables a few times a second.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import type { Intake } from "#workbench/core/history/intake/index.ts";
import type { SourceStatus } from "#viewer/app/socket/index.ts";
import { createAnnouncer } from "./announcer.ts";
import type { AppStore } from "./app-store.ts";
import type { Observation, Tables } from "./slices/cluster.ts";

/** The interval between updates of tables; people can't read faster. */
const TABLE_UPDATE_MS = 200;
/**
 * The interval between updates of tables while a live cluster is unchanged. It is longer, since
 * each update costs an animation frame.
 */
const LIVE_UPDATE_MS = 1_000;

export class Publisher {
  /** Paces what a screen reader is told. */
  readonly announcer = createAnnouncer();
  readonly #intake: Intake<SourceStatus>;
  readonly #store: AppStore;
  readonly #isLive: boolean;
  /** The time from the last update of the tables to the next, if the cluster stays unchanged. */
  #usualUpdateMs = TABLE_UPDATE_MS;
  #findingsVersion = 0;
  /** A frame has arrived since the tables were last updated. */
  #isDirty = false;
  /** One of those frames changed the cluster, so the tables are updated sooner. */
  #hasChange = false;
  /** When the tables were last updated, in real time. */
  #publishedAt = -Infinity;

  constructor(intake: Intake<SourceStatus>, store: AppStore, isLive: boolean) {
    this.#intake = intake;
    this.#store = store;
    this.#isLive = isLive;
  }

  markDirty(): void {
    this.#isDirty = true;
  }

  /** Has the tables updated soon, for a change outside the cluster, such as a reported problem. */
  markChanged(): void {
    this.#hasChange = true;
  }

  /** Forces a full update next time, because the store now shows another instant. */
  forceFullUpdate(): void {
    this.#isDirty = true;
    this.#hasChange = true;
    this.#publishedAt = -Infinity;
  }

  /**
   * Updates the store, and returns the milliseconds until it needs another update. `now` is the
   * source's time, which may run slower or faster than the real time, `wall`, or be paused.
   */
  publish(now: Instant, wall: number = now, isPaused = false): number {
    const isUrgent = this.#isDirty && this.#differsFromStore();
    const { version } = this.#intake.findings;
    this.#hasChange ||= isUrgent || version !== this.#findingsVersion;
    this.#findingsVersion = version;

    const intervalMs = this.#hasChange ? TABLE_UPDATE_MS : this.#usualUpdateMs;
    const areTablesDue = wall - this.#publishedAt >= intervalMs;

    const announcement = this.announcer.due(wall);
    if (announcement.text !== undefined) this.#store.getState().announce(announcement.text);

    if (isUrgent || (this.#isDirty && areTablesDue)) {
      this.#store.getState().publishObservation(this.#snapshot(now, areTablesDue));
      if (areTablesDue) {
        this.#isDirty = false;
        this.#hasChange = false;
        this.#noteUpdate(now, wall);
      }
    } else if (areTablesDue && !isPaused && this.#showsRate()) {
      // No frame has come, but the message rate is still falling to 0, so update the counts.
      this.#noteUpdate(now, wall);
      const { messageCounts, cluster } = this.#intake.streamState;
      this.#store.getState().publishCounts(messageCounts.snapshot(now, cluster.nodes.values()));
    }

    const nextMs = this.#hasChange ? TABLE_UPDATE_MS : this.#usualUpdateMs;
    const untilTablesMs = nextMs - (wall - this.#publishedAt);
    const needsUpdate = this.#isDirty || (!isPaused && this.#showsRate());
    return Math.min(needsUpdate ? untilTablesMs : Infinity, announcement.nextMs);
  }

  /** A live source's next update falls on a whole second, and shares the frame of the clock. */
  #noteUpdate(now: Instant, wall: number): void {
    this.#publishedAt = wall;
    if (!this.#isLive) return;
    const earliest = (this.#store.getState().session?.unixTimeAt?.(now) ?? 0) + TABLE_UPDATE_MS;
    this.#usualUpdateMs = TABLE_UPDATE_MS + LIVE_UPDATE_MS - (earliest % LIVE_UPDATE_MS);
  }

  /** Whether something has changed that the graph or the header must show at once. */
  #differsFromStore(): boolean {
    const { cluster, status, lastMessageAt } = this.#intake.streamState;
    const state = this.#store.getState();
    const isFirstMessage = lastMessageAt !== undefined && state.lastMessageAt === undefined;
    return isFirstMessage || cluster !== state.cluster || status !== state.status;
  }

  /** Whether the page shows a message rate above 0, which falls even if nothing arrives. */
  #showsRate(): boolean {
    return this.#store.getState().counts.rate > 0;
  }

  #snapshot(now: Instant, withTables: boolean): Observation & Partial<Tables> {
    const { cluster, messageCounts, status, lastFrameAt, openedAt, lastMessageAt, pace } =
      this.#intake.streamState;

    return {
      ...(withTables && {
        counts: messageCounts.snapshot(now, cluster.nodes.values()),
        version: this.#intake.eventLog.next,
        tableCluster: cluster,
      }),
      cluster,
      status,
      lastFrameAt,
      openedAt,
      lastMessageAt,
      usualInterval: pace.usualInterval,
    };
  }
}
