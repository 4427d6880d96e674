/** The sources of a simulated lecture, and what each of its viewers gets from them. */
import type { NodeId, RaftNode } from "#classroom/core/raft/index.ts";
import { ClusterReporter, type FactListener } from "#classroom/core/simulation/index.ts";
import { entryOf } from "#viewer/core/base/index.ts";
import type { Message } from "#viewer/core/protocol/index.ts";
import { merged } from "../../laws/merge.ts";
import { type Line, type Stream, startingAt } from "../../laws/stream.ts";
import { MEMBERS } from "../director.ts";
import { SimulatedCalls } from "../simulated-calls.ts";
import { EPOCH, STEP_MS, type SimulatedCluster, nameOf } from "../simulated-cluster.ts";
import { SimulatedExporter } from "../simulated-exporter.ts";
import { drawHabits } from "../views/habits.ts";
import { ownViewOf } from "../views/own-view.ts";
import { type Step, type Trace, WARM_UP_MS } from "../views/trace.ts";
import type { Lecture, SourceName } from "./lecture.ts";
import { DEATH_REPORTS_MS, plainHabitsOf, plainStreamOf } from "../plain-exporter.ts";

export interface Source {
  /** How long this source may take to show a change. */
  readonly delayMs: number;
  readonly onFact?: FactListener;
  onStep?(step: Step, cluster: SimulatedCluster): void;
  /** The deposed leaders that still give their role as leader. */
  lingering?(): readonly string[];
  /** What a viewer gets who comes at `from`, and watches the host with this index. */
  streamOf(trace: Trace, from: number, host: number): Stream;
}

export const CREATE_SOURCE: Readonly<Record<SourceName, (lecture: Lecture) => Source>> = {
  demo: createDemo,
  pfsd: createPfsd,
  witnesses: createWitnesses,
  plain: createPlain,
};

/** An exporter notices a silence after 2 s, polls for roles, and is merged with the others. */
export const EXPORTER_DELAY_MS = 3_500;

export function demoReporter(): ClusterReporter {
  const identify = ({ id }: { id: NodeId }) => ({
    uuid: nameOf(id),
    addr: `${nameOf(id)}.example:7000`,
  });
  return new ClusterReporter({ identify, startedAt: EPOCH, repeatsLogs: true, reportsCuts: true });
}

function createDemo(): Source {
  const reporter = demoReporter();
  const lines: Line[] = [];

  return {
    // It reports states at once, but a cut shows only in the next messages.
    delayMs: 1_500,
    onFact: reporter.onFact,
    onStep({ at }, { world }) {
      const messages = reporter.takeMessages(world);
      if (at === 0) lines.push({ at, messages: [reporter.state(world)] });
      if (at <= 0) return;

      for (const message of messages) {
        lines.push({
          at: Math.max(lines.at(-1)!.at, message.ts! - EPOCH - WARM_UP_MS),
          messages: [message],
        });
      }

      if (at - lines.at(-1)!.at < 1_000) return;
      const node = { uuid: nameOf(world.hosts.find(({ status }) => status !== "removed")!.id) };

      lines.push({
        at,
        messages: [{ type: "nodechange", action: "update", node, ts: EPOCH + WARM_UP_MS + at }],
      });
    },
    streamOf: (_, from) => (from === 0 ? lines : startingAt(lines, from)),
  };
}

/**
 * The Go exporter, with two of pfsd's habits. A leader that is answered with a higher term keeps its
 * role until it next stands or follows. A candidate stays one beside the winner of its term.
 */
function createPfsd({ lengthMs }: Lecture): Source {
  const calls = new SimulatedCalls();
  const polled = new Map<NodeId, RaftNode>();
  const deposed = new Map<NodeId, RaftNode>();
  const exporters = new Map<string, SimulatedExporter>();
  const streams = MEMBERS.map((): Line[] => []);

  const poll = (id: NodeId, raft: RaftNode): RaftNode => {
    if (raft.role !== "follower" || raft.leader || raft.vote) deposed.delete(id);
    const last = polled.get(id);
    const isLeftOver =
      last?.role === "candidate" && raft.role === "follower" && raft.term === last.term;
    return (
      deposed.get(id) ??
      (isLeftOver ? ({ ...raft, role: "candidate" } as unknown as RaftNode) : raft)
    );
  };

  const asPfsd = (message: Message): Message =>
    message.type === "state"
      ? { ...message, origin: { ...message.origin, kind: "pfsd" } }
      : message;

  return {
    delayMs: EXPORTER_DELAY_MS,
    lingering: () => [...deposed.keys()].filter((id) => polled.has(id)).map(nameOf),
    onFact(fact) {
      calls.hear(fact);
      if (fact.type !== "stepped" || fact.before.role !== "leader") return;
      const isReply = "message" in fact.input && fact.input.message.type.endsWith("-reply");
      if (isReply && fact.output.node.term > fact.before.term) deposed.set(fact.host, fact.before);
    },
    onStep({ at, hosts, conditions }, cluster) {
      for (const { id, status, raft } of hosts) {
        if (status === "stopped") deposed.delete(id);
        if (status !== "running") {
          polled.delete(id);
        } else if ((at + id * STEP_MS) % 250 === 0 || !polled.has(id)) {
          polled.set(id, poll(id, raft));
        }
      }

      const moment = { ms: at + WARM_UP_MS, conditions, calls: calls.take(), polled };
      for (const [index, machine] of at < 0 ? [] : MEMBERS.entries()) {
        const lines = streams[index]!;
        const status = cluster.hostOn(machine)?.status;
        if (status === "running") {
          const exporter = entryOf(
            exporters,
            machine,
            () => new SimulatedExporter(machine, cluster),
          );
          for (const message of exporter.messagesAt(moment)) {
            lines.push({ at, messages: [asPfsd(message)] });
          }
        } else if (status !== "paused" && exporters.delete(machine)) {
          lines.push({ at, messages: [], gap: "lost" });
        }
      }
    },
    streamOf: (_, from, host) =>
      merged(rotated(streams, host), { from, until: lengthMs - 1_000 }, undefined, true),
  };
}

/** Without events that arrive, a freeze or a cut leaves no trace, so those habits are fixed. */
function createWitnesses({ seed, lengthMs }: Lecture): Source {
  const habits = { ...drawHabits(seed), events: "both", replies: "always", quirk: "none" } as const;
  let views: readonly Stream[] | undefined;

  return {
    // A member is missed after 5 s.
    delayMs: 7_000,
    streamOf(trace, from, host) {
      const end = { at: Infinity, messages: [], gap: "lost" } as const;
      views ??= trace.steps[0]!.hosts.map(({ id }) => [...ownViewOf(id, trace, habits), end]);
      const isFrozen = (index: number, at: number): boolean =>
        rotated(trace.steps[Math.floor(at / STEP_MS)]!.hosts, host)[index]!.status === "paused";
      return merged(rotated(views, host), { from, until: lengthMs }, isFrozen);
    },
  };
}

/** The seeds take turns with its habits. A death that is never reported shows in missing replies. */
function createPlain({ seed }: Lecture): Source {
  const habits = plainHabitsOf(seed);

  return {
    delayMs: Math.min(DEATH_REPORTS_MS[habits.death], 6_000) + 1_500,
    streamOf(trace, from) {
      const stream = plainStreamOf(trace, habits);
      return from === 0 ? stream : startingAt(stream, from);
    },
  };
}

function rotated<Item>(items: readonly Item[], first: number): readonly Item[] {
  return [...items.slice(first), ...items.slice(0, first)];
}
