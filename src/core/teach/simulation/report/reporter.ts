/** Produces the messages of an exporter that sees everything in the cluster. */

import type {
  EventMessage,
  Message,
  NodeChangeAction,
  NodeReport,
  StateMessage,
} from "../../../stream/protocol/index.ts";
import type { NodeId } from "../../raft/index.ts";
import type { StatusCause, Fact, FactListener, SteppedFact } from "../world/fact.ts";
import type { Host } from "../world/host.ts";
import { type Microseconds, inMilliseconds, milliseconds } from "../world/time.ts";
import { type World, indexOfHost } from "../world/world.ts";
import { NodeReporter } from "./node-reporter.ts";
import { type IdentifyHost, fullReportOf, reportOf, defaultIdentity } from "./node-report.ts";
import { PacketReporter } from "./packet-reporter.ts";

export interface ReporterOptions {
  /** Only version 0.1 of the Export API, without optional fields. */
  readonly plain?: boolean;
  readonly identify?: IdentifyHost;
  /** Name and version in the `origin` field. */
  readonly name?: string;
  readonly version?: string;
  /** Unix time of the world's beginning, in milliseconds. Without it messages have no `ts`. */
  readonly startedAt?: number;
  /** Minimum time between two reports of a node in which only its log has changed. */
  readonly logEvery?: Microseconds;
}

export interface ClusterReporter {
  /** Pass it to `advance`, `act` or `replay`. */
  readonly onFact: FactListener;
  /**
   * The state of the whole cluster, for a new viewer or after a seek. Later messages build on it.
   */
  readonly state: (world: World) => StateMessage;
  /** The messages since the last call, in order. */
  readonly takeMessages: (world: World) => readonly Message[];
}

export function createReporter(options: ReporterOptions = {}): ClusterReporter {
  const { plain = false, identify = defaultIdentity, startedAt } = options;
  const { logEvery = milliseconds(100) } = options;
  const describe = (host: Host, world: World): NodeReport =>
    (plain ? reportOf : fullReportOf)(host, world, identify);
  let messages: Message[] = [];
  let hosts: readonly Host[] = [];
  let seq = 0;
  /** The uuids of nodes that have left: a message that named one would bring it back. */
  let deleted = new Set<string>();

  const stamp = (at: Microseconds): { ts?: number; seq?: number } => {
    if (plain) return {};
    seq++;
    return startedAt === undefined ? { seq } : { seq, ts: startedAt + inMilliseconds(at) };
  };
  const uuidOf = (node: NodeId): string => {
    const host = hosts[indexOfHost(hosts, node)];
    return host === undefined ? `node-${node}` : identify(host).uuid;
  };
  const emitEvent = (event: EventMessage, at: Microseconds): void => {
    if (deleted.has(event.source) || deleted.has(event.target)) return;
    messages.push({ ...event, ...stamp(at) });
  };
  const emitChange = (action: NodeChangeAction, node: NodeReport, at: Microseconds): void => {
    if (action === "update" && deleted.has(node.uuid)) return;
    if (action === "delete") deleted.add(node.uuid);
    else deleted.delete(node.uuid);
    messages.push({ type: "nodechange", action, node, ...stamp(at) });
  };
  const packets = new PacketReporter(plain, uuidOf, emitEvent);
  const nodes = new NodeReporter(describe, emitChange, logEvery);

  const onFact = (fact: Fact, world: World): void => {
    const { type, at } = fact;
    ({ hosts } = world);
    if (type === "sent") return packets.onSent(fact.packet);
    if (type === "lost") return packets.onLost(fact.packet, fact.reason, at);
    packets.release();
    nodes.reportDeferred(world, at);
    if (type === "acted" || (type === "stepped" && changesMembers(fact))) {
      // Who has a vote, and who is cut off, may have changed for every node.
      for (const { id, status } of world.hosts) {
        if (status !== "removed") nodes.report(world, id, "update", at);
      }
    } else if (type === "stepped") nodes.report(world, fact.host, "update", at);
    else if (type === "status") nodes.report(world, fact.host, actionOf(fact.cause), at);
    else if (type === "called" && fact.operation.kind === "write") {
      const node = uuidOf(fact.operation.node);
      emitEvent({ type: "event", source: node, target: node, details: "write" }, at);
    }
    return undefined;
  };

  return {
    onFact,
    state(world) {
      nodes.reset(world);
      deleted = new Set(world.hosts.filter(isRemoved).map((host) => identify(host).uuid));
      const present = world.hosts.filter((host) => !isRemoved(host));
      const reports = present.map((host) => describe(host, world));
      if (plain) return { type: "state", nodes: reports };
      const { name = "Raftglass", version } = options;
      const origin = { kind: "simulation", name, ...(version === undefined ? {} : { version }) };
      return { type: "state", nodes: reports, origin, ...stamp(world.now) };
    },
    takeMessages(world) {
      packets.release();
      nodes.reportDeferred(world, world.now);
      const taken = messages;
      messages = [];
      return taken;
    },
  };
}

function isRemoved({ status }: Host): boolean {
  return status === "removed";
}

function changesMembers({ before, output }: SteppedFact): boolean {
  return before.membership !== output.node.membership;
}

function actionOf(cause: StatusCause): NodeChangeAction {
  if (cause === "join") return "add";
  return cause === "removal" ? "delete" : "update";
}
