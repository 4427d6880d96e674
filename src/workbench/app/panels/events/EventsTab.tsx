/** The panel of messages: filters, a list, and a way to pause it. */
import { useCallback, useMemo } from "react";
import { compareNames } from "#viewer/core/base/index.ts";
import { nameOf } from "#viewer/core/cluster/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { Button, Icon, Select, nodeLabel } from "../../ui/controls/index.ts";
import { kindLabel } from "../../ui/KindName.tsx";
import { useAppStore, useActions, useEventLogValue } from "../../ui/page/index.ts";
import { type Session, instantFormat, type FeedChoice, SELECTED_NODE } from "../../store/index.ts";
import { FeedList } from "./FeedList.tsx";
import { eventsTabText } from "./events-tab.text.ts";
import { nodeFromOption, nodeToOption, showFromOption, showToOption } from "./feed-choice.ts";
import { type FeedFilter, countRowsFrom, createFeedIndex } from "./feed-index.ts";
import "./events-tab.css";

export function EventsTab() {
  const session = useAppStore((state) => state.session);
  return session === undefined ? null : <Feed session={session} />;
}

function Feed({ session }: { session: Session }) {
  const isTimeRange = useAppStore((state) => state.feed.timeRange !== undefined);
  return (
    <div className="feed">
      <Messages eventLog={isTimeRange ? session.fullEventLog : session.eventLog} />
      <SkippedNote />
    </div>
  );
}

/** What the panel says about the event log, copied at one time. */
interface FeedFacts {
  readonly listed: number;
  readonly stored: number;
  /** The rows that have come since the list was paused. */
  readonly missed: number;
  readonly kinds: readonly Option[];
  /** The log's capacity, if it has dropped records. */
  readonly fullAt: number | undefined;
}

const NO_FILTER: FeedFilter = { show: "all", node: undefined };

function Messages({ eventLog }: { eventLog: EventLog }) {
  const actions = useActions();
  const selected = useAppStore((state) => state.selected);
  const { choice, pausedAt, timeRange } = useAppStore((state) => state.feed);
  const { show } = choice;
  const node = choice.node === SELECTED_NODE ? selected : choice.node;

  // Not every record of the event log is a row, so the rows are counted by an index of their own.
  const all = useMemo(() => createFeedIndex(eventLog, NO_FILTER), [eventLog]);
  const index = useMemo(() => {
    const isFiltered = show !== "all" || node !== undefined || timeRange !== undefined;
    return isFiltered ? createFeedIndex(eventLog, { show, node, timeRange }) : all;
  }, [eventLog, all, show, node, timeRange]);

  const facts = useEventLogValue(
    useCallback((): FeedFacts => {
      all.catchUp(pausedAt);
      index.catchUp(pausedAt);
      return {
        listed: index.records,
        stored: all.records,
        missed: pausedAt === undefined ? 0 : countRowsFrom(eventLog, pausedAt),
        kinds: kindOptions(eventLog),
        fullAt: eventLog.first > 0 ? eventLog.capacity : undefined,
      };
    }, [eventLog, all, index, pausedAt]),
  );

  return (
    <>
      <FeedFilters kinds={facts.kinds} choice={choice} onChoice={actions.filterFeed} />
      <ListState eventLog={eventLog} facts={facts} />
      {choice.node === SELECTED_NODE && selected === undefined && (
        <p className="hint feed-hint">{eventsTabText.noSelection}</p>
      )}
      <FeedList index={index} eventLog={eventLog} opensAt={timeRange?.opensAt} />
      {facts.fullAt !== undefined && (
        <p className="hint feed-memory">{eventsTabText.historyLimit(facts.fullAt)}</p>
      )}
    </>
  );
}

/**
 * The line above the list. It says what is listed, and has a button that pauses the list or, if the
 * list is limited to a time range, removes that limit.
 */
function ListState({ eventLog, facts }: { eventLog: EventLog; facts: FeedFacts }) {
  const { listed, stored, missed } = facts;
  const actions = useActions();
  const format = useAppStore(instantFormat);
  const { pausedAt, timeRange } = useAppStore((state) => state.feed);
  const isPaused = pausedAt !== undefined;
  const isTimeRange = timeRange !== undefined;
  const toggle = (): void => (isPaused ? actions.resumeFeed() : actions.pauseFeed(eventLog.next));

  return (
    <div className="feed-state row muted small">
      {/* One element serves as “Pause” and as “Show all”, so that it keeps the focus. */}
      <Button
        aria-pressed={isTimeRange ? undefined : isPaused}
        onClick={isTimeRange ? actions.listAllTimes : toggle}
      >
        {!isTimeRange && <Icon name={isPaused ? "play" : "pause"} />}
        {isTimeRange
          ? eventsTabText.showAll
          : isPaused
            ? eventsTabText.resume
            : eventsTabText.pause}
      </Button>
      <p>
        {isTimeRange
          ? eventsTabText.timeRange(format(timeRange.from), format(timeRange.to))
          : isPaused
            ? eventsTabText.paused(missed)
            : eventsTabText.listed(listed, stored)}
      </p>
    </div>
  );
}

/** Says that early messages are missing, if a simulation was opened far from its beginning. */
function SkippedNote() {
  const from = useAppStore((state) => state.simulation?.completeFrom);
  const format = useAppStore(instantFormat);
  if (from === undefined || from === 0) return null;
  return <p className="hint feed-memory">{eventsTabText.skipped(format(from))}</p>;
}

const { filters } = eventsTabText;
/** The most kinds or nodes that a filter offers. Other nodes can still be selected in the graph. */
const OPTIONS_LIMIT = 200;

type Option = readonly [value: string, text: string];

/** The filters of the events panel. */
function FeedFilters(props: {
  kinds: readonly Option[];
  choice: FeedChoice;
  onChoice: (choice: FeedChoice) => void;
}) {
  const { kinds, choice, onChoice } = props;
  const nodes = useNodeOptions(choice.node);

  return (
    <div className="feed-filters">
      <Select
        aria-label={filters.kind}
        value={showToOption(choice.show)}
        onChoice={(value) => onChoice({ ...choice, show: showFromOption(value) })}
        options={[["a", filters.allKinds], ["n", filters.changesOnly], ...kinds]}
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
  const cluster = useAppStore((state) => state.cluster);
  const options = useMemo(() => {
    const { nodes, removed = [] } = cluster;
    return [...nodes.values(), ...removed.filter(({ uuid }) => !nodes.has(uuid))]
      .slice(0, OPTIONS_LIMIT)
      .map((node): Option => [nodeToOption(node.uuid), nameOf(node)])
      .toSorted(([, a], [, b]) => compareNames(a, b));
  }, [cluster]);

  // A node that left the cluster stays chosen: its messages are still listed.
  const isGone =
    typeof chosen === "string" && !options.some(([value]) => value === nodeToOption(chosen));
  return isGone ? [[nodeToOption(chosen), nodeLabel(cluster, chosen)], ...options] : options;
}
