/** A recording of a million messages: an hour of five nodes. */
import { instant } from "#viewer/core/base/index.ts";
import { createLineWriter, headerLine } from "#workbench/core/stream/recording/index.ts";
import { sized } from "./form.ts";

export const MESSAGES = sized({ tiny: 20_000, full: 1_000_000 });
export const HOUR_MS = 3_600_000;
/** Opening the recording may take this many times as long as only parsing it. */
export const OPEN_RATIO = 1.5;
/** One message in so many changes a role. */
const CHANGE_EVERY = 1_000;
const uuidOf = (n: number): string => `00000000-0000-4000-8000-00000000000${n % 5}`;

/** `numbered`: no text comes twice, for each has a number and a time. */
export function recordingOf(messages: number, numbered = false): string {
  const write = createLineWriter();
  const nodes = [0, 1, 2, 3, 4].map((n) => ({
    uuid: uuidOf(n),
    commonName: `node-${n}`,
    addr: `10.0.0.${n}:67890`,
    state: n === 0 ? "leader" : "follower",
  }));

  const lines = [headerLine({ title: "a million messages" })];
  lines.push(write(instant(0), "f", JSON.stringify({ type: "state", data: { nodes } })));

  for (let n = 1; n < messages; n++) {
    const content =
      n % CHANGE_EVERY === 0
        ? nodeChange(n)
        : event(
            uuidOf(n * 7),
            uuidOf(n * 7 + 1 + (n % 4)),
            n % 3 === 0 ? "append-entries" : "heartbeat",
          );

    const message = numbered ? { ...content, seq: n, ts: 1_790_000_000_000 + n * 3.6 } : content;
    lines.push(write(instant((n * HOUR_MS) / messages), "f", JSON.stringify(message)));
  }

  return lines.join("");
}

function event(source: string, target: string, details: string): object {
  return { type: "event", data: { source, target, details } };
}

function nodeChange(n: number): object {
  const state = ["candidate", "leader", "follower"][(n / CHANGE_EVERY) % 3];
  const node = { uuid: uuidOf(n / CHANGE_EVERY), state };
  return { type: "nodechange", data: { action: "update", node } };
}

/** The bare limit: the milliseconds to parse each line and the message in it. */
export function measureParsing(text: string, messages = MESSAGES): number {
  const before = performance.now();
  let count = 0;
  for (const line of text.split("\n")) {
    const value: unknown = line === "" ? undefined : JSON.parse(line);
    if (Array.isArray(value) && typeof value[2] === "string") {
      JSON.parse(value[2]);
      count += 1;
    }
  }

  if (count !== messages) throw new Error(`${count} lines were read.`);
  return performance.now() - before;
}
