/**
 * Where a source's frames enter the page. The inbox decodes each at once, unless the merger has
 * done so, and passes it to the `Intake`, as the commands do. It adds what only the page needs: the
 * journal for looking back, the sentences of the event list, and updates of the store.
 *
 * It has no queue: while the page is busy, the socket's own back-pressure slows the exporter down,
 * so that a flood can't fill the memory.
 */
import { silenceLimits } from "#workbench/core/stream/failure-detector/index.ts";
import { type Instant, fail, instant, since } from "#viewer/core/base/index.ts";
import { Journal } from "#workbench/core/stream/journal/index.ts";
import {
  ElectionTimers,
  type Explanations,
  type StreamState,
  type Problems,
} from "#workbench/core/stream/stream-state/index.ts";
import { type Cluster, type ClusterChange, isNews } from "#viewer/core/cluster/index.ts";
import {
  FrameDecoder,
  RecentTexts,
  type Frame,
  type Message,
  type DecodeError,
} from "#viewer/core/protocol/index.ts";
import {
  type BusyTimes,
  type StreamFindings,
  Intake,
  type IntakeListener,
} from "#workbench/core/history/intake/index.ts";
import {
  type EventLog,
  type FrameText,
  KeptFrames,
  RECORD,
  type PauseKind,
} from "#viewer/core/event-log/index.ts";
import type { Delay } from "#workbench/core/stream/recording/index.ts";
import { createNarrator } from "#workbench/core/history/tell/narration/index.ts";
import type { Sink, Tap } from "../sources/index.ts";
import { type SourceStatus, isFailedAttempt } from "#viewer/app/socket/index.ts";
import { silenceText } from "./silence.text.ts";
import { LateFrames } from "./late-frames.ts";
import { Publisher } from "./publisher.ts";
import { requestNotes } from "./request-notes.ts";
import type { SourceClock } from "./source-clock.ts";
import { TermColors } from "./term-colors.ts";
import type { AppStore } from "./app-store.ts";

/** Receives each message that was understood. */
export interface MessageListener {
  onMessage(message: Message, at: Instant): void;
  /** Called when messages may have been missed, as after a reconnect. */
  onGap(): void;
  /** Called when the source discards everything after this instant. */
  onCut(at: Instant): void;
}

interface InboxDeps {
  readonly eventLog: EventLog;
  readonly store: AppStore;
  readonly onArrival: () => void;
  readonly listener?: MessageListener;
  /**
   * Whether the source is live. It may be watched for hours, so its tables are updated less often.
   */
  readonly isLive?: boolean;
  /** Corrects the times of frames that arrive late. Absent if the source dates its frames. */
  readonly clock?: SourceClock | undefined;
}

const BEYOND_ASCII = /[\u0080-\uffff]/;
const encoder = new TextEncoder();

export class Inbox implements Sink {
  /** The log from which the cluster's state at an earlier instant can be rebuilt. */
  readonly journal: Journal<SourceStatus>;
  readonly explanations: Explanations;
  readonly problems: Problems;
  readonly findings: StreamFindings;
  readonly timers = new ElectionTimers();
  readonly frames = new KeptFrames();
  readonly termColors = new TermColors();
  /** A second listener that gets every frame, to record it. The inbox keeps only the newest. */
  tap: Tap | undefined;
  readonly #intake: Intake<SourceStatus>;
  readonly #streamState: StreamState<SourceStatus>;
  readonly #eventLog: EventLog;
  readonly #publisher: Publisher;
  readonly #onArrival: () => void;
  readonly #listener: MessageListener | undefined;
  readonly #clock: SourceClock | undefined;
  readonly #lateFrames: LateFrames | undefined;
  readonly #decoder = new FrameDecoder();
  readonly #byteCounts = new RecentTexts<number>();
  readonly #narrator = createNarrator();
  /** True from `onCut` until the next full state, whose differences are not real events. */
  #isRestoring = false;
  /** The `ts` of the message that is being applied. */
  #ts: number | undefined;
  /** The frame that is being taken in, and the position in it of the message being applied. */
  #text: FrameText = { wire: "", isVerbatim: false };
  #position = 0;
  /** The sequence number of that message's first record. */
  #firstSeq = 0;
  #firstFrameAt: Instant | undefined;
  /** True in the gap of a reload, until an attempt to connect succeeds or fails. */
  #isReload = false;
  /** When a delay was last reported. One that is replayed is not known to the clock. */
  #stalledUntil: Instant | undefined;

  constructor({ eventLog, store, onArrival, listener, isLive = false, clock }: InboxDeps) {
    const steps: IntakeListener = {
      onSilence: (silentSince, at, pause) => this.#noteSilence(silentSince, at, pause),
      onLag: (...lag) => this.#noteLag(...lag),
      beforeMessage: (message, at) => this.#beforeMessage(message, at),
      onChange: (change) => {
        this.#addChange(change);
        this.#addRequests(change);
        this.termColors.onChange(change, this.#streamState.known);
      },
      afterMessage: (message, at) => this.#afterMessage(message, at),
    };

    // The detectors skip the page's own simulation, which reports its faults and may be rewound.
    const shouldJudge = (): boolean =>
      this.#streamState.known.origin?.madeBy !== "simulation" ||
      (eventLog.cuts === 0 && store.getState().session?.name.type !== "simulation");
    this.#intake = new Intake(eventLog, steps, { shouldJudge });

    this.#streamState = this.#intake.streamState;
    this.explanations = this.#intake.explanations;
    this.problems = this.#intake.problems;
    this.findings = this.#intake.findings;
    this.journal = new Journal(this.#streamState, eventLog);

    this.#eventLog = eventLog;
    this.#publisher = new Publisher(this.#intake, store, isLive);
    this.#onArrival = onArrival;
    this.#listener = listener;
    this.#clock = clock;
    this.#lateFrames = clock && new LateFrames(clock, this.#intake, (delay) => this.onDelay(delay));
  }

  get busyTimes(): BusyTimes {
    return this.#intake.busyTimes;
  }

  behindSince(now: Instant): Instant | undefined {
    return this.#lateFrames?.behindSince(now);
  }

  /**
   * Takes in one frame. A live source passes `decoded`, because the merger has decoded it already.
   */
  onFrame(arrived: Frame, decoded = this.#decoder.decode(arrived.wire), isVerbatim = false): void {
    const frame = this.#lateFrames?.date(arrived, decoded) ?? arrived;
    const { at } = frame;
    if (this.#isRestoring && this.#firstFrameAt === undefined) this.#eventLog.begin = at;
    this.#firstFrameAt ??= at;

    const bytes = this.#countBytes(frame.wire);
    this.#streamState.onFrame(at, bytes);

    // The intake calls `#beforeMessage` and `#afterMessage` for each message in the frame.
    this.#text = { wire: arrived.wire, isVerbatim };
    this.#position = 0;
    const { plainEvents, applied, isUnderstood } = this.#intake.receive(decoded, at);

    this.journal.addFrame(at, bytes, plainEvents, applied, isUnderstood);
    this.tap?.onFrame(frame, decoded);
    this.#markDirty();
  }

  /** Takes note of a frame that is not text, or that was left out. */
  onRefusal(at: Instant, refusal: DecodeError, bytes: number, data?: ArrayBuffer): void {
    this.#streamState.onFrame(at, bytes);
    const { applied } = this.#intake.receive([fail(refusal)], at);
    this.journal.addFrame(at, bytes, 0, applied, false);
    this.tap?.onRefusal(at, refusal, bytes, data);
    this.#markDirty();
  }

  onDelay(delay: Delay): void {
    if (delay.kind !== "busy") this.#stalledUntil = delay.at;
    this.#intake.noteDelay(delay);
    this.tap?.onDelay?.(delay);
  }

  onStatus(next: SourceStatus): void {
    this.#lateFrames?.endLag();
    this.#intake.endLag();
    this.#clock?.restart(next.at);
    const sentence = describeStatusChange(next, this.#streamState.status, this.#isReload);
    if (sentence !== undefined) this.#isReload = "isReload" in next;

    // A connection may have been silent for a while before it closed.
    const isClosing = this.#streamState.status?.type === "open" && next.type !== "open";
    const silentSince = isClosing ? this.#streamState.findGapStart(next.at) : undefined;
    if (silentSince !== undefined) this.#noteSilence(silentSince, next.at);

    const hasGap = this.#streamState.setStatus(next);
    if (hasGap) {
      this.#narrator.reset();
      this.journal.logTape.onGap(next.at, this.#streamState.known.origin);
      this.timers.noteGap(next.at);
      this.#listener?.onGap();
    }

    if (next.type === "ended") {
      this.#decoder.clear();
      this.#byteCounts.clear();
    } else if (next.type !== "open") {
      this.problems.cutOff(next.at);
    }

    this.journal.addStatus(next);
    this.tap?.onStatus(next);
    if (sentence !== undefined) this.#noteConnection(next, sentence);
    this.#markDirty();
  }

  knownUntil(): Instant | undefined {
    return this.#streamState.lastFrameAt;
  }

  knownCluster(): Cluster {
    return this.#streamState.cluster;
  }

  /** Called when another exporter takes over the stream. */
  onSwitch(at: Instant): void {
    this.#clock?.restart(at);
    this.tap?.onSwitch?.(at);
    // Treat the switch as a gap: two exporters may report the same messages in a different order,
    // which must not count as a broken rule of Raft.
    this.#listener?.onGap();
  }

  /** Discards all that came after `at`, as when a simulation is rewound. */
  onCut(at: Instant): void {
    if (this.#firstFrameAt !== undefined && at < this.#firstFrameAt) this.#firstFrameAt = undefined;
    this.#eventLog.cut(at);
    this.frames.cut(this.#eventLog.next);
    this.#streamState.forgetCluster();
    this.journal.cut(at);
    this.journal.logTape.cut(at);
    this.timers.cut(at);

    this.#listener?.onCut(at);
    this.tap?.onCut?.(at);

    this.#isRestoring = true;
    this.#narrator.reset();
    this.#markDirty();
  }

  /** Forces a full update next time, because the store now shows another instant. */
  forceFullUpdate(): void {
    this.#publisher.forceFullUpdate();
  }

  /** Updates the store; returns the milliseconds until it needs another update. */
  publish(now: Instant, wall: number = now, isPaused = false): number {
    return this.#publisher.publish(now, wall, isPaused);
  }

  #beforeMessage(message: Message, at: Instant): void {
    this.#ts = message.ts;
    this.#firstSeq = this.#eventLog.next;
    this.#listener?.onMessage(message, at);
    if (this.#streamState.known.origin?.abridged) {
      this.journal.logTape.onGap(at, this.#streamState.known.origin);
    }
  }

  #afterMessage(message: Message, at: Instant): void {
    this.#keepText();
    this.#position += 1;
    this.timers.add(message, at, this.#streamState);

    if (message.type === "event") {
      this.journal.logTape.onEvent(message, at, this.#streamState.known.origin);
    } else if (message.problems !== undefined) {
      this.#publisher.markChanged();
    }
    if (message.type === "state") this.#isRestoring = false;
  }

  /** Keeps the frame's text for each row that the message has added to the event list. */
  #keepText(): void {
    const { columns, next } = this.#eventLog;
    for (let seq = this.#firstSeq; seq < next; seq += 1) {
      const index = this.#eventLog.indexOf(seq);
      const message = { seq, frame: this.#text, position: this.#position };
      if (columns.record[index] === RECORD.event) {
        this.frames.add(message, columns.kind[index]);
      } else if (columns.record[index] === RECORD.note) {
        this.frames.add(message);
      }
    }
  }

  /** Adds a note to the event log that the connection was opened or lost, or the stream ended. */
  #noteConnection({ at, type }: SourceStatus, sentence: string): void {
    const state = type === "open" || type === "ended" ? type : "lost";

    // If the loss was noticed late, the state is known only until shortly after the last frame.
    const { lastFrameAt = at, pace } = this.#streamState;
    const knownUntil = instant(lastFrameAt + silenceLimits(pace.usualInterval).quiet);
    const wasNoticedLate = state === "lost" && knownUntil < at;

    this.#eventLog.appendNote(at, {
      type: "connection",
      at,
      state,
      sentence,
      ...(wasNoticedLate && { knownUntil }),
      ...(this.#isReload && { isReload: true }),
    });
  }

  /** Adds a note to the event log that nothing came for a while, or that the page was behind. */
  #noteSilence(silentSince: Instant, at: Instant, pause?: PauseKind): void {
    if (pause !== "wait") {
      this.#narrator.forgetLoss();
      this.timers.noteGap(at);
    }
    this.journal.logTape.onGap(at, this.#streamState.known.origin);

    // If the source paused for less than half of that time, it was the page that fell behind.
    const span = since(silentSince, at);
    const wasPageBehind =
      at === this.#stalledUntil || (this.#clock?.pause(silentSince, at) ?? span) < span / 2;
    const sentence = wasPageBehind ? silenceText.wasBehind(span) : silenceText.nothingCame(span);
    const silence = { silentSince, pause: pause && (wasPageBehind ? "gap" : pause), sentence };
    this.#eventLog.appendNote(at, { type: "connection", at, state: "open", ...silence });
  }

  /** Adds a note to the event log that the page is behind, or was until `at`. */
  #noteLag(behindSince: Instant, at: Instant, isOver: boolean): void {
    const word = isOver ? silenceText.wasBehind : silenceText.isBehind;
    const sentence = word(since(behindSince, at));
    this.#eventLog.appendNote(at, {
      type: "connection",
      at,
      state: "open",
      behindSince,
      isOver,
      sentence,
    });
  }

  /** Returns a frame's length in UTF-8. It is cheap for ASCII, and cached for repeated frames. */
  #countBytes(wire: string): number {
    const known = this.#byteCounts.get(wire);
    if (known !== undefined) return known;

    const bytes = BEYOND_ASCII.test(wire) ? encoder.encode(wire).length : wire.length;
    this.#byteCounts.set(wire, bytes);
    return bytes;
  }

  #markDirty(): void {
    this.#publisher.markDirty();
    this.#onArrival();
  }

  #addRequests(change: ClusterChange): void {
    if (this.#isRestoring) return;
    for (const note of requestNotes(change)) this.#eventLog.appendNote(note.at, note);
  }

  /** Adds a node's change to the event log as a sentence, and announces who leads or is away. */
  #addChange(change: ClusterChange): void {
    this.journal.logTape.onChange(change, this.#ts, this.#streamState.known.origin);
    const sentence = this.#narrator.describe(change, this.busyTimes.includes(change.at));
    if (this.#isRestoring || !isNews(change)) return;

    const note = { type: "change", change, ts: this.#ts, sentence: sentence?.text ?? "" } as const;
    this.#eventLog.appendNote(change.at, note);
    if (sentence === undefined || change.isPast) return;

    if (sentence.isAboutLeadership) {
      this.#publisher.announcer.say(sentence.text);
    } else if (sentence.isAboutPresence) {
      this.#publisher.announcer.add(sentence.text);
    }
  }
}

/** The event list's sentence for a new status. Most failed attempts to connect get none. */
function describeStatusChange(
  next: SourceStatus,
  before: SourceStatus | undefined,
  isAfterReload: boolean,
): string | undefined {
  if (next.type === "open") {
    if (next.relayed !== undefined) return undefined;
    return before === undefined ? "Opened" : "Connected";
  }

  if (before?.type === "open" && "isReload" in next) return "The page was left or reloaded";
  if (before?.type === "open" || (isAfterReload && isFailedAttempt(next))) {
    return next.type === "ended" ? "The stream ended" : "Connection lost";
  }
  return undefined;
}
