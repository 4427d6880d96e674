/** A broken rule of Raft, with the messages that prove it. */
import { type Instant, displayText, maskField, rewriteJson } from "#viewer/core/base/index.ts";
import type { EventMessage, NodeReport } from "#viewer/core/protocol/index.ts";

export type RuleKind =
  | "two-leaders"
  | "unelected-leader"
  | "too-few-votes"
  | "two-votes"
  | "stale-vote"
  | "missing-entry"
  | "log-mismatch"
  | "replaced-entry"
  | "relabelled-entry"
  | "old-term-commit"
  | "endless-elections"
  | "unused-majority"
  | "needless-elections"
  | "restarted-timer"
  | "silent-leader"
  | "ignored-term"
  | "unmade-entry"
  | "lost-entry"
  | "contradictory-message"
  | "different-commands"
  | "applied-out-of-order"
  | "old-term-reply"
  | "old-term-accepted"
  | "forgotten-term"
  | "early-commit"
  | "stuck-commit"
  | "failed-elections"
  | "stalled";

/** A piece of proof: a received event, or what a message reported about one node. */
export interface MessageEvidence {
  readonly at: Instant;
  readonly message: EventMessage | NodeReport;
}

export interface Violation {
  readonly kind: RuleKind;
  /**
   * `wrong`: the messages prove a bug. `noted`: it does no harm to safety, or it may have another
   * cause than a bug.
   */
  readonly level: "wrong" | "noted";
  readonly title: string;
  /** What to look for in the program. */
  readonly advice: string;
  /** When the last message of the proof arrived. */
  readonly at: Instant;
  readonly sentence: string;
  /** The uuids of the nodes concerned. */
  readonly nodes: readonly string[];
  /** The section of the Raft paper: "§5.4.1". */
  readonly section: string;
  readonly proof: readonly MessageEvidence[];
}

/** The URL of the extended Raft paper, to which the section numbers refer. */
export const RAFT_PAPER = "https://raft.github.io/raft.pdf";

/**
 * Reports a violation. `sentence` builds its description, given a function that names a node by its
 * uuid. `level` overrides the default level of that kind of rule.
 */
export type OnViolation = (
  kind: RuleKind,
  nodes: readonly string[],
  proof: readonly MessageEvidence[],
  sentence: (names: (uuid: string) => string) => string,
  level?: "noted",
) => void;

const LENGTH = 160;

/** Formats a piece of proof as one line of text. Without `nameOf`, nodes go by their uuids. */
export function evidenceText(
  { message }: MessageEvidence,
  nameOf: (uuid: string) => string = (uuid) => uuid,
): string {
  if ("type" in message) {
    const { source, target, details, payload = {} } = message;
    const fields = Object.entries(rewriteJson(payload, { text: maskField }))
      .filter(([name]) => name !== "call" && name !== "instance")
      // Put lists last. The line is truncated, and a long list would push the numbers out.
      .toSorted(([, a], [, b]) => Number(Array.isArray(a)) - Number(Array.isArray(b)))
      .map(([name, value]) => `${name} ${fieldText(value)}`);
    const what =
      source + target === "" ? [] : [`${nameOf(source)} → ${nameOf(target)}: ${details}`];
    return displayText([...what, ...fields].join(", "), LENGTH);
  }

  const { uuid, state, raft = {} } = message;
  const vote = raft.votedFor && nameOf(raft.votedFor);
  const facts = Object.entries(vote ? { ...raft, votedFor: vote } : raft).map(
    ([name, value]) => `${name} ${fieldText(value)}`,
  );

  return displayText(
    `${nameOf(uuid)}: ${[state ?? "", ...facts].filter(Boolean).join(", ")}`,
    LENGTH,
  );
}

function fieldText(value: unknown): string {
  return typeof value === "string" && value !== "" ? value : JSON.stringify(value);
}
