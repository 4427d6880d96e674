/** Formats everything that is compared as text. text.go does the same for the other side. */

import type { EntryData } from "#classroom/core/raft/log/types.ts";
import type {
  LogEntry,
  Membership,
  MembershipChange,
  RaftMessage,
  NodeId,
  RaftNode,
  ReadAnswer,
} from "#classroom/core/raft/index.ts";
import { type NodeSummary, summaryOf } from "./node-summary.ts";

const LETTERS = { "add-voter": "v", "add-learner": "l", remove: "r", update: "u" } as const;

/** A node with its state machine. */
export function nodeText(node: RaftNode, state: string): string {
  return `${summaryText(summaryOf(node))} state ${state}`;
}

/** A node without its state machine. */
export function summaryText(outcome: NodeSummary): string {
  const { id, role, term, vote, leader, commitIndex, applied, membership } = outcome;
  return (
    `${id} ${role} term ${term} vote ${vote} leader ${leader} commit ${commitIndex} ` +
    `applied ${applied} ${membershipText(membership)} ` +
    `log from ${outcome.firstIndex}${entriesText(outcome.log)}`
  );
}

function membershipText(membership: Membership): string {
  const { voters, outgoing, learners, learnersNext, autoLeave } = membership;
  const lists =
    `voters${ids(voters)} outgoing${ids(outgoing)} ` +
    `learners${ids(learners)} next${ids(learnersNext)}`;
  return autoLeave ? `${lists} auto-leave` : lists;
}

function ids(list: readonly NodeId[]): string {
  let text = "";
  for (const id of list) text += ` ${id}`;
  return text;
}

function entriesText(entries: readonly LogEntry[]): string {
  let text = "";
  for (const { index, term, data } of entries) text += ` [${index} ${term}${dataText(data)}]`;
  return text;
}

/** In etcd, an empty entry cannot be told apart from an entry with an empty value. */
function dataText(data: EntryData): string {
  if (data.type === "no-op") return "";
  if (data.type === "normal") return data.value === "" ? "" : ` ${data.value}`;
  return ` change ${changeText(data.change)}`;
}

function changeText({ transition, changes }: MembershipChange): string {
  return [transition, ...changes.map(({ type, node }) => LETTERS[type] + node)].join(" ");
}

export function readText({ context, index }: ReadAnswer): string {
  return `${context} at ${index}`;
}

export function messageText(message: RaftMessage): string {
  return `${message.from}>${message.to} term ${message.term} ${bodyText(message)}`;
}

function bodyText(message: RaftMessage): string {
  switch (message.type) {
    case "request-vote":
    case "pre-vote":
      return (
        `${message.type} last ${message.lastLogIndex} ${message.lastLogTerm}` +
        (message.transfer ? " transfer" : "")
      );
    case "request-vote-reply":
    case "pre-vote-reply":
      return `${message.type} ${yes(message.granted)}`;
    case "append-entries":
      return (
        `${message.type} prev ${message.prevLogIndex} ${message.prevLogTerm} ` +
        `commit ${message.leaderCommit}${entriesText(message.entries)}`
      );
    case "append-entries-reply":
      return `${message.type} ${yes(message.success)} ${message.index} ${message.lastLogIndex}`;
    case "heartbeat":
      return `${message.type} commit ${message.leaderCommit} ${message.context}`;
    case "heartbeat-reply":
    case "read-index":
      return `${message.type} ${message.context}`;
    case "install-snapshot": {
      const { index, term, membership, data } = message.snapshot;
      return `${message.type} ${index} ${term} ${membershipText(membership)} state ${data}`;
    }
    case "write-request":
      return message.type + dataText(message.data);
    case "read-index-reply":
      return `${message.type} ${message.context} at ${message.index}`;
    case "timeout-now":
    case "transfer-leadership":
      return message.type;
  }

  throw new Error("every type of message has its text");
}

function yes(really: boolean): string {
  return really ? "yes" : "no";
}
