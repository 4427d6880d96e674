/** The format of a script, which script.go shares. */

import type { MembershipChange, NodeId } from "#classroom/core/raft/index.ts";

/** A cluster and a list of commands, to be played on both sides. */
export interface Script {
  /** The seed that it was generated from. */
  readonly seed: number;
  readonly cluster: ScriptCluster;
  readonly commands: readonly ScriptCommand[];
}

/** The number of nodes, the initial members, and how the nodes run. */
export interface ScriptCluster {
  readonly nodes: number;
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
  /** Members start from a snapshot at this index, with term 1. All other nodes start empty. */
  readonly index: number;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  /** Reads use the lease. */
  readonly lease: boolean;
  readonly maxInflight: number;
  readonly oneEntryPerMessage: boolean;
  readonly noProposalForwarding: boolean;
  readonly electionTicks: number;
  readonly heartbeatTicks: number;
  /** Added to `electionTicks` in place of a random number. */
  readonly electionSpread: number;
}

/**
 * Where the node crashes while it runs a command: before the write, or after it but before anything
 * is sent. It then restarts from its disk.
 */
export type Crash = "before-write" | "before-send";

/** Selects messages in flight. 0 or undefined matches any node. */
interface Selection {
  readonly from?: NodeId;
  readonly to?: NodeId;
  /** Selects a single match, counting in a circle. Without it, all matches are selected. */
  readonly nth?: number;
}

interface NodeCommand {
  readonly node: NodeId;
  readonly crash?: Crash;
}

export interface ChangeCommand extends NodeCommand {
  readonly do: "change";
  readonly transition: MembershipChange["transition"];
  /** As in `v1 l2 r3 u4`; empty to leave a joint membership. */
  readonly changes: string;
  /** Proposes a single change in the older format. */
  readonly v1?: boolean;
}

export type ScriptCommand =
  | (NodeCommand & { readonly do: "campaign" })
  | (NodeCommand & { readonly do: "propose"; readonly value: string })
  | ChangeCommand
  | (NodeCommand & { readonly do: "transfer"; readonly to: NodeId })
  | (NodeCommand & { readonly do: "read"; readonly value: string })
  | (NodeCommand & { readonly do: "report-unreachable"; readonly to: NodeId })
  | (NodeCommand & {
      readonly do: "report-snapshot";
      readonly to: NodeId;
      readonly succeeded: boolean;
    })
  | (Selection & { readonly do: "deliver"; readonly keep?: boolean; readonly crash?: Crash })
  | (Selection & { readonly do: "drop" })
  /** Delivers messages to these nodes until none is left; to all nodes when the list is empty. */
  | { readonly do: "stabilize"; readonly nodes: readonly NodeId[] }
  /** Messages between these nodes and the others are lost from now on. */
  | { readonly do: "partition"; readonly nodes: readonly NodeId[] }
  | { readonly do: "heal" }
  /** 0 means all nodes, one after the other. */
  | { readonly do: "tick"; readonly node: NodeId; readonly count: number }
  | { readonly do: "crash"; readonly node: NodeId }
  /** Takes a snapshot at `behind` entries before the last one applied. */
  | { readonly do: "compact"; readonly node: NodeId; readonly behind: number };

/** A command as a readable line, for reports of differences. */
export function commandText(command: ScriptCommand): string {
  const { do: name, ...rest } = command;
  const words = Object.entries(rest).map(([key, value]) =>
    key === "node"
      ? String(value)
      : `${key}=${Array.isArray(value) ? `(${value.join(" ")})` : value}`,
  );
  return [name, ...words].join(" ");
}
