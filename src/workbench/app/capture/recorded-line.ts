/** Turns what a live source sends into the lines of a recording, and keeps the last ones. */
import { type Instant, START } from "#viewer/core/base/index.ts";
import type { DecodeError } from "#viewer/core/protocol/index.ts";
import { carriedProblems } from "#workbench/core/stream/stream-state/index.ts";
import {
  LINE,
  type LineKind,
  delayText,
  keyframeOf,
} from "#workbench/core/stream/recording/index.ts";
import type { Tap } from "../sources/index.ts";
import type { SourceStatus } from "#viewer/app/socket/index.ts";
import type { Session } from "../store/index.ts";

export interface RecordedLine {
  readonly at: Instant;
  readonly kind: LineKind;
  readonly text: string;
}

/** The largest binary frame that is recorded, in bytes. A larger one leaves only a marker. */
const BINARY_LIMIT = 1_000_000;

function isLost(status: SourceStatus | undefined): boolean {
  return status !== undefined && status.type !== "open" && status.type !== "ended";
}

/**
 * Creates a listener that turns a source's frames and connection changes into recorded lines.
 * `status` is the state of the connection when listening begins.
 */
export function createTap(
  onLine: (line: RecordedLine) => void,
  onEnd: () => void,
  status: SourceStatus | undefined,
): Tap {
  let last = status;
  return {
    onFrame: ({ at, wire }) => onLine({ at, kind: LINE.frame, text: wire }),
    onRefusal(at: Instant, { sentence }: DecodeError, _bytes: number, data?: ArrayBuffer) {
      if (data === undefined || data.byteLength > BINARY_LIMIT) {
        onLine({ at, kind: LINE.marker, text: sentence });
      } else {
        onLine({ at, kind: LINE.binary, text: base64(data) });
      }
    },
    onDelay: (delay) => onLine({ at: delay.at, kind: LINE.delay, text: delayText(delay) }),
    onStatus(next) {
      const before = last;
      last = next;
      if (next.type === "ended") onEnd();
      // Write a line only when the connection is lost or regained, not for each failed retry.
      if (isLost(next) === isLost(before)) return;
      // If a stream goes on after its end, nothing has been seen since that end.
      const { at } = before?.type === "ended" ? before : next;
      onLine({ at, kind: LINE.gap, text: isLost(next) ? "lost" : "open" });
    },
  };
}

/** Returns a keyframe: one frame with the cluster's newest state and its ongoing problems. */
export function liveKeyframe(session: Session): string | undefined {
  const carried = carriedProblems(session.problems, session.liveTime());
  return keyframeOf(session.journal.streamState.cluster, carried);
}

/** Returns a recording's first lines: the cluster's state, and a gap if the connection is lost. */
export function openingLines(
  keyframe: string | undefined,
  status: SourceStatus | undefined,
): RecordedLine[] {
  if (keyframe === undefined) return [];
  const at = START;
  const lost: RecordedLine[] = isLost(status) ? [{ at, kind: LINE.gap, text: "lost" }] : [];
  return [{ at, kind: LINE.keyframe, text: keyframe }, ...lost];
}

function base64(data: ArrayBuffer): string {
  let binary = "";
  for (const byte of new Uint8Array(data)) binary += String.fromCharCode(byte);
  return btoa(binary);
}

const LETTERS = 4_000_000;
const OVERHEAD = 40;
const SHRINK_AFTER = 4_096;
/** A time range is kept with this much before and after it, which is more than is shared of it. */
const KEPT_AROUND_MS = 5_000;
const FORGOTTEN: RecordedLine = { at: START, kind: LINE.frame, text: "" };

interface KeptLines {
  /** The instant since which no line is missing. */
  readonly from: number;
  readonly lines: readonly RecordedLine[];
}

/** Keeps the last lines of a live source, up to a limit, and one older time range, for excerpts. */
export class RecentFrames {
  readonly #limit: number;
  #lines: RecordedLine[] = [];
  #first = 0;
  #size = 0;
  #kept: (KeptLines & { readonly begin: Instant; readonly to: number }) | undefined;
  /** True when lines before the oldest one are missing. */
  isTruncated: boolean;

  constructor(isTruncated: boolean, limit = LETTERS) {
    this.isTruncated = isTruncated;
    this.#limit = limit;
  }

  push(line: RecordedLine): void {
    this.#lines.push(line);
    this.#size += line.text.length + OVERHEAD;

    while (this.#size > this.#limit) {
      const oldest = this.#lines[this.#first];
      if (oldest === undefined) break;
      this.#size -= oldest.text.length + OVERHEAD;
      // Release the line's text now, because the array is compacted only now and then.
      this.#lines[this.#first] = FORGOTTEN;
      this.#first += 1;
      this.isTruncated = true;
    }

    if (this.#first < SHRINK_AFTER || this.#first * 2 < this.#lines.length) return;
    this.#lines = this.#lines.slice(this.#first);
    this.#first = 0;
  }

  /** Drops the lines after that instant. */
  cut(at: Instant): void {
    if (this.#kept !== undefined && this.#kept.to > at) this.#kept = undefined;
    while (this.#lines.length > this.#first && (this.#lines.at(-1)?.at ?? at) > at) {
      this.#size -= (this.#lines.pop()?.text.length ?? 0) + OVERHEAD;
    }
  }

  /** Sets this time range aside in place of the last one, provided that its lines are still here. */
  keep(begin: Instant, end: Instant): void {
    const from = Math.max(begin - KEPT_AROUND_MS, this.#oldest);
    const to = Math.min(end + KEPT_AROUND_MS, this.#lines.at(-1)?.at ?? end);
    if (from > begin || (begin === this.#kept?.begin && to === this.#kept.to)) return;
    this.#kept = { begin, from, to, lines: this.all().filter(({ at }) => from <= at && at <= to) };
  }

  /** The lines from which to cut a time range that ends at `to`. */
  reaching(to: Instant): KeptLines {
    const kept = this.#kept;
    const isKept = kept !== undefined && kept.from < Math.min(to, this.#oldest) && to <= kept.to;
    return isKept ? kept : { from: this.#oldest, lines: this.all() };
  }

  all(): readonly RecordedLine[] {
    return this.#lines.slice(this.#first);
  }

  get #oldest(): number {
    return this.isTruncated ? (this.#lines[this.#first]?.at ?? Infinity) : 0;
  }
}
