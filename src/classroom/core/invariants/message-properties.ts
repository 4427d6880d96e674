/** The properties of a node's messages: they must agree with its term and its disk. */
import { type NodeId, type RaftMessage, lastIndex } from "../raft/index.ts";
import { type CheckedStep, type InvariantViolation, defaultName } from "./checked-step.ts";

/** TermsNeverAhead: no message and no disk has a later term than the node itself. */
export function termsNeverAhead({
  after,
  disk,
  output,
}: CheckedStep): InvariantViolation | undefined {
  const isIn = `is in term ${after.term}, but`;
  if (disk.term > after.term) {
    return blameNode(after.id, `${isIn} its disk is in ${disk.term}`);
  }

  if (output === undefined) return undefined;
  for (const message of output.messages) {
    // A pre-vote carries the term after the sender's, and so does its reply.
    if (message.type === "pre-vote-reply") continue;
    const maxTerm = message.type === "pre-vote" ? after.term + 1 : after.term;
    if (message.term <= maxTerm) continue;
    const sent = `sends a message of term ${message.term}`;
    return blameNode(after.id, `${isIn} ${sent}`);
  }

  return undefined;
}

/**
 * PromisesAreDurable: persistent state is "updated on stable storage before responding to RPCs"
 * (paper, Figure 2), so what a message says about its sender's term, vote and log is on disk.
 */
export function promisesAreDurable({
  after,
  disk,
  output,
}: CheckedStep): InvariantViolation | undefined {
  if (output === undefined) return undefined;
  for (const message of output.messages) {
    const missing = notOnDisk(message, disk);
    if (missing === undefined) continue;
    return blameNode(after.id, missing);
  }
  return undefined;
}

function blameNode(node: NodeId, what: string): InvariantViolation {
  return { sentence: `${defaultName(node)} ${what}.`, nodes: [node] };
}

function notOnDisk(message: RaftMessage, disk: CheckedStep["disk"]): string | undefined {
  if (message.type === "pre-vote" || message.type === "pre-vote-reply") return undefined;
  if (message.term > disk.term) {
    return `sends a message in term ${message.term}, but its disk still says term ${disk.term}`;
  }

  if (message.term !== disk.term) return undefined;
  if (message.type === "request-vote-reply" && message.granted && disk.vote !== message.to) {
    return `votes for ${defaultName(message.to)} without saving that vote to disk`;
  }

  if (message.type === "request-vote" && disk.vote !== message.from) {
    return "asks for votes without saving its own vote to disk";
  }

  if ("success" in message && message.success) {
    const last = lastIndex(disk);
    if (message.index > last) {
      return `acknowledges entry ${message.index} without saving it to disk`;
    }
  }

  return undefined;
}
