/** Writes the message that proves something as one line of text. */
import { displayText } from "../../base/index.ts";
import type { Evidence } from "./violation.ts";

const LENGTH = 160;

/** `nameOf`: how a node is called; by its uuid if absent. */
export function evidenceText(
  { message }: Evidence,
  nameOf: (uuid: string) => string = (uuid) => uuid,
): string {
  if ("type" in message) {
    const { source, target, details, payload = {} } = message;
    const fields = Object.entries(payload).map(([name, value]) => `${name} ${fieldText(value)}`);
    return displayText(
      [`${nameOf(source)} → ${nameOf(target)}: ${details}`, ...fields].join(", "),
      LENGTH,
    );
  }
  const { uuid, state, raft = {} } = message;
  const facts = Object.entries(raft).map(([name, value]) => `${name} ${fieldText(value)}`);
  return displayText(
    `${nameOf(uuid)}: ${[state ?? "", ...facts].filter(Boolean).join(", ")}`,
    LENGTH,
  );
}

function fieldText(value: unknown): string {
  return typeof value === "string" && value !== "" ? value : JSON.stringify(value);
}
