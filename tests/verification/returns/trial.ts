/** Lets members of a simulated cluster go and come back, and notes how each call was really handled. */
import type { RaftMessage, RaftNode } from "#classroom/core/raft/index.ts";
import { inMilliseconds } from "#classroom/core/simulation/index.ts";
import { drawLecture } from "../faults/lectures/lecture.ts";
import { CREATE_SOURCE } from "../faults/lectures/sources.ts";
import { nameOf } from "../faults/simulated-cluster.ts";
import { type Step, WARM_UP_MS, traceOf } from "../faults/views/trace.ts";
import type { Stream } from "../laws/stream.ts";

/** A leader's call as its receiver handled it. Members go by their names. */
export interface HandledCall {
  readonly at: number;
  readonly leader: string;
  readonly member: string;
  readonly call: RaftMessage;
  readonly before: RaftNode;
  readonly after: RaftNode;
  readonly reply: RaftMessage | undefined;
}

export interface Trial {
  readonly stream: Stream;
  readonly lengthMs: number;
  readonly calls: readonly HandledCall[];
  readonly steps: readonly Step[];
}

/** The seeds take turns with the sources. A sound cluster only has handovers. */
export function trialOf(seed: number, isSound: boolean): Trial {
  const lecture = drawLecture(seed, {
    count: isSound ? 3 : 6,
    possible: isSound ? ["handover"] : ["kill", "kill", "freeze", "link", "isolate", "split"],
    isApart: isSound || seed % 4 < 2,
    source: seed % 2 === 0 ? "demo" : "pfsd",
  });
  const source = CREATE_SOURCE[lecture.source](lecture);
  const calls: HandledCall[] = [];

  const trace = traceOf(seed, {
    schedule: lecture,
    snapshotEvery: seed % 5 === 0 ? 20 : 1_000,
    onFact(fact, world) {
      source.onFact?.(fact, world);
      if (fact.type !== "stepped" || !("message" in fact.input)) return;
      const { message: call } = fact.input;
      if (call.type !== "append-entries" && call.type !== "heartbeat") return;

      calls.push({
        at: inMilliseconds(fact.at) - WARM_UP_MS,
        leader: nameOf(call.from),
        member: nameOf(call.to),
        call,
        before: fact.before,
        after: fact.output.node,
        reply: fact.output.messages.find(({ to }) => to === call.from),
      });
    },
    onStep: (step, cluster) => source.onStep?.(step, cluster),
  });

  const stream = source.streamOf(trace, 0, seed % 5);
  return { stream, lengthMs: lecture.lengthMs, calls, steps: trace.steps };
}
