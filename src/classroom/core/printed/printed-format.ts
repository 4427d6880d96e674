/** Finds the messages among what a Raft program printed, and makes a recording of them. */
import { countOf, instant } from "#viewer/core/base/index.ts";
import {
  LineSplitter,
  NO_TIMES,
  type PrintedFormat,
  STEP_MS,
} from "#workbench/core/inputs/index.ts";
import { ORIGIN_FRAME, decode } from "#viewer/core/protocol/index.ts";
import { LINE, createLineWriter, headerLine } from "#workbench/core/stream/recording/index.ts";
import { PrintedLineReader } from "./printed-line-reader.ts";
import { frameInLine, isTorn } from "./printed-line.ts";

export const PRINTED_FORMAT: PrintedFormat = {
  recognises: (beginning) =>
    beginning.split("\n").some((line) => line.includes("}") && frameInLine(line) !== undefined),
  convert: messagesInOutput,
};

const TORN = "Two writers may have overwritten each other, or the program ended within a line.";

/** Times before the year 2000 count from the program's start, and are not a time of day. */
const EARLIEST_DATE = 946_684_800_000;
/** The most messages that may come before the first one with a timestamp. */
const EARLY_LIMIT = 1_000;
/** Timestamps are read as seconds if the first `times` of them are all below `span`. */
const IN_SECONDS = { times: 50, span: 20 };
const SECONDS = "Its times were read as seconds: as milliseconds they would be too close.";

async function* messagesInOutput(
  texts: AsyncIterable<string>,
  note: (sentence: string, isLoss?: boolean) => void,
): AsyncGenerator<string> {
  const write = createLineWriter("input");
  /** The first timestamp; "none" if no message has one. */
  let start: number | "none" | undefined;

  /** How many milliseconds one unit of the timestamps is. */
  let unit = 1;
  /** The messages that are held back until `start` and `unit` are known. */
  const early: { readonly frame: string; readonly time: number | undefined }[] = [];
  let at = 0;
  let others = 0;
  let torn = 0;
  const splitter = new LineSplitter();

  const put = ({ frame, time }: (typeof early)[number]): string => {
    // A message without a timestamp came right after the previous one.
    if (typeof start === "number") at = Math.max(at, ((time ?? start) - start) * unit);
    const line = write(instant(at), LINE.frame, frame);
    if (start === "none") at += STEP_MS;
    return line;
  };

  const begin = (): string => {
    const times = early.flatMap(({ time }) => time ?? []);
    const [first] = times;
    start = first ?? "none";
    const isDate = first !== undefined && first >= EARLIEST_DATE;
    if (first === undefined) {
      note(NO_TIMES);
    } else if (!isDate && areSeconds(times)) {
      unit = 1_000;
      note(SECONDS);
    }

    const origin = write(instant(at), LINE.frame, ORIGIN_FRAME);
    return headerLine(isDate ? { start: first } : {}) + origin + early.map(put).join("");
  };

  let timed = 0;
  const place = (frame: string): string => {
    const time = timeOf(frame);
    if (start !== undefined) return put({ frame, time });
    early.push({ frame, time });
    if (time !== undefined) timed += 1;
    const isKnown = (time ?? 0) >= EARLIEST_DATE || timed >= IN_SECONDS.times;
    return isKnown || early.length >= EARLY_LIMIT ? begin() : "";
  };

  const reader = new PrintedLineReader();
  const take = (line: string): string => {
    const frames = reader.read(line);
    if (frames === undefined && isTorn(line)) {
      torn += 1;
    } else if (frames === undefined && line.trim() !== "") {
      others += 1;
    }
    return frames?.map(place).join("") ?? "";
  };
  for await (const text of texts) yield splitter.add(text).map(take).join("");
  yield splitter.end().map(take).join("") + reader.flush().map(place).join("");
  if (start === undefined && early.length > 0) yield begin();
  if (others > 0) note(`${countOf(others, "other line was", "other lines were")} skipped.`);
  for (const sentence of reader.notes) note(sentence);

  if (torn > 0) {
    note(`${countOf(torn, "line is", "lines are")} torn, so messages are missing. ${TORN}`, true);
  }

  if (reader.leftOut > 0) note(`Left out ${countOf(reader.leftOut, "line")} of stopped instances.`);
  if (splitter.note !== undefined) note(splitter.note, true);
}

/** A frame's timestamp. Our own frames end with it, so most need not be parsed again. */
function timeOf(frame: string): number | undefined {
  const time = /,"ts":(\d+(?:\.\d+)?)\}\]?$/.exec(frame.slice(-40))?.[1];
  if (time !== undefined) return Number(time);
  const [read] = decode(frame);
  return read?.ok === true ? read.value.ts : undefined;
}

/**
 * Whether the timestamps are in seconds: they have fractions, and are too small for milliseconds.
 */
function areSeconds(times: readonly number[]): boolean {
  return Math.max(...times) < IN_SECONDS.span && !times.every(Number.isInteger);
}
