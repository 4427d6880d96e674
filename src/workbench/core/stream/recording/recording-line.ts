/**
 * Writes and parses the lines of a recording. Each line is JSON by itself, so that `jq` reads it,
 * and a file that was cut off plays up to the cut. See docs/reference/recordings.md.
 *
 * After a header, each line is `[milliseconds since the previous line, kind, text]`, such as
 * `[12.5,"m","before the crash"]` for a marker.
 */
import { type Instant, parseJson, isObject } from "#viewer/core/base/index.ts";
import { type Cluster, snapshotFrame } from "#viewer/core/cluster/index.ts";
import {
  RecentTexts,
  type StateMessage,
  base64FrameText,
  numberOf,
  redactFrame,
} from "#viewer/core/protocol/index.ts";

/** Files are written in this version; newer ones can't be read. */
export const RECORDING_VERSION = 1;
const RECORDING_FORMAT = "raftglass-recording";

/** The content of the first line. */
export interface RecordingHeader {
  /** The source, as a viewer would name it. */
  readonly source?: string;
  /** Unix time of the instant 0, in milliseconds. */
  readonly start?: number;
  readonly title?: string;
  /** Set if the recording is meant to be played in a loop. */
  readonly loop?: true;
  /**
   * For a recording made from logs: the cluster's status at their end. `readStatus` validates it.
   */
  readonly status?: unknown;
}

/** The letter in a line that says what it holds. */
export const LINE = {
  /** The text of a frame, as it was received. */
  frame: "f",
  /** A marker that somebody set, with its label. */
  marker: "m",
  /** A change of the connection. The text is "lost" or "open". */
  gap: "g",
  /** The recording page was late in reading; see `delay.ts`. */
  delay: "d",
  /** A full `state` that the recorder has added, so that a reader can start at this line. */
  keyframe: "k",
  /** A frame that holds no text, in Base64. */
  binary: "b",
} as const;

export type LineKind = (typeof LINE)[keyof typeof LINE];

export function headerLine(header: RecordingHeader): string {
  const format = { format: RECORDING_FORMAT, version: RECORDING_VERSION, explicitOrigins: true };
  return `${redactFrame(JSON.stringify({ ...format, ...header }))}\n`;
}

/**
 * Creates a function that writes lines. Intervals are whole microseconds since the previous line,
 * so that reading, playing and writing again gives the same file.
 *
 * Secrets are masked, unless `use` is `input`. Such lines only convert a file for our own checks,
 * which compare the real values. `previousAt` is the instant of the line that the first one follows.
 */
export function createLineWriter(
  use: "output" | "input" = "output",
  previousAt = 0,
): (at: Instant, kind: LineKind, text: string) => string {
  const quoteMasked = createMaskingQuoter();
  let last = Math.round(previousAt * 1_000);

  return (at, kind, text) => {
    const now = Math.max(last, Math.round(at * 1_000));
    const interval = (now - last) / 1_000;
    last = now;

    // Base64 would hide the secrets of a text frame that was refused for a stray byte.
    const wire = kind === LINE.binary && use === "output" ? base64FrameText(text) : undefined;
    if (wire !== undefined && redactFrame(wire) !== wire) {
      return `[${interval},"${LINE.frame}",${quoteMasked(wire)}]\n`;
    }

    const isVerbatim = use === "input" || kind === LINE.binary;
    const quoted = isVerbatim ? JSON.stringify(text) : quoteMasked(text);
    return `[${interval},"${kind}",${quoted}]\n`;
  };
}

/**
 * Creates a function that masks a text's secrets, and quotes it as JSON. That costs more than taking
 * the frame in, so a text that repeats, such as a heartbeat, is only done once.
 */
function createMaskingQuoter(): (text: string) => string {
  const known = new RecentTexts<string>();
  return (text) => {
    const cached = known.get(text);
    if (cached !== undefined) return cached;
    const quoted = JSON.stringify(redactFrame(text));
    known.set(text, quoted);
    return quoted;
  };
}

/**
 * Encodes the cluster and its `carried` problems as a keyframe. Returns undefined if there is no
 * described node and no problem.
 */
export function keyframeOf(
  cluster: Cluster,
  carried: Pick<StateMessage, "ts" | "problems"> = {},
): string | undefined {
  const isEmpty = [...cluster.nodes.values()].every((node) => !node.isDescribed);
  return isEmpty && !carried.problems ? undefined : snapshotFrame(cluster, undefined, carried);
}

/**
 * The largest recording that is read and written, by the page and on the command line: more than a
 * night of 200 messages a second. `marks`: markers and changes of the connection.
 */
export const RECORDING_LIMITS = {
  bytes: 3_000_000_000,
  /** The longest line, in bytes: four times the longest frame that `record` keeps. */
  lineBytes: 268_435_456,
  /**
   * The longest converted line, in characters: room for the longest frame, with every character
   * escaped.
   */
  lineLetters: 101_000_000,
  frames: 10_000_000,
  marks: 10_000,
} as const;

export type RecordingLine =
  | {
      readonly type: "header";
      readonly version: number;
      readonly header: RecordingHeader;
      /** Our own sources name themselves in `origin.madeBy`, so the frames need no migration. */
      readonly explicitOrigins: boolean;
      /** Says what in the header can't be read. */
      readonly notice?: string;
    }
  /** A line of a known kind. `since` is in milliseconds after the previous line. */
  | { readonly type: LineKind; readonly since: number; readonly text: string }
  /** An unknown kind: readers skip it. */
  | { readonly type: "other"; readonly since: number }
  /** A line in the oldest format. `at` is in milliseconds after the start. */
  | { readonly type: "old"; readonly at: number; readonly wire: string };

const OLD = /^\s*\[\s*([0-9]+(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?)\s*,/;
const KINDS: ReadonlySet<unknown> = new Set(Object.values(LINE));

const BEGINS = /^\s*[[{]/;
const BRACKET = 0x5b;

/**
 * Parses one line, including the oldest format, `[milliseconds, message]`. Undefined if the line
 * belongs to no recording, or was cut off.
 */
export function readRecordingLine(line: string): RecordingLine | undefined {
  // Reject lines that can't be JSON first: a failing JSON.parse is ten times as slow as a
  // successful one.
  if (line.charCodeAt(0) !== BRACKET && !BEGINS.test(line)) return undefined;
  const parsed = parseJson(line);
  if (!isList(parsed)) return headerOf(parsed);

  const [first, kind, text] = parsed;
  if (typeof first !== "number" || !Number.isFinite(first) || first < 0) return undefined;
  if (parsed.length === 2) return oldLine(line, first);
  if (parsed.length !== 3 || typeof kind !== "string" || kind === "") return undefined;
  if (!isKind(kind)) return { type: "other", since: first };
  if (typeof text !== "string") return undefined;

  // Some recordings have every binary frame in Base64, even those that hold messages.
  const wire = kind === LINE.binary ? base64FrameText(text) : undefined;
  return { type: wire === undefined ? kind : LINE.frame, since: first, text: wire ?? text };
}

function isList(value: unknown): value is readonly unknown[] {
  return Array.isArray(value);
}

function isKind(kind: string): kind is LineKind {
  return KINDS.has(kind);
}

/**
 * Reads a line of the oldest format. The message is cut out of the line, so that it stays verbatim.
 */
function oldLine(line: string, at: number): RecordingLine | undefined {
  const head = OLD.exec(line);
  if (head === null) return undefined;
  const wire = line.slice(head[0].length, line.lastIndexOf("]")).trim();
  return { type: "old", at, wire };
}

function headerOf(parsed: unknown): RecordingLine | undefined {
  if (!isObject(parsed)) return undefined;
  const { format, source, title, loop, status } = parsed;
  const version = numberOf(parsed["version"]);
  if (format !== RECORDING_FORMAT || version === undefined) return undefined;

  const start = startOf(parsed["start"]);
  const header = {
    ...(typeof source === "string" && { source }),
    ...(start !== undefined && { start }),
    ...(typeof title === "string" && { title }),
    ...(loop === true && { loop: true as const }),
    ...(status !== undefined && { status }),
  };

  const isUnread = start === undefined && parsed["start"] != null;
  const explicitOrigins = parsed["explicitOrigins"] === true;
  const notice = isUnread && { notice: UNREADABLE_START };
  return { type: "header", version, header, explicitOrigins, ...notice };
}

const UNREADABLE_START = `The recording's "start" is ignored: it must be Unix time in milliseconds.`;
/** The latest time that a `Date` can hold. */
const LATEST_TIME = 8.64e15;

function startOf(value: unknown): number | undefined {
  const start = numberOf(value);
  return start !== undefined && Math.abs(start) <= LATEST_TIME ? start : undefined;
}
