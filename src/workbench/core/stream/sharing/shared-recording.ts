/**
 * Reduces a recording that is made for others to what Raftglass understood. The page and the
 * commands both use it. docs/guides/sharing.md says what stays.
 */
import { START } from "#viewer/core/base/index.ts";
import { readStatus } from "#viewer/core/protocol/index.ts";
import {
  DAMAGED_LINE,
  LINE,
  type RecordingHeader,
  type RecordingLine,
  headerLine,
  readDelay,
  readRecordingLine,
  redactRecording,
  withMaker,
} from "../recording/index.ts";
import type { CutNames } from "./cut-names.ts";
import { DROPPED } from "./placeholders.ts";
import { SharedFrames } from "./shared-frames.ts";
import { statusWithoutQuotes } from "./without-quotes.ts";

/**
 * Yields the parts of a recording as they are shared. Each part must be whole lines. With
 * `keepsTexts`, only recognised secrets are masked. They are masked otherwise too, as in a label.
 * `cutNames` collects the kinds and remarks that lose a word.
 */
export function* shareRecording(
  parts: Iterable<string>,
  keepsTexts: boolean,
  cutNames?: CutNames,
): Generator<string> {
  const frames = new SharedFrames(cutNames);
  let explicitOrigins = false;
  const share = (wire: string): string => frames.share(explicitOrigins ? wire : withMaker(wire));

  const shareLine = (line: string): string => {
    if (line.trim() === "") return "";
    const read = readRecordingLine(line.trimStart());
    if (read?.type === "header") ({ explicitOrigins } = read);
    return read === undefined ? DAMAGED_LINE : writeLine(read, share);
  };

  for (const part of parts) {
    yield redactRecording(keepsTexts ? part : part.split("\n").map(shareLine).join("\n"));
  }
}

function writeLine(line: RecordingLine, share: (wire: string) => string): string {
  switch (line.type) {
    case "header":
      return headerLine(shareHeader(line.header)).trimEnd();
    case "old":
      return `[${line.at},${share(line.wire)}]`;
    case LINE.frame:
    case LINE.keyframe:
      return JSON.stringify([line.since, line.type, share(line.text)]);
    case LINE.marker:
      return JSON.stringify([line.since, line.type, line.text]);
    case LINE.gap:
      return JSON.stringify([line.since, line.type, line.text === "lost" ? "lost" : "open"]);
    case LINE.delay:
      return JSON.stringify([line.since, line.type, readDelay(line.text, START) ? line.text : ""]);
    case LINE.binary:
    case "other":
      break;
  }

  // Readers skip such a line, but its interval counts.
  return JSON.stringify([line.since, DROPPED, ""]);
}

function shareHeader({ source, status: sent, ...header }: RecordingHeader): RecordingHeader {
  const status = readStatus(sent);
  return {
    // A URL's query and user name may hold a secret under any name.
    ...(source !== undefined && { source: source.replace(URL_PARTS, "$1$2") }),
    ...header,
    ...(status && { status: statusWithoutQuotes(status) }),
  };
}

const URL_PARTS = /^(\w+:\/\/)(?:[^/?#]*@)?([^?#]*).*/s;
