/** For tests: a session whose clock the test controls. */
import { type Instant, instant } from "../../../src/core/base/index.ts";
import { Observer, ObserverJournal } from "../../../src/core/stream/observer/index.ts";
import { type Timeline, createTimeline } from "../../../src/core/stream/timeline/index.ts";
import { Inbox } from "../../../src/app/store/inbox.ts";
import {
  type Session,
  type SourceName,
  createViewStore,
} from "../../../src/app/store/view-state.ts";

export const LIVE: SourceName = { type: "live", url: "ws://host:10100/" };

export function fakeSession(
  playheadTime: () => Instant,
  name: SourceName = LIVE,
  timeline: Timeline = createTimeline(),
): Session {
  return {
    name,
    timeline,
    fullTimeline: timeline,
    journal: new ObserverJournal(new Observer(), timeline),
    playheadTime,
    liveTime: playheadTime,
    showLive: () => undefined,
    setTap: () => undefined,
    retry: () => undefined,
  };
}

/** A store with an open session, into which the test feeds frames. */
export function fakePage(name: SourceName = LIVE, capacity = 1_024) {
  const [view, timeline] = [createViewStore(), createTimeline(capacity)];
  const inbox = new Inbox({ timeline, view, onArrival: () => undefined });
  let at = instant(0);
  const live: Session = {
    ...fakeSession(() => at, name, timeline),
    journal: inbox.journal,
    explanations: inbox.explanations,
    problems: inbox.problems,
  };
  view.setState({ session: live });
  inbox.onStatus({ type: "open", at });
  /** `wire`: the frame that comes then, or "lost" for the connection. */
  const advance = (to: number, wire?: string): void => {
    at = instant(to);
    if (wire === "lost") inbox.onStatus({ type: "offline", at, reason: "lost", attempt: 1 });
    else if (wire !== undefined) inbox.onFrame({ at, wire });
    inbox.forceFullUpdate();
    inbox.publish(at);
  };
  return { view, timeline, live, inbox, advance };
}
