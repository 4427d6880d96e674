/** Writes findings and their proofs as lines of text. */
import { evidenceText } from "#workbench/core/history/detect/violation.ts";
import type { CheckResult } from "./findings.ts";

/** Writes a finding for the terminal: what is wrong, and below it the messages that prove it. */
export function findingLines(
  finding: CheckResult,
  names: ReadonlyMap<string, string>,
): readonly string[] {
  const { level, at, sentence, section, kind } = finding;
  const source = section === undefined || kind === "stalled" ? "" : ` (Raft paper, ${section})`;
  return [
    `${level} ${timeText(at)}  ${sentence}${source}`,
    ...proofLines(finding, names).map(
      ({ atMs, message }) => `      ${timeText(atMs)}    ${message}`,
    ),
  ];
}

/** Each message of a finding's proof as text. Without `names`, nodes are called by their uuids. */
export function proofLines(
  { proof = [] }: Pick<CheckResult, "proof">,
  names?: ReadonlyMap<string, string>,
): readonly { atMs: number; message: string }[] {
  const nameOf = (uuid: string): string => names?.get(uuid) ?? uuid;
  return proof.map((evidence) => ({ atMs: evidence.at, message: evidenceText(evidence, nameOf) }));
}

function timeText(ms: number): string {
  return `${(ms / 1_000).toFixed(3)} s`.padStart(12);
}
