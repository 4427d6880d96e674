/** Gives a lecture on the simulator, in virtual time. */
import type { Stream } from "../../laws/stream.ts";
import { WriteTruth } from "../../truth/judge-write-steps.ts";
import { MEMBERS } from "../director.ts";
import { nameOf } from "../simulated-cluster.ts";
import { type Passage, traceOf } from "../views/trace.ts";
import type { Lecture } from "./lecture.ts";
import { CREATE_SOURCE } from "./sources.ts";
import {
  type TrueEvent,
  type TrueMessage,
  type TrueMoment,
  type TruePast,
  type TrueVote,
  eventCollector,
  momentOf,
  voteCollector,
} from "./true-past.ts";
import { type TrueLoss, lossesIn } from "../lost-leaders.ts";

export interface Viewer {
  readonly name: "first" | "late" | "reloaded";
  /** When it came. Its stream may begin earlier, with an exporter's past. */
  readonly from: number;
  /** Timed by the lecture's clock. */
  readonly stream: Stream;
}

export interface PlayedLecture {
  readonly truth: TruePast;
  /** Only the simulator knows the story of each entry. */
  readonly writes?: WriteTruth;
  /** The leaders that died or froze, if the source shows enough to hold it to their true times. */
  readonly losses?: readonly TrueLoss[];
  readonly delayMs: number;
  readonly viewers: readonly Viewer[];
}

export function play(lecture: Lecture): PlayedLecture {
  const source = CREATE_SOURCE[lecture.source](lecture);
  const moments: TrueMoment[] = [];
  const events: TrueEvent[] = [];
  const writes = new WriteTruth(nameOf);
  const collect = eventCollector(events);
  const votes: TrueVote[] = [];
  const collectVotes = voteCollector(votes);

  /** At each fault, the host on each machine. One that was removed is followed by a new one. */
  const hostsAt = new Map<number, ReadonlyMap<string, number>>();
  const trace = traceOf(lecture.seed, {
    schedule: lecture,
    snapshotEvery: 20,
    onFact(fact, world) {
      collect(fact, world);
      collectVotes(fact, world);
      writes.onFact(fact, world);
      source.onFact?.(fact, world);
    },
    onStep(step, cluster) {
      const { at } = step;
      if (at % 4_000 === 0) cluster.writeToOldLeaders();
      // A member that joins during a split bridges it for one step, which a sample could miss.
      const hasJoined = cluster.world.hosts.length > (moments.at(-1)?.terms.size ?? Infinity);
      if (at % 100 === 0 || hasJoined) {
        moments.push({ ...momentOf(cluster.world, at), lingering: source.lingering?.() });
      }
      if (lecture.faults.some(({ from }) => from === at)) hostsAt.set(at, new Map(cluster.hosts));
      source.onStep?.(step, cluster);
    },
  });

  const faults = lecture.faults.map(({ kind, from, until }, index) => {
    const members = trace.schedule[index]!.members.map((machine) =>
      nameOf(hostsAt.get(from)!.get(machine)!),
    );
    return { kind, from, until, members };
  });

  const arrivals = [
    ["first", 0],
    ["late", lecture.lateAt],
    ["reloaded", lecture.reloadAt],
  ] as const;

  const viewers = arrivals
    .filter(([, from]) => from < lecture.lengthMs)
    .map(([name, from]) => {
      const host = (lecture.seed + Number(name === "late")) % MEMBERS.length;
      return { name, from, stream: source.streamOf(trace, from, host) };
    });

  const messages = trace.steps.flatMap(({ passages }) => passages.map(messageOf));
  const truth = { moments, events, faults, votes, messages };
  const losses = lecture.source === "plain" ? lossesIn(trace) : [];
  return { truth, writes, losses, delayMs: source.delayMs, viewers };
}

function messageOf({ at, way, message }: Passage): TrueMessage {
  const { from, to, type } = message;
  const ends = { source: nameOf(from), target: nameOf(to) };
  const arrival = way === "received" && { arrived: message };
  return { at, ...ends, isReply: type.endsWith("-reply"), ...arrival };
}
