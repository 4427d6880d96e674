/** For tests: a live session into which the test feeds frames. */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { type EventLog, createEventLog } from "#viewer/core/event-log/index.ts";
import type { SourceStatus } from "#viewer/app/socket/index.ts";
import {
  type Session,
  type AppStore,
  createAppStore,
  Attachments,
} from "#workbench/app/store/index.ts";
import { Inbox } from "#workbench/app/store/inbox.ts";

export interface ReceivedText {
  readonly at: number;
  /** A frame, or a change of the connection: "lost" or "open". */
  readonly wire: string;
}

export interface SessionFixture {
  readonly store: AppStore;
  readonly eventLog: EventLog;
  readonly live: Session;
  /** Receives it; its instant is the newest from then on. */
  receive(text: ReceivedText): void;
  /** Lets time pass without a frame. */
  pass(to: number): void;
  publish(): void;
}

export function createSessionFixture(
  capacity?: number,
  name: Session["name"] = LIVE,
): SessionFixture {
  const eventLog = createEventLog(capacity);
  const store = createAppStore();
  const inbox = new Inbox({ eventLog, store, onArrival: () => undefined });
  let now = instant(0);
  const publish = (): void => void inbox.publish(now, Infinity);

  const live: Session = {
    name,
    eventLog,
    fullEventLog: eventLog,
    journal: inbox.journal,
    playheadTime: () => now,
    liveTime: () => now,
    attachments: new Attachments(),
    setTap: () => undefined,
    showLive: () => {
      inbox.forceFullUpdate();
      publish();
    },
    retry: () => undefined,
  };

  store.getState().showSession(live);
  inbox.onStatus({ type: "open", at: now });

  return {
    store,
    eventLog,
    live,
    receive({ at, wire }) {
      now = instant(at);
      if (wire === "lost" || wire === "open") {
        inbox.onStatus(statusOf(wire, now));
      } else {
        inbox.onFrame({ at: now, wire });
      }
    },
    pass: (to) => {
      now = instant(to);
    },
    publish,
  };
}

const LIVE = { type: "live", url: "ws://127.0.0.1:10100/" } as const;

function statusOf(type: "lost" | "open", at: Instant): SourceStatus {
  return type === "open"
    ? { type, at }
    : { type: "offline", at, reason: "lost", attempt: 0, retryAt: instant(at + 1_000) };
}
