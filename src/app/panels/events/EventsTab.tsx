/** The panel of messages: filters, a list, and a way to pause it. */
import { useMemo, useReducer } from "react";
import { compareNames } from "../../../core/base/index.ts";
import { nameOf } from "../../../core/stream/cluster/index.ts";
import type { EventLog } from "../../../core/stream/event-log/index.ts";
import { Button, Icon, Select, nodeLabel } from "../../ui/controls/index.ts";
import { kindLabel } from "../../ui/KindName.tsx";
import { useAppStore } from "../../ui/page/index.ts";
import { type Session, instantFormat } from "../../store/index.ts";
import { FeedList } from "./FeedList.tsx";
import { eventsText } from "./events.text.ts";
import {
  type FeedChoice,
  SELECTED_NODE,
  nodeFromOption,
  nodeToOption,
  showFromOption,
  showToOption,
} from "./feed-choice.ts";
import { type FeedFilter, createFeedIndex } from "./feed-index.ts";
import { type FeedViewState, feedViewOf } from "./feed-view.ts";

export function EventsTab() {
  const session = useAppStore((view) => view.session);
  return session === undefined ? null : <Feed session={session} />;
}

function Feed({ session }: { session: Session }) {
  // The same for the live event log and for that of the past.
  const [viewState, change] = useFeedView(session.fullEventLog);
  const isTimeRange = viewState.timeRange !== undefined;
  return (
    <div className="feed">
      <Messages
        eventLog={isTimeRange ? session.fullEventLog : session.eventLog}
        viewState={viewState}
        change={change}
      />
      <SkippedNote />
    </div>
  );
}

interface MessagesProps {
  readonly eventLog: EventLog;
  readonly viewState: FeedViewState;
  readonly change: (part: Partial<FeedViewState>) => void;
}

function Messages(props: MessagesProps) {
  const { eventLog, viewState, change } = props;
  // The event log grows in place: only its version changes.
  useAppStore((view) => view.version);
  const selected = useAppStore((view) => view.selected);
  const { choice, pausedAt, timeRange } = viewState;
  const { show } = choice;
  const node = choice.node === SELECTED_NODE ? selected : choice.node;
  const index = useMemo(() => {
    const filter: FeedFilter = { show, node, timeRange };
    return createFeedIndex(eventLog, filter);
  }, [eventLog, show, node, timeRange]);
  // This is idempotent, so it is safe to call while rendering.
  index.catchUp(pausedAt);
  return (
    <>
      <FeedFilters
        eventLog={eventLog}
        choice={choice}
        onChoice={(next) => change({ choice: next })}
      />
      <ListState {...props} listed={index.records} />
      {choice.node === SELECTED_NODE && selected === undefined && (
        <p className="hint feed-hint">{eventsText.noSelection}</p>
      )}
      <FeedList index={index} eventLog={eventLog} opensAt={timeRange?.opensAt} />
      {eventLog.first > 0 && (
        <p className="hint feed-memory">{eventsText.historyLimit(eventLog.capacity)}</p>
      )}
    </>
  );
}

/** How much is listed, with a button: to pause, or to list more than an incident. */
function ListState(props: MessagesProps & { listed: number }) {
  const { eventLog, viewState, change, listed } = props;
  const format = useAppStore(instantFormat);
  const { pausedAt, timeRange } = viewState;
  const isPaused = pausedAt !== undefined;
  const isTimeRange = timeRange !== undefined;
  const toggle = (): void => change({ pausedAt: isPaused ? undefined : eventLog.next });
  const stored = eventLog.next - eventLog.first;
  return (
    <div className="feed-state row muted small">
      {/* One button for both: it keeps the focus. */}
      <Button
        aria-pressed={isTimeRange ? undefined : isPaused}
        onClick={isTimeRange ? () => change({ timeRange: undefined }) : toggle}
      >
        {!isTimeRange && <Icon name={isPaused ? "play" : "pause"} />}
        {isTimeRange ? eventsText.showAll : isPaused ? eventsText.resume : eventsText.pause}
      </Button>
      <p>
        {isTimeRange
          ? eventsText.timeRange(format(timeRange.from), format(timeRange.to))
          : isPaused
            ? eventsText.paused(Math.max(0, eventLog.next - pausedAt))
            : eventsText.listed(listed, stored)}
      </p>
    </div>
  );
}

function useFeedView(
  eventLog: EventLog,
): readonly [FeedViewState, (part: Partial<FeedViewState>) => void] {
  const [, render] = useReducer((count: number) => count + 1, 0);
  const feedView = feedViewOf(eventLog);
  const change = (part: Partial<FeedViewState>): void => {
    feedView.change(part);
    render();
  };
  return [feedView.state, change];
}

/** For a simulation that was opened far from its beginning. */
function SkippedNote() {
  const from = useAppStore((view) => view.simulation?.completeFrom);
  const format = useAppStore(instantFormat);
  if (from === undefined || from === 0) return null;
  return <p className="hint feed-memory">{eventsText.skipped(format(from))}</p>;
}

const { filters } = eventsText;
/** A longer list would be useless; any node can still be selected in the picture. */
const OPTIONS_LIMIT = 200;

type Option = readonly [value: string, text: string];

/** The filters of the events panel. */
function FeedFilters(props: {
  eventLog: EventLog;
  choice: FeedChoice;
  onChoice: (choice: FeedChoice) => void;
}) {
  const { eventLog, choice, onChoice } = props;
  const nodes = useNodeOptions(choice.node);
  return (
    <div className="feed-filters">
      <Select
        aria-label={filters.kind}
        value={showToOption(choice.show)}
        onChoice={(value) => onChoice({ ...choice, show: showFromOption(value) })}
        options={[["a", filters.allKinds], ["n", filters.changesOnly], ...kindOptions(eventLog)]}
      />
      <Select
        aria-label={filters.node}
        value={nodeToOption(choice.node)}
        onChoice={(value) => onChoice({ ...choice, node: nodeFromOption(value) })}
        options={[
          ["a", filters.allNodes],
          [nodeToOption(SELECTED_NODE), filters.selectedNode],
          ...nodes,
        ]}
      />
    </div>
  );
}

function kindOptions({ kinds }: EventLog): readonly Option[] {
  return Array.from({ length: Math.min(kinds.size, OPTIONS_LIMIT) }, (_, number) => {
    const kind = kinds.textOf(number);
    return [showToOption({ kind }), kindLabel(kind)];
  });
}

function useNodeOptions(chosen: FeedChoice["node"]): readonly Option[] {
  const cluster = useAppStore((view) => view.cluster);
  const options = useMemo(
    () =>
      [...cluster.nodes.values()]
        .slice(0, OPTIONS_LIMIT)
        .map((node): Option => [nodeToOption(node.uuid), nameOf(node)])
        .toSorted(([, a], [, b]) => compareNames(a, b)),
    [cluster],
  );
  // A node that left the cluster stays chosen: its messages are still listed.
  const isGone =
    typeof chosen === "string" && !options.some(([value]) => value === nodeToOption(chosen));
  return isGone ? [[nodeToOption(chosen), nodeLabel(cluster, chosen)], ...options] : options;
}
