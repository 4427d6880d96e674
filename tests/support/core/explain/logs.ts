/** Explains commits, rejected entries, snapshots and membership changes. */

import { commitWords } from "#classroom/app/simulation/engine/commit-words.ts";
import {
  type RaftMessage,
  type RaftNode,
  firstIndex,
  isJoint,
  lastIndex,
  termAt,
} from "#classroom/core/raft/index.ts";
import { namesOf } from "#classroom/core/invariants/index.ts";
import type { Explanation, NameOfNode, SteppedFact } from "./explanation-text.ts";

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
  const { text, why, holders, membership } = commitWords(fact, nameOf(fact.host));
  const joint = isJoint(membership) ? ": a majority of the old and of the new voters" : "";
  return `${text}: ${why}. Counted were ${namesOf(holders, nameOf)}${joint}.`;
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
