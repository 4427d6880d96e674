/** The true state of a world, as the panels and the picture show it. */
import type { RaftMessage } from "../../../../core/teach/raft/index.ts";
import type { NetworkPacket, World } from "../../../../core/teach/simulation/index.ts";
import type { SimulatedMessage, SimulationState } from "../../simulation-view.ts";
import { entryText, fieldValueText } from "./entry-text.ts";
import { simulatedNode, uuidOf } from "./simulated-node.ts";
import { expectedTerms } from "./expected-terms.ts";
import { instantOf } from "../protocol/simulation-time.ts";

const MAX_MESSAGES = 500;
/** Larger clusters get shorter logs, since nobody reads them all. */
const LARGE_CLUSTER = 15;
const MAX_LOG_ENTRIES = 200;
const MAX_LOG_ENTRIES_IN_LARGE = 20;

export function simulationState(world: World): SimulationState {
  const { setup, hosts, network, now, autopilot } = world;
  const maxEntries = hosts.length > LARGE_CLUSTER ? MAX_LOG_ENTRIES_IN_LARGE : MAX_LOG_ENTRIES;
  const terms = expectedTerms(hosts);
  return {
    at: instantOf(now),
    setup,
    nodes: hosts.map((host) => simulatedNode(host, hosts, terms, maxEntries)),
    inFlight: network.inFlight.slice(-MAX_MESSAGES).toReversed().map(simulatedMessage),
    groups: network.groups,
    isolated: network.isolated,
    cuts: network.cuts,
    network: { latency: network.latency, jitter: network.jitter, loss: network.loss },
    brokenRules: setup.broken,
    autopilot: autopilot !== undefined,
  };
}

function simulatedMessage({ id, message, sentAt, arrivesAt }: NetworkPacket): SimulatedMessage {
  return {
    id,
    from: uuidOf(message.from),
    to: uuidOf(message.to),
    kind: message.type,
    term: message.term,
    sentAt: instantOf(sentAt),
    arrivesAt: instantOf(arrivesAt),
    fields: fieldsOf(message),
  };
}

const ELSEWHERE: ReadonlySet<string> = new Set(["type", "from", "to", "term"]);

function fieldsOf(message: RaftMessage): SimulatedMessage["fields"] {
  return Object.entries(message)
    .filter(([name]) => !ELSEWHERE.has(name))
    .map(([name, value]: [string, unknown]) => ({ name, value: fieldText(message, name, value) }));
}

function fieldText(message: RaftMessage, name: string, value: unknown): string {
  if (name === "entries" && "entries" in message) {
    const { entries } = message;
    return entries.length === 0
      ? "none"
      : entries.map((entry) => `${entry.index}: ${entryText(entry)}`).join(", ");
  }
  if (name === "snapshot" && "snapshot" in message) {
    return `up to entry ${message.snapshot.index} of term ${message.snapshot.term}`;
  }
  return fieldValueText(value);
}
