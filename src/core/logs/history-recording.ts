/** The history of a cluster as a recording, which the page opens. */
import { instant } from "../base/index.ts";
import { encode } from "../stream/protocol/index.ts";
import { LINE, createLineWriter, headerLine } from "../stream/recording/index.ts";
import { explained, explanationsOf } from "./explanations.ts";
import { withoutRepeats } from "./history/elections.ts";
import { type LogHistory, historyEnd } from "./log-history.ts";
import type { ReadLogs } from "./log-reader.ts";
import { type TimedMessage, messagesOf } from "./to-recording.ts";

export function recordingText(history: LogHistory, logs: ReadLogs): string {
  const kind = `${logs.systems.join(" and ")} logs`;
  const messages = messagesOf(history, { kind });
  const all = [...messages, ...lastWord(messages, historyEnd(history))];
  const frames = explained(all, explanationsOf(history)).map(({ at, message }) => ({
    at,
    kind: LINE.frame,
    text: encode(message),
  }));
  // Why each election began stands at its time.
  const reasons = withoutRepeats(history.elections)
    .filter(({ confidence }) => confidence !== "unknown")
    .map(({ at, reason }) => ({ at, kind: LINE.marker, text: reason }));
  const start = frames[0]?.at ?? 0;
  const lineOf = createLineWriter();
  const lines = [...frames, ...reasons]
    .toSorted((a, b) => a.at - b.at)
    .map((line) => lineOf(instant(line.at - start), line.kind, line.text));
  return headerLine({ source: kind, start }) + lines.join("");
}

/** Repeats the last change where the logs end: until then, they said nothing else. */
function lastWord(messages: readonly TimedMessage[], end: number): readonly TimedMessage[] {
  const last = messages.findLast(({ message }) => message.type !== "event");
  if (last === undefined || end <= (messages.at(-1)?.at ?? end)) return [];
  return [{ at: end, message: { ...last.message, ts: end } }];
}
