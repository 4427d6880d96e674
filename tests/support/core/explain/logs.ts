/** Explains commits, rejected entries, snapshots and membership changes. */

import { jointCommittedIndex } from "../../../../src/core/teach/raft/quorum.ts";
import {
  type Membership,
  type RaftMessage,
  type NodeId,
  type RaftNode,
  firstIndex,
  isJoint,
  lastIndex,
  termAt,
  votersOf,
} from "../../../../src/core/teach/raft/index.ts";
import { namesOf } from "../../../../src/core/teach/invariants/index.ts";
import type { SteppedFact } from "../../../../src/core/teach/simulation/world/fact.ts";
import type { Explanation, NameOfNode } from "./explanation-text.ts";

export function explainLogs(fact: SteppedFact, nameOf: NameOfNode): readonly Explanation[] {
  const { before, output } = fact;
  const { node, messages } = output;
  const explanations = messages.flatMap((message) => [
    ...refusedAppend(fact, message, nameOf),
    ...sentSnapshot(node, message, nameOf),
  ]);
  const explain = (kind: Explanation["kind"], text: string): void => {
    explanations.push({ kind, node: node.id, text });
  };
  if (output.restore !== undefined) explain("snapshot-installed", installed(fact, nameOf));
  // A leader that commits its own removal steps down in the same step.
  if (node.role !== "leader" && before.role !== "leader") return explanations;
  if (node.commitIndex > before.commitIndex) explain("committed", committed(fact, nameOf));
  if (node.role === "leader" && before.membership !== node.membership) {
    explain("membership-changed", changed(node, nameOf));
  }
  return explanations;
}

function committed(fact: SteppedFact, nameOf: NameOfNode): string {
  const { before, output } = fact;
  const { node } = output;
  const membership = decidedBy(fact);
  const voters = votersOf(membership);
  const holders = voters.filter((voter) => matchOf(fact, voter) >= node.commitIndex);
  const first = before.commitIndex + 1;
  const what =
    first === node.commitIndex ? `entry ${first}` : `entries ${first} to ${node.commitIndex}`;
  const joint = isJoint(membership) ? ": a majority of the old and of the new ones" : "";
  const isOlder = (termAt(node.log, first) ?? node.term) < node.term;
  const older = isOlder ? ", including entries from older terms" : "";
  return (
    `${nameOf(node.id)} committed ${what} in term ${node.term}${older}: ` +
    `${holders.length} of ${voters.length} voter${voters.length === 1 ? " has" : "s have"} ` +
    `${first === node.commitIndex ? "it" : "them"}, ` +
    `${namesOf(holders, nameOf)}${joint}.`
  );
}

/**
 * The membership whose majority decided. A commit can include a membership change, which the old
 * members decide. Only entries that the new members made possible are decided by them.
 */
function decidedBy(fact: SteppedFact): Membership {
  const { before, output } = fact;
  const { voters, outgoing } = before.membership;
  const decided = jointCommittedIndex(voters, outgoing, (node) => matchOf(fact, node));
  return decided >= output.node.commitIndex ? before.membership : output.node.membership;
}

/** The last entry that a node is known to have, even if the leader has just removed it. */
function matchOf({ before, input, output }: SteppedFact, node: NodeId): number {
  const known = progressIn(output.node, node) ?? progressIn(before, node) ?? 0;
  const reply = input.type === "message" ? input.message : undefined;
  if (!reply || !("success" in reply) || reply.from !== node || !reply.success) return known;
  return Math.max(known, reply.index);
}

function progressIn({ progress }: RaftNode, node: NodeId): number | undefined {
  return progress.find((member) => member.node === node)?.matchIndex;
}

function refusedAppend(
  { input, output }: SteppedFact,
  message: RaftMessage,
  nameOf: NameOfNode,
): readonly Explanation[] {
  if (!("success" in message) || message.success) return [];
  if (input.type !== "message" || !("prevLogIndex" in input.message)) return [];
  const { prevLogIndex, prevLogTerm, from, term, type } = input.message;
  const { node } = output;
  const own = termAt(node.log, prevLogIndex);
  const why =
    own === undefined
      ? `its own log ends at ${lastIndex(node.log)}`
      : `its own entry ${prevLogIndex} is from term ${own}, not ${prevLogTerm}`;
  const what = type === "heartbeat" ? type : "entries";
  const how =
    term < node.term
      ? `of term ${term}: it is in term ${node.term}`
      : `after entry ${prevLogIndex}: ${why}`;
  const text = `${nameOf(node.id)} rejected ${nameOf(from)}'s ${what} ${how}.`;
  return [{ kind: "append-refused", node: node.id, text }];
}

function sentSnapshot(
  node: RaftNode,
  message: RaftMessage,
  nameOf: NameOfNode,
): readonly Explanation[] {
  if (message.type !== "install-snapshot") return [];
  const text =
    `${nameOf(node.id)} sends ${nameOf(message.to)} a snapshot at entry ` +
    `${message.snapshot.index}: its log begins at ${firstIndex(node.log)}, ` +
    "after the entries that are missing there.";
  return [{ kind: "snapshot-sent", node: node.id, text }];
}

function installed({ before, input, output }: SteppedFact, nameOf: NameOfNode): string {
  const { node, restore } = output;
  const from = input.type === "message" ? nameOf(input.message.from) : "its disk";
  return (
    `${nameOf(node.id)} installed the snapshot from ${from} up to entry ${restore?.index ?? 0}: ` +
    `its own log ended at ${lastIndex(before.log)}.`
  );
}

function changed({ id, membership, options }: RaftNode, nameOf: NameOfNode): string {
  const { voters, outgoing, learners } = membership;
  const joint =
    outgoing.length === 0 ? "" : `, and until that is done also of ${namesOf(outgoing, nameOf)}`;
  const receive = learners.length === 1 ? "receives" : "receive";
  const listening =
    learners.length === 0 ? "" : `; ${namesOf(learners, nameOf)} only ${receive} entries`;
  const since = options.rules === "etcd" ? "committed" : "has in its log, committed or not";
  return (
    `By the change that ${nameOf(id)} ${since}, ` +
    `decisions need a majority of ${namesOf(voters, nameOf)}${joint}${listening}.`
  );
}
