/** For tests: an event log that is filled as the page fills it, with notes from the narrator. */
import { instant } from "#viewer/core/base/index.ts";
import {
  type ClusterChange,
  type Cluster,
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  isNews,
  openDraft,
  markStale,
} from "#viewer/core/cluster/index.ts";
import type { Message } from "#viewer/core/protocol/index.ts";
import {
  type ClusterSnapshot,
  type EventLog,
  createEventLog,
} from "#viewer/core/event-log/index.ts";
import { createNarrator } from "#workbench/core/history/tell/narration/index.ts";

/** A message, or a change of the connection. */
export type TimelineEvent =
  | { readonly at: number; readonly message: Message }
  | { readonly at: number; readonly connection: "open" | "lost" | "ended" };

export interface TimelineFixture {
  readonly eventLog: EventLog;
  readonly known: ClusterSnapshot;
  receive(happening: TimelineEvent): void;
  /** Removes everything after the instant. */
  cut(at: number): void;
}

export function createTimelineFixture(capacity?: number): TimelineFixture {
  const eventLog = createEventLog(capacity);
  let narrator = createNarrator();
  let cluster: Cluster = EMPTY_CLUSTER;
  let past: { readonly at: number; readonly cluster: Cluster }[] = [];

  const note = (change: ClusterChange): void => {
    const sentence = narrator.describe(change);
    if (!isNews(change)) return;
    eventLog.appendNote(change.at, { type: "change", change, sentence: sentence?.text ?? "" });
  };

  const receive = (happening: TimelineEvent): void => {
    const at = instant(happening.at);
    if ("connection" in happening) {
      const { connection: state } = happening;
      eventLog.appendNote(at, { type: "connection", at, state, sentence: "" });
      if (state === "open") {
        narrator.reset();
        cluster = markStale(cluster);
      }
    } else {
      const draft = openDraft(cluster);
      apply(draft, happening.message, at, note);
      cluster = closeDraft(draft);
      if (happening.message.type === "event") eventLog.appendEvent(at, happening.message);
    }

    past.push({ at, cluster });
  };

  return {
    eventLog,
    get known() {
      return { cluster, until: eventLog.next };
    },
    receive,
    cut(at) {
      eventLog.cut(instant(at));
      narrator = createNarrator();
      past = past.filter((moment) => moment.at <= at);
      cluster = past.at(-1)?.cluster ?? EMPTY_CLUSTER;
    },
  };
}
