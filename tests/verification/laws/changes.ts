/** The changes that the laws make to a stream. None of them changes what the cluster did. */
import { reportsIn, roleOf } from "#workbench/core/stream/merge/exporter-stream.ts";
import {
  type NodeReport,
  type RaftFacts,
  isLeaderKind,
  isReply,
  knownKindOf,
} from "#viewer/core/protocol/index.ts";
import type { SeededRandom } from "../../support/core/seeded-random.ts";
import {
  Greeter,
  type Line,
  type Stream,
  mapMessages,
  messagesIn,
  wireOf,
  withoutSeq,
} from "./stream.ts";

export type Change = (stream: Stream, random: SeededRandom) => Stream;

export const LATE_MS = 500;
const BATCH_MS = 200;
const DAY_MS = 86_400_000;
/** What `renamed` puts before each uuid and name. It changes their alphabetical order. */
const PREFIX = /~[a-z]{3}~/g;

export function shuffled<T>(items: readonly T[], random: SeededRandom): readonly T[] {
  return items
    .map((item) => ({ item, place: random.below(2 ** 30) }))
    .toSorted((a, b) => a.place - b.place)
    .map(({ item }) => item);
}

/** Draws once for each key. */
function drawnOnce<T>(draw: () => T): (key: string) => T {
  const drawn = new Map<string, T>();
  return (key) => {
    const value = drawn.get(key) ?? draw();
    drawn.set(key, value);
    return value;
  };
}

export function mapReports(stream: Stream, change: (report: NodeReport) => NodeReport): Stream {
  return mapMessages(stream, (message) => {
    if (message.type === "state") return { ...message, nodes: message.nodes.map(change) };
    return message.type === "event" ? message : { ...message, node: change(message.node) };
  });
}

function mapTs(stream: Stream, change: (ts: number, at: number) => number): Stream {
  return mapMessages(stream, (message, at) =>
    message.ts === undefined ? message : { ...message, ts: change(message.ts, at) },
  );
}

/** Gives each member another uuid and name, wherever a frame has them. */
export const renamed: Change = (stream, random) => {
  const letter = (): string => String.fromCharCode(0x61 + random.below(26));
  const prefixOf = drawnOnce(() => `~${letter()}${letter()}${letter()}~`);

  const names = new Set(
    stream
      .flatMap(({ messages }) => messages)
      .flatMap((message) =>
        message.type === "event"
          ? [message.source, message.target]
          : reportsIn(message).flatMap(({ uuid, commonName = "" }) => [uuid, commonName]),
      ),
  );

  names.delete("");
  const rename = (_key: string, value: unknown): unknown =>
    typeof value === "string" && names.has(value) ? prefixOf(value) + value : value;

  return stream.map((line) => {
    if (line.gap !== undefined) return line;
    return { ...line, messages: messagesIn(JSON.stringify(JSON.parse(wireOf(line), rename))) };
  });
};

export function originalName(name: string): string {
  return name.replaceAll(PREFIX, "");
}

export const reordered: Change = (stream, random) =>
  mapMessages(stream, (message) =>
    message.type === "state" ? { ...message, nodes: shuffled(message.nodes, random) } : message,
  );

/** The exporter's clock is off by up to a day. */
export const shifted: Change = (stream, random) => {
  const offset = random.below(2 * DAY_MS) - DAY_MS;
  return mapTs(stream, (ts) => ts + offset);
};

/** The exporter's clock is up to 1 % fast or slow. */
export const drifting: Change = (stream, random) => {
  const rate = (random.below(2_001) - 1_000) / 100_000;
  return mapTs(stream, (ts, at) => ts + rate * at);
};

/** Every 10 to 30 s the exporter's clock is set back, by between 0.1 s and a day. */
export const stepping: Change = (stream, random) => {
  const everyMs = 10_000 + random.below(20_000);
  const phase = random.below(everyMs);
  const stepMs = 100 * (DAY_MS / 100) ** ((random.below(1_001) / 1_000) ** 2);
  return mapTs(stream, (ts, at) => ts - stepMs * Math.floor((at + phase) / everyMs));
};

export const inSeconds: Change = (stream) => mapTs(stream, (ts) => ts / 1_000);

/** Holds messages back for a moment, and sends them in one frame. */
export const batched: Change = (stream, random) => {
  const waitMs = 1 + random.below(BATCH_MS);
  const lines: Line[] = [];
  let heldSince = -Infinity;
  for (const line of stream) {
    const last = lines.at(-1);
    if (last && (last.gap ?? line.gap) === undefined && line.at - heldSince < waitMs) {
      lines[lines.length - 1] = { at: line.at, messages: [...last.messages, ...line.messages] };
    } else {
      lines.push(line);
      heldSince = line.at;
    }
  }

  return lines;
};

/**
 * Every few seconds, a frame is followed by a `state` that says nothing new. One that calls the
 * sender of the last heartbeat a follower would be news, and is left out. So is one that names a
 * leader whose last report was `unknown`.
 */
export const withRepeatedState: Change = (stream, random) => {
  const everyMs = 1_000 + random.below(4_000);
  const greeter = new Greeter();
  let dueAt = everyMs;
  let caller: string | undefined;
  const lastStates = new Map<string, string>();

  return withoutSeq(stream).flatMap((line) => {
    greeter.add(line);
    const state = line.at >= dueAt ? greeter.stateAt(line.at) : undefined;
    for (const message of line.messages) {
      if (message.type === "event" && isLeaderKind(message.details)) caller = message.source;
    }

    for (const report of line.messages.flatMap(reportsIn)) {
      if (report.state !== undefined) lastStates.set(report.uuid, report.state);
    }

    const isNews = state?.nodes.some(
      (node) =>
        (node.uuid === caller && roleOf(node) === "follower") ||
        (lastStates.get(node.uuid) === "unknown" && roleOf(node) === "leader"),
    );
    if (state === undefined || isNews) return line;

    dueAt = line.at + everyMs;
    return [line, { at: line.at, messages: [state] }];
  });
};

export function withKind(stream: Stream, kind: string): Stream {
  return mapMessages(stream, (message) =>
    message.type === "state" ? { ...message, origin: { ...message.origin, kind } } : message,
  );
}

/**
 * Each member is polled, so its reports come up to `LATE_MS` after the messages that show the same.
 * They keep their order, and none passes a `state` or a change of the connection.
 */
export const withLateReports: Change = (stream, random) => {
  const delayOf = drawnOnce(() => 1 + random.below(LATE_MS));
  const lines: Line[] = [];
  let late: Line[] = [];

  const release = (now: number, isBarrier: boolean): void => {
    const due = late.filter(({ at }) => isBarrier || at <= now).toSorted((a, b) => a.at - b.at);
    late = late.filter((line) => !due.includes(line));
    lines.push(...due.map((line) => ({ ...line, at: Math.min(line.at, now) })));
  };
  for (const { at, messages, gap } of withoutSeq(stream)) {
    release(at, gap !== undefined || messages.some(({ type }) => type === "state"));
    if (gap !== undefined) lines.push({ at, messages, gap });

    for (const message of messages) {
      if (message.type !== "nodechange") {
        release(at, message.type === "state");
        lines.push({ at, messages: [message] });
        continue;
      }
      const delay = delayOf(message.node.uuid);
      const stamp = message.ts === undefined ? {} : { ts: message.ts + delay };
      late.push({ at: at + delay, messages: [{ ...message, ...stamp }] });
    }
  }

  release(Infinity, true);
  return lines;
};

export const delayed: Change = (stream, random) => {
  const delay = 1 + random.below(LATE_MS);
  return stream.map((line) => ({ ...line, at: line.at + delay }));
};

export const withoutOrigin: Change = (stream) =>
  mapMessages(stream, (message) => {
    if (message.type !== "state") return message;
    const { origin: _, ...rest } = message;
    return rest;
  });

export function withoutFact(stream: Stream, fact: keyof RaftFacts): Stream {
  return mapReports(stream, (report) => {
    if (report.raft === undefined) return report;
    const { [fact]: _, ...raft } = report.raft;
    return { ...report, raft };
  });
}

export const withoutPayloads: Change = (stream) =>
  mapMessages(stream, (message) => {
    if (message.type !== "event") return message;
    const { payload: _, ...rest } = message;
    return rest;
  });

export const withoutReplies: Change = (stream) =>
  mapMessages(withoutSeq(stream), (message) =>
    message.type === "event" && isReply(knownKindOf(message.details) ?? message.details)
      ? undefined
      : message,
  );

/** Leaves out every optional field. */
export const specificationOnly: Change = (stream) =>
  mapMessages(
    mapReports(stream, ({ raft: _raft, ...report }) => report),
    (message) => {
      if (message.type === "state") return { type: "state", nodes: message.nodes };
      if (message.type === "nodechange") {
        return { type: "nodechange", action: message.action, node: message.node };
      }
      const { source, target, details } = message;
      return { type: "event", source, target, details };
    },
  );
