/** Writes, alone and in bursts, to clusters that report their logs, and keeps each entry's truth. */
import type { Message } from "#viewer/core/protocol/index.ts";
import { drawLecture } from "../faults/lectures/lecture.ts";
import { CREATE_SOURCE } from "../faults/lectures/sources.ts";
import { EPOCH, nameOf } from "../faults/simulated-cluster.ts";
import { hashOf } from "../faults/views/habits.ts";
import { WARM_UP_MS, traceOf } from "../faults/views/trace.ts";
import type { Line, Stream } from "../laws/stream.ts";
import { type Pick, picker } from "../truth/faults.ts";
import { WriteTruth } from "../truth/judge-write-steps.ts";
import {
  type Copy,
  type Member,
  RelabellingCluster,
  type TrueEntry,
  isConnected,
  reportOf,
} from "./relabelling-cluster.ts";

export interface LoggedTrial {
  readonly stream: Stream;
  readonly entries: readonly TrueEntry[];
  /** All members' logs at each tick, if they relabel entries. */
  readonly moments?: readonly { readonly at: number; readonly logs: readonly Log[] }[];
}

type Log = readonly Copy[];

const TICK_MS = 100;
const POLL_MS = 300;
const HEARTBEAT_MS = 1_000;
const SCENE_MS = 4_000;
const LENGTH_MS = 120_000;

/** Returns a function that says how many writes have come due since it was last asked. */
function createWriter(pick: Pick): (at: number) => number {
  let dueAt = pick(4_000, 8_000);
  let left = 0;
  let gapMs = 0;

  return (at) => {
    let count = 0;
    for (; dueAt <= at; count += 1) {
      if (left === 0) {
        left = [1, 1, 2, 5, 30][pick(0, 4)]!;
        gapMs = [10, 100, left > 5 ? 200 : 1_500][pick(0, 2)]!;
      }

      left -= 1;
      dueAt += left > 0 ? gapMs : pick(2_000, 12_000);
    }
    return count;
  };
}

/** The seeds take turns with the demo and the Go exporter. Sound clusters only have planned changes. */
export function simulatedTrial(seed: number, isSound: boolean): LoggedTrial {
  const lecture = drawLecture(seed, {
    count: 4,
    source: seed % 2 === 0 ? "demo" : "pfsd",
    ...(isSound && { possible: ["handover", "remove"], isApart: true }),
  });
  const source = CREATE_SOURCE[lecture.source](lecture);
  const takeWrites = createWriter(picker(hashOf(`bursts ${seed}`)));
  const truth = new WriteTruth(nameOf);
  const writes = new Set<unknown>();

  const trace = traceOf(seed, {
    schedule: { ...lecture, spells: [{ from: 0, writesPerSecond: 0 }] },
    snapshotEvery: 1_000,
    onFact(fact, world) {
      truth.onFact(fact, world);
      source.onFact?.(fact, world);
    },
    onStep(step, cluster) {
      const leaders = step.hosts.filter(
        ({ status, raft }) => status === "running" && raft.role === "leader",
      );
      for (let left = takeWrites(step.at); left > 0; left -= 1) {
        for (const { id } of leaders) {
          cluster.act({ type: "write", node: id, key: "x", value: "1" });
        }
      }
      source.onStep?.(step, cluster);
    },
  });

  for (const { raft } of trace.steps.at(-1)!.hosts) {
    for (const entry of raft.log.entries) {
      if (entry.data.type === "normal") writes.add(truth.of(entry));
    }
  }

  const entries = [...truth.entries.values()].map((entry) => ({
    index: entry.index,
    term: entry.term,
    isWrite: writes.has(entry),
    committedAt: entry.committedAt - WARM_UP_MS,
  }));
  return { stream: source.streamOf(trace, 0, seed % 5), entries };
}

/** In a sound cluster, one follower is slow, and the leader hands over before it has caught up. */
export function relabellingTrial(seed: number, isSound: boolean): LoggedTrial {
  const pick = picker(hashOf(`relabelling ${seed}`));
  const oneOf = (all: readonly Member[]): Member | undefined => all[pick(0, all.length - 1)];
  const takeWrites = createWriter(pick);
  const cluster = new RelabellingCluster();
  const { members } = cluster;
  const slow = members.at(-1);

  const shown = new Map<Member, string>();
  const nodes = members.map(reportOf);
  const stream: Line[] = [
    { at: 0, messages: [{ type: "state", nodes, origin: { kind: "pfsd" }, ts: EPOCH }] },
  ];
  const moments: { at: number; logs: readonly Log[] }[] = [];
  let ledAt = 0;

  for (let at = TICK_MS; at <= LENGTH_MS; at += TICK_MS) {
    const messages: Message[] = [];
    for (const each of members) if (each.role === "candidate") each.role = "leader";
    if (!isSound && at % SCENE_MS === 0) disturb(cluster, pick);

    const isLed = cluster.leaders.some(isConnected);
    if (isLed) ledAt = at;
    const handsOver = isLed && at % SCENE_MS === SCENE_MS - POLL_MS && pick(0, 1) === 0;
    const heir = (handsOver || at - ledAt >= 3_000) && oneOf(cluster.electable);
    if (heir) cluster.stand(heir);

    const count = takeWrites(at);
    for (const leader of cluster.leaders) {
      const isDue = at % HEARTBEAT_MS === 0 || leader.progress.size === 0;
      for (const each of members) {
        if (each === leader || leader.role !== "leader" || (each === slow && !isDue)) continue;
        messages.push(...cluster.call(leader, each, at, isDue));
      }
      for (let n = 0; n < count && leader.role === "leader"; n += 1) cluster.write(leader);
    }

    for (const [place, member] of members.entries()) {
      const node = reportOf(member);
      const isPolled = (at + place * TICK_MS) % POLL_MS === 0;
      const isNewRole = shown.get(member)?.includes(`"${node.state}"`) !== true;
      if (!(isPolled || isNewRole) || shown.get(member) === JSON.stringify(node)) continue;
      shown.set(member, JSON.stringify(node));
      messages.push({ type: "nodechange", action: "update", node });
    }

    stream.push(...messages.map((each) => ({ at, messages: [{ ...each, ts: EPOCH + at }] })));
    moments.push({ at, logs: members.map(({ log }) => log) });
  }

  return { stream, entries: cluster.entries, moments };
}

/** Takes a member away, often the leader, or brings one back. */
function disturb({ members, leaders }: RelabellingCluster, pick: Pick): void {
  const away = members.filter((each) => !isConnected(each));
  const back = away[pick(0, 2)];
  if (back !== undefined) {
    back.isDown = false;
    back.isCutOff = false;
    return;
  }

  const victim = (pick(0, 1) === 0 && leaders.find(isConnected)) || members[pick(0, 4)]!;
  if (pick(0, 1) === 0) {
    victim.isCutOff = true;
  } else {
    victim.isDown = true;
    victim.role = "follower";
  }
}
