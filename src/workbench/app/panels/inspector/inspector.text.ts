/** Texts of the inspector, which describes the selected node. */
import type { RaftFacts, NodeField } from "#viewer/core/protocol/index.ts";
import { formatNumber } from "../../store/format.text.ts";

export const inspectorText = {
  noSelection: {
    title: "No node is selected",
    text:
      "Click a node in the graph or a row of the table. By keyboard: go to the graph with Tab " +
      "and walk the nodes with the arrow keys.",
  },
  nodeLeft: {
    title: "The selected node left the cluster",
    text: "Its messages are still listed under Messages, as long as they are stored.",
  },
  roleBefore: (role: string) => `, was ${role}`,
  pin: "Pin",
  pinHint: "Keep it where it is",
  unpin: "Unpin",
  unpinHint: "Let the layout move it again",
  warnings: {
    stale: "Not reported since the connection was lost. This is the last known state.",
    notDescribed: "Mentioned in a message, but not described by the exporter.",
    isolated: "It runs, but it is cut off from the others, so it counts as down.",
    unreachable: "Whether it takes part in the cluster is not known.",
    severalRoles: "Its state names more than one role. The most powerful one is shown.",
  },
  /** Labels of the node's plain fields. Its name needs none: it is the heading. */
  fields: {
    addr: "Address",
  } satisfies Record<Exclude<NodeField, "commonName">, string>,
  facts: {
    yes: "yes",
    no: "no",
    empty: "not reported",
    uuid: "Uuid",
    copyUuid: "Copy the uuid",
    exporter: "Current",
    isExporter: "You see the cluster as this node reports it.",
    otherWords: "Remarks",
    lastChange: "Last change",
    noChange: "none so far",
    changedAt: (time: string) => `At ${time}`,
    received: "Messages in",
    sent: "Messages out",
  },
  raft: {
    title: "Raft, as the node reports it",
    facts: {
      stored: "Stored value",
      term: "Term",
      commitIndex: "Commit index",
      lastApplied: "Last applied",
      lastLogIndex: "Last log index",
      lastLogTerm: "Last log term",
      matchIndex: "Replicated up to",
      electionTimeoutMs: "Election timeout",
      electionTimeoutMinMs: "Shortest election timeout",
      electionTimeoutMaxMs: "Longest election timeout",
      stalledMs: "Stuck for",
      leaderUnreachableMs: "Unable to call the leader for",
      leaderChanges: "Leader changes seen",
      lateHeartbeats: "Heartbeats sent late",
      slowApplies: "Slow applies",
      slowDiskWrites: "Slow disk writes",
      votedFor: "Voted for",
    } satisfies Readonly<
      Record<Exclude<keyof RaftFacts, "logTerms" | "lastEntries" | "snapshotIndex">, string>
    >,
  },
  history: {
    title: "History",
    none: "No change so far.",
    more: (count: number) => `and ${count} earlier, under Messages`,
  },
  peers: {
    title: "Traffic by peer",
    peer: "Peer",
    received: "From",
    sent: "To",
    more: (listed: number, all: number) => `The busiest ${listed} of ${formatNumber(all)} peers.`,
  },
};
