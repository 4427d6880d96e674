/** The list of messages. New ones do not move it while the viewer reads further down. */
import { type ReactNode, memo, useLayoutEffect, useRef, useState } from "react";
import { type Instant, displayText } from "../../../core/base/index.ts";
import { shortNamesOf } from "../../../core/picture/scene/index.ts";
import { type Cluster, statusOf } from "../../../core/stream/cluster/index.ts";
import type { Note, EventLog, EventLogEvent } from "../../../core/stream/event-log/index.ts";
import { LogTime } from "../../ui/LogTime.tsx";
import { Button, Icon, StatusGlyph, nodeLabel, shortLabel } from "../../ui/controls/index.ts";
import { KindName } from "../../ui/KindName.tsx";
import { KindSwatch } from "../../ui/KindSwatch.tsx";
import { useRowWindow, useAppStore } from "../../ui/page/index.ts";
import { type FormatInstant, instantFormat } from "../../store/index.ts";
import { eventsText } from "./events.text.ts";
import type { FeedIndex } from "./feed-index.ts";

const { list } = eventsText;

export function FeedList(props: {
  index: FeedIndex;
  eventLog: EventLog;
  opensAt: Instant | undefined;
}) {
  const { index, eventLog, opensAt } = props;
  const cluster = useAppStore((state) => state.cluster);
  const format = useAppStore(instantFormat);
  const scroller = useRef<HTMLDivElement>(null);
  const [isScrolled, setScrolled] = useState(false);
  const part = useRowWindow(scroller, index.records, "--feed-row");
  useScrollAnchor(scroller, index, part.rowPx, part.measure);
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element === null || opensAt === undefined || index.records === 0) return;
    // Scroll the message at `opensAt` to the lower edge. The newest come first, so the messages
    // that followed it are then in view above it.
    const bottom = (element.scrollHeight * (index.rowsSince(opensAt) + 1)) / index.records;
    element.scrollTo({ top: bottom - element.clientHeight });
  }, [index, opensAt]);
  const onScroll = (): void => {
    setScrolled((scroller.current?.scrollTop ?? 0) > part.rowPx);
    part.measure();
  };
  const rows: ReactNode[] = [];
  // Reuses the element of a row that left the window for one that enters it: during a flood of
  // messages that is cheaper than a new element for each.
  const elements = part.to - part.from + 2;
  for (let row = part.from; row < part.to; row += 1) {
    const seq = index.seqAt(row);
    if (seq === undefined) continue;
    const key = (index.added - row) % elements;
    rows.push(<FeedRow key={key} {...{ seq, row, eventLog, cluster, format }} />);
  }
  return (
    <div className="feed-frame message-list">
      <div
        ref={scroller}
        className="feed-scroller"
        tabIndex={0}
        role="region"
        aria-label={list.region}
        onScroll={onScroll}
      >
        {index.records === 0 ? (
          <p className="blank muted">{list.none}</p>
        ) : (
          <ol
            className="feed-rows"
            aria-label={list.name}
            style={{ height: `calc(var(--feed-row) * ${index.records})` }}
          >
            {rows}
          </ol>
        )}
      </div>
      {isScrolled && opensAt === undefined && (
        <Button
          className="button small feed-newest"
          onClick={() => scroller.current?.scrollTo({ top: 0 })}
        >
          <Icon name="up" />
          {list.newest}
        </Button>
      )}
    </div>
  );
}

/** Scrolls down by the height of newly added rows, so that the row being read stays in place. */
function useScrollAnchor(
  scroller: { readonly current: HTMLElement | null },
  index: FeedIndex,
  rowPx: number,
  measure: () => void,
): void {
  const before = useRef({ index, added: index.added });
  const { added } = index;
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element === null) return;
    const last = before.current;
    before.current = { index, added };
    if (last.index !== index) element.scrollTo({ top: 0 });
    else if (element.scrollTop > rowPx) element.scrollBy({ top: (added - last.added) * rowPx });
    measure();
  }, [scroller, index, added, rowPx, measure]);
}

const SENTENCE_LENGTH = 240;
/** Node names are cut to this length, so that sender and receiver both fit in a row. */
const NAME_LENGTH = 13;

/** One record of the list: a message between nodes, or a sentence about a change. */
const FeedRow = memo(function FeedRow(props: {
  seq: number;
  row: number;
  eventLog: EventLog;
  cluster: Cluster;
  format: FormatInstant;
}) {
  const { seq, row, eventLog, cluster, format } = props;
  const event = eventLog.eventAt(seq);
  const note = event === undefined ? eventLog.noteAt(seq) : undefined;
  const position = { transform: `translateY(calc(var(--feed-row) * ${row}))` };
  if (event !== undefined) {
    return (
      <li className="feed-row small" style={position}>
        <EventLine event={event} cluster={cluster} format={format} />
      </li>
    );
  }
  if (note === undefined) return null;
  return (
    <li className={`feed-note feed-note-${note.type}`} style={position}>
      <NoteLine note={note} format={format} />
    </li>
  );
});

function EventLine(props: { event: EventLogEvent; cluster: Cluster; format: FormatInstant }) {
  const { event, cluster, format } = props;
  const { at, source, target, details, outcome, latencyMs, isGranted } = event;
  const tag =
    outcome === "delivered"
      ? isGranted === false && "refused"
      : outcome === "refused"
        ? "not delivered"
        : outcome;
  return (
    <>
      <LogTime className="feed-time muted" at={at} node={source} target={target}>
        {format(at, 3)}
      </LogTime>
      <KindSwatch kind={details} />
      <span className="feed-route">
        <RouteName cluster={cluster} uuid={source} />
        <span className="muted" aria-hidden="true">
          →
        </span>
        <span className="hidden">{eventsText.list.to}</span>
        <RouteName cluster={cluster} uuid={target} />
      </span>
      <span className="feed-kind muted">
        <KindName kind={details} />
        {tag !== false && <span className="tag">{tag}</span>}
      </span>
      {latencyMs !== undefined && (
        <span className="feed-latency muted">{eventsText.list.latency(latencyMs)}</span>
      )}
    </>
  );
}

function RouteName({ cluster, uuid }: { cluster: Cluster; uuid: string }) {
  return (
    <bdi translate="no" className="name" title={nodeLabel(cluster, uuid)}>
      {shortNamesOf(cluster).cut(shortLabel(cluster, uuid), NAME_LENGTH)}
    </bdi>
  );
}

function NoteLine({ note, format }: { note: Note; format: FormatInstant }) {
  const at = note.type === "change" ? note.change.at : note.at;
  const after = note.type === "change" ? note.change.after : undefined;
  const sentence = displayText(note.sentence, SENTENCE_LENGTH);
  return (
    <>
      <LogTime className="feed-time muted" at={at} node={after?.uuid}>
        {format(at, 3)}
      </LogTime>
      {after === undefined ? (
        <Icon name={note.type === "change" ? "minus" : "source"} />
      ) : (
        <StatusGlyph status={statusOf(after)} />
      )}
      <p className="feed-sentence wrap" title={sentence}>
        {/* Fixes the direction, so that a name in Arabic or Hebrew can't reverse the sentence. */}
        <bdi dir="ltr">{sentence}</bdi>
      </p>
    </>
  );
}
