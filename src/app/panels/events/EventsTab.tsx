/** The panel of messages: filters, a list, and a way to pause it. */
import { useMemo, useReducer } from "react";
import { compareNames } from "../../../core/base/index.ts";
import { nameOf } from "../../../core/stream/cluster/index.ts";
import type { Timeline } from "../../../core/stream/timeline/index.ts";
import { Button, Icon, Select, nodeLabel } from "../../parts/controls/index.ts";
import { kindLabel } from "../../parts/kinds/KindName.tsx";
import { useView } from "../../parts/page/index.ts";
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
  // This is idempotent, so it is safe to call while rendering.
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

const { filters } = eventsText;
/** A longer list would be useless; any node can still be selected in the picture. */
const OPTIONS_LIMIT = 200;

type Option = readonly [value: string, text: string];

/** The filters of the events panel. */
function FeedFilters(props: {
  timeline: Timeline;
  choice: FeedChoice;
  onChoice: (choice: FeedChoice) => void;
}) {
  const { timeline, choice, onChoice } = props;
  const nodes = useNodeOptions(choice.node);
  return (
    <div className="feed-filters">
      <Select
        aria-label={filters.kind}
        value={showToOption(choice.show)}
        onChoice={(value) => onChoice({ ...choice, show: showFromOption(value) })}
        options={[["a", filters.allKinds], ["n", filters.changesOnly], ...kindOptions(timeline)]}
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

function kindOptions({ kinds }: Timeline): readonly Option[] {
  return Array.from({ length: Math.min(kinds.size, OPTIONS_LIMIT) }, (_, number) => {
    const kind = kinds.textOf(number);
    return [showToOption({ kind }), kindLabel(kind)];
  });
}

function useNodeOptions(chosen: FeedChoice["node"]): readonly Option[] {
  const cluster = useView((view) => view.cluster);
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
