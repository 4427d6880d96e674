/** Says what a server was given and what it did, from the simulator's input and output alone. */
import { listOf } from "#viewer/core/base/index.ts";
import { NOBODY, type RaftMessage, lastIndex } from "../raft/index.ts";
import { type NameOf, type Step, outcomeOf } from "./outcome.ts";
import { entryRange } from "./rules.text.ts";

/** The paper's name for a type of message, such as “RequestVote reply” for `request-vote-reply`. */
export function rpcName(type: string): string {
  return type
    .replace(/-reply$/, " reply")
    .replace(/(?:^|-)(\w)/g, (_, first: string) => first.toUpperCase());
}

/**
 * The name of a message's RPC. In the paper a heartbeat is an AppendEntries; in etcd it is
 * separate.
 */
export function rpcOf(message: RaftMessage): string {
  const isAppend = "entries" in message || "success" in message;
  return rpcName(isAppend ? message.type.replace("heartbeat", "append-entries") : message.type);
}

export function titleOf({ before, input }: Step, name: NameOf): string {
  const who = name(before.id);
  if (input.type === "propose") return `${who} got a client’s write`;
  if (input.type === "change-members") return `${who} was asked to change the members`;
  if (input.type === "compact") return `${who} compacted its log`;

  if (input.type !== "message") {
    return before.role === "leader" ? `${who} checked its quorum` : `${who} timed out`;
  }

  const { message } = input;
  const what = message.type === "write-request" ? "forwarded request" : rpcOf(message);
  return `${who} got ${name(message.from)}’s ${what}`;
}

export function resultOf({ before, input, output }: Step, name: NameOf): string {
  const { id, role, term, commitIndex, log } = output.node;
  const { type } = input.type === "message" ? input.message : input;
  const [sent] = output.messages;
  if (sent !== undefined) {
    // The reply of Figure 13 has only a term.
    if (type === "install-snapshot") return `Reply: term = ${sent.term}.`;
    if ("granted" in sent) return `Reply: voteGranted = ${sent.granted}, term = ${sent.term}.`;
    if ("success" in sent) return `Reply: success = ${sent.success}, term = ${sent.term}.`;
    if (sent.type === "write-request") return `Forwarded to ${name(sent.to)}.`;
  }

  if (type === "compact") return `The snapshot covers ${entryRange(1, log.snapshot.index)}.`;
  const commit = `commitIndex ${commitIndex === before.commitIndex ? "stays" : "is now"} ${commitIndex}.`;
  if (["propose", "write-request", "change-members"].includes(type)) {
    if (output.refusal !== undefined) return "The request was refused.";
    return `The log ends at ${lastIndex(log)}; ${commit}`;
  }

  const roleSentence = `${name(id)} is ${role === "leader" ? "the" : "a"} ${role} in term ${term}.`;
  if (role !== before.role || term !== before.term) return roleSentence;
  if (sent === undefined && !type.endsWith("-reply")) return "No reply.";

  const isAboutLog = role === "leader" ? !type.includes("vote") : type === "heartbeat";
  return isAboutLog ? commit : roleSentence;
}

export function sideEffectsOf(step: Step): string {
  const { before, output } = step;
  const { timer, disk } = outcomeOf(step);
  const { term, vote } = output.node;

  // A vote in a new term is a new vote, even if it goes to the same server as the last.
  const hasVoted = vote !== before.vote || (term !== before.term && vote !== NOBODY);
  const changed = [
    ...(term === before.term ? [] : ["currentTerm"]),
    ...(hasVoted ? ["votedFor"] : []),
    ...(output.node.log === before.log ? [] : ["the log"]),
  ];

  const sentences: string[] = [];
  if (changed.length > 0 && disk === "up to date") {
    sentences.push(`It saves ${listOf(changed)} to disk before it sends anything.`);
  }

  if (output.node.applied > before.applied) {
    sentences.push(
      `Its state machine catches up: lastApplied ${before.applied} → ${output.node.applied}.`,
    );
  }

  if (timer === "left running") sentences.push("Its election timer was not restarted.");
  return sentences.join(" ");
}
