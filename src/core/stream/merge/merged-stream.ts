/**
 * Writes the merged stream. It has each event once, each member as its best source reports it, and
 * in `origin.reach` which exporter can't reach which member.
 */
import { type Instant, START, instant } from "../../base/index.ts";
import { carriedProblems } from "../observer/index.ts";
import {
  type DecodeResult,
  type Frame,
  type Message,
  type NodeChangeMessage,
  type NodeReport,
  type Origin,
  type StateMessage,
  decode,
  encodeSafely,
  parseNodeState,
} from "../protocol/index.ts";
import { Council, mayBeSeated } from "../witness/index.ts";
import { completedReport } from "./completed-report.ts";
import {
  type ExporterStream,
  isHearsayIn,
  reportsIn,
  roleOf,
  saysDown,
  saysUnreachable,
  comparableStatus,
} from "./exporter-stream.ts";
import { newestListAmong } from "./membership.ts";
import { MergedNodes } from "./merged-nodes.ts";
import { ReachWatch } from "./reach.ts";
import { Seats } from "./seats.ts";
import { SeenEvents } from "./seen-events.ts";

interface MergedStreamDeps {
  /** The watched stream, which supplies the origin, the problems, the clock and `current`. */
  watched(): ExporterStream;
  /** The streams that are being merged, beginning with the watched one. */
  sources(): readonly ExporterStream[];
  /** All connections, including those that have failed. */
  streams(): readonly ExporterStream[];
  /** Whether an exporter that may hear this member is about to answer. */
  isAwaited(uuid: string): boolean;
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
  lastAt = START;
  readonly seen: SeenEvents;
  readonly #deps: MergedStreamDeps;
  readonly #nodes = new MergedNodes();
  readonly #reachWatch = new ReachWatch();
  readonly #seats = new Seats();
  readonly #council = new Council();
  /** The exporters are witnesses, so the council decides what is shown. */
  #hasCouncil = false;
  /** What merging adds to the origin. */
  #conclusions: Pick<Origin, "reach" | "witnesses"> | undefined;
  /**
   * Whether a message of the watched stream was left out or changed. If so, `seq` is omitted until
   * the next `state`, because a gap in it would look like lost messages.
   */
  #hasSkipped = false;
  /** No complete list of members has been shown yet. */
  #lacksList = false;

  constructor(deps: MergedStreamDeps, since: number) {
    this.#deps = deps;
    this.seen = new SeenEvents(since);
  }

  /** Starts from what the watched stream has said so far. */
  reset(at: Instant): void {
    const watched = this.#deps.watched();
    this.#nodes.shown.clear();
    this.#conclusions = undefined;
    this.#lacksList = watched.isPartial;
    for (const report of watched.nodes.values()) this.#nodes.set(report, watched, at);
  }

  /** Reads a frame into its stream, and passes on what is new in it. */
  add(stream: ExporterStream, frame: Frame, messages: readonly DecodeResult[]): void {
    const { at } = frame;
    const isWatched = stream === this.#deps.watched();
    const understood = messages.filter((each) => each.ok).map(({ value }) => value);
    // This runs for every frame, and loops are much faster than `flatMap`.
    const news: Message[] = [];
    for (const message of understood)
      for (const each of this.#withTimers(this.#newsIn(stream, message, at), stream, message))
        news.push(each);
    const isSame =
      news.length === understood.length && news.every((each, i) => each === understood[i]);
    if (isWatched && isSame && !this.#hasSkipped) return this.#send(frame, messages);
    if (isWatched && understood.length === 0) return this.#send(frame, messages);
    if (isWatched) this.#hasSkipped ||= understood.some(({ seq }) => seq !== undefined);
    for (const message of news) this.#write(message, at, stream);
  }

  /** Sends the changes that result when a stream has opened, ended or fallen silent. */
  review(at: Instant): void {
    const sources = this.#deps.sources();
    if (sources.length === 0) return;
    const changes = this.#settleAll(at);
    const hasNewReach = this.#conclude(at);
    const hasNewList = this.#lacksList && !this.#isPartial();
    if (hasNewReach || hasNewList || (this.#hasSkipped && sources.length === 1))
      this.#write({ ...this.#state(), ...this.#stamp(at) }, at);
    else for (const change of changes) this.#write({ ...change, ...this.#stamp(at) }, at);
  }

  /**
   * Sends a full `state`. After a failover, `lost` is the member whose exporter was watched before.
   */
  restate(at: Instant, lost?: string): void {
    const watched = this.#deps.watched();
    this.#settleAll(at);
    const shown = this.#nodes.shown.get(lost ?? "");
    const isUnreported = shown?.source.isLive === false && !watched.nodes.has(shown.report.uuid);
    // Nobody reports the lost member any more. It may be up or down, so call it unreachable.
    if (shown !== undefined && (isUnreported || shown.report.state === "unknown"))
      this.#nodes.set({ uuid: shown.report.uuid, state: "unreachable" }, watched, at);
    this.#conclude(at);
    this.#write(
      { ...this.#state(), ...this.#stamp(at), ...carriedProblems(watched.problems, at) },
      at,
    );
  }

  /** Sends a `state` marked `abridged`: only votes and changes of role follow, until `restate`. */
  abridge(): void {
    const { origin, ...state } = this.#state();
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
          this.#nodes.set(report, stream, at);
          this.#write({ ...this.#change(report), ...stampOf(message) }, at, stream);
        }
      }
    }
  }

  #wasMissed(report: NodeReport, stream: ExporterStream, at: Instant): boolean {
    const shown = this.#nodes.shown.get(report.uuid);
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
    return stream.nodes.has(report.uuid) && this.#nodes.isNews(report);
  }

  #newsIn(stream: ExporterStream, message: Message, at: Instant): readonly Message[] {
    const watched = this.#deps.watched();
    const reports = reportsIn(message);
    const before = reports.map(({ uuid }) => comparableStatus(stream.nodes.get(uuid)));
    stream.read(message, at);
    const sources = this.#deps.sources();
    const isSource = sources.includes(stream);
    if (message.type === "event")
      return isSource && this.seen.add(message, stream, at) ? [message] : [];
    // Most reports only bring new indexes, which change no ruling.
    const isRoutine =
      message.type === "nodechange" &&
      message.action === "update" &&
      comparableStatus(stream.nodes.get(message.node.uuid)) === before[0];
    if (!isRoutine) this.#convene(at);
    if (this.#hasCouncil) return this.#ruledNews(stream, message, at, isRoutine);
    const changes = reports.flatMap(({ uuid }, index) => {
      const status = comparableStatus(stream.nodes.get(uuid));
      const hasChanged = status !== before[index];
      for (const other of hasChanged ? sources : [])
        if (comparableStatus(other.nodes.get(uuid)) !== status)
          other.missedChange ??= { since: at, reportedBy: stream };
      if (!isSource) return [];
      return this.#settle(
        uuid,
        sources,
        at,
        hasChanged || stream.own === uuid ? stream : undefined,
      );
    });
    if (stream !== watched) return changes.map((change) => ({ ...change, ...stampOf(message) }));
    if (message.type === "state") this.#settleAll(at);
    const isAsWatched = (uuid: string): boolean =>
      this.#nodes.shown.get(uuid)?.report === watched.nodes.get(uuid);
    if (message.type === "state") {
      const { shown } = this.#nodes;
      const isWhole =
        this.#conclusions === undefined &&
        this.#isPartial() === watched.isPartial &&
        shown.size === watched.nodes.size &&
        [...shown.keys()].every(isAsWatched);
      const { partial: _, ...rest } = message;
      return [isWhole ? message : { ...rest, ...this.#state() }];
    }
    if (isAsWatched(message.node.uuid)) return [message];
    const { problems, explanations } = message;
    const told = {
      ...stampOf(message),
      ...(problems && { problems }),
      ...(explanations && { explanations }),
    };
    return ((problems ?? explanations) ? [this.#state()] : changes).map((each) => ({
      ...each,
      ...told,
    }));
  }

  /** A timer holds only for the time of its message, so it is passed on at once and never kept. */
  #withTimers(
    news: readonly Message[],
    stream: ExporterStream,
    message: Message,
  ): readonly Message[] {
    if (message.type === "event" || news.includes(message)) return news;
    const timers: Message[] = [];
    for (const { uuid, electionTimer } of reportsIn(message))
      if (electionTimer !== undefined && this.#nodes.shown.get(uuid)?.source === stream)
        timers.push({ ...this.#change({ uuid, electionTimer }), ...stampOf(message) });
    return timers.length === 0 ? news : [...news, ...timers];
  }

  #convene(at: Instant): void {
    this.#hasCouncil =
      mayBeSeated(this.#deps.watched().witness) &&
      this.#council.convene(this.#seats.update(this.#deps.streams()), at);
  }

  /** The news in a witness's report. Unless it is routine, it may change the ruling on any member. */
  #ruledNews(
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
      ? reportsIn(message).flatMap(({ uuid }) => this.#settle(uuid, this.#deps.sources(), at))
      : this.#settleAll(at);
    const { problems, explanations } = isWatched ? message : {};
    const told = {
      ...stampOf(message),
      ...(problems && { problems }),
      ...(explanations && { explanations }),
    };
    const needsState = (isWatched && message.type === "state") || problems || explanations;
    if ((!isRoutine && this.#conclude(at)) || needsState) return [{ ...this.#state(), ...told }];
    return [
      ...changes.map((change) => ({ ...change, ...told })),
      ...(isKeepAlive && isWatched ? [message] : []),
    ];
  }

  /** Shows the member as the council rules, and returns the change, if there is one. */
  #applyRuling(uuid: string, sources: readonly ExporterStream[], at: Instant): readonly Message[] {
    const ruling = this.#council.ruleOn(uuid);
    if (ruling === undefined) return [];
    const shown = this.#nodes.shown.get(uuid);
    const isWord = typeof ruling === "string";
    const source = isWord
      ? (shown?.source ?? sources.find(({ nodes }) => nodes.has(uuid)))
      : this.#seats.streamOf(ruling);
    const said = completedReport(source?.nodes.get(uuid) ?? { uuid }, sources, this.#nodes);
    const report = isWord ? withState(said, ruling) : said;
    if (source === undefined || report === shown?.report) return [];
    this.#nodes.set(report, source, at);
    const isSame = JSON.stringify(report) === JSON.stringify(shown?.report);
    return isSame ? [] : [this.#change(report, shown ? "update" : "add")];
  }

  #settleAll(at: Instant): readonly Message[] {
    this.#convene(at);
    const sources = this.#deps.sources();
    const lists = [this.#nodes.shown, ...sources.map(({ nodes }) => nodes)];
    const uuids = new Set(lists.flatMap((nodes) => [...nodes.keys()]));
    return [...uuids].flatMap((uuid) => this.#settle(uuid, sources, at));
  }

  /** Chooses the member's report again, and returns the change, if there is one. */
  #settle(
    uuid: string,
    sources: readonly ExporterStream[],
    at: Instant,
    speaker?: ExporterStream,
  ): readonly Message[] {
    const shown = this.#nodes.shown.get(uuid);
    if (!this.#isMember(uuid, sources)) {
      this.#nodes.shown.delete(uuid);
      return shown ? [{ type: "nodechange", action: "delete", node: { uuid } }] : [];
    }
    if (this.#hasCouncil) return this.#applyRuling(uuid, sources, at);
    const source = this.#nodes.choose(uuid, sources, at, speaker);
    const said = source?.nodes.get(uuid);
    const report = said && completedReport(said, sources, this.#nodes);
    if (source === undefined || report === undefined || report === shown?.report) return [];
    if (report.state === "unknown" && saysUnreachable(shown?.report)) return [];
    const isLoss = saysUnreachable(report) && roleOf(shown?.report) !== undefined;
    if (isLoss && this.#deps.isAwaited(uuid)) return [];
    this.#nodes.set(report, source, at);
    const isSame = report !== said && JSON.stringify(report) === JSON.stringify(shown?.report);
    return isSame ? [] : [this.#change(report, shown ? "update" : "add")];
  }

  #isMember(uuid: string, sources: readonly ExporterStream[]): boolean {
    const watched = this.#deps.watched();
    if (watched.nodes.has(uuid) && sources.every(({ nodes }) => nodes.has(uuid))) return true;
    const list = newestListAmong(sources);
    if (list !== undefined) return list.nodes.has(uuid);
    if (watched.nodes.has(uuid) || !watched.isPartial) return watched.nodes.has(uuid);
    // No exporter has a complete member list, so a member stays until the exporter that named it
    // deletes it.
    const shown = this.#nodes.shown.get(uuid);
    const isKept = shown?.source.nodes.has(uuid) === true || saysUnreachable(shown?.report);
    return isKept || sources.some(({ nodes }) => nodes.has(uuid));
  }

  /** Whether the merged stream may lack members. */
  #isPartial(): boolean {
    return [this.#deps.watched(), ...this.#deps.sources()].every(({ isPartial }) => isPartial);
  }

  #conclude(at: Instant): boolean {
    const before = this.#conclusions;
    if (this.#hasCouncil) {
      const roles = new Map<string, string>();
      for (const [uuid, { report }] of this.#nodes.shown) {
        const role = roleOf(report);
        if (role !== undefined) roles.set(uuid, role);
      }
      this.#conclusions = this.#council.conclude(roles);
    } else {
      const reach = this.#disputedReach(before?.reach, at);
      this.#conclusions = reach && { reach };
    }
    return JSON.stringify(before) !== JSON.stringify(this.#conclusions);
  }

  #disputedReach(before: Origin["reach"], at: Instant): Origin["reach"] {
    const sources = this.#deps.sources();
    // If the stream from the other side of a partition pauses, its members keep their roles for a
    // moment. Keep the previous `reach` meanwhile, or the partition would seem to have healed.
    const isStillApart = before?.some(({ from, misses }) => {
      const stream = sources.find(({ own = "" }) => own === from);
      return misses.some(
        (uuid) =>
          saysUnreachable(stream?.nodes.get(uuid)) &&
          roleOf(this.#nodes.shown.get(uuid)?.report) !== undefined,
      );
    });
    const isMember = (uuid: string): boolean => this.#nodes.shown.has(uuid);
    return this.#reachWatch.update(sources, isMember, at) ?? (isStillApart ? before : undefined);
  }

  #state(): StateMessage {
    const nodes = Array.from(this.#nodes.shown.values(), ({ report }) => this.#marked(report));
    const conclusions = this.#conclusions;
    const { origin } = this.#deps.watched();
    return {
      type: "state",
      nodes,
      ...(this.#isPartial() && { partial: true }),
      ...(origin && { origin }),
      ...(conclusions && { origin: { ...origin, ...conclusions } }),
    };
  }

  #change(report: NodeReport, action: "add" | "update" = "update"): Message {
    return { type: "nodechange", action, node: this.#marked(report) };
  }

  /**
   * Adds or removes the word `current` in a report, so that only the watched exporter's member has
   * it.
   */
  #marked(report: NodeReport): NodeReport {
    const { uuid, state } = report;
    const isCurrent = uuid === this.#deps.watched().own;
    if (state === undefined || parseNodeState(state).isExporter === isCurrent) return report;
    const words = state.split("|").filter((word) => word.trim().toLowerCase() !== "current");
    return {
      ...report,
      state: (isCurrent ? ["current", ...words] : words).join("|") || "follower",
    };
  }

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
    for (const each of messages)
      if (each.ok && each.value.type === "state" && each.value.nodes.length > 0)
        this.#lacksList &&= each.value.partial === true;
    this.#deps.onFrame({ at: this.lastAt, wire }, messages);
  }
}

/** A member with another state, and without its own Raft facts. A learner stays one. */
function withState(report: NodeReport, state: string): NodeReport {
  const { raft, ...fields } = report;
  const isLeadersWord = raft?.matchIndex !== undefined && Object.keys(raft).length === 1;
  const isLearner = parseNodeState(report.state ?? "").flags.includes("learner");
  return { ...(isLeadersWord ? report : fields), state: isLearner ? `${state}|learner` : state };
}

function stampOf({ ts }: Message): { readonly ts?: number } {
  return ts === undefined ? {} : { ts };
}
