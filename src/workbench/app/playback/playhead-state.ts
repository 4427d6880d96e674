/** Rebuilds the state that the store had at an earlier instant. */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { PastStreamState, createPastEventLog } from "#workbench/core/history/playhead/index.ts";
import type { SourceStatus } from "#viewer/app/socket/index.ts";
import type { Session, AppState } from "../store/index.ts";
import { describeConnection } from "../ui/status/index.ts";

/** The message rate is averaged over this time. */
const RATE_MS = 2_000;
/** The shortest time by which a count is divided. A rate over less time would be mostly noise. */
const MIN_RATE_MS = 1_000;

type ObservedFields = Pick<
  AppState,
  "cluster" | "status" | "lastFrameAt" | "openedAt" | "lastMessageAt" | "usualInterval"
>;

export class PlayheadState {
  readonly eventLog;
  readonly #live: Session;
  readonly #past: PastStreamState<SourceStatus>;
  /** The state `RATE_MS` before the playhead. The difference in messages gives the rate. */
  readonly #before: PastStreamState<SourceStatus>;
  #at = instant(0);

  constructor(live: Session) {
    this.#live = live;
    this.eventLog = createPastEventLog(live.fullEventLog);
    this.#past = new PastStreamState(live.journal);
    this.#before = new PastStreamState(live.journal);
  }

  /**
   * The oldest instant that both the event log and the journal still have. A live source begins
   * with its first state; a recording or a simulation begins where its clock does.
   */
  get from(): Instant {
    const first = this.#live.name.type === "live" ? this.#past.firstNodeAt : this.#past.from;
    return instant(Math.max(this.#live.fullEventLog.from, first));
  }

  moveTo(at: Instant): void {
    this.#at = at;
    this.eventLog.moveTo(at);
  }

  get observed(): ObservedFields {
    const { cluster, status, lastFrameAt, openedAt, lastMessageAt, pace } = this.streamState;
    return {
      cluster,
      status,
      lastFrameAt,
      openedAt,
      lastMessageAt,
      usualInterval: pace.usualInterval,
    };
  }

  /** The fields that tables show, updated a few times a second. */
  get tables(): Pick<AppState, "tableCluster" | "version" | "counts"> {
    const { cluster, messageCounts } = this.streamState;
    const since = instant(Math.max(this.from, this.#at - RATE_MS));
    const received = messageCounts.total - this.#before.at(since).messageCounts.total;
    const rate = (received * 1_000) / Math.max(MIN_RATE_MS, this.#at - since);
    return {
      tableCluster: cluster,
      version: this.eventLog.next,
      counts: { ...messageCounts.snapshot(this.#at, cluster.nodes.values()), rate },
    };
  }

  /** The number of messages that arrived after the instant in view. */
  get newMessages(): number {
    return (
      this.#live.journal.streamState.messageCounts.total - this.streamState.messageCounts.total
    );
  }

  /** Describes the connection as it was at the instant in view, as if that instant were live. */
  connection(state: AppState): ReturnType<typeof describeConnection> {
    // Pass only the session's name: how far the page lags behind now says nothing about the past.
    const session = state.session && { name: state.session.name };
    return describeConnection({ ...state, ...this.observed, session }, this.#at);
  }

  /** The stream state as of the instant in view. The next move changes it, so copy it to keep it. */
  get streamState() {
    return this.#past.at(this.#at);
  }
}
