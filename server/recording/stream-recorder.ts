/** Records an exporter until it ends or is stopped. Reconnects if needed, and notes the gap. */
import { type Instant, instant } from "../../src/core/base/index.ts";
import { LINE, type LineKind, readRecordingLine } from "../../src/core/stream/recording/index.ts";
import { type ExporterHandlers, type ConnectionEnd } from "../exporter/exporter-client.ts";
import { NORMAL_CLOSURE } from "../exporter/close-codes.ts";
import { RecordingFiles, type RecordingFilesOptions } from "./recording-files.ts";
import { recordingName } from "./log-files.ts";
import type { Clock } from "../shared/clock.ts";

/** Connects, and returns a function that disconnects. */
export type ConnectSource = (handlers: ExporterHandlers) => () => void;

export interface RecordingResult {
  /** `failed`: the user did not stop it. */
  readonly how: "stopped" | "over" | "failed";
  /** The reason, if it failed. */
  readonly sentence?: string;
  readonly frames: number;
  readonly gaps: number;
  /** When the last frame came, since the first connection opened. */
  readonly lastAt: Instant;
}

export interface StreamRecorderOptions extends Omit<RecordingFilesOptions, "onNextFile"> {
  readonly connect: ConnectSource;
  /** Ends with the first connection, instead of reconnecting. */
  readonly endsAtClose?: boolean;
  readonly clock: Clock;
  /** Prints a sentence for the user. */
  readonly say: (sentence: string) => void;
}

const MIN_RETRY_MS = 500;
const MAX_RETRY_MS = 10_000;

export class StreamRecorder implements ExporterHandlers {
  readonly done: Promise<RecordingResult>;
  readonly #options: StreamRecorderOptions;
  readonly #files: RecordingFiles;
  #resolve = (_recorded: RecordingResult): void => {};
  #startedAt: number | undefined;
  /** The exporter plays a recording and sends its original lines. */
  #copiesLines = false;
  #frames = 0;
  #gaps = 0;
  #lastAt = instant(0);
  #lostAt: Instant | undefined;
  #retryDelayMs = MIN_RETRY_MS;
  /** A frame has come on this connection. */
  #hasSpoken = false;
  #isOver = false;
  #disconnect = (): void => {};
  #cancelRetry = (): void => {};

  constructor(options: StreamRecorderOptions) {
    this.#options = options;
    this.#files = new RecordingFiles({ ...options, onNextFile: (path) => this.#sayNextFile(path) });
    this.done = new Promise((resolve) => (this.#resolve = resolve));
    this.#connect();
  }

  stop(): void {
    this.#end("stopped");
  }

  /** The recording can't be written any further, for that reason. */
  fail(why: string): void {
    this.#end("failed", `The recording can't be written any further: ${why}.`);
  }

  onOpen(lines: boolean): void {
    if (this.#startedAt === undefined) {
      this.#startedAt = this.#options.clock.now();
      this.#copiesLines = lines;
      // The original lines include their own header.
      if (!lines) this.#write(() => this.#files.writeHeader());
    } else if (lines !== this.#copiesLines) this.#end("failed", OTHER_RECORDING);
    else if (this.#lostAt !== undefined) {
      const now = this.#now();
      const seconds = ((now - this.#lostAt) / 1_000).toFixed(1);
      this.#gaps += 1;
      this.#lostAt = undefined;
      this.#writeEntry(LINE.gap, "open");
      this.#options.say(`Connected again after ${seconds} s; the gap is noted.`);
    }
  }

  onText(text: string): void {
    this.#hasSpoken = true;
    if (!this.#copiesLines) {
      this.#writeEntry(LINE.frame, text);
      this.#countFrame();
      return;
    }
    const read = text.includes("\n") ? undefined : readRecordingLine(text);
    if (read === undefined) {
      this.#end("failed", NOT_RECORDING_LINES);
      return;
    }
    const isFrame = read.type === LINE.frame || read.type === "old";
    this.#write(() => this.#files.writeCopy(text, isFrame || read.type === LINE.keyframe));
    if (isFrame) this.#countFrame();
  }

  /** A frame that could not be written has ended the recording, and is not in it. */
  #countFrame(): void {
    if (this.#isOver) return;
    this.#frames += 1;
    this.#lastAt = this.#now();
  }

  onBinary(bytes: Buffer): void {
    if (!this.#copiesLines) this.#writeEntry(LINE.binary, bytes.toString("base64"));
  }

  onTooLong(bytes: number): void {
    const sentence = `A frame of ${bytes} bytes is too long to be recorded.`;
    if (this.#copiesLines) this.#end("failed", `${sentence} The recording ends there.`);
    else this.#options.say(`${sentence} It is left out.`);
  }

  onClose({ code, isGoodbye, problem }: ConnectionEnd): void {
    // After a normal closure the exporter may have nothing more to send: keep backing off.
    if (this.#hasSpoken && code !== NORMAL_CLOSURE) this.#retryDelayMs = MIN_RETRY_MS;
    this.#hasSpoken = false;
    if (this.#startedAt === undefined) this.#end("failed", `${problem.found} ${problem.advice}`);
    else if (isGoodbye) this.#end("over");
    else if (this.#options.endsAtClose === true) {
      if (code !== NORMAL_CLOSURE) this.#writeEntry(LINE.gap, "lost");
      this.#end("over");
    } else if (this.#copiesLines) this.#end("failed", `${problem.found} The recording ends there.`);
    else this.#retryLater(problem.found);
  }

  #retryLater(found: string): void {
    // Failed attempts belong to the same gap.
    if (this.#lostAt === undefined) {
      this.#options.say(`${found} Trying again until Ctrl-C.`);
      this.#lostAt = this.#now();
      this.#writeEntry(LINE.gap, "lost");
    }
    this.#cancelRetry = this.#options.clock.after(this.#retryDelayMs, () => this.#connect());
    this.#retryDelayMs = Math.min(MAX_RETRY_MS, this.#retryDelayMs * 2);
  }

  #connect(): void {
    if (this.#isOver) return;
    this.#disconnect = this.#options.connect(this);
    // A bridge sends its first messages during `connect`, and one may have ended the recording.
    if (this.#isOver) this.#disconnect();
  }

  #now(): Instant {
    return instant(this.#options.clock.now() - (this.#startedAt ?? 0));
  }

  #writeEntry(kind: LineKind, text: string): void {
    this.#write(() => this.#files.writeEntry(this.#now(), kind, text));
  }

  #write(write: () => void): void {
    if (this.#isOver) return;
    try {
      write();
    } catch (error) {
      this.fail(error instanceof Error ? error.message : "the reason is unknown");
    }
  }

  #sayNextFile(path: string | undefined): void {
    this.#options.say(
      path === undefined
        ? "The recording is longer than what can be played at once. Another begins behind it."
        : `The recording goes on in ${recordingName(path)}.`,
    );
  }

  #end(how: RecordingResult["how"], sentence?: string): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#cancelRetry();
    this.#disconnect();
    this.#resolve({
      how,
      ...(sentence !== undefined && { sentence }),
      frames: this.#frames,
      gaps: this.#gaps,
      lastAt: this.#lastAt,
    });
  }
}

const NOT_RECORDING_LINES =
  "The exporter promised the lines of a recording and sent something else.";
const OTHER_RECORDING =
  "A recording is played there now: it is not what was recorded. Record it to another file.";
