/**
 * The migration of origins in stored data. Up to 0.9.0, our own sources were told from exporters by
 * `origin.kind` alone. This gives their frames the `madeBy` that they lack, and leaves alone an
 * exporter that merely uses such a name. It is never applied to a live stream.
 */
import {
  type Maker,
  type StateMessage,
  decode,
  parseNodeState,
} from "#viewer/core/protocol/index.ts";
import { LINE, readRecordingLine } from "./recording-line.ts";

// These are the names of those releases, so the lists never grow.
const FIXED_KINDS: ReadonlyMap<string, Maker> = new Map([
  ["printed lines", "printed lines"],
  ["Raft program", "program"],
  ["simulation", "simulation"],
  ["real etcd", "etcd demo"],
]);
const BRIDGES: ReadonlySet<string> = new Set(["etcd", "nats", "rabbitmq"]);
const LOGS =
  /^(?:(?:etcd|hashicorp\/raft|NATS|OVSDB|Kafka|TiKV|Redpanda|pfsd|RabbitMQ|Raft)(?: and )?)* logs$/;

const ORIGIN_START = /"origin":\s*\{/g;

/** Migrates the text of a frame. */
export function withMaker(wire: string): string {
  // Nearly every frame is one event, and searching them all would slow reading by 4 %.
  if (wire.startsWith('{"type":"event"') || !wire.includes('"origin"')) return wire;

  const [madeBy] = decode(wire).flatMap((decoded) =>
    decoded.ok && decoded.value.type === "state" ? (makerOf(decoded.value) ?? []) : [],
  );
  return madeBy === undefined ? wire : wire.replace(ORIGIN_START, `$&"madeBy":"${madeBy}",`);
}

/** Migrates whole lines of a saved session. */
export function linesWithMakers(lines: string): string {
  return lines.replace(/^.*\\"origin\\".*$/gm, (line) => {
    const read = readRecordingLine(line);
    if (read?.type !== LINE.frame && read?.type !== LINE.keyframe) return line;
    return JSON.stringify([read.since, read.type, withMaker(read.text)]);
  });
}

function makerOf({ origin = {}, nodes, problems }: StateMessage): Maker | undefined {
  const { kind = "", name, madeBy, exporters } = origin;
  if (madeBy !== undefined || exporters !== undefined) return undefined;
  if (LOGS.test(kind)) return "logs";
  if (!BRIDGES.has(kind)) return FIXED_KINDS.get(kind);

  // A bridge always named its cluster. It looks from outside, so none of its nodes is `current`.
  const isOutside = nodes.every(({ state = "" }) => !parseNodeState(state).isExporter);
  return isOutside && (name ?? problems) !== undefined ? "bridge" : undefined;
}
