/** A broken rule of Raft, with the messages that prove it. */
import { type Instant, displayText } from "../../base/index.ts";
import type { EventMessage, NodeReport } from "../../stream/protocol/index.ts";

export type RuleKind =
  | "two-leaders"
  | "two-votes"
  | "stale-vote"
  | "missing-entry"
  | "log-mismatch"
  | "replaced-entry"
  | "old-term-commit"
  | "endless-elections"
  | "unused-majority"
  | "needless-elections"
  | "restarted-timer"
  | "silent-leader"
  | "ignored-term";

/** A message that came, or what it said of one node. */
export interface Evidence {
  readonly at: Instant;
  readonly message: EventMessage | NodeReport;
}

export interface Violation {
  readonly kind: RuleKind;
  /** When the last of the proof came. */
  readonly at: Instant;
  readonly sentence: string;
  /** The uuids of the nodes concerned. */
  readonly nodes: readonly string[];
  /** The section of the Raft paper: "§5.4.1". */
  readonly section: string;
  readonly proof: readonly Evidence[];
}

/** The extended version, to which the sections belong. */
export const RAFT_PAPER = "https://raft.github.io/raft.pdf";

export const SECTIONS: Readonly<Record<RuleKind, string>> = {
  "two-leaders": "§5.2",
  "two-votes": "§5.2",
  "stale-vote": "§5.4.1",
  "missing-entry": "§5.4",
  "log-mismatch": "§5.3",
  "replaced-entry": "§5.4.3",
  "old-term-commit": "§5.4.2",
  "endless-elections": "§5.2",
  "unused-majority": "§5.2",
  "needless-elections": "§5.2",
  "restarted-timer": "§5.2",
  "silent-leader": "§5.2",
  "ignored-term": "§5.1",
};

/** `names`: how the sentence calls a node, by uuid. */
export type Report = (
  kind: RuleKind,
  nodes: readonly string[],
  proof: readonly Evidence[],
  sentence: (names: (uuid: string) => string) => string,
) => void;

const LENGTH = 160;

/**
 * Writes the message that proves something as one line of text. `nameOf`: how a node is called; by
 * its uuid if absent.
 */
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
