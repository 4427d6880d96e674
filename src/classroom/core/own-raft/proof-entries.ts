/** The log entries that a finding's proof names. */
import type { MessageEvidence } from "#workbench/core/history/detect/violation.ts";
import type { TestRun } from "./test-run.ts";

export interface ProofEntry {
  readonly node: string;
  readonly index: number;
}

export function proofEntries(
  run: TestRun,
  proof: readonly MessageEvidence[],
): readonly ProofEntry[] {
  return proof
    .map((evidence) => entryIn(run, evidence))
    .filter(({ index }) => Number.isSafeInteger(index) && index > 0);
}

function entryIn({ conventions }: TestRun, { message }: MessageEvidence): ProofEntry {
  if (!("type" in message)) {
    return { node: message.uuid, index: conventions.stateOf(message).raft?.lastLogIndex ?? 0 };
  }
  const mark = conventions.markOf(message);
  if (mark?.type === "applied") return { node: mark.node, index: mark.index };
  const { lastLog, entries } = conventions.fieldsOf(message);
  // With several new entries, we can't tell which one matters.
  const entry = lastLog ?? (entries.length > 2 ? undefined : entries.at(-1));
  return { node: message.source, index: entry?.index ?? 0 };
}
