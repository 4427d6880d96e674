/** Records an exporter until it ends or is stopped. Reconnects if needed, and notes the gap. */
import { type Instant, START, instant, since } from "#viewer/core/base/index.ts";
import {
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  markStale,
  openDraft,
} from "#viewer/core/cluster/index.ts";
import { Problems, carriedProblems } from "#workbench/core/stream/stream-state/index.ts";
import { decode } from "#viewer/core/protocol/index.ts";
import {
  LINE,
  type LineKind,
  RECORDING_LIMITS,
  type RecordingHeader,
  createLineWriter,
  headerLine,
  keyframeOf,
  readRecordingLine,
  redactRecording,
} from "#workbench/core/stream/recording/index.ts";
import { FIRST_MESSAGE_TIMEOUT_MS } from "#viewer/core/relay/index.ts";
import { NORMAL_CLOSURE, TOO_BIG } from "../exporter/close-codes.ts";
import type { ConnectionEnd, RecorderHandlers } from "../exporter/exporter-client.ts";
import type { ProcessClock } from "../shared/clock.ts";
import { recordingName } from "./log-files.ts";
import type { RecordingSink } from "./recording-writer.ts";

/** Connects, and returns a function that disconnects. */
export type ConnectSource = (handlers: RecorderHandlers) => () => void;

export interface RecordingResult {
  /**
   * How the recording ended: it was `stopped`, its stream was `over`, or it `failed` with an error.
   */
  readonly how: "stopped" | "over" | "failed";
  /** The reason, if it failed. */
  readonly sentence?: string;
  readonly frames: number;
  readonly gaps: number;
  /** When the last frame came, since the first connection opened. */
  readonly lastAt: Instant;
}

interface StreamRecorderOptions extends Omit<RecordingFilesOptions, "onNextFile"> {
  readonly connect: ConnectSource;
  /** Ends with the first connection, instead of reconnecting. */
  readonly endsAtClose?: boolean;
  readonly clock: ProcessClock;
  /** Prints a sentence for the user. */
  readonly say: (sentence: string) => void;
}

const MIN_RETRY_MS = 500;
const MAX_RETRY_MS = 10_000;

export class StreamRecorder implements RecorderHandlers {
  readonly done: Promise<RecordingResult>;
  /** Whether any frame was lost because it was too long. */
  lacksFrames = false;
  /** Whether the connection was lost before the exporter had ended its stream. */
  isBrokenOff = false;
  readonly #options: StreamRecorderOptions;
  readonly #files: RecordingFiles;
  #resolve = (_recorded: RecordingResult): void => {};
  #startedAt: number | undefined;
  /** The exporter plays a recording and sends its original lines. */
  #copiesLines = false;
  #frames = 0;
  #gaps = 0;
  #lastAt = instant(0);
  #writtenAt = START;
  #lostAt: Instant | undefined;
  #retryDelayMs = MIN_RETRY_MS;
  /** A frame has come on this connection. */
  #hasSpoken = false;
  #openedAt = 0;
  #isOver = false;
  #disconnect = (): void => {};
  #cancelRetry = (): void => {};

  constructor(options: StreamRecorderOptions) {
    this.#options = options;
    this.#files = new RecordingFiles({ ...options, onNextFile: (path) => this.#sayNextFile(path) });
    this.done = new Promise((resolve) => {
      this.#resolve = resolve;
    });
    this.#connect();
  }

  /** Milliseconds since the recording began. */
  get age(): number {
    return this.#now();
  }

  stop(): void {
    this.#end("stopped");
  }

  /** Ends the recording because it can't be written any further. */
  fail(why: string): void {
    this.#end("failed", `The recording can't be written any further: ${why}.`);
  }

  onOpen(lines: boolean, time?: number): void {
    this.#openedAt = this.#options.clock.now();
    if (this.#startedAt === undefined) {
      this.#startedAt = time ?? this.#options.clock.now();
      this.#copiesLines = lines;
      // The original lines include their own header.
      if (!lines) this.#write(() => this.#files.writeHeader(this.#now()));
    } else if (lines !== this.#copiesLines) {
      this.#end("failed", OTHER_RECORDING);
    } else if (this.#lostAt !== undefined) {
      const now = this.#now();
      const seconds = ((now - this.#lostAt) / 1_000).toFixed(1);
      this.#gaps += 1;
      this.#lostAt = undefined;
      this.#writeEntry(LINE.gap, "open");
      this.#options.say(`Connected again after ${seconds} s; the gap is noted.`);
    }
  }

  onGap(time: number): void {
    this.#gaps += 1;
    this.#writeEntry(LINE.gap, "lost", time);
    this.#writeEntry(LINE.gap, "open");
  }

  onText(text: string, time?: number): void {
    this.#hasSpoken = true;
    if (!this.#copiesLines) {
      this.#writeEntry(LINE.frame, text, time);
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

  /** Counts a frame, unless writing it has failed and thereby ended the recording. */
  #countFrame(): void {
    if (this.#isOver) return;
    this.#frames += 1;
    this.#lastAt = this.#now();
  }

  onBinary(bytes: Buffer): void {
    if (!this.#copiesLines) this.#writeEntry(LINE.binary, bytes.toString("base64"));
  }

  onTooLong(limit: string): void {
    this.lacksFrames = true;
    this.#options.say(`A frame of more than ${limit} is too long to be recorded.`);
  }

  onClose({ code, isGoodbye, problem }: ConnectionEnd): void {
    // After a quick normal closure the exporter may have nothing more to send, and a frame that
    // was too long may come again: keep backing off.
    const hasLasted = this.#options.clock.now() - this.#openedAt >= FIRST_MESSAGE_TIMEOUT_MS;
    if (this.#hasSpoken && (hasLasted || ![NORMAL_CLOSURE, TOO_BIG].includes(code))) {
      this.#retryDelayMs = MIN_RETRY_MS;
    }

    this.#hasSpoken = false;
    if (this.#startedAt === undefined) {
      this.#end("failed", `${problem.found} ${problem.advice}`);
    } else if (isGoodbye) {
      this.#end("over");
    } else if (this.#options.endsAtClose === true) {
      this.isBrokenOff = true;
      if (code !== NORMAL_CLOSURE) this.#writeEntry(LINE.gap, "lost");
      this.#end("over");
    } else if (this.#copiesLines) {
      this.#end("failed", `${problem.found} The recording ends there.`);
    } else {
      this.#retryLater(problem.found);
    }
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

  #now(time = this.#options.clock.now()): Instant {
    return instant(time - (this.#startedAt ?? 0));
  }

  #writeEntry(kind: LineKind, text: string, time?: number): void {
    this.#writtenAt = instant(Math.max(this.#writtenAt, this.#now(time)));
    this.#write(() => this.#files.writeEntry(this.#writtenAt, kind, text));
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

// Splits a long recording into files that stay within the size limits. Each further file begins
// with a header and a keyframe, so that it can be played alone.

type RecordingLimits = Readonly<Record<keyof typeof RECORDING_LIMITS, number>>;

interface RecordingFilesOptions {
  readonly sink: RecordingSink;
  /** Builds the header of a file whose time began `age` milliseconds ago. */
  readonly header: (age: number) => RecordingHeader;
  readonly limits?: RecordingLimits;
  /** Called when the next file begins, with its path; undefined if the sink has only one. */
  readonly onNextFile: (path: string | undefined) => void;
}

/**
 * Before the first text frame, binary frames are buffered up to this many characters, then dropped.
 */
const HELD_LIMIT = 65_536;

export class RecordingFiles {
  readonly #options: RecordingFilesOptions;
  readonly #limits: RecordingLimits;
  readonly #formatLine = createLineWriter();
  #cluster = openDraft(EMPTY_CLUSTER);
  readonly #problems = new Problems();
  #lastLineAt: Instant = START;
  /** `#bytes`, `#frames` and `#marks` count only what is in the current file. */
  #bytes = 0;
  /** A frame counts once for each message in it: the page needs memory for each. */
  #frames = 0;
  #marks = 0;
  /**
   * Lines buffered until the first frame, so that an empty recording never overwrites an existing
   * file.
   */
  #held: string[] | undefined = [];

  constructor(options: RecordingFilesOptions) {
    this.#options = options;
    this.#limits = options.limits ?? RECORDING_LIMITS;
  }

  /** Like all methods that write, throws the system's errors, such as a full disk. */
  writeHeader(age = 0): void {
    this.#write(headerLine(this.#options.header(age)), false);
  }

  writeEntry(at: Instant, kind: LineKind, text: string): void {
    const held = this.#held;
    if (held !== undefined && kind === LINE.binary && lengthOf(held) > HELD_LIMIT) return;

    const line = this.#formatLine(at, kind, text);
    const messages = kind === LINE.frame ? decode(text) : [];
    const frames = Math.max(1, messages.length);

    // The file must not end before its first frame, nor between "lost" and "open".
    const mayEnd = held === undefined && (kind !== LINE.gap || text === "lost");
    if (mayEnd && this.#isFull(line, frames)) this.#startNextFile(at);
    this.#lastLineAt = at;
    this.#write(line, kind === LINE.frame);

    if (kind === LINE.frame) {
      this.#frames += frames;
      for (const decoded of messages) {
        if (!decoded.ok) continue;
        apply(this.#cluster, decoded.value, at);
        this.#problems.add(decoded.value, at);
      }
    } else if (kind === LINE.gap) {
      this.#marks += 1;
      this.#problems.cutOff(at);
      this.#cluster = openDraft(markStale(closeDraft(this.#cluster)));
    }
  }

  /**
   * Copies a line of another recording, which is already within the limits and needs no splitting.
   */
  writeCopy(line: string, isFrame: boolean): void {
    this.#write(`${redactRecording(line)}\n`, isFrame);
  }

  #isFull(line: string, added: number): boolean {
    const { bytes, frames, marks } = this.#limits;
    const length = Buffer.byteLength(line);
    return (
      this.#bytes + length > bytes || this.#frames + added >= frames || this.#marks + 2 > marks
    );
  }

  #startNextFile(at: Instant): void {
    const { sink, header, onNextFile } = this.#options;
    onNextFile(sink.startNextFile());
    this.#bytes = 0;
    this.#marks = 0;
    this.#write(headerLine(header(since(this.#lastLineAt, at))), true);
    const cluster = closeDraft(this.#cluster);
    this.#cluster = openDraft(cluster);
    const keyframe = keyframeOf(cluster, carriedProblems(this.#problems, this.#lastLineAt));

    // Readers count the keyframe as a frame.
    this.#frames = keyframe === undefined ? 0 : 1;
    if (keyframe !== undefined) {
      this.#write(createLineWriter()(START, LINE.keyframe, keyframe), true);
    }
  }

  #write(line: string, isFrame: boolean): void {
    const held = this.#held;
    if (held !== undefined && !isFrame) {
      held.push(line);
      return;
    }

    this.#held = undefined;
    for (const each of [...(held ?? []), line]) {
      this.#bytes += Buffer.byteLength(each);
      this.#options.sink.write(each);
    }
  }
}

function lengthOf(lines: readonly string[]): number {
  return lines.reduce((sum, { length }) => sum + length, 0);
}
