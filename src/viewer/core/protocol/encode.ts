/** Encodes a message as an exporter would: `decode` gives it back, in either dialect. */
import type { EventMessage, Message } from "./message.ts";

/**
 * The form of a message. `spec` is the specification's. `go` is the Go exporter's, which nests
 * events and includes unused fields with empty values.
 */
export type Dialect = "spec" | "go";

const NO_NODE = { uuid: "", commonName: "", state: "", addr: "" };
const NO_EVENT = { source: "", target: "", details: "" };

export function encode(message: Message, dialect: Dialect = "spec"): string {
  const { type, ts, seq } = message;
  const data =
    dialect === "go" ? { ...siblings(message), ...dataOf(message, true) } : dataOf(message, false);
  const { explanations, problems } = type === "event" ? {} : message;
  return JSON.stringify({ type, data, ts, seq, explanations, problems });
}

function siblings(message: Message): object {
  if (message.type === "state") return { node: NO_NODE, event: NO_EVENT };
  if (message.type === "nodechange") return { event: NO_EVENT };
  return { node: NO_NODE };
}

function dataOf(message: Message, nested: boolean): object {
  if (message.type === "state") {
    const { nodes, partial, origin } = message;
    return { nodes, partial, origin };
  }
  if (message.type === "nodechange") return { action: message.action, node: message.node };
  const event = eventData(message);
  return nested ? { event } : event;
}

function eventData(message: EventMessage): object {
  const { source, target, id, latencyMs, outcome, payload } = message;
  const details = message.sentDetails ?? message.details;
  return { source, target, details, id, latencyMs, outcome, payload };
}

/**
 * Like `encode`, but never throws. If the message is nested too deeply for `JSON.stringify`, its
 * payload, explanations and problems are dropped.
 */
export function encodeSafely(message: Message): string {
  try {
    return encode(message);
  } catch {
    if (message.type === "event") return encode({ ...message, payload: {} });
    return encode({ ...message, explanations: [], problems: [] });
  }
}
