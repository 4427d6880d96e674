/** The fields of a Raft message, as an exporter publishes them for inspection. */

import type { LogEntry, RaftMessage } from "../../raft/index.ts";

export function payloadOf(message: RaftMessage): Readonly<Record<string, unknown>> {
  const { type: _type, from: _from, to: _to, ...fields } = message;
  if ("entries" in fields) return { ...fields, entries: fields.entries.map(entryPayload) };
  if ("snapshot" in fields) {
    // The state machine's data can be long, and the node's details already show it.
    const { data: _data, ...snapshot } = fields.snapshot;
    return { ...fields, snapshot };
  }
  return fields;
}

function entryPayload({ index, term, data }: LogEntry): Readonly<Record<string, unknown>> {
  if (data.type === "normal") return { index, term, value: data.value };
  if (data.type === "no-op") return { index, term, value: "" };
  return { index, term, change: data.change };
}
