/** Gives a simulated lecture, and notes what really happened to each member's election timer. */
import { inMilliseconds } from "#classroom/core/simulation/index.ts";
import { entryOf } from "#viewer/core/base/index.ts";
import type { Message, NodeReport, TimeoutRange } from "#viewer/core/protocol/index.ts";
import { drawLecture } from "../faults/lectures/lecture.ts";
import { CREATE_SOURCE } from "../faults/lectures/sources.ts";
import { nameOf } from "../faults/simulated-cluster.ts";
import { drawHabits } from "../faults/views/habits.ts";
import { WARM_UP_MS, traceOf } from "../faults/views/trace.ts";
import type { Stream } from "../laws/stream.ts";

/** The instants of one member. */
interface TrueTimer {
  /** A message restarted its timer. */
  readonly restarts: number[];
  /** A leader's call arrived. */
  readonly calls: number[];
  /** Its timer ran out, and it stood for election. */
  readonly timeouts: number[];
}

export interface Trial {
  readonly stream: Stream;
  readonly truth: ReadonlyMap<string, TrueTimer>;
  readonly isSound: boolean;
  readonly mayOmitCalls: boolean;
}

/** The Go exporter with a range, an exporter without extensions, and daemons' own views. */
export const SOURCES = ["ranged", "plain", "witnesses"] as const;

const TRUE_RANGE: TimeoutRange = { minMs: 2_000, maxMs: 4_000 };
const CALLS = new Set(["heartbeat", "append-entries", "install-snapshot"]);

/** A sound lecture has only planned changes. `range` is what the exporter says, true or not. */
export function trialOf(
  seed: number,
  name: (typeof SOURCES)[number],
  isSound: boolean,
  range = TRUE_RANGE,
): Trial {
  const lecture = drawLecture(seed, {
    source: name === "ranged" ? "pfsd" : name,
    ...(isSound ? { count: 2, possible: ["handover"], isApart: true } : { count: 5 }),
    ...(!isSound && name === "plain" && { possible: ["kill", "freeze", "handover"] }),
  });
  const source = CREATE_SOURCE[lecture.source](lecture);
  const truth = new Map<string, TrueTimer>();

  const trace = traceOf(seed, {
    schedule: lecture,
    snapshotEvery: 20,
    onStep: (step, cluster) => source.onStep?.(step, cluster),
    onFact(fact, world) {
      source.onFact?.(fact, world);
      if (fact.type !== "stepped") return;

      const { host, input, before, output } = fact;
      const at = inMilliseconds(fact.at) - WARM_UP_MS;
      const timer = entryOf(truth, nameOf(host), () => ({ restarts: [], calls: [], timeouts: [] }));
      if ("message" in input) {
        if (output.node.electionElapsed === 0) timer.restarts.push(at);
        if (CALLS.has(input.message.type)) timer.calls.push(at);
      } else if (input.type === "tick" && before.role !== "leader") {
        const { role, term } = output.node;
        if (role !== before.role || term > before.term) timer.timeouts.push(at);
      }
    },
  });

  const lines = source.streamOf(trace, 0, seed % 5);
  const stream =
    name === "ranged"
      ? lines.map((line) => ({
          ...line,
          messages: line.messages.map((message) => withRange(message, range)),
        }))
      : lines;
  const mayOmitCalls = name === "witnesses" && drawHabits(seed).sample !== "all";
  return { stream, truth, isSound, mayOmitCalls };
}

/** The simulator restarts its timers as the paper does, so the stream must not be called pfsd's. */
function withRange(message: Message, { minMs, maxMs }: TimeoutRange): Message {
  const range = { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs };
  const add = (node: NodeReport): NodeReport =>
    node.raft ? { ...node, raft: { ...node.raft, ...range } } : node;

  if (message.type === "event") return message;
  if (message.type === "nodechange") return { ...message, node: add(message.node) };
  const origin = { ...message.origin, kind: "example/raft" };
  return { ...message, nodes: message.nodes.map(add), origin };
}
