/**
 * The one way in: the page and the commands take every message in through `Intake.receive`. That is
 * why they know the same cluster, and find the same problems.
 *
 * A message takes three steps:
 *
 * 1. Apply: the stream state updates the cluster.
 * 2. Keep: an event goes into the event log. Any other message may carry the source's own
 *    explanations and problems, which go into their lists.
 * 3. Judge: the detectors look for problems, in the cluster and in the event log.
 *
 * What only one caller needs, such as the page's journal or a command's list of leaders, is not
 * here. The caller keeps it, and is told what happens through an `IntakeListener`.
 */
import { type Instant, fail, ok } from "#viewer/core/base/index.ts";
import type { ClusterChange } from "#viewer/core/cluster/index.ts";
import type { EventLog, PauseKind } from "#viewer/core/event-log/index.ts";
import {
  type ConnectionStatus,
  Explanations,
  StreamState,
  Problems,
} from "../../stream/stream-state/index.ts";
import {
  type DecodeError,
  type DecodeResult,
  LOW_NUMBER,
  type Message,
  ODD_TIME,
  isPlausibleTime,
  originTraits,
} from "#viewer/core/protocol/index.ts";
import type { Delay } from "../../stream/recording/index.ts";
import { BusyTimes } from "../detect/tracks/busy-times.ts";
import { StreamFindings } from "./stream-findings.ts";

/** Lets the caller follow each message through the intake. The methods are called in this order. */
export interface IntakeListener {
  /** The source was silent from `since` until this frame. */
  onSilence?(since: Instant, at: Instant, pause: PauseKind): void;
  /** The caller has been behind since `since`. This is said at first, and when it `isOver`. */
  onLag?(since: Instant, at: Instant, isOver: boolean): void;
  /** Is called while the cluster is still as it was before the message. */
  beforeMessage?(message: Message, at: Instant): void;
  /** The message has added, changed or removed a node. */
  onChange?(change: ClusterChange): void;
  /** Is called once the message has been applied, kept and judged. */
  afterMessage?(message: Message, at: Instant): void;
}

export interface IntakeOptions {
  /** Applies only what the source said, and infers nothing from replies or from silence. */
  readonly isLiteral?: boolean;
  /** Whether the detectors get the next message. By default they get all. */
  readonly shouldJudge?: () => boolean;
}

/** What a frame did to the stream state. The page's journal keeps it, to rebuild the past. */
export interface Receipt {
  /** At least one of the frame's messages could be read. */
  isUnderstood: boolean;
  /** What was applied, in order: its messages, the changes that they revealed, and refusals. */
  readonly applied: DecodeResult[];
  /** The number of the frame's events that changed nothing. These are not in `applied`. */
  plainEvents: number;
}

const TOO_MANY_NAMES = fail<DecodeError>({
  reason: "too-many-names",
  sentence: "The stream has named more nodes than are kept; this event is not.",
  excerpt: "",
});

export class Intake<Status extends ConnectionStatus = ConnectionStatus> {
  /** Has the cluster as it is now, and the state of the connection. */
  readonly streamState = new StreamState<Status>();
  readonly eventLog: EventLog;
  /** What the source itself says about elections, and about problems. */
  readonly explanations = new Explanations();
  readonly problems = new Problems();
  /** The problems that we find. */
  readonly findings: StreamFindings;
  readonly busyTimes = new BusyTimes();
  /** The source has sent a `ts` that is no time in milliseconds. */
  hasOddTimes = false;
  /** The source has sent a number below -1 in `raft`. */
  hasLowNumbers = false;
  /** Since when the caller has been behind in reading, while that lasts. */
  behindSince: Instant | undefined;
  readonly #listener: IntakeListener;
  readonly #options: IntakeOptions;

  constructor(eventLog: EventLog, listener: IntakeListener, options: IntakeOptions = {}) {
    this.eventLog = eventLog;
    this.findings = new StreamFindings(this.streamState, eventLog);
    this.#listener = listener;
    this.#options = options;
  }

  /** Takes in the decoded messages of one frame, which came at `at`. */
  receive(frame: readonly DecodeResult[], at: Instant): Receipt {
    const receipt: Receipt = { isUnderstood: false, applied: [], plainEvents: 0 };
    if (this.behindSince !== undefined) this.#noteLag(this.behindSince, at);

    for (const decoded of frame) {
      if (!decoded.ok) {
        this.#tellStreamState(decoded, at, receipt);
        continue;
      }

      if (decoded.hasLowNumber) this.#noteLowNumber(at, receipt);
      const message = this.streamState.complete(this.#withoutOddTime(decoded.value, at, receipt));

      // Only the frame's first valid message can end a silence.
      if (!receipt.isUnderstood) this.#noteSilenceBefore(message, at);
      receipt.isUnderstood = true;

      this.#listener.beforeMessage?.(message, at);
      this.#apply(message, at, receipt);
      this.#keep(message, at, receipt);
      this.#judge(message, at);
      this.#listener.afterMessage?.(message, at);
    }

    // The source's pace is measured in frames, however many messages each of them holds.
    if (receipt.isUnderstood) this.streamState.onMessage(at);
    return receipt;
  }

  /** The caller was late in reading, so the frames that follow are older than their times. */
  noteDelay({ kind, since, at }: Delay): void {
    if (kind === "stall") return this.#noteStall(since, at);
    if (kind === "busy") return this.busyTimes.add(since, at, this.streamState.lastMessageAt);
    this.behindSince = kind === "behind" ? since : undefined;
    this.findings.setBehind(kind === "behind", at);
    this.#listener.onLag?.(since, at, kind === "caught-up");
  }

  /** Call this before the connection changes. */
  endLag(): void {
    const { behindSince: since, streamState } = this;
    if (since === undefined) return;
    this.noteDelay({ kind: "caught-up", since, at: streamState.lastMessageAt ?? since });
  }

  #noteStall(since: Instant, at: Instant): void {
    this.busyTimes.add(since, at);
    this.streamState.isWaiting = false;
    // A pause that is a gap by the source's own pace is noted with that frame.
    if (this.streamState.findGapStart(at) !== undefined) return;
    this.streamState.resumedAt = at;
    this.streamState.noteGap(at);
    this.#listener.onSilence?.(since, at, "gap");
  }

  #noteLag(since: Instant, at: Instant): void {
    this.streamState.resumedAt = at;
    this.streamState.noteGap(at);
    this.findings.noteLag(since, at);
  }

  /**
   * Removes a `ts` that can't be a time in milliseconds, such as one in seconds. It would stop the
   * clock by which the cluster's health is judged.
   */
  #withoutOddTime(message: Message, at: Instant, receipt: Receipt): Message {
    if (message.ts === undefined || isPlausibleTime(message.ts)) return message;

    // Keep an odd `ts` in two cases: logs may really be dated 1970, and a source's own problems are
    // dated relative to `ts`.
    const origin = (message.type === "state" && message.origin) || this.streamState.known.origin;
    const isNeeded = message.type !== "event" && (message.problems ?? message.explanations);
    if (isNeeded || !originTraits(origin).showsRealCalls) return message;

    if (!this.hasOddTimes) this.#tellStreamState(fail(ODD_TIME), at, receipt);
    this.hasOddTimes = true;

    const { ts: _, ...undated } = message;
    return undated;
  }

  /** Warns of a number below -1 in `raft`, once for the stream. */
  #noteLowNumber(at: Instant, receipt: Receipt): void {
    if (this.hasLowNumbers) return;
    this.hasLowNumbers = true;
    const note: DecodeError = { reason: "wrong-shape", sentence: LOW_NUMBER, excerpt: "" };
    this.#tellStreamState(fail(note), at, receipt);
  }

  #noteSilenceBefore(message: Message, at: Instant): void {
    const since = this.streamState.findGapStart(at, message);
    if (since === undefined) return;

    this.streamState.noteGap(at);
    this.#listener.onSilence?.(since, at, this.streamState.endsWait(message) ? "wait" : "gap");
  }

  /**
   * Applies a message to the cluster, with whatever else it reveals. For example, a reply shows
   * that its sender is up, though the source calls it unknown. Such changes are applied first, as
   * messages of their own.
   */
  #apply(message: Message, at: Instant, receipt: Receipt): void {
    const { streamState } = this;
    const messages = this.#options.isLiteral
      ? [message]
      : streamState.interpret(message, at, this.busyTimes.earliest(at));

    for (const each of messages) {
      // Nearly all of a stream is events between known nodes. These are only counted.
      if (each.type === "event" && streamState.saysNothingNew(each, at)) {
        streamState.messageCounts.addMessage("event");
        receipt.plainEvents += 1;
      } else {
        this.#tellStreamState(ok(each), at, receipt);
      }
    }
  }

  #keep(message: Message, at: Instant, receipt: Receipt): void {
    if (message.type === "event") {
      const isKept = this.eventLog.appendEvent(at, message);
      if (!isKept) this.#tellStreamState(TOO_MANY_NAMES, at, receipt);
    } else {
      this.explanations.add(message, at);
      this.problems.add(message, at);
    }
  }

  #judge(message: Message, at: Instant): void {
    if (this.#isJudging) this.findings.onMessage(message, at);
  }

  get #isJudging(): boolean {
    return this.#options.shouldJudge?.() ?? true;
  }

  /** Passes a message or a refusal to the stream state, and notes it in the receipt. */
  #tellStreamState(decoded: DecodeResult, at: Instant, receipt: Receipt): void {
    this.streamState.apply(decoded, at, this.#onChange);
    receipt.applied.push(decoded);
  }

  readonly #onChange = (change: ClusterChange): void => {
    if (this.#isJudging) this.findings.onChange(change);
    this.#listener.onChange?.(change);
  };
}
