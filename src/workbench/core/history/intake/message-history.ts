/**
 * Builds the history of a stream for the commands, which read each message once and don't store it.
 * Messages go through the same intake as in the page. Each change goes to the `HistoryFeed` at
 * once, whereas the page reads the changes from its event log later.
 */
import { type Instant, START, instant, ok } from "#viewer/core/base/index.ts";
import { type ClusterChange, isIsolated, isNews } from "#viewer/core/cluster/index.ts";
import { createEventLog, type Note } from "#viewer/core/event-log/index.ts";
import type { StreamState } from "../../stream/stream-state/index.ts";
import { type DecodeResult, type Message, electionKindOf } from "#viewer/core/protocol/index.ts";
import type { HistoryBuilder } from "../detect/tracks/index.ts";
import type { Incident } from "../detect/incidents/index.ts";
import { Intake, type IntakeListener, type IntakeOptions } from "./intake.ts";
import { HistoryFeed } from "./history-feed.ts";

/**
 * How many records the event log keeps. Only the search for a partition reads them, and it needs no
 * more.
 */
const RECENT_RECORDS = 16_384;

type Options = IntakeOptions & Pick<IntakeListener, "afterMessage">;

/**
 * The default options: infer nothing and run no detector. A check of Raft's rules needs only what
 * the members themselves said.
 */
const AS_REPORTED: Options = { isLiteral: true, shouldJudge: () => false };

export class MessageHistory {
  readonly intake: Intake;
  readonly streamState: StreamState;
  readonly feed: HistoryFeed;
  readonly builder: HistoryBuilder;
  readonly #afterMessage: IntakeListener["afterMessage"];
  #onChange: IntakeListener["onChange"];
  #seq = 0;
  #at = START;

  constructor(onIncident?: (incident: Incident) => void, options: Options = AS_REPORTED) {
    const steps: IntakeListener = {
      onSilence: (silentSince, at, pause) =>
        this.#addNote({ type: "connection", at, state: "open", silentSince, pause, sentence: "" }),
      onLag: (behindSince, at, isOver) =>
        this.#addNote({ type: "connection", at, state: "open", behindSince, isOver, sentence: "" }),
      onChange: (change) => this.#addChange(change),
      afterMessage: (message, at) => this.#addMessage(message, at),
    };

    this.intake = new Intake(
      createEventLog(options.isLiteral ? 0 : RECENT_RECORDS),
      steps,
      options,
    );

    this.streamState = this.intake.streamState;
    this.feed = new HistoryFeed(onIncident);
    this.builder = this.feed.builder;
    this.builder.silences.busyTimes = this.intake.busyTimes;
    this.#afterMessage = options.afterMessage;
    this.streamState.setStatus({ type: "open", at: START });
  }

  /**
   * Takes in one frame. `onChange` is called for each changed node, after the builder has it.
   */
  receive(
    frame: readonly DecodeResult[],
    at: Instant,
    onChange?: IntakeListener["onChange"],
  ): void {
    this.#onChange = onChange;
    if (this.intake.receive(frame, at).isUnderstood) this.#at = at;
  }

  /** Receives a frame that has only this message. */
  add(message: Message, at: Instant, onChange?: IntakeListener["onChange"]): void {
    this.receive([ok(message)], at, onChange);
  }

  connection(at: Instant, state: "open" | "lost" | "ended"): void {
    this.intake.endLag();
    this.#at = at;
    this.streamState.setStatus({ type: state, at });
    this.#addNote({ type: "connection", at, state, sentence: "" });
    // Events from before a gap say nothing about a partition after it.
    if (state !== "ended") this.intake.eventLog.forgetBefore(at);
  }

  /** Returns the history so far, including the changes of the last instant. */
  read(): HistoryBuilder {
    this.builder.advance(instant(this.#at + 0.001));
    return this.builder;
  }

  #addNote(note: Note): void {
    this.feed.addNote(note, this.#seq);
    this.#seq += 1;
  }

  #addChange(change: ClusterChange): void {
    const { at, before, after } = change;
    this.builder.origin = this.streamState.known.origin;
    if (isNews(change)) this.#addNote({ type: "change", change, sentence: "" });
    const isRenamed =
      after?.commonName !== before?.commonName || after?.distinctName !== before?.distinctName;
    if (after && isRenamed) this.builder.tracks.rename(after);

    // Record when a node is cut off or reconnected: the search for a partition dates it by this.
    if (before && after && isIsolated(before) !== isIsolated(after)) {
      this.intake.eventLog.appendNote(at, { type: "change", change, ts: undefined, sentence: "" });
    }

    this.#onChange?.(change);
  }

  #addMessage(message: Message, at: Instant): void {
    if (message.type === "event") {
      this.feed.addEvent(at, electionKindOf(message.details) && message);
    }
    this.#afterMessage?.(message, at);
  }
}
