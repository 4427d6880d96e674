/**
 * Writes the merged stream: each event once, and each change of the `MergedCluster`, all dated by
 * the watched exporter's clock.
 *
 * For example, a's exporter is *watched* (the primary one; see `merger.ts`), and b's is merged too:
 *
 * | from | message                    | what is written                              |
 * | ---- | -------------------------- | -------------------------------------------- |
 * | a    | a sends a heartbeat to b   | the frame, unchanged                         |
 * | b    | the same heartbeat         | nothing: it is a duplicate                   |
 * | a    | b is unreachable           | b's own report instead: it is a follower     |
 * | b    | b is a candidate in term 3 | a `nodechange`, with `ts` moved to a's clock |
 *
 * Frames enter at `add`, and `#newsIn` decides what is new in each message.
 */
import { type Instant, START, instant } from "#viewer/core/base/index.ts";
import { carriedProblems } from "../stream-state/index.ts";
import {
  type DecodeResult,
  type Frame,
  type Message,
  type NodeChangeMessage,
  type NodeReport,
  type StateMessage,
  decode,
  encodeSafely,
} from "#viewer/core/protocol/index.ts";
import {
  type ExporterStream,
  isHearsayIn,
  reportsIn,
  roleOf,
  saysDown,
  saysUnreachable,
  comparableStatus,
} from "./exporter-stream.ts";
import { SeenEvents } from "./seen-events.ts";
import { MergedCluster, type MergedExporters } from "./merged-cluster.ts";

interface MergedStreamDeps extends MergedExporters {
  onFrame(frame: Frame, messages: readonly DecodeResult[]): void;
}

/**
 * Exporters' clocks that differ by less count as equal, because arrival times are no more exact.
 */
const SAME_CLOCK_MS = 350;
/**
 * How far back a second stream's past is used. Older parts would be shown too long after they
 * happened.
 */
const USABLE_PAST_MS = 10_000;

export class MergedStream {
  /** The time of the last frame written. No later frame is dated before it. */
  lastAt = START;
  readonly seen: SeenEvents;
  readonly #deps: MergedStreamDeps;
  readonly #cluster: MergedCluster;
  /**
   * Whether a message of the watched stream was left out or changed. If so, `seq` is omitted until
   * the next `state`, because a gap in it would look like lost messages.
   */
  #hasSkipped = false;
  /** No complete list of members has been shown yet. */
  #lacksList = false;

  constructor(deps: MergedStreamDeps, since: number) {
    this.#deps = deps;
    this.#cluster = new MergedCluster(deps);
    this.seen = new SeenEvents(since);
  }

  /** Starts from what the watched stream has said so far. */
  reset(at: Instant): void {
    this.#cluster.reset(at);
    this.#lacksList = this.#deps.watched().isPartial;
  }

  /** Reads a frame into its stream, and passes on what is new in it. */
  add(stream: ExporterStream, frame: Frame, messages: readonly DecodeResult[]): void {
    const { at } = frame;
    const isWatched = stream === this.#deps.watched();
    const understood = messages.filter((each) => each.ok).map(({ value }) => value);

    // This runs for every frame, and loops are much faster than `flatMap`.
    const news: Message[] = [];
    for (const sent of understood) {
      // Exporters may differ in leaving out blanks, so the merged stream has them all.
      const message = stream.withBlanks(sent);
      for (const each of this.#withTimers(this.#newsIn(stream, message, at), stream, message)) {
        news.push(each);
      }
    }

    const isSame =
      news.length === understood.length && news.every((each, i) => each === understood[i]);

    // Pass the watched exporter's frame on as it came, if merging changed nothing or it is
    // unreadable.
    if (isWatched && isSame && !this.#hasSkipped) return this.#send(frame, messages);
    if (isWatched && understood.length === 0) return this.#send(frame, messages);

    if (isWatched) this.#hasSkipped ||= understood.some(({ seq }) => seq !== undefined);
    for (const message of news) this.#write(message, at, stream);
  }

  /** Sends the changes that result when a stream has opened, ended or fallen silent. */
  review(at: Instant): void {
    const sources = this.#deps.sources();
    if (sources.length === 0) return;

    const changes = this.#cluster.resolveAll(at);
    const hasNewReach = this.#cluster.updateOrigin(at);
    const hasNewList = this.#lacksList && !this.#cluster.isPartial();
    if (hasNewReach || hasNewList || (this.#hasSkipped && sources.length === 1)) {
      this.#write({ ...this.#cluster.state(), ...this.#stamp(at) }, at);
    } else {
      for (const change of changes) this.#write({ ...change, ...this.#stamp(at) }, at);
    }
  }

  /**
   * Sends a full `state`. After a failover, `lost` is the member whose exporter was watched before.
   */
  restate(at: Instant, lost?: string): void {
    const watched = this.#deps.watched();
    this.#cluster.resolveAll(at);
    this.#cluster.loseExporterOf(lost ?? "", at);
    this.#cluster.updateOrigin(at);
    this.#write(
      { ...this.#cluster.state(), ...this.#stamp(at), ...carriedProblems(watched.problems, at) },
      at,
    );
  }

  /** Sends a `state` marked `abridged`: only votes and changes of role follow, until `restate`. */
  abridge(): void {
    const { origin, ...state } = this.#cluster.state();
    // The new stream may have a complete list, but its members are not shown yet.
    const list = this.#lacksList ? { ...state, partial: true as const } : state;
    const at = this.lastAt;
    this.#write({ ...list, origin: { ...origin, abridged: true }, ...this.#stamp(at) }, at);
  }

  /** Sends the votes and changes of role from a new stream's past that have not been shown yet. */
  catchUp(stream: ExporterStream): void {
    const { past } = stream;
    if (past === undefined) return;

    stream.past = undefined;
    const since = Math.max(this.seen.completeSince, this.lastAt - USABLE_PAST_MS);
    for (const frame of past.frames) {
      const at = instant(past.arrivedAt - past.now + frame.at);
      for (const decoded of at < since ? [] : decode(frame.wire)) {
        if (!decoded.ok) continue;
        const message = decoded.value;
        if (message.type === "event" && !this.seen.has(message)) {
          this.seen.add(message, stream, past.arrivedAt);
          this.#write(message, at, stream);
        }

        for (const report of reportsIn(message)) {
          if (!this.#wasMissed(report, stream, at)) continue;
          this.#cluster.nodes.set(report, stream, at);
          this.#write({ ...this.#cluster.change(report), ...stampOf(message) }, at, stream);
        }
      }
    }
  }

  /** Whether a report from a stream's past is a change that the merged stream has yet to show. */
  #wasMissed(report: NodeReport, stream: ExporterStream, at: Instant): boolean {
    const shown = this.#cluster.nodes.shown.get(report.uuid);
    if (shown === undefined || at < shown.changedAt - SAME_CLOCK_MS) return false;

    if (roleOf(report) === undefined) {
      const isHeard = this.#deps.sources().some((source) => source.hears(report.uuid));
      return (
        !isHeard &&
        roleOf(shown.report) !== undefined &&
        (saysDown(report) || saysUnreachable(report))
      );
    }

    if (isHearsayIn(stream, report) && shown.report.raft?.term !== undefined) return false;
    return stream.nodes.has(report.uuid) && this.#cluster.nodes.isNews(report);
  }

  /** Reads a message into its stream. Returns the messages that the merged stream needs for it. */
  #newsIn(stream: ExporterStream, message: Message, at: Instant): readonly Message[] {
    const watched = this.#deps.watched();
    const reports = reportsIn(message);
    const before = reports.map(({ uuid }) => comparableStatus(stream.nodes.get(uuid)));
    stream.read(message, at);
    const sources = this.#deps.sources();
    const isSource = sources.includes(stream);
    if (message.type === "event") {
      return isSource && this.seen.add(message, stream, at) ? [message] : [];
    }

    // Most reports only bring new indexes, which change no member's merged state.
    const isRoutine =
      message.type === "nodechange" &&
      message.action === "update" &&
      comparableStatus(stream.nodes.get(message.node.uuid)) === before[0];
    if (!isRoutine) this.#cluster.updateViews(at);
    if (this.#cluster.mergesViews) return this.#newsInLocalView(stream, message, at, isRoutine);

    const changes = reports.flatMap(({ uuid }, index) => {
      const status = comparableStatus(stream.nodes.get(uuid));
      const hasChanged = status !== before[index];

      // The other exporters should report this change too. One that doesn't may be frozen.
      for (const other of hasChanged ? sources : []) {
        if (comparableStatus(other.nodes.get(uuid)) !== status) {
          other.missedChange ??= { since: at, reportedBy: stream };
        }
      }

      if (!isSource) return [];
      return this.#cluster.resolve(
        uuid,
        sources,
        at,
        hasChanged || stream.own === uuid ? stream : undefined,
      );
    });
    if (stream !== watched) return changes.map((change) => ({ ...change, ...stampOf(message) }));

    return this.#newsInWatched(message, changes, at);
  }

  /** The watched exporter's message passes unchanged, unless merging shows its nodes differently. */
  #newsInWatched(
    message: StateMessage | NodeChangeMessage,
    changes: readonly Message[],
    at: Instant,
  ): readonly Message[] {
    if (message.type === "state") {
      this.#cluster.resolveAll(at);
      const { partial: _, ...rest } = message;
      return [this.#cluster.isAllAsWatched() ? message : { ...rest, ...this.#cluster.state() }];
    }

    if (this.#cluster.isAsWatched(message.node.uuid)) return [message];
    const { problems, explanations } = message;

    const extras = {
      ...stampOf(message),
      ...(problems && { problems }),
      ...(explanations && { explanations }),
    };

    // Problems and explanations need a message to carry them, even if no node has changed.
    const news = (problems ?? explanations) ? [this.#cluster.state()] : changes;
    return news.map((each) => ({ ...each, ...extras }));
  }

  /** A timer holds only for the time of its message, so it is passed on at once and never kept. */
  #withTimers(
    news: readonly Message[],
    stream: ExporterStream,
    message: Message,
  ): readonly Message[] {
    if (message.type === "event" || news.includes(message)) return news;
    const timers: Message[] = [];
    for (const { uuid, electionTimer } of reportsIn(message)) {
      if (electionTimer !== undefined && this.#cluster.nodes.shown.get(uuid)?.source === stream) {
        timers.push({ ...this.#cluster.change({ uuid, electionTimer }), ...stampOf(message) });
      }
    }
    return timers.length === 0 ? news : [...news, ...timers];
  }

  /** The news in a daemon's report. Unless it is routine, it may change any member's merged state. */
  #newsInLocalView(
    stream: ExporterStream,
    message: StateMessage | NodeChangeMessage,
    at: Instant,
    isRoutine: boolean,
  ): readonly Message[] {
    const isWatched = stream === this.#deps.watched();
    const isKeepAlive =
      message.type === "nodechange" &&
      message.action === "update" &&
      Object.keys(message.node).length === 1;

    const changes = isRoutine
      ? reportsIn(message).flatMap(({ uuid }) =>
          this.#cluster.resolve(uuid, this.#deps.sources(), at),
        )
      : this.#cluster.resolveAll(at);

    const { problems, explanations } = isWatched ? message : {};
    const extras = {
      ...stampOf(message),
      ...(problems && { problems }),
      ...(explanations && { explanations }),
    };

    const needsState = (isWatched && message.type === "state") || problems || explanations;
    if ((!isRoutine && this.#cluster.updateOrigin(at)) || needsState) {
      return [{ ...this.#cluster.state(), ...extras }];
    }

    return [
      ...changes.map((change) => ({ ...change, ...extras })),
      ...(isKeepAlive && isWatched ? [message] : []),
    ];
  }

  /** The `ts` of a message that we make ourselves: `at`, by the watched exporter's clock. */
  #stamp(at: Instant): { readonly ts?: number } {
    const { offset } = this.#deps.watched();
    return offset === undefined ? {} : { ts: at - offset };
  }

  /**
   * Sends a message without `seq`, and with `ts` converted from the sender's clock to the watched
   * exporter's.
   */
  #write({ seq: _seq, ...message }: Message, at: Instant, sender?: ExporterStream): void {
    const shift = (sender?.offset ?? NaN) - (this.#deps.watched().offset ?? NaN);
    const { ts } = message;
    const isShifted = ts !== undefined && Math.abs(shift) > SAME_CLOCK_MS;
    if (message.type === "state") this.#hasSkipped = false;
    const wire = encodeSafely(isShifted ? { ...message, ts: ts + shift } : message);
    this.#send({ at, wire }, decode(wire));
  }

  #send({ at, wire }: Frame, messages: readonly DecodeResult[]): void {
    if (at > this.lastAt) this.lastAt = at;
    for (const each of messages) {
      if (each.ok && each.value.type === "state" && each.value.nodes.length > 0) {
        this.#lacksList &&= each.value.partial === true;
      }
    }
    this.#deps.onFrame({ at: this.lastAt, wire }, messages);
  }
}

function stampOf({ ts }: Message): { readonly ts?: number } {
  return ts === undefined ? {} : { ts };
}
