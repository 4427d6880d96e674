/** Puts the simulator through one fault after another, and keeps all that any exporter could tell. */
import type { RaftMessage } from "#classroom/core/raft/index.ts";
import { type FactListener, type Host, inMilliseconds } from "#classroom/core/simulation/index.ts";
import { type Pick, picker } from "../../truth/faults.ts";
import { type Conditions, Director } from "../director.ts";
import { type Schedule, deckOf } from "../schedule.ts";
import { STEP_MS, SimulatedCluster, nameOf } from "../simulated-cluster.ts";
import { hashOf } from "./habits.ts";
import type { Fault, Reign } from "./view-run.ts";

/** A message that leaves or arrives. Times are milliseconds after the warm-up. */
export interface Passage {
  readonly at: number;
  readonly way: "sent" | "received";
  readonly message: RaftMessage;
}

export interface Step {
  readonly at: number;
  readonly hosts: readonly Host[];
  readonly conditions: Conditions;
  readonly passages: readonly Passage[];
}

export interface Trace {
  readonly steps: readonly Step[];
  readonly schedule: readonly Fault[];
  /** The replies to calls that carried no entries. */
  readonly idleReplies: ReadonlySet<RaftMessage>;
  readonly writtenAt: readonly number[];
  /** One may be shorter than a step. */
  readonly reigns: readonly Reign[];
}

const FAULTS = 4;
export const WARM_UP_MS = 10_000;
const FAULT_MS = 16_000;
const REST_MS = 16_000;

/** A schedule to play in place of the seed's own, with someone who follows it. */
export interface Performance {
  readonly schedule: Schedule;
  readonly snapshotEvery: number;
  readonly onFact: FactListener;
  onStep(step: Step, cluster: SimulatedCluster): void;
}

export function traceOf(seed: number, performance?: Performance): Trace {
  const pick = picker(hashOf(`cluster ${seed}`));
  const planned = performance?.schedule ?? drawFaults(pick);
  const passages: Passage[] = [];
  const idleReplies = new Set<RaftMessage>();
  const writtenAt: number[] = [];
  const reigns = new Map<number, Reign>();

  const noteRole = (id: Host["id"], { role, term }: Host["raft"], at: number): void => {
    if (role !== "leader" || at < 0) return;
    const until = at / 1_000;
    reigns.set(term, { name: nameOf(id), from: reigns.get(term)?.from ?? until, until });
  };

  const hear: FactListener = (fact, world) => {
    performance?.onFact(fact, world);
    const at = Math.round(inMilliseconds(fact.at)) - WARM_UP_MS;
    if (fact.type === "returned") writtenAt.push(at);
    if (fact.type === "sent") passages.push({ at, way: "sent", message: fact.packet.message });
    if (fact.type === "stepped") noteRole(fact.host, fact.output.node, at);
    if (fact.type !== "stepped" || !("message" in fact.input)) return;

    const { message } = fact.input;
    passages.push({ at, way: "received", message });

    if (message.type === "heartbeat" || ("entries" in message && message.entries.length === 0)) {
      for (const reply of fact.output.messages) idleReplies.add(reply);
    }
  };

  const checksQuorum = pick(0, 2) === 0;
  const cluster = new SimulatedCluster(
    pick(1, 1e9),
    planned.voters,
    hear,
    checksQuorum,
    performance?.snapshotEvery,
  );

  const director = new Director(planned, 0);
  const steps: Step[] = [];
  for (let at = STEP_MS - WARM_UP_MS; at <= planned.lengthMs; at += STEP_MS) {
    const conditions = director.conditionsAt(Math.max(0, at), cluster.leader);
    cluster.step(at + WARM_UP_MS, conditions);
    const step = { at, hosts: cluster.world.hosts, conditions, passages: passages.splice(0) };
    for (const { id, status, raft } of step.hosts) if (status === "running") noteRole(id, raft, at);
    if (at >= 0) steps.push(step);
    performance?.onStep(step, cluster);
  }

  const victims = director.events.flatMap(({ on }) => on ?? []);
  const schedule = planned.faults.map(({ kind, target, from, until }, index) => ({
    fault: `${kind === "isolate" ? "cut" : kind}-${target}`,
    members: victims[index]!.split("+"),
    from: from / 1_000,
    until: until / 1_000,
  }));

  return { steps, schedule, idleReplies, writtenAt, reigns: [...reigns.values()] };
}

function drawFaults(pick: Pick): Schedule {
  const nextKind = deckOf(["kill", "freeze", "isolate"] as const, pick);
  const nextTarget = deckOf(["leader", "follower", "minority", "majority"] as const, pick);
  const nextRate = deckOf([0, 2], pick);

  const faults = Array.from({ length: FAULTS }, (_, index) => {
    const from = REST_MS + index * (FAULT_MS + REST_MS);
    return {
      kind: nextKind(),
      target: nextTarget(),
      from,
      until: from + FAULT_MS,
      choice: pick(0, 59),
    };
  });

  const spells = faults.map(({ from }) => ({
    from: from - REST_MS / 2,
    writesPerSecond: nextRate(),
  }));

  return {
    voters: pick(0, 1) === 0 ? 3 : 5,
    spells: [{ from: 0, writesPerSecond: 2 }, ...spells],
    faults,
    lengthMs: faults.at(-1)!.until + REST_MS,
  };
}
