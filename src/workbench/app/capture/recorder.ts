/** Writes the lines of a live source into a file until it is stopped. */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import {
  LINE,
  type LineKind,
  type RecordingHeader,
  createLineWriter,
  headerLine,
} from "#workbench/core/stream/recording/index.ts";
import type { BrowserEnvironment } from "#viewer/app/socket/index.ts";
import type { RecordedLine } from "./recorded-line.ts";
import { type RecordingOutput, mayHoldBackFiles } from "./file-output.ts";

/** Lines are written every `WRITE_MS`, and as soon as `WRITE_SIZE` characters are waiting. */
const WRITE_MS = 1_000;
const WRITE_SIZE = 1_000_000;
/** With this many characters waiting, the disk is too slow, and recording stops. */
const BACKLOG_LIMIT = 64_000_000;
/**
 * The shortest interval between commits to disk. It grows if commits are slow, so that they take at
 * most 1 / `COMMIT_SHARE` of the time.
 */
const COMMIT_MS = 5_000;
const COMMIT_SHARE = 20;

export interface FinishedRecording {
  readonly name: string;
  readonly bytes: number;
  readonly frames: number;
  /** Why the recording ended or could not be written, as a sentence; undefined after “Stop”. */
  readonly endedBy: string | undefined;
  /** The file's content, if it was downloaded. */
  readonly copy: Blob | undefined;
  /** The browser is likely to have blocked the download, so the copy may be the only one. */
  readonly mayBeHeldBack: boolean;
}

interface LiveRecorderDeps {
  readonly output: RecordingOutput;
  readonly header: RecordingHeader;
  /** The source's instant at which the recording begins, and its first lines. */
  readonly at: Instant;
  readonly opening: readonly RecordedLine[];
  readonly clock: Pick<BrowserEnvironment, "now" | "timer">;
  readonly onEnd: (recorded: FinishedRecording) => void;
}

/** The session of another cluster, with which a recording goes on. */
interface NextSession {
  readonly now: () => Instant;
  /** Returns a frame with the cluster's current state. */
  readonly keyframe: () => string | undefined;
}

export class LiveRecorder {
  bytes = 0;
  readonly name;
  readonly where;
  readonly startedAt;
  readonly #deps: LiveRecorderDeps;
  readonly #line = createLineWriter();
  readonly #encoder = new TextEncoder();
  /** The source's instant at which the recording began. */
  #origin: number;
  /** The time of the last line, since the recording began. */
  #lastAt = 0;
  /** When the connection opened. That line waits for the next, which may be of another cluster. */
  #openedAt: number | undefined;
  /** Set from `continueWith` until the new session's first frame is written. */
  #next: NextSession | undefined;
  #hasSkipped = false;
  #frames = 0;
  #waiting: string[] = [];
  #waitingLength = 0;
  #writing: Promise<void> | undefined;
  #committedAt;
  #commitEvery = COMMIT_MS;
  #isOver = false;
  #endedBy: string | undefined;
  #dropTimer = (): void => {};

  constructor(deps: LiveRecorderDeps) {
    this.#deps = deps;
    this.#origin = deps.at;
    this.name = deps.output.name;
    this.where = deps.output.where;
    this.startedAt = deps.clock.now();
    this.#committedAt = this.startedAt;
    this.#add(headerLine(deps.header));
    for (const { kind, text } of deps.opening) this.#add(this.#line(instant(0), kind, text));
    this.#watch();
  }

  add({ at, kind, text }: RecordedLine): void {
    if (this.#isOver) return;
    // A new session's clock jumps ahead if its exporter begins with a past.
    if (this.#next !== undefined) {
      this.#origin = this.#next.now() - (this.#deps.clock.now() - this.startedAt);
    }

    const time = at - this.#origin;
    if (kind === LINE.gap && text === "open") {
      this.#openedAt = time;
    } else if (kind === LINE.frame) {
      this.#addFrame(time, text);
    } else {
      this.#addLine(time, kind, text);
    }

    if (this.#waitingLength > BACKLOG_LIMIT) {
      void this.stop(TOO_SLOW);
    } else if (this.#waitingLength > WRITE_SIZE) {
      void this.#write();
    }
  }

  /** Goes on with another session, whose clock begins anew. The gap lasts until that connects. */
  continueWith(next: NextSession): void {
    this.#next = next;
    this.#openedAt = undefined;
    this.#hasSkipped = false;
  }

  async stop(endedBy?: string): Promise<void> {
    if (this.#isOver) return;
    this.#endGap(Infinity);
    this.#isOver = true;
    this.#endedBy = endedBy;
    this.#dropTimer();
    const { output, onEnd } = this.#deps;
    await this.#writing;
    await this.#write();

    try {
      await output.close();
    } catch (error) {
      this.#fail(error);
    }

    const copy = output.copy?.();
    onEnd({
      name: this.name,
      bytes: this.bytes,
      frames: this.#frames,
      endedBy: this.#endedBy,
      copy,
      mayBeHeldBack: copy !== undefined && mayHoldBackFiles(),
    });
  }

  #addFrame(time: number, wire: string): void {
    if (this.#next !== undefined && time < this.#lastAt) {
      // The new cluster's past reaches back into what is written, and a file can't go back in time.
      this.#hasSkipped = true;
      return;
    }

    const summary = this.#hasSkipped ? this.#next?.keyframe() : undefined;
    this.#next = undefined;
    this.#frames += 1;
    if (summary !== undefined) this.#addLine(time, LINE.frame, summary);
    this.#addLine(time, LINE.frame, wire);
  }

  #addLine(time: number, kind: LineKind, text: string): void {
    this.#endGap(time);
    this.#lastAt = Math.max(this.#lastAt, time);
    this.#add(this.#line(instant(time), kind, text));
  }

  /** Writes that the connection has opened, dated at `latest` if frames of a past begin then. */
  #endGap(latest: number): void {
    if (this.#openedAt === undefined) return;
    this.#add(this.#line(instant(Math.min(this.#openedAt, latest)), LINE.gap, "open"));
    this.#openedAt = undefined;
  }

  #add(line: string): void {
    this.#waiting.push(line);
    this.#waitingLength += line.length;
    this.bytes += line.length;
  }

  #watch(): void {
    this.#dropTimer = this.#deps.clock.timer(WRITE_MS, () => {
      void this.#write();
      this.#watch();
    });
  }

  /** Writes the waiting lines. If a write is already running, that one picks them up. */
  #write(): Promise<void> {
    this.#writing ??= this.#writeAll().finally(() => {
      this.#writing = undefined;
    });
    return this.#writing;
  }

  async #writeAll(): Promise<void> {
    const { output, clock } = this.#deps;
    try {
      while (this.#waiting.length > 0) {
        const bytes = this.#encoder.encode(this.#waiting.join(""));
        // `#add` counted these lines in characters. Correct the total now that their bytes are
        // known.
        this.bytes += bytes.length - this.#waitingLength;
        this.#waiting = [];
        this.#waitingLength = 0;
        await output.write(bytes);
      }

      if (this.bytes > output.limit) void this.stop(fullOf(output));
      if (this.#isOver || clock.now() - this.#committedAt < this.#commitEvery) return;

      const before = clock.now();
      await output.commit();
      this.#committedAt = clock.now();
      this.#commitEvery = Math.max(COMMIT_MS, (this.#committedAt - before) * COMMIT_SHARE);
    } catch (error) {
      this.#waiting = [];
      this.#fail(error);
      void this.stop(this.#endedBy);
    }
  }

  #fail(error: unknown): void {
    const why = error instanceof Error ? `: ${error.message.replace(/\.$/, "")}` : "";
    this.#endedBy = `The recording was stopped because the file couldn't be written${why}.`;
  }
}

const TOO_SLOW =
  "The recording was stopped because the disk can't keep up. The file holds what came before.";

function fullOf({ limit, where }: RecordingOutput): string {
  const size = `${Math.round(limit / 1e6)} MB`;
  return where === "disk"
    ? `The recording was stopped at its limit of ${size}, so that the file can still be played.`
    : `The recording was stopped and downloaded at ${size}, which is the most that this page can hold.`;
}
