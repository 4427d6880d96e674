/** The payloads of simulated messages, and the names of their log entries. */
import type { EntryName } from "#viewer/core/protocol/index.ts";
import type { LogEntry, RaftMessage } from "../../raft/index.ts";
import { parseCommand } from "../world/operation.ts";

/** The fields of a Raft message, as an exporter publishes them for inspection. */
export function payloadOf(message: RaftMessage): Readonly<Record<string, unknown>> {
  const { type: _type, from: _from, to: _to, ...fields } = message;
  if ("entries" in fields) return { ...fields, entries: fields.entries.map(entryPayload) };
  if ("snapshot" in fields) {
    // Leave out the state machine's data: it can be long, and the node's details already show it.
    const { data: _data, ...snapshot } = fields.snapshot;
    return { ...fields, snapshot };
  }
  return fields;
}

function entryPayload({ index, term, data }: LogEntry): Readonly<Record<string, unknown>> {
  const named = { index, term, ...nameOfEntry(data) };
  if (data.type === "change-members") return { ...named, change: data.change };
  return { ...named, value: data.type === "normal" ? data.value : "" };
}

export function nameOfEntry(data: LogEntry["data"]): EntryName {
  if (data.type === "no-op") return { kind: "no-op" };
  if (data.type === "change-members") return { kind: "members" };
  const command = parseCommand(data.value);
  return { kind: "write", label: command ? `${command.key} = ${command.value}` : data.value };
}
