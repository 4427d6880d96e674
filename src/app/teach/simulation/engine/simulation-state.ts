/** The true state of a world, as the panels and the picture show it. */
import { instant } from "../../../../core/base/index.ts";
import {
  type Log,
  type LogEntry,
  NOBODY,
  type NodeChange,
  type NodeId,
  type RaftMessage,
  entriesBetween,
  isLearner,
  isVoter,
  lastIndex,
  majorityOf,
  termAt,
  ticksUntilDue,
} from "../../../../core/teach/raft/index.ts";
import {
  type Host,
  type NetworkPacket,
  type World,
  inMilliseconds,
  parseCommand,
} from "../../../../core/teach/simulation/index.ts";
import type {
  ElectionTimer,
  SimulatedEntry,
  SimulatedMessage,
  SimulatedNode,
  SimulationState,
  VoteCount,
} from "../../simulation-view.ts";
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

/** The true state of a node, as the page shows it. */
function simulatedNode(
  host: Host,
  hosts: readonly Host[],
  expectedTerm: ExpectedTerm,
  maxEntries: number,
): SimulatedNode {
  const { id, name, status, raft, machine, clockSpeed, wiped } = host;
  const isThere = hosts.some((other) => other.id === raft.vote);
  return {
    id,
    uuid: uuidOf(id),
    name,
    status,
    role: raft.role,
    term: raft.term,
    votedFor: raft.vote === NOBODY || !isThere ? undefined : uuidOf(raft.vote),
    timer: timerOf(host),
    ballot: votesOf(host),
    commitIndex: raft.commitIndex,
    applied: machine.applied,
    snapshotIndex: raft.log.snapshot.index,
    log: logOf(host, expectedTerm, maxEntries),
    followers:
      raft.role === "leader" && status === "running"
        ? raft.progress
            .filter(({ node }) => node !== id)
            .map(({ node, matchIndex, nextIndex, state }) => ({
              uuid: uuidOf(node),
              matchIndex,
              nextIndex,
              state,
            }))
        : [],
    isVoter: isVoter(raft.membership, id),
    isLearner: isLearner(raft.membership, id),
    members: { voters: raft.membership.voters, outgoing: raft.membership.outgoing },
    keys: machine.values,
    clockSpeed,
    wiped,
  };
}

/** The same uuid as in `defaultIdentity`. */
export function uuidOf(id: NodeId): string {
  return `node-${id}`;
}

function timerOf({ status, raft, tickedAt, tickLength }: Host): ElectionTimer | undefined {
  const isWaiting = status === "running" && raft.role !== "leader";
  if (!isWaiting || !Number.isFinite(ticksUntilDue(raft))) return undefined;
  const { electionElapsed, electionTimeout } = raft;
  const startedAt = tickedAt - electionElapsed * tickLength;
  return {
    startedAt: instant(inMilliseconds(startedAt)),
    expiresAt: instant(inMilliseconds(startedAt + electionTimeout * tickLength)),
  };
}

function votesOf({ status, raft }: Host): VoteCount | undefined {
  const isCandidate = raft.role === "candidate" || raft.role === "pre-candidate";
  if (!isCandidate || status !== "running") return undefined;
  const of = (granted: boolean): readonly string[] =>
    raft.votes.filter((vote) => vote.granted === granted).map(({ node }) => uuidOf(node));
  const granted = new Set([uuidOf(raft.id), ...of(true)]);
  return {
    granted: [...granted],
    refused: of(false),
    needed: majorityOf(raft.membership.voters.length),
  };
}

function logOf(
  { raft }: Host,
  expectedTerm: ExpectedTerm,
  maxEntries: number,
): readonly SimulatedEntry[] {
  const last = lastIndex(raft.log);
  return entriesBetween(raft.log, last - maxEntries + 1, last).map((entry) => {
    const good = expectedTerm(entry.index);
    return {
      index: entry.index,
      term: entry.term,
      text: entryText(entry),
      committed: entry.index <= raft.commitIndex,
      conflicting: good !== undefined && good !== entry.term,
    };
  });
}

/** The expected term at an index; undefined when nothing is decided. */
type ExpectedTerm = (index: number) => number | undefined;

/** Which term an entry should have: that of the committed entry, or else of the leader's. */
function expectedTerms(hosts: readonly Host[]): ExpectedTerm {
  const running = hosts.filter(({ status }) => status === "running");
  let committed: Host | undefined;
  let leader: Host | undefined;
  for (const host of running) {
    const { raft } = host;
    if (raft.commitIndex > (committed?.raft.commitIndex ?? 0)) committed = host;
    if (raft.role === "leader" && raft.term > (leader?.raft.term ?? 0)) leader = host;
  }
  const termIn = (log: Log | undefined, index: number): number | undefined =>
    log === undefined || index < log.snapshot.index ? undefined : termAt(log, index);
  return (index) =>
    committed !== undefined && index <= committed.raft.commitIndex
      ? termIn(committed.raft.log, index)
      : termIn(leader?.raft.log, index);
}

const CHANGE_WORDS: Readonly<Record<NodeChange["type"], string>> = {
  "add-voter": "add",
  "add-learner": "add learner",
  remove: "remove",
  update: "update",
};

/** "x=3", "no-op", or a description of the membership change. */
function entryText({ data }: LogEntry): string {
  if (data.type === "no-op") return "no-op";
  if (data.type === "change-members") {
    const { changes } = data.change;
    if (changes.length === 0) return "leave joint";
    return changes.map(({ type, node }) => `${CHANGE_WORDS[type]} node-${node}`).join(", ");
  }
  const command = parseCommand(data.value);
  return command === undefined ? data.value : `${command.key}=${command.value}`;
}

/** The value of a message's field as text. */
function fieldValueText(value: unknown): string {
  if (typeof value === "string") return value === "" ? "none" : value;
  if (typeof value === "boolean") return value ? "yes" : "no";
  return typeof value === "number" ? `${value}` : JSON.stringify(value);
}
