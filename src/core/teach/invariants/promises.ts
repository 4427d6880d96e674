/**
 * TermsNeverAhead: no message and no disk has a later term than the node itself.
 *
 * PromisesAreDurable: persistent state is "updated on stable storage before responding to RPCs"
 * (paper, Figure 2), so what a message says about its sender's term, vote and log is on disk.
 */

import { type NodeId, type RaftMessage, lastIndex } from "../raft/index.ts";
import type { CheckedStep } from "./checked-step.ts";
import { type InvariantViolation, nameOf } from "./finding.ts";

export function termsNeverAhead({
  after,
  disk,
  output,
}: CheckedStep): InvariantViolation | undefined {
  const isIn = `is in term ${after.term}, but`;
  if (disk.term > after.term) {
    return findingOf(after.id, `${isIn} its disk is in ${disk.term}`);
  }
  if (output === undefined) return undefined;
  for (const message of output.messages) {
    // A pre-vote carries the term after the sender's, and so does its reply.
    if (message.type === "pre-vote-reply") continue;
    const maxTerm = message.type === "pre-vote" ? after.term + 1 : after.term;
    if (message.term <= maxTerm) continue;
    const sent = `sends ${message.type} of term ${message.term}`;
    return findingOf(after.id, `${isIn} ${sent}`);
  }
  return undefined;
}

export function promisesAreDurable({
  after,
  disk,
  output,
}: CheckedStep): InvariantViolation | undefined {
  if (output === undefined) return undefined;
  for (const message of output.messages) {
    const missing = notOnDisk(message, disk);
    if (missing === undefined) continue;
    return findingOf(after.id, `sends ${message.type}, but ${missing}`);
  }
  return undefined;
}

function findingOf(node: NodeId, what: string): InvariantViolation {
  return { sentence: `${nameOf(node)} ${what}.`, nodes: [node] };
}

function notOnDisk(message: RaftMessage, disk: CheckedStep["disk"]): string | undefined {
  if (message.type === "pre-vote" || message.type === "pre-vote-reply") return undefined;
  if (message.term > disk.term) {
    return `its term ${message.term} is not on disk, where ${disk.term} stands`;
  }
  if (message.term !== disk.term) return undefined;
  if (message.type === "request-vote-reply" && message.granted && disk.vote !== message.to) {
    return `that it voted for ${nameOf(message.to)} is not on disk`;
  }
  if (message.type === "request-vote" && disk.vote !== message.from) {
    return "that it voted for itself is not on disk";
  }
  if ("success" in message && message.success) {
    const last = lastIndex(disk);
    if (message.index > last)
      return `it acknowledges ${message.index} entries with ${last} on disk`;
  }
  return undefined;
}
