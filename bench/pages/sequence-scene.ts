/** The data of both diagrams: 50 nodes, and a given number of arrows in view, none folded. */
import { EventLogHistory } from "#workbench/core/history/intake/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import {
  type SequenceInput,
  EMPTY_SEARCH,
  createSequenceComposer,
  createEventMatcher,
} from "#workbench/core/picture/sequence/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";

export const SIZE = { width: 1280, height: 800 };
const NODES = 50;
const KINDS = ["heartbeat", "append-entries", "request-vote", "write-request"];
/** In view at once. */
export const SPAN_MS = 10_000;
/** So many windows of it are kept, to be panned over. */
const WINDOWS = 6;
const LATENCY_MS = 60;

const asked = new URL(location.href).searchParams;
const ARROWS = Number(asked.get("arrows"));
/** `pan` or `zoom`. */
const MOTION = asked.get("motion") ?? "pan";

export function sequenceScene() {
  const eventLog = createEventLog(ARROWS * WINDOWS);
  const uuids = Array.from({ length: NODES }, (_, n) => `node-${n + 1}`);
  const nodes = uuids.map((uuid) => ({ uuid, commonName: uuid, state: "follower" }));
  const cluster = reduce(EMPTY_CLUSTER, { type: "state", nodes }, instant(0));
  for (const node of cluster.nodes.values()) {
    const change = { at: instant(0), after: node };
    eventLog.appendNote(instant(0), { type: "change", change, sentence: "" });
  }

  // Kind and target take turns of different lengths: the same two meet again far away.
  for (let n = 0; n < ARROWS * WINDOWS; n++) {
    eventLog.appendEvent(instant((n * SPAN_MS) / ARROWS), {
      type: "event",
      source: uuids[n % 2 === 0 ? 0 : 1 + ((n * 7) % (NODES - 1))] ?? "",
      target: uuids[n % 2 === 0 ? 1 + ((n * 11) % (NODES - 1)) : 0] ?? "",
      details: KINDS[Math.floor(n / (NODES - 1)) % KINDS.length] ?? "",
      latencyMs: LATENCY_MS * (0.5 + (n % 13) / 13),
    });
  }

  const history = new EventLogHistory(eventLog);
  history.read({ cluster, until: eventLog.next });
  const order = history.tracks.byName.map(({ uuid }) => uuid);
  const composer = createSequenceComposer(eventLog);

  const matcher = createEventMatcher({
    eventLog,
    search: EMPTY_SEARCH,
    hiddenKinds: new Set(),
    nameOf: (uuid) => uuid,
  });

  const inputAt = (from: number, span: number): SequenceInput => ({
    eventLog,
    history,
    order,
    window: { from: instant(from), to: instant(from + span) },
    size: SIZE,
    orientation: "across",
    scrolled: 0,
    matcher,
    selectedNode: undefined,
    selectedEvent: undefined,
    liveTime: eventLog.lastAt,
    playheadTime: eventLog.lastAt,
  });

  return { composer, inputAt, last: (WINDOWS - 1) * SPAN_MS };
}

/** Where the window is in each frame: to and fro, three pixels a frame, or nearer and further. */
export function windowOf(frame: number, last: number): { from: number; span: number } {
  if (MOTION === "zoom") {
    const span = SPAN_MS * (1 + 0.15 * Math.sin(frame / 20));
    return { from: last / 2, span };
  }
  const step = (SPAN_MS / SIZE.width) * 3;
  const travelled = (frame * step) % (2 * last);
  return { from: travelled < last ? travelled : 2 * last - travelled, span: SPAN_MS };
}
