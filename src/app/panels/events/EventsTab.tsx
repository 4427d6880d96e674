/** The panel of messages: filters, a list, and a way to pause it. */
import { useMemo, useReducer } from "react";
import type { Timeline } from "../../../core/stream/timeline/index.ts";
import { type Session, instantFormat } from "../../store/index.ts";
import { eventsText } from "./events.text.ts";
import { useView } from "../../parts/page/index.ts";
import { Button, Icon } from "../../parts/controls/index.ts";
import { FeedFilters } from "./FeedFilters.tsx";
import { FeedList } from "./FeedList.tsx";
import { type FeedFilter, createFeedIndex } from "./feed-index.ts";
import { SELECTED_NODE } from "./feed-choice.ts";
import { type FeedViewState, feedViewOf } from "./feed-view.ts";

export function EventsTab() {
  const session = useView((view) => view.session);
  return session === undefined ? null : <Feed session={session} />;
}

function Feed({ session }: { session: Session }) {
  // The same for the live timeline and for that of the past.
  const [viewState, change] = useFeedView(session.fullTimeline);
  const isStretch = viewState.stretch !== undefined;
  return (
    <div className="feed">
      <Messages
        timeline={isStretch ? session.fullTimeline : session.timeline}
        viewState={viewState}
        change={change}
      />
      <SkippedNote />
    </div>
  );
}

interface MessagesProps {
  readonly timeline: Timeline;
  readonly viewState: FeedViewState;
  readonly change: (part: Partial<FeedViewState>) => void;
}

function Messages(props: MessagesProps) {
  const { timeline, viewState, change } = props;
  // The timeline grows in place: only its version changes.
  useView((view) => view.version);
  const selected = useView((view) => view.selected);
  const { choice, pausedAt, stretch } = viewState;
  const { show } = choice;
  const node = choice.node === SELECTED_NODE ? selected : choice.node;
  const index = useMemo(() => {
    const filter: FeedFilter = { show, node, stretch };
    return createFeedIndex(timeline, filter);
  }, [timeline, show, node, stretch]);
  // Reading twice gives the same, so it may be done while rendering.
  index.catchUp(pausedAt);
  return (
    <>
      <FeedFilters
        timeline={timeline}
        choice={choice}
        onChoice={(next) => change({ choice: next })}
      />
      <ListState {...props} listed={index.records} />
      {choice.node === SELECTED_NODE && selected === undefined && (
        <p className="hint feed-hint">{eventsText.noSelection}</p>
      )}
      <FeedList index={index} timeline={timeline} opensAt={stretch?.opensAt} />
      {timeline.first > 0 && (
        <p className="hint feed-memory">{eventsText.historyLimit(timeline.capacity)}</p>
      )}
    </>
  );
}

/** How much is listed, with a button: to pause, or to list more than an incident. */
function ListState(props: MessagesProps & { listed: number }) {
  const { timeline, viewState, change, listed } = props;
  const format = useView(instantFormat);
  const { pausedAt, stretch } = viewState;
  const isPaused = pausedAt !== undefined;
  const isStretch = stretch !== undefined;
  const toggle = (): void => change({ pausedAt: isPaused ? undefined : timeline.next });
  const stored = timeline.next - timeline.first;
  return (
    <div className="feed-state row muted small">
      {/* One button for both: it keeps the focus. */}
      <Button
        aria-pressed={isStretch ? undefined : isPaused}
        onClick={isStretch ? () => change({ stretch: undefined }) : toggle}
      >
        {!isStretch && <Icon name={isPaused ? "play" : "pause"} />}
        {isStretch ? eventsText.showAll : isPaused ? eventsText.resume : eventsText.pause}
      </Button>
      <p>
        {isStretch
          ? eventsText.stretch(format(stretch.from), format(stretch.to))
          : isPaused
            ? eventsText.paused(Math.max(0, timeline.next - pausedAt))
            : eventsText.listed(listed, stored)}
      </p>
    </div>
  );
}

function useFeedView(
  timeline: Timeline,
): readonly [FeedViewState, (part: Partial<FeedViewState>) => void] {
  const [, render] = useReducer((count: number) => count + 1, 0);
  const feedView = feedViewOf(timeline);
  const change = (part: Partial<FeedViewState>): void => {
    feedView.change(part);
    render();
  };
  return [feedView.state, change];
}

/** For a simulation that was opened far from its beginning. */
function SkippedNote() {
  const from = useView((view) => view.simulation?.completeFrom);
  const format = useView(instantFormat);
  if (from === undefined || from === 0) return null;
  return <p className="hint feed-memory">{eventsText.skipped(format(from))}</p>;
}
