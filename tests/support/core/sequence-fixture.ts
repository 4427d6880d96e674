/** For tests: feeds a small cluster with messages, and describes its diagram as text. */
import { EventLogHistory } from "#workbench/core/history/intake/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import {
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  openDraft,
  markStale,
} from "#viewer/core/cluster/index.ts";
import type { EventMessage, Message } from "#viewer/core/protocol/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import {
  type SequenceInput,
  createSequenceComposer,
} from "#workbench/core/picture/sequence/compose-sequence.ts";
import { createEventMatcher } from "#workbench/core/picture/sequence/event-matcher.ts";
import { ARROW_FLAG, type SequenceScene } from "#workbench/core/picture/sequence/sequence-scene.ts";
import {
  EMPTY_SEARCH,
  type SequenceSearch,
} from "#workbench/core/picture/sequence/sequence-search.ts";
import { arrowText } from "#workbench/core/picture/sequence/sequence-text.ts";

/** So wide that a millisecond is one pixel of the plot. */
const SIZE = { width: 1_128, height: 334 };

export function createSequenceFixture(capacity?: number) {
  const eventLog = createEventLog(capacity);
  const history = new EventLogHistory(eventLog);
  const composer = createSequenceComposer(eventLog);
  let cluster = EMPTY_CLUSTER;
  let now = 0;

  const receive = (at: number, message: Message): void => {
    now = at;
    const draft = openDraft(cluster);
    apply(draft, message, instant(at), (change) => {
      eventLog.appendNote(instant(at), { type: "change", change, sentence: "changed" });
    });
    cluster = closeDraft(draft);
    if (message.type === "event") eventLog.appendEvent(instant(at), message);
  };

  const nameOf = (uuid: string): string => history.tracks.nodes.get(uuid)?.name ?? uuid;
  const input = (from: number, to: number, more: SequenceOverrides = {}): SequenceInput => {
    history.read({ cluster, until: eventLog.next });
    const { search = EMPTY_SEARCH, hiddenKinds = new Set<string>(), ...rest } = more;

    return {
      eventLog,
      history,
      order: history.tracks.byName.map(({ uuid }) => uuid),
      window: { from: instant(from), to: instant(to) },
      size: SIZE,
      orientation: "across",
      scrolled: 0,
      matcher: createEventMatcher({ eventLog, search, hiddenKinds, nameOf }),
      selectedNode: undefined,
      selectedEvent: undefined,
      liveTime: instant(now),
      playheadTime: instant(now),
      ...rest,
    };
  };

  return {
    eventLog,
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
      eventLog.appendNote(instant(at), note);
      if (state === "open") cluster = markStale(cluster);
    },
    send(at: number, source: string, target: string, more: Partial<EventMessage> = {}): void {
      receive(at, { type: "event", source, target, details: "heartbeat", ...more });
    },
    scene: (from: number, to: number, more: SequenceOverrides = {}): SequenceScene =>
      composer.compose(input(from, to, more)),
  };
}

type SequenceOverrides = Partial<SequenceInput> & {
  readonly search?: SequenceSearch;
  readonly hiddenKinds?: ReadonlySet<string>;
};

/** One line for each arrow: kind, position and flags. */
export function arrowsOf(scene: SequenceScene): string[] {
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
export function linesOf({ lanes, plot }: SequenceScene): string[] {
  return lanes.map(({ name, segments }) => {
    const parts = segments.map(({ begin, end, status, isChange }) => {
      const [from, to] = [begin, end].map((place) => Math.round(place - plot.x));
      return `${status}${isChange ? "!" : ""} ${from}-${to}`;
    });
    return `${name}: ${parts.join(", ")}`;
  });
}
