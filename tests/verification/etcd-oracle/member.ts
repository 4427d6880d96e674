/** One of our nodes with its disk and a state machine that appends all values. */

import { requireValue } from "#viewer/core/base/index.ts";
import {
  type Disk,
  type StepInput,
  type Membership,
  type RaftMessage,
  type NodeId,
  type RaftOptions,
  type StepOutput,
  type RaftNode,
  emptyDisk,
  membershipOf,
  optionsFor,
  restartNode,
  step,
  applyWrite,
} from "#classroom/core/raft/index.ts";
import type { ScriptCluster, Crash } from "./script.ts";
import { readText } from "./text.ts";

/** No limit, for options that need a number. */
const UNLIMITED = 1_000_000;
const NO_MEMBERS: Membership = membershipOf([]);

export class Member {
  readonly options: RaftOptions;
  readonly timeout: number;
  node: RaftNode;
  disk: Disk;
  state = "";
  /** The state after each applied entry, for snapshots. */
  states = new Map<number, string>();
  /** Answered reads that have not been reported yet. */
  reads: string[] = [];
  /** Something may have changed since the last report. */
  touched = true;

  constructor(id: NodeId, cluster: ScriptCluster, broken: RaftOptions["broken"]) {
    this.options = { ...optionsOf(id, cluster), broken };
    this.timeout = cluster.electionTicks + cluster.electionSpread;
    this.disk = firstDisk(id, cluster);
    this.node = restartNode(this.options, this.disk).node;
    this.restart();
  }

  /** Restarts from the disk. Entries after the snapshot are applied again. */
  restart(): void {
    this.touched = true;
    this.restore(this.disk.snapshot);
    this.finish(restartNode(this.options, this.disk));
  }

  /** Lets one tick pass, with the script's election timeout instead of a random one. */
  tick(): readonly RaftMessage[] {
    this.node = { ...this.node, electionTimeout: this.timeout };
    return this.take({ type: "tick", count: 1 });
  }

  /** Processes an input and returns the messages to send, unless `crash` stops it on the way. */
  take(input: StepInput, crash?: Crash): readonly RaftMessage[] {
    this.touched = true;
    const output = step(this.node, input);
    if (crash === "before-write") {
      this.restart();
      return [];
    }

    this.finish(output);
    if (crash === "before-send") {
      this.restart();
      return [];
    }

    return output.messages;
  }

  /**
   * An input that compacts the log but keeps `behind` applied entries; undefined without effect.
   */
  compaction(behind: number): StepInput | undefined {
    const index = this.node.applied - behind;
    if (index <= this.node.log.snapshot.index) return undefined;
    const data = requireValue(this.states.get(index), `the state after entry ${index} is known`);
    return { type: "compact", index, data };
  }

  private finish(output: StepOutput): void {
    this.node = output.node;
    this.disk = applyWrite(this.disk, output.write);
    if (output.restore !== undefined) this.restore(output.restore);
    for (const { index, data } of output.committed) {
      if (data.type === "normal" && data.value !== "") this.state += `${data.value},`;
      this.states.set(index, this.state);
    }
    for (const read of output.reads) this.reads.push(readText(read));
  }

  private restore({ index, data }: { readonly index: number; readonly data: string }): void {
    this.state = data;
    this.states = new Map([[index, data]]);
  }
}

function optionsOf(id: NodeId, cluster: ScriptCluster): RaftOptions {
  return optionsFor(id, {
    rules: "etcd",
    electionTicks: cluster.electionTicks,
    heartbeatTicks: cluster.heartbeatTicks,
    preVote: cluster.preVote,
    checkQuorum: cluster.checkQuorum,
    readOnly: cluster.lease ? "lease" : "safe",
    maxInflight: cluster.maxInflight,
    maxEntriesPerMessage: cluster.oneEntryPerMessage ? 1 : UNLIMITED,
    disableProposalForwarding: cluster.noProposalForwarding,
  });
}

/** Members start from a snapshot that names them. Other nodes start empty. */
function firstDisk(id: NodeId, { voters, learners, index }: ScriptCluster): Disk {
  const disk = emptyDisk(NO_MEMBERS);
  if (!voters.includes(id) && !learners.includes(id)) return disk;
  const membership = membershipOf(voters, learners);
  return { ...disk, commitIndex: index, snapshot: { index, term: 1, membership, data: "" } };
}
