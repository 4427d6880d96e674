/** Plays a script on our implementation. play.go does the same with etcd's library. */

import { assert, requireValue } from "#viewer/core/base/index.ts";
import {
  type StepInput,
  type RaftMessage,
  type NodeId,
  type RaftOptions,
} from "#classroom/core/raft/index.ts";
import { parseChanges } from "./changes.ts";
import type { Counts } from "./counts.ts";
import { deviationOf } from "./deviations.ts";
import { chooseMessages } from "./flight.ts";
import { Member } from "./member.ts";
import type { ChangeCommand, ScriptCluster, ScriptCommand, Crash, Script } from "./script.ts";
import { messageText, nodeText } from "./text.ts";

/** The result of a script. When both sides agree, their texts are equal. */
export interface ScriptAnswer {
  readonly seed: number;
  /** The initial state, then the changes after each command. */
  readonly steps: readonly string[];
  /** The error that ended the script after the last step. */
  readonly panic?: string;
  /** The next command would have reached an intended deviation. */
  readonly deviates?: true;
}

/** Nodes can forward a message in a circle forever. */
const MAX_ROUNDS = 60;

/** Commands that give a node an input. */
type InputCommand = Exclude<
  ScriptCommand,
  { do: "deliver" | "drop" | "stabilize" | "partition" | "heal" | "tick" | "crash" | "compact" }
>;

interface PlayOptions {
  /** Include every message in the steps. */
  readonly explain?: boolean;
  /** Rules to switch off on our side, to test that the comparison notices. */
  readonly broken?: RaftOptions["broken"];
}

export interface Played {
  readonly answer: ScriptAnswer;
  /** The script without the commands that lead to an intended deviation, for the library. */
  readonly script: Script;
}

/** Adds to `counts`. */
export function play(script: Script, counts: Counts, options: PlayOptions = {}): Played {
  const { seed, cluster } = script;
  const steps: string[] = [];
  const commands: ScriptCommand[] = [];

  const played = (end: Partial<ScriptAnswer>): Played => ({
    answer: { seed, steps, ...end },
    script: { ...script, commands: [...commands, ...script.commands.slice(at)] },
  });

  let at = 0;
  try {
    const player = new ScriptPlayer(cluster, counts, options);
    steps.push(player.report());

    for (const command of script.commands) {
      if (player.deviates(command)) {
        counts.leftOut++;
        at++;
        continue;
      }
      player.do(command);
      steps.push(player.report());
      commands.push(command);
      at++;
    }
  } catch (error) {
    if (error instanceof DeviationReached) return played({ deviates: true });
    return played({ panic: error instanceof Error ? error.message : String(error) });
  }

  return played({});
}

class ScriptPlayer {
  private readonly members: readonly Member[];
  private readonly counts: Counts;
  private readonly explain: boolean;
  private readonly lastTexts: string[] = [];
  private flight: readonly RaftMessage[] = [];
  private cut = new Set<NodeId>();
  private sent: string[] = [];

  constructor(
    cluster: ScriptCluster,
    counts: Counts,
    { explain = false, broken = [] }: PlayOptions,
  ) {
    this.members = Array.from(
      { length: cluster.nodes },
      (_, i) => new Member(i + 1, cluster, broken),
    );
    this.counts = counts;
    this.explain = explain;
  }

  /** The changes since the last report. */
  report(): string {
    const lines: string[] = [];
    for (const [i, member] of this.members.entries()) {
      if (!member.touched) continue;
      member.touched = false;
      const text = nodeText(member.node, member.state);
      if (text !== this.lastTexts[i]) {
        this.lastTexts[i] = text;
        lines.push(text);
      }

      for (const read of member.reads) lines.push(`${i + 1} answers ${read}`);
      this.counts.answeredReads += member.reads.length;
      member.reads = [];
    }

    if (this.explain) lines.push(...this.sent);
    lines.push(`sent ${this.sent.length} ${hashOf(this.sent)}`);
    this.sent = [];
    return lines.join("\n");
  }

  /** Whether the command leads to an intended deviation. */
  deviates(command: ScriptCommand): boolean {
    if (command.do !== "change" && command.do !== "read") return false;
    return deviationOf(this.member(command.node).node, inputOf(command)) !== undefined;
  }

  do(command: ScriptCommand): void {
    switch (command.do) {
      case "deliver": {
        const { taken, rest } = chooseMessages(this.flight, command);
        if (command.keep !== true) this.flight = rest;
        for (const message of taken) this.deliver(message, command.crash);
        return;
      }
      case "drop":
        this.flight = chooseMessages(this.flight, command).rest;
        return;
      case "stabilize":
        this.stabilize(command.nodes);
        return;
      case "partition":
        this.cut = new Set(command.nodes);
        return;
      case "heal":
        this.cut = new Set();
        return;
      case "tick":
        for (let i = 0; i < command.count; i++) this.tick(command.node);
        return;
      case "compact": {
        const input = this.member(command.node).compaction(command.behind);
        if (input !== undefined) this.take(command.node, input);
        return;
      }
      case "crash":
        this.counts.restarts++;
        this.member(command.node).restart();
        return;
      case "campaign":
      case "propose":
      case "change":
      case "transfer":
      case "read":
      case "report-unreachable":
      case "report-snapshot":
        this.take(command.node, inputOf(command), command.crash);
    }
  }

  private member(id: NodeId): Member {
    return requireValue(this.members[id - 1], `node ${id} is there`);
  }

  private take(id: NodeId, input: StepInput, crash?: Crash): void {
    const member = this.member(id);
    const before = member.node;
    if (deviationOf(before, input) !== undefined) throw new DeviationReached();
    const messages = member.take(input, crash);
    this.counts.count(before, input, member.node, messages);
    if (crash !== undefined) this.counts.crashesInAStep++;
    this.send(messages);
  }

  private tick(id: NodeId): void {
    const members = id === 0 ? this.members : [this.member(id)];
    for (const member of members) {
      const before = member.node;
      const messages = member.tick();
      this.counts.count(before, { type: "tick", count: 1 }, member.node, messages);
      this.send(messages);
    }
  }

  private send(messages: readonly RaftMessage[]): void {
    if (messages.length === 0) return;
    for (const message of messages) this.sent.push(messageText(message));
    const arriving = messages.filter(
      ({ from, to }) => to <= this.members.length && this.cut.has(from) === this.cut.has(to),
    );
    this.flight = [...this.flight, ...arriving];
  }

  private deliver(message: RaftMessage, crash?: Crash): void {
    this.take(message.to, { type: "message", message }, crash);
  }

  private stabilize(nodes: readonly NodeId[]): void {
    for (let round = 0; round < MAX_ROUNDS; round++) {
      let isQuiet = true;
      for (let to = 1; to <= this.members.length; to++) {
        if (nodes.length > 0 && !nodes.includes(to)) continue;
        const { taken, rest } = chooseMessages(this.flight, { to });
        this.flight = rest;
        if (taken.length > 0) isQuiet = false;
        for (const message of taken) this.deliver(message);
      }
      if (isQuiet) return;
    }
  }
}

/** Thrown when a forwarded message leads to an intended deviation. */
class DeviationReached extends Error {}

function inputOf(command: InputCommand): StepInput {
  switch (command.do) {
    case "campaign":
      return { type: "campaign" };
    case "propose":
      return { type: "propose", value: command.value };
    case "change":
      return changeOf(command);
    case "transfer":
      return { type: "transfer-leadership", transferee: command.to };
    case "read":
      return { type: "read", context: command.value };
    case "report-unreachable":
      return { type: "report-unreachable", node: command.to };
    case "report-snapshot":
      return { type: "report-snapshot", node: command.to, succeeded: command.succeeded };
  }

  throw new Error("every command has its input");
}

function changeOf({ transition, changes }: ChangeCommand): StepInput {
  const parsed = parseChanges(changes);
  assert(parsed.ok, `the script's changes can be read: ${changes}`);
  return { type: "change-members", change: { transition, changes: parsed.value } };
}

/** FNV-1a hash of the texts, a cheap way to compare all messages. */
function hashOf(texts: readonly string[]): string {
  let hash = 0x811c9dc5;
  for (const text of texts) {
    for (let i = 0; i < text.length; i++) {
      hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
    }
    hash = Math.imul(hash ^ 10, 0x01000193);
  }
  return (hash >>> 0).toString(16).padStart(8, "0");
}
