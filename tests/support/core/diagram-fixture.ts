/** For tests: feeds a small cluster with messages, and describes its diagram as text. */
import { TimelineHistory } from "../../../src/core/history/fold/index.ts";
import { instant } from "../../../src/core/base/index.ts";
import {
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  openDraft,
  markStale,
} from "../../../src/core/stream/cluster/index.ts";
import type { EventMessage, Message } from "../../../src/core/stream/protocol/index.ts";
import { createTimeline } from "../../../src/core/stream/timeline/index.ts";
import {
  type DiagramInput,
  createDiagramComposer,
} from "../../../src/core/picture/diagram/compose-diagram.ts";
import { createEventMatcher } from "../../../src/core/picture/diagram/event-matcher.ts";
import { ARROW_FLAG, type DiagramScene } from "../../../src/core/picture/diagram/diagram-scene.ts";
import {
  EMPTY_SEARCH,
  type DiagramSearch,
} from "../../../src/core/picture/diagram/diagram-search.ts";
import { arrowText } from "../../../src/core/picture/diagram/diagram-text.ts";

/** So wide that a millisecond is one pixel of the plot. */
const SIZE = { width: 1_128, height: 334 };

export function createDiagramFixture(capacity?: number) {
  const timeline = createTimeline(capacity);
  const history = new TimelineHistory(timeline);
  const composer = createDiagramComposer(timeline);
  let cluster = EMPTY_CLUSTER;
  let now = 0;
  const receive = (at: number, message: Message): void => {
    now = at;
    const draft = openDraft(cluster);
    apply(draft, message, instant(at), (change) => {
      timeline.appendNote(instant(at), { type: "change", change, sentence: "changed" });
    });
    cluster = closeDraft(draft);
    if (message.type === "event") timeline.appendEvent(instant(at), message);
  };
  const nameOf = (uuid: string): string => history.tracks.nodes.get(uuid)?.name ?? uuid;
  const input = (from: number, to: number, more: DiagramOverrides = {}): DiagramInput => {
    history.read({ cluster, until: timeline.next });
    const { search = EMPTY_SEARCH, hiddenKinds = new Set<string>(), ...rest } = more;
    return {
      timeline,
      history,
      order: history.tracks.byName.map(({ uuid }) => uuid),
      window: { from: instant(from), to: instant(to) },
      size: SIZE,
      orientation: "across",
      scrolled: 0,
      matcher: createEventMatcher({ timeline, search, hiddenKinds, nameOf }),
      selectedNode: undefined,
      selectedEvent: undefined,
      liveTime: instant(now),
      playheadTime: instant(now),
      ...rest,
    };
  };
  return {
    timeline,
    history,
    composer,
    receive,
    input,
    cluster: () => cluster,
    pass: (at: number): void => {
      now = at;
    },
    state: (at: number, states: Readonly<Record<string, string>>): void => {
      const nodes = Object.entries(states).map(([uuid, state]) => ({ uuid, state }));
      receive(at, { type: "state", nodes });
    },
    become: (at: number, uuid: string, state: string): void => {
      receive(at, { type: "nodechange", action: "update", node: { uuid, state } });
    },
    connection: (at: number, state: "open" | "lost" | "ended"): void => {
      now = at;
      const note = { type: "connection", at: instant(at), state, sentence: "" } as const;
      timeline.appendNote(instant(at), note);
      if (state === "open") cluster = markStale(cluster);
    },
    send(at: number, source: string, target: string, more: Partial<EventMessage> = {}): void {
      receive(at, { type: "event", source, target, details: "heartbeat", ...more });
    },
    scene: (from: number, to: number, more: DiagramOverrides = {}): DiagramScene =>
      composer.compose(input(from, to, more)),
  };
}

type DiagramOverrides = Partial<DiagramInput> & {
  readonly search?: DiagramSearch;
  readonly hiddenKinds?: ReadonlySet<string>;
};

/** One line for each arrow: kind, position and flags. */
export function arrowsOf(scene: DiagramScene): string[] {
  const { arrows } = scene;
  return Array.from({ length: arrows.count }, (_, n) => {
    const at = [arrows.x1, arrows.y1, arrows.x2, arrows.y2].map((axis) => Math.round(axis[n] ?? 0));
    const marks = Object.entries(ARROW_FLAG)
      .filter(([, bit]) => ((arrows.flags[n] ?? 0) & bit) !== 0)
      .map(([name]) => ` ${name}`);
    return `${arrowText(arrows, n, scene).split(",")[0]}: ${at.join(" ")}${marks.join("")}`;
  });
}

/** One line for each node: its segments, in pixels from the beginning of the plot. */
export function linesOf({ lanes, plot }: DiagramScene): string[] {
  return lanes.map(({ name, segments }) => {
    const parts = segments.map(({ begin, end, status, isChange }) => {
      const [from, to] = [begin, end].map((place) => Math.round(place - plot.x));
      return `${status}${isChange ? "!" : ""} ${from}-${to}`;
    });
    return `${name}: ${parts.join(", ")}`;
  });
}
