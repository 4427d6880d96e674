/** Finds the recordings of exporters in the tests, and which of them were made together. */
import { readFileSync, readdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { parseNodeState } from "#viewer/core/protocol/index.ts";
import { type RecordingHeader, readRecording } from "#workbench/core/stream/recording/index.ts";
import { type Line, type Run, type Stream, messagesIn } from "./stream.ts";

interface Recording extends RecordingHeader {
  readonly name: string;
  readonly stream: Stream;
  readonly members: readonly string[];
  /** The member that runs the exporter, if the stream says so. */
  readonly own: string | undefined;
}

const EXTENSION = /\.ndjson(\.gz)?$/;
/** These have a truth, and `npm run verify -- views` tries its laws on them. */
const OWN_VIEWS = /faults.views.runs/;
/** Raftglass's own bridges, logs, simulations and printed lines. Any other kind is an exporter. */
const OWN_KINDS = /^(etcd|nats|rabbitmq|simulation|printed lines|raft program|.* logs)$/i;
/** Recorders that are started together begin within this time. */
const TOGETHER_MS = 10_000;

/** A run for each recording below the folder, and one more for those that were made together. */
export function runsIn(folder: string): readonly Run[] {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" });
  const recordings = files
    .filter((file) => EXTENSION.test(file) && !OWN_VIEWS.test(file))
    .toSorted()
    .flatMap((file) => readExporter(folder, file) ?? []);

  const groups: Recording[][] = [];
  for (const recording of recordings) {
    const group = groups.find((others) => others.every((other) => arePeers(other, recording)));
    if (group === undefined) {
      groups.push([recording]);
    } else {
      group.push(recording);
    }
  }

  return [
    ...recordings.map(({ name, start, stream }) => ({ name, start, streams: [stream] })),
    ...groups.filter(({ length }) => length > 1).map(runOfGroup),
  ];
}

/** Undefined for a file that is no recording, or not of an exporter. */
export function readExporter(folder: string, file: string): Recording | undefined {
  const bytes = readFileSync(join(folder, file));
  const text = (file.endsWith(".gz") ? gunzipSync(bytes) : bytes).toString();
  const stream: Line[] = [];
  let header: RecordingHeader = {};
  for (const entry of readRecording(text)) {
    if (entry.type === "header") header = entry.header;
    if (entry.type === "gap") {
      stream.push({ at: entry.at, messages: [], gap: entry.text === "lost" ? "lost" : "open" });
    }
    if (entry.type !== "frame") continue;
    const messages = messagesIn(entry.text);
    if (messages.length > 0) stream.push({ at: entry.at, messages });
  }

  const states = stream.flatMap(({ messages }) => messages.filter((each) => each.type === "state"));
  if (states.length === 0 || states.some(({ origin }) => OWN_KINDS.test(origin?.kind ?? ""))) {
    return undefined;
  }

  const nodes = states[0]?.nodes ?? [];
  return {
    ...header,
    name: file.replace(EXTENSION, "").replaceAll("\\", "/"),
    stream,
    members: nodes.map(({ uuid }) => uuid),
    own: nodes.find(({ state = "" }) => parseNodeState(state).isExporter)?.uuid,
  };
}

/** Whether the two come from different members of one cluster, at the same time. */
function arePeers(a: Recording, b: Recording): boolean {
  if (a.own === undefined || b.own === undefined || a.own === b.own) return false;
  return (
    dirname(a.name) === dirname(b.name) &&
    Math.abs((a.start ?? NaN) - (b.start ?? NaN)) < TOGETHER_MS &&
    a.members.includes(b.own)
  );
}

function runOfGroup(group: readonly Recording[]): Run {
  const start = Math.min(...group.map((each) => each.start ?? 0));
  const streams = group.map(({ stream, start: own = 0 }) =>
    stream.map((line) => ({ ...line, at: line.at + own - start })),
  );
  return { name: `${group[0]?.name}+${group.length - 1}`, start, streams };
}
