/** For tests: a session whose clock the test controls. */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { Journal } from "#workbench/core/stream/journal/index.ts";
import { StreamState } from "#workbench/core/stream/stream-state/index.ts";
import { type EventLog, createEventLog } from "#viewer/core/event-log/index.ts";
import { Inbox } from "#workbench/app/store/inbox.ts";
import {
  Attachments,
  type Session,
  type SourceName,
  createAppStore,
} from "#workbench/app/store/index.ts";
import type { SourceClock } from "#workbench/app/store/source-clock.ts";

export const LIVE: SourceName = { type: "live", url: "ws://host:10100/" };

export function fakeSession(
  playheadTime: () => Instant,
  name: SourceName = LIVE,
  eventLog: EventLog = createEventLog(),
): Session {
  return {
    name,
    eventLog,
    fullEventLog: eventLog,
    journal: new Journal(new StreamState(), eventLog),
    playheadTime,
    liveTime: playheadTime,
    showLive: () => undefined,
    attachments: new Attachments(),
    setTap: () => undefined,
    retry: () => undefined,
  };
}

/** A store with an open session, into which the test feeds frames. */
export function fakePage(name: SourceName = LIVE, capacity = 1_024, clock?: SourceClock) {
  const store = createAppStore();
  const eventLog = createEventLog(capacity);
  const inbox = new Inbox({ eventLog, store, clock, onArrival: () => undefined });
  let at = instant(0);

  const live: Session = {
    ...fakeSession(() => at, name, eventLog),
    journal: inbox.journal,
    explanations: inbox.explanations,
    problems: inbox.problems,
    findings: inbox.findings,
    timers: inbox.timers,
    busyTimes: inbox.busyTimes,
  };

  store.getState().showSession(live);
  inbox.onStatus({ type: "open", at });

  /** `wire`: the frame that comes then, or "lost" for the connection. */
  const advance = (to: number, wire?: string): void => {
    at = instant(to);
    if (wire === "lost") {
      inbox.onStatus({ type: "offline", at, reason: "lost", attempt: 1 });
    } else if (wire !== undefined) {
      inbox.onFrame({ at, wire });
    }
    inbox.forceFullUpdate();
    inbox.publish(at);
  };

  return { store, eventLog, live, inbox, advance };
}
