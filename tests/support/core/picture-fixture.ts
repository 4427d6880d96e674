/** For tests: feeds a small cluster with messages, and describes its scene as text. */
import { instant } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, apply, closeDraft, openDraft } from "#viewer/core/cluster/index.ts";
import { createLayout } from "#viewer/core/picture/layout/index.ts";
import type { EventMessage, Message } from "#viewer/core/protocol/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { INITIAL_CAMERA } from "#viewer/core/picture/scene/camera.ts";
import type { PictureInput } from "#viewer/core/picture/scene/compose-scene.ts";
import { NODE_STATUSES } from "#viewer/core/picture/theme/index.ts";
import { type Scene } from "#viewer/core/picture/scene/scene.ts";

const SIZE = { width: 800, height: 600 };
const NOTHING_HIDDEN: ReadonlySet<string> = new Set();

/** A cluster of followers, described by a `state` at 0. */
export function createPictureFixture(uuids: readonly string[], capacity?: number) {
  const eventLog = createEventLog(capacity);
  const layout = createLayout();
  layout.resize(SIZE);
  let cluster = EMPTY_CLUSTER;

  const receive = (at: number, message: Message): void => {
    const draft = openDraft(cluster);
    apply(draft, message, instant(at), (change) => {
      eventLog.appendNote(instant(at), { type: "change", change, sentence: "changed" });
    });
    cluster = closeDraft(draft);
    layout.sync(cluster);
    if (message.type === "event") eventLog.appendEvent(instant(at), message);
  };

  const state = (at: number, present: readonly string[], role = "follower"): void =>
    receive(at, { type: "state", nodes: present.map((uuid) => ({ uuid, state: role })) });

  state(0, uuids);
  return {
    eventLog,
    layout,
    receive,
    state,
    become: (at: number, uuid: string, role: string): void =>
      receive(at, { type: "nodechange", action: "update", node: { uuid, state: role } }),
    send: (at: number, source: string, target: string, more: Partial<EventMessage> = {}): void =>
      receive(at, { type: "event", source, target, details: "heartbeat", ...more }),
    at: (at: number, more: Partial<PictureInput> = {}): PictureInput => ({
      cluster,
      layout,
      at: instant(at),
      camera: INITIAL_CAMERA,
      size: SIZE,
      theme: "dark",
      greyed: false,
      selected: undefined,
      hovered: undefined,
      hiddenKinds: NOTHING_HIDDEN,
      reducedMotion: false,
      ...more,
    }),
  };
}

const rounded = (value: number | undefined): string => {
  const text = (value ?? Number.NaN).toFixed(1);
  return text === "-0.0" ? "0.0" : text;
};

/** One line for each packet. */
export function packetsOf({ packets, kindName }: Scene): string[] {
  return Array.from({ length: packets.count }, (_, i) => {
    const place = `${rounded(packets.x[i])} ${rounded(packets.y[i])}`;
    return `${kindName(packets.kind[i] ?? 0)} at ${place} towards ${packets.direction[i]}`;
  });
}

export function edgesOf({ edges }: Scene): string[] {
  return Array.from({ length: edges.count }, (_, i) => {
    return `${edges.from[i]}-${edges.to[i]} level ${edges.level[i]} flow ${edges.flow[i]}`;
  });
}

export function arrowsOf({ arrows, nodes: { name } }: Scene): string[] {
  return arrows.map(({ from, to, kind, width, isReply, state }) => {
    const arrow = `${name[from]} ${isReply ? "⇢" : "→"} ${name[to]}`;
    return `${arrow} ${state === "used" ? `${kind} ${width}` : state}`;
  });
}

/** What is written in the picture, besides the labels of nodes. */
export function textsOf({ plates }: Scene): string[] {
  return plates.map(({ text }) => text).filter(Boolean);
}

export function nodesOf({ nodes }: Scene): string[] {
  return Array.from({ length: nodes.count }, (_, i) => {
    const place = `${rounded(nodes.x[i])} ${rounded(nodes.y[i])}`;
    const status = NODE_STATUSES[nodes.status[i] ?? 0];
    return `${nodes.name[i]} ${status} at ${place} marks ${nodes.flags[i]}`;
  });
}

export function effectsOf({ sweeps, departures }: Scene): string[] {
  return [
    ...sweeps.map(({ x, y, age }) => `sweep at ${rounded(x)} ${rounded(y)}, ${rounded(age)}`),
    ...departures.map(({ name, status, age }) => `${name} ${status} leaves, ${rounded(age)}`),
  ];
}
