/**
 * Writes to random members of a simulated cluster, and reports it by the specification alone. The
 * simulator's own messages say what each call really carried.
 */
import type { RaftMessage } from "#classroom/core/raft/index.ts";
import type { Message } from "#viewer/core/protocol/index.ts";
import { picker } from "../truth/faults.ts";
import { drawLecture } from "../faults/lectures/lecture.ts";
import { nameOf } from "../faults/simulated-cluster.ts";
import { hashOf } from "../faults/views/habits.ts";
import { type Step, traceOf } from "../faults/views/trace.ts";
import type { Line, Stream } from "../laws/stream.ts";

/** A message that the stream reports, with what it really was. */
export interface TrueMessage {
  readonly at: number;
  readonly source: string;
  readonly target: string;
  readonly details: string;
  readonly message: RaftMessage;
  /** The member that had passed this write request to its sender. */
  readonly origin?: string | undefined;
}

export interface Trial {
  readonly stream: Stream;
  readonly messages: readonly TrueMessage[];
  readonly steps: readonly Step[];
}

interface Habits {
  readonly heartbeats: (typeof HEARTBEATS)[number];
  readonly hasReplies: boolean;
  /** Replies are spelt as in `append_entries_ack`. */
  readonly saysAck: boolean;
  /** Each request has come to its sender from a third member. */
  readonly passesOn: boolean;
}

/** What an exporter calls the heartbeats, if it reports them. */
const HEARTBEATS = ["heartbeat", "append-entries", undefined] as const;
const PAUSES_MS = [0, 100, 500, 2_000, 4_000, 6_000, 6_000, 9_000];

/** The seeds take turns with the habits. A sound cluster only has handovers. */
export function trialOf(seed: number, isSound: boolean): Trial {
  const plan = isSound ? ({ count: 4, possible: ["handover"], isApart: true } as const) : {};
  const lecture = drawLecture(seed, {
    count: 5,
    possible: ["kill", "freeze", "link", "isolate", "split"],
    ...plan,
  });
  const pick = picker(hashOf(`requests ${seed}`));
  let dueAt = pick(0, 6_000);

  const { steps } = traceOf(seed, {
    schedule: { ...lecture, spells: [{ from: 0, writesPerSecond: 0 }] },
    snapshotEvery: 1_000,
    onFact: () => undefined,
    onStep({ at, hosts }, cluster) {
      const running = hosts.filter(({ status }) => status === "running");
      while (at >= dueAt && running.length > 0) {
        const node = running[pick(0, running.length - 1)]!.id;
        cluster.act({ type: "write", node, key: "x", value: "1" });
        dueAt = at + PAUSES_MS[pick(0, PAUSES_MS.length - 1)]!;
      }
    },
  });

  const habits = {
    heartbeats: HEARTBEATS[seed % 3],
    hasReplies: seed % 2 === 0,
    saysAck: seed % 4 === 0,
    passesOn: seed % 5 < 2,
  };
  return { ...report(steps, habits), steps };
}

/** Calls are reported as they leave, and replies as they arrive. Roles are polled at each step. */
function report(steps: readonly Step[], habits: Habits) {
  const stream: Line[] = [{ at: 0, messages: [{ type: "state", nodes: nodesAt(steps[0]!) }] }];
  const messages: TrueMessage[] = [];
  const add = (at: number, message: Message): number => {
    const inOrder = Math.max(at, stream.at(-1)!.at);
    stream.push({ at: inOrder, messages: [message] });
    return inOrder;
  };

  for (const [index, step] of steps.slice(1).entries()) {
    for (const { at, way, message } of step.passages) {
      const details = detailsOf(message, habits);
      if (!details || (way === "received") !== details.endsWith("-reply")) continue;
      const event = { source: nameOf(message.from), target: nameOf(message.to), details };
      const origin =
        habits.passesOn && details === "write-request" ? findThird(step, message) : undefined;
      if (origin) add(at, { type: "event", source: origin, target: event.source, details });

      const spelt = habits.saysAck
        ? details.replace(/^(heartbeat|append).*-reply$/, toAck)
        : details;
      const reportedAt = add(at, { type: "event", ...event, details: spelt });
      messages.push({ ...event, at: reportedAt, message, origin });
    }

    const before = nodesAt(steps[index]!);
    for (const [place, node] of nodesAt(step).entries()) {
      if (node.state === before[place]?.state) continue;
      add(step.at, { type: "nodechange", action: "update", node });
    }
  }

  return { stream, messages };
}

function findThird({ hosts }: Step, { from, to }: RaftMessage): string | undefined {
  const third = hosts.find(
    ({ id, status, raft }) =>
      id !== from && id !== to && status === "running" && raft.role === "follower",
  );
  return third && nameOf(third.id);
}

function toAck(reply: string): string {
  return reply.replace("-reply", "-ack").replaceAll("-", "_");
}

function detailsOf({ type }: RaftMessage, { heartbeats, hasReplies }: Habits): string | undefined {
  if (type.endsWith("-reply") && !hasReplies) return undefined;
  return type.startsWith("heartbeat") ? heartbeats && type.replace("heartbeat", heartbeats) : type;
}

function nodesAt({ hosts }: Step) {
  return hosts.map(({ id, status, raft }) => ({
    uuid: nameOf(id),
    commonName: nameOf(id),
    addr: `${nameOf(id)}.example:7000`,
    state: status === "stopped" ? "inactive" : raft.role.replace("pre-candidate", "follower"),
  }));
}
