/** Writes a node's role and flags as the `state` of a report. */
import { roleText } from "../protocol/index.ts";
import { type ClusterNode, isDoubted } from "./cluster-node.ts";

/** The text that `parseNodeState` reads as the same role and flags. */
export function nodeStateText(node: ClusterNode): string {
  const words: string[] = [];
  if (node.isExporter) words.push("current");
  if (node.isInactive) words.push("inactive");
  if (node.role !== "unknown") words.push(roleText(node.role));

  // Only the highest claimed role is stored. Adding a lower one preserves the contradiction.
  if (node.hasSeveralRoles) words.push("follower");
  if (isDoubted(node)) words.push("unknown");
  words.push(...node.flags, ...node.otherWords);

  // Add `unknown`, because an empty text means follower and `learner` alone implies running.
  const isBlank = node.otherWords.length === 0 && node.flags.every((flag) => flag === "learner");
  if (node.role === "unknown" && !node.isInactive && isBlank) words.push("unknown");
  return words.join("|");
}
