/** Applies actions to a simulated world, or rejects them with a sentence. */
import {
  type MembershipChange,
  type NodeChange,
  type StepInput,
  emptyDisk,
  restartNode,
} from "../../raft/index.ts";
import { answerReads } from "../requests/client-answers.ts";
import { newClients } from "../world/create.ts";
import { makeRequest, retryRequest } from "../clients/make-request.ts";
import { noteLostCopies } from "../requests/write-outcomes.ts";
import { type SimulationSetup, autopilotFor, inTicks } from "../inputs/setup.ts";
import { firstMembership, newHost, nodeOptions } from "../world/create.ts";
import {
  type HostDraft,
  type WorldDraft,
  closeWorldDraft,
  emitFact,
  halt,
  openWorldDraft,
  editableHost,
} from "../world/draft.ts";
import type { FactListener, StatusCause } from "../world/fact.ts";
import { isAlive, tickLengthAt, timeoutOf } from "../world/host.ts";
import type { NetworkPacket, NetworkPath } from "../world/network.ts";
import { deliverInput, putOnDisk, releaseOutput, wake } from "../process/process.ts";
import { losePacket, putInFlight } from "../process/send.ts";
import { machineFrom, machineText } from "../world/state-machine.ts";
import { NEVER } from "../inputs/time.ts";
import { type World, hostOf, leaderOf, nameOfHost, newAutopilot } from "../world/world.ts";
import { type Action, type ActionType, MAX_NODES } from "../inputs/action.ts";
import { changeTimers } from "./timer-settings.ts";

interface ActionResult {
  readonly world: World;
  /** Why the action was rejected, as a sentence. The world is unchanged then. */
  readonly refusal?: string;
}

/** Returns the world after the action, at the same time. The given world is not changed. */
export function worldAfter(world: World, action: Action, onFact?: FactListener): ActionResult {
  const draft = openWorldDraft(world, onFact);
  const refusal = perform(draft, action);
  return refusal === undefined ? { world: closeWorldDraft(draft) } : { world, refusal };
}

/** Performs an action that has passed `checkAction`. Returns the reason if it is refused. */
export function perform(draft: WorldDraft, action: Action): ActionRefusal {
  const { requests } = draft;
  const unknown = namedNodes(action).find((node) => hostOf(draft, node) === undefined);
  // The cast is safe: each handler is stored under the type of action that it takes.
  const handle = HANDLERS[action.type] as (draft: WorldDraft, action: Action) => ActionRefusal;
  const refusal = unknown === undefined ? handle(draft, action) : `There is no node ${unknown}.`;
  emitFact(draft, { type: "acted", action, ...(refusal === undefined ? {} : { refusal }) });
  // A client's request counts as performed even if its host is down, because it was recorded.
  return draft.requests === requests ? refusal : undefined;
}

/** Undefined on success; otherwise the reason, as a sentence. */
type ActionRefusal = string | undefined;

type ActionHandler<T> = (draft: WorldDraft, action: Action & { readonly type: T }) => ActionRefusal;

const HANDLERS: { readonly [T in ActionType]: ActionHandler<T> } = {
  crash: (draft, { node }) => crash(draft, editableHost(draft, node)),
  restart: (draft, { node }) => restart(draft, editableHost(draft, node)),
  pause: (draft, { node }) => pause(draft, editableHost(draft, node)),
  resume: (draft, { node }) => resume(draft, editableHost(draft, node)),
  "time-out-now": (draft, { node }) => timeOutNow(draft, editableHost(draft, node)),
  "wipe-disk": (draft, { node }) => wipeDisk(draft, editableHost(draft, node)),
  compact: (draft, { node }) => compactLog(draft, editableHost(draft, node)),
  "clock-speed": (draft, { node, speed }) => setClockSpeed(draft, editableHost(draft, node), speed),
  "spread-timers": (draft) => setTimers(draft, true),
  "align-timers": (draft) => setTimers(draft, false),
  "hold-timers": (draft, { on }) => changeTimers(draft, { holdsTimers: on }),
  "election-timeout": (draft, { timeout }) =>
    changeTimers(draft, { pace: { ...draft.setup.pace, election: timeout } }),

  "resume-all"(draft) {
    for (const { id, status } of draft.hosts) {
      if (status === "paused") resume(draft, editableHost(draft, id));
      else if (status === "stopped") restart(draft, editableHost(draft, id));
    }
    return undefined;
  },

  "big-outage"(draft) {
    for (const { id } of draft.hosts) crash(draft, editableHost(draft, id));
    return undefined;
  },

  isolate({ network }, { node }) {
    if (!network.isolated.includes(node)) {
      network.isolated = [...network.isolated, node].toSorted((a, b) => a - b);
    }
    return undefined;
  },

  reconnect({ network }, { node }) {
    network.isolated = network.isolated.filter((other) => other !== node);
    network.cuts = network.cuts.filter(({ from, to }) => from !== node && to !== node);
    return undefined;
  },

  partition({ network }, { groups }) {
    const named = groups.flat();
    if (new Set(named).size < named.length) return "A node can be in one group only.";
    network.groups = groups;
    return undefined;
  },

  cut: cutPath,

  "cut-link": (draft, { from, to }) =>
    cutPath(draft, { from, to }) ?? cutPath(draft, { from: to, to: from }),

  "heal-link"({ network }, { from, to, both }) {
    const left = network.cuts.filter(
      (cut) =>
        !(cut.from === from && cut.to === to) && !(both && cut.from === to && cut.to === from),
    );
    if (left.length === network.cuts.length) return "This link has no cut of its own.";
    network.cuts = left;
    return undefined;
  },

  /** A path with the network's own latency is no longer a slow path. */
  "slow-path"({ network }, { from, to, latency, jitter }) {
    const others = network.slow.filter((path) => path.from !== from || path.to !== to);
    const isUsual = latency === network.latency && jitter === network.jitter;
    network.slow = isUsual ? others : [...others, { from, to, latency, jitter }];
    return undefined;
  },

  latency({ network }, { latency, jitter }) {
    network.latency = latency;
    network.jitter = jitter;
    return undefined;
  },

  loss: setRate,
  duplication: setRate,
  reordering: setRate,

  heal({ network }) {
    network.groups = [];
    network.isolated = [];
    network.cuts = [];
    network.slow = [];
    return undefined;
  },

  "drop-message": (draft, { id }) =>
    withMessage(draft, id, (packet) => losePacket(draft, packet, "dropped")),

  /** A delayed message may be overtaken. Otherwise it would hold up everything behind it. */
  "delay-message": (draft, { id, by }) =>
    withMessage(draft, id, (packet) => {
      putInFlight(draft, { ...packet, arrivesAt: packet.arrivesAt + by, inOrder: false });
    }),

  "add-voter": addNode,
  "add-learner": addNode,
  "remove-node": (draft, { node }) => changeSimply(draft, { type: "remove", node }),
  "change-members": (draft, { change }) => changeMembers(draft, change),
  "leave-joint": (draft) => changeMembers(draft, { transition: "auto", changes: [] }),

  /** The leader stops accepting writes, and lets that node start an election. */
  "transfer-leadership"(draft, { node: transferee }) {
    const leader = leaderOf(draft);
    if (leader === undefined) return "There is no leader that could give the leadership away.";
    if (leader.id === transferee) return `${leader.name} leads already.`;
    deliverInput(draft, editableHost(draft, leader.id), {
      type: "transfer-leadership",
      transferee,
    });
    return undefined;
  },

  "break-rules": (draft, { faults }) => setRules(draft, { broken: faults }),
  "pre-vote": (draft, { on }) => setRules(draft, { preVote: on }),
  "check-quorum": (draft, { on }) =>
    !on && draft.setup.readOnly !== "safe"
      ? "Reads from a lease need CheckQuorum, which makes the lease end."
      : setRules(draft, { checkQuorum: on }),

  write: (draft, { node, key, value, background }) =>
    makeRequest(draft, node, { kind: "write", key, value, ...(background && { background }) }),
  read: (draft, { node, key }) => makeRequest(draft, node, { kind: "read", key }),
  "local-read": (draft, { node, key }) => makeRequest(draft, node, { kind: "local-read", key }),
  retry: retryRequest,
  autopilot: (draft, { on }) => setAutopilot(draft, on),
};

function setAutopilot(draft: WorldDraft, on: boolean): ActionRefusal {
  const { setup, clients, now } = draft;
  if (!on) delete draft.autopilot;
  else if (draft.autopilot === undefined) {
    const options = setup.autopilot ?? autopilotFor(setup.pace);
    draft.autopilot = newAutopilot(options, setup.seed, now);
    // Without a client nothing would happen between two failures.
    if (clients.every(({ isOneOff: once }) => once)) clients.push(...newClients(setup, now, 1));
  }
  return undefined;
}

function namedNodes(action: Action): readonly number[] {
  if ("node" in action) return [action.node];
  if ("from" in action) return [action.from, action.to];
  return action.type === "partition" ? action.groups.flat() : [];
}

// Actions on single processes: crash, pause, restart and others.

function crash(draft: WorldDraft, host: HostDraft, cause: StatusCause = "crash"): ActionRefusal {
  const { id, name, pendingWrite } = host;
  if (!isAlive(host)) return `${name} does not run.`;
  halt(host, "stopped");
  // A write that reached the disk stays, even if the process did not learn of it.
  if (pendingWrite !== undefined && pendingWrite.onDiskAt <= draft.now) {
    putOnDisk(draft, host, pendingWrite.write);
  }
  emitFact(draft, { type: "status", host: id, status: "stopped", cause });
  noteLostCopies(draft);
  return undefined;
}

function restart(draft: WorldDraft, host: HostDraft): ActionRefusal {
  const { id, name, status, disk } = host;
  if (status === "removed") return `${name} was removed for good; add a new node in its place.`;
  if (status !== "stopped") return `${name} runs already.`;
  host.starts++;
  // The node starts with the rules that are in force now, not with those from before it stopped.
  const output = restartNode(nodeOptions(draft.setup, id, host.starts), disk);
  host.status = "running";
  host.raft = output.node;
  host.machine = machineFrom(disk.snapshot);
  host.tickedAt = draft.now;
  emitFact(draft, { type: "status", host: id, status: "running", cause: "restart" });
  releaseOutput(draft, host, { ...output, restore: undefined });
  wake(draft, host);
  return undefined;
}

function pause(draft: WorldDraft, host: HostDraft): ActionRefusal {
  if (host.status !== "running") return `${host.name} does not run.`;
  host.status = "paused";
  host.dueAt = NEVER;
  emitFact(draft, { type: "status", host: host.id, status: "paused", cause: "pause" });
  return undefined;
}

/** Resumes a paused host. Its clock catches up, but by at most two election timeouts. */
function resume(draft: WorldDraft, host: HostDraft): ActionRefusal {
  if (host.status !== "paused") return `${host.name} is not paused.`;
  const { pace } = draft.setup;
  const seen = 2 * inTicks(pace, pace.election) * host.tickLength;
  host.status = "running";
  host.tickedAt = Math.max(host.tickedAt, draft.now - seen);
  host.dueAt = Math.max(draft.now, host.pendingWrite?.doneAt ?? draft.now);
  emitFact(draft, { type: "status", host: host.id, status: "running", cause: "resume" });
  answerReads(draft, host);
  return undefined;
}

function wipeDisk(draft: WorldDraft, host: HostDraft): ActionRefusal {
  if (host.status === "removed") return `${host.name} was removed for good.`;
  if (host.status !== "stopped") crash(draft, host, "wipe");
  host.disk = emptyDisk(firstMembership(draft.setup));
  host.wiped = true;
  emitFact(draft, { type: "wrote", host: host.id, disk: host.disk });
  noteLostCopies(draft);
  return undefined;
}

function timeOutNow(draft: WorldDraft, host: HostDraft): ActionRefusal {
  if (host.status !== "running") return `${host.name} does not run.`;
  if (host.raft.role === "leader") return `${host.name} leads, and has no election timer.`;
  return deliverOrRefuse(draft, host, { type: "campaign" });
}

function compactLog(draft: WorldDraft, host: HostDraft): ActionRefusal {
  const { name, status, machine, raft } = host;
  if (status !== "running") return `${name} does not run.`;
  const { applied } = machine;
  if (applied <= raft.log.snapshot.index) return `${name} has nothing applied to compact.`;
  return deliverOrRefuse(draft, host, {
    type: "compact",
    index: applied,
    data: machineText(machine),
  });
}

/** Changes the length of the host's future ticks. Ticks that have passed still count. */
function setClockSpeed(draft: WorldDraft, host: HostDraft, clockSpeed: number): ActionRefusal {
  const tickLength = tickLengthAt(draft.setup.pace, clockSpeed);
  const since = Math.floor(((draft.now - host.tickedAt) * tickLength) / host.tickLength);
  host.clockSpeed = clockSpeed;
  host.tickLength = tickLength;
  host.tickedAt = draft.now - since;
  if (host.status === "running" && host.pendingWrite === undefined) host.dueAt = timeoutOf(host);
  return undefined;
}

/** Lets all election timers run out one after the other, or together after one timeout. */
function setTimers(draft: WorldDraft, isSpread: boolean): ActionRefusal {
  const { pace } = draft.setup;
  const ticks = inTicks(pace, pace.election);
  const waiting = draft.hosts.filter(
    ({ status, raft }) => status === "running" && raft.role !== "leader",
  );
  if (draft.setup.holdsTimers === true) return "The election timers are held.";
  if (waiting.length === 0) return "No election timer runs.";
  for (const [position, { id }] of waiting.entries()) {
    const ticksLeft = ticks + (isSpread ? Math.floor((ticks * position) / waiting.length) : 0);
    deliverInput(draft, editableHost(draft, id), { type: "set-election-timer", ticksLeft });
  }
  return undefined;
}

function deliverOrRefuse(draft: WorldDraft, host: HostDraft, input: StepInput): ActionRefusal {
  return deliverInput(draft, host, input) ? undefined : `${host.name} has too much to do already.`;
}

// Actions on network paths and on messages in flight.

function cutPath({ network }: WorldDraft, { from, to }: NetworkPath): ActionRefusal {
  if (from === to) return "A node needs no path to itself.";
  if (!network.cuts.some((cut) => cut.from === from && cut.to === to)) {
    network.cuts = [...network.cuts, { from, to }];
  }
  return undefined;
}

function setRate(
  { network }: WorldDraft,
  { type, permille }: { type: "loss" | "duplication" | "reordering"; permille: number },
): ActionRefusal {
  network[type] = permille;
  return undefined;
}

/** Takes the message with this id out of the network, and passes it to `handle`. */
function withMessage(
  { network }: WorldDraft,
  id: number,
  handle: (packet: NetworkPacket) => void,
): ActionRefusal {
  const index = network.inFlight.findIndex((packet) => packet.id === id);
  const [packet] = index === -1 ? [] : network.inFlight.splice(index, 1);
  if (packet === undefined) return `Message ${id} is not on its way.`;
  handle(packet);
  return undefined;
}

// Actions that change the cluster's members.

function addNode(draft: WorldDraft, { type }: Pick<NodeChange, "type">): ActionRefusal {
  return changeSimply(draft, { type, node: Math.max(...draft.hosts.map(({ id }) => id)) + 1 });
}

function changeSimply(draft: WorldDraft, change: NodeChange): ActionRefusal {
  return changeMembers(draft, { transition: "auto", changes: [change] });
}

/** Proposes the change to the leader. Hosts of new members are started first. */
function changeMembers(draft: WorldDraft, change: MembershipChange): ActionRefusal {
  const leader = leaderOf(draft);
  if (leader === undefined) return "There is no leader to ask for it.";
  const nodes = change.changes.filter(({ type }) => type !== "remove").map(({ node }) => node);
  const gone = nodes.find((node) => hostOf(draft, node)?.status === "removed");
  if (gone !== undefined) return `${nameOfHost(draft, gone)} was removed for good; add a new node.`;
  const unknown = [...new Set(nodes)].filter((node) => hostOf(draft, node) === undefined);
  if (draft.hosts.length + unknown.length > MAX_NODES) {
    return `A world has at most ${MAX_NODES} nodes.`;
  }
  for (const node of unknown) {
    draft.hosts.push(newHost(draft.setup, node, draft.now));
    draft.hosts.sort((a, b) => a.id - b.id);
    emitFact(draft, { type: "status", host: node, status: "running", cause: "join" });
  }
  deliverInput(draft, editableHost(draft, leader.id), { type: "change-members", change });
  return undefined;
}

/** Changes the rules on all nodes, now and after each restart. */
function setRules(
  draft: WorldDraft,
  rules: Partial<Pick<SimulationSetup, "broken" | "preVote" | "checkQuorum">>,
): ActionRefusal {
  draft.setup = { ...draft.setup, ...rules };
  for (const { id, raft, starts } of draft.hosts) {
    editableHost(draft, id).raft = { ...raft, options: nodeOptions(draft.setup, id, starts) };
  }
  return undefined;
}
