/** Applies actions to a simulated world, or rejects them with a sentence. */
import { makeRequest, retryRequest } from "../clients/make-request.ts";
import type { Action, ActionType, ActionRefusal } from "../inputs/action.ts";
import { type SimulationSetup, autopilotFor } from "../inputs/setup.ts";
import { deliverInput } from "../process/process.ts";
import { losePacket, putInFlight } from "../process/send.ts";
import { newClients, nodeOptions } from "../world/create.ts";
import {
  type WorldDraft,
  closeWorldDraft,
  emitFact,
  openWorldDraft,
  editableHost,
} from "../world/draft.ts";
import type { FactListener } from "../world/fact.ts";
import { type World, hostOf, leaderOf, newAutopilot } from "../world/world.ts";
import {
  crash,
  restart,
  pause,
  resume,
  wipeDisk,
  timeOutNow,
  compactLog,
  setClockSpeed,
  setTimers,
} from "./host-actions.ts";
import { addNode, changeSimply, changeMembers } from "./member-actions.ts";
import { cutPath, setRate, withMessage } from "./network-actions.ts";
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
      if (status === "paused") {
        resume(draft, editableHost(draft, id));
      } else if (status === "stopped") {
        restart(draft, editableHost(draft, id));
      }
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
  if (!on) {
    delete draft.autopilot;
  } else if (draft.autopilot === undefined) {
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
