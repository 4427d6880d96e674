/** For tests: a timeline that is filled as the page fills it, with notes from the narrator. */
import { createNarrator } from "../../../src/core/stream/analysis/index.ts";
import { instant } from "../../../src/core/base/index.ts";
import {
  type ClusterChange,
  type Cluster,
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  isConfirmation,
  openDraft,
  markStale,
} from "../../../src/core/stream/cluster/index.ts";
import type { Message } from "../../../src/core/stream/protocol/index.ts";
import {
  type ClusterSnapshot,
  type Timeline,
  createTimeline,
} from "../../../src/core/stream/timeline/index.ts";

/** A message, or a change of the connection. */
export type TapeEvent =
  | { readonly at: number; readonly message: Message }
  | { readonly at: number; readonly connection: "open" | "lost" | "ended" };

export interface TapeFixture {
  readonly timeline: Timeline;
  readonly known: ClusterSnapshot;
  receive(happening: TapeEvent): void;
  /** Removes everything after the instant. */
  cut(at: number): void;
}

export function createTapeFixture(capacity?: number): TapeFixture {
  const timeline = createTimeline(capacity);
  let narrator = createNarrator();
  let cluster: Cluster = EMPTY_CLUSTER;
  let past: { readonly at: number; readonly cluster: Cluster }[] = [];
  const note = (change: ClusterChange): void => {
    const sentence = narrator.describe(change);
    if (sentence === undefined && !isConfirmation(change)) return;
    timeline.appendNote(change.at, { type: "change", change, sentence: sentence?.text ?? "" });
  };
  const receive = (happening: TapeEvent): void => {
    const at = instant(happening.at);
    if ("connection" in happening) {
      const { connection: state } = happening;
      timeline.appendNote(at, { type: "connection", at, state, sentence: "" });
      if (state === "open") {
        narrator.reset();
        cluster = markStale(cluster);
      }
    } else {
      const draft = openDraft(cluster);
      apply(draft, happening.message, at, note);
      cluster = closeDraft(draft);
      if (happening.message.type === "event") timeline.appendEvent(at, happening.message);
    }
    past.push({ at, cluster });
  };
  return {
    timeline,
    get known() {
      return { cluster, until: timeline.next };
    },
    receive,
    cut(at) {
      timeline.cut(instant(at));
      narrator = createNarrator();
      past = past.filter((moment) => moment.at <= at);
      cluster = past.at(-1)?.cluster ?? EMPTY_CLUSTER;
    },
  };
}
