/**
 * Divides a recording into files that each can be opened: with a header, a keyframe, and less than
 * the limits.
 */
import { type Instant, START, since } from "../../src/core/base/index.ts";
import {
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  markStale,
  openDraft,
} from "../../src/core/stream/cluster/index.ts";
import { Problems, carriedProblems } from "../../src/core/stream/observer/index.ts";
import { decode } from "../../src/core/stream/protocol/index.ts";
import {
  LINE,
  type LineKind,
  RECORDING_LIMITS,
  type RecordingHeader,
  createLineWriter,
  headerLine,
  keyframeOf,
  redactRecording,
} from "../../src/core/stream/recording/index.ts";
import type { RecordingSink } from "./recording-writer.ts";

type RecordingLimits = Readonly<Record<keyof typeof RECORDING_LIMITS, number>>;

export interface RecordingFilesOptions {
  readonly sink: RecordingSink;
  /** `age`: how many milliseconds ago the instant 0 of the file was. */
  readonly header: (age: number) => RecordingHeader;
  readonly limits?: RecordingLimits;
  /** Called when the next file begins, with its path; undefined if the sink has only one. */
  readonly onNextFile: (path: string | undefined) => void;
}

/** Binary frames are held back up to this many characters; the rest are dropped. */
const HELD_LIMIT = 65_536;

export class RecordingFiles {
  readonly #options: RecordingFilesOptions;
  readonly #limits: RecordingLimits;
  readonly #formatLine = createLineWriter();
  #cluster = openDraft(EMPTY_CLUSTER);
  readonly #problems = new Problems();
  #lastLineAt: Instant = START;
  /** These three count what is in the current file. */
  #bytes = 0;
  /** A frame counts once for each message in it: the page needs memory for each. */
  #frames = 0;
  #marks = 0;
  /** Lines before the first frame: an old file is overwritten only when there is one. */
  #held: string[] | undefined = [];

  constructor(options: RecordingFilesOptions) {
    this.#options = options;
    this.#limits = options.limits ?? RECORDING_LIMITS;
  }

  /** Like all methods that write, throws the system's errors, such as a full disk. */
  writeHeader(): void {
    this.#write(headerLine(this.#options.header(0)), false);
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

  /** Copies a line of another recording. That one was within the limits. */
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
    // Readers count it as a frame.
    this.#frames = keyframe === undefined ? 0 : 1;
    if (keyframe !== undefined)
      this.#write(createLineWriter()(START, LINE.keyframe, keyframe), true);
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
