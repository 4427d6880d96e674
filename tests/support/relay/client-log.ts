/** The log of one client of a relay, the same for every format of the stream. */
import { GREETING_START } from "#viewer/core/relay/greeting.ts";
import { isObject, parseJson } from "#viewer/core/base/index.ts";
import { RELAY_PROTOCOL, positionIn, readPacket } from "#viewer/core/relay/packet.ts";
import { type StreamPosition, type StateReason, parsePosition } from "#viewer/core/relay/index.ts";

export type ClientFormat = "plain" | "raftglass.v1" | "sse";

export type ClientLogEntry =
  | { readonly type: "connected"; readonly since?: StreamPosition }
  /** `at` is missing for a plain client, which receives no positions. */
  | { readonly type: "frame"; readonly text: string; readonly at?: StreamPosition }
  | {
      readonly type: "state";
      readonly text: string;
      readonly at: StreamPosition;
      /** A plain client receives these two only if events were dropped. */
      readonly why?: StateReason;
      readonly dropped: number;
    }
  | { readonly type: "bookmark"; readonly at: StreamPosition }
  | { readonly type: "unreadable"; readonly text: string };

export interface ClientLog {
  readonly name: string;
  readonly format: ClientFormat;
  readonly entries: ClientLogEntry[];
}

/** The last position that the client received. */
export function positionOf({ entries }: ClientLog): StreamPosition | undefined {
  const last = entries.findLast((entry) => "at" in entry);
  return last !== undefined && "at" in last ? last.at : undefined;
}

/** Reads what the relay sent in one call as log entries. */
export function entriesOf(format: ClientFormat, text: string): ClientLogEntry[] {
  if (format === "plain") return [plainEntry(text)];
  return format === "sse" ? eventEntries(text) : packetEntries(text);
}

function plainEntry(text: string): ClientLogEntry {
  const at = text.startsWith(GREETING_START) ? positionOfGreeting(text) : undefined;
  if (at === undefined) return { type: "frame", text };
  const dropped = Number(/"dropped":(\d+)/.exec(text)?.[1] ?? 0);
  return { type: "state", text, at, dropped, ...(dropped > 0 && { why: "slow" }) };
}

function packetEntries(wire: string): ClientLogEntry[] {
  const read = readPacket(wire);
  if (!read.ok) return [{ type: "unreadable", text: wire }];

  const packet = read.value;
  const { epoch, seq } = packet;
  const at = { epoch, seq };
  if (packet.type === "bookmark") return [{ type: "bookmark", at }];

  if (packet.type === "frames") {
    return packet.texts.map((text, index) => ({
      type: "frame",
      text,
      at: { epoch, seq: seq + index },
    }));
  }

  const { text, why, dropped } = packet;
  return [{ type: "state", text, at, why, dropped }];
}

/** One call of the relay sends whole server-sent events, with comments between them. */
function eventEntries(text: string): ClientLogEntry[] {
  const entries: ClientLogEntry[] = [];
  let comment = "";
  for (const block of text.split("\n\n").slice(0, -1)) {
    const lines = block.split("\n");
    const field = (name: string): string[] =>
      lines
        .filter((line) => line.startsWith(`${name}: `))
        .map((line) => line.slice(name.length + 2));

    const [bookmark] = /(?<=^: bookmark )\S+/.exec(block) ?? [];
    const at = parsePosition(bookmark ?? field("id")[0] ?? "");
    [comment = ""] = /(?<=^: )\w+, \d+(?= events dropped)/.exec(block) ?? [];
    const data = field("data").join("\n");
    if (at === undefined) {
      entries.push({ type: "unreadable", text: block });
    } else if (bookmark !== undefined) {
      entries.push({ type: "bookmark", at });
    } else if (field("event")[0] === "frame") {
      entries.push({ type: "frame", text: data, at });
    } else {
      entries.push({ type: "state", text: data, at, ...whyOf(comment) });
    }
  }

  return entries;
}

function whyOf(comment: string): { readonly why: StateReason; readonly dropped: number } {
  const [why, dropped] = comment.split(", ");
  return { why: why as StateReason, dropped: Number(dropped) };
}

/** The greeting's position in the stream; undefined if it is no greeting that we know. */
export function positionOfGreeting(wire: string): StreamPosition | undefined {
  const json = parseJson(wire);
  const relay = isObject(json) ? json["relay"] : undefined;
  return isObject(relay) && relay["protocol"] === RELAY_PROTOCOL ? positionIn(relay) : undefined;
}
