/** A row of a list of messages: an event, or a sentence about a change. A click opens its JSON. */
import { type MouseEvent, memo, useId } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { displayText } from "#viewer/core/base/index.ts";
import { shortNamesOf } from "#viewer/core/picture/scene/index.ts";
import { type Cluster, statusOf } from "#viewer/core/cluster/index.ts";
import type { Note, EventLog, EventLogEvent } from "#viewer/core/event-log/index.ts";
import { findReplayedRequest } from "../../slow-motion/index.ts";
import { LogTime } from "../../ui/LogTime.tsx";
import { Button, Icon, StatusGlyph, nodeLabel, shortLabel } from "../../ui/controls/index.ts";
import { KindName } from "../../ui/KindName.tsx";
import { KindSwatch } from "../../ui/KindSwatch.tsx";
import { useAppStore, usePage } from "../../ui/page/index.ts";
import type { FormatInstant } from "../../store/index.ts";
import { eventsText } from "./events.text.ts";
import { ROUTE_ARROW, type RouteRoom, fitRouteName } from "./route-room.ts";
import { sentMessage } from "./sent-message.ts";

const SENTENCE_LENGTH = 240;

export const FeedRow = memo(function FeedRow(props: {
  seq: number;
  /** The row's place in a list that renders only the rows in view. */
  row?: number;
  /** The number of events of this kind, if the row stands for them all. */
  count?: number | undefined;
  eventLog: EventLog;
  cluster: Cluster;
  format: FormatInstant;
  room: RouteRoom;
}) {
  const { seq, row, count, eventLog, cluster, format, room } = props;
  const { store, actions } = usePage();
  const id = useId();

  // Log files have no JSON: there, the row's time opens its line.
  const isFromLogs = useAppStore((state) => state.session?.logs !== undefined);
  const event = eventLog.eventAt(seq);
  const note = event === undefined ? eventLog.noteAt(seq) : undefined;
  if (event === undefined && note === undefined) return null;

  const hasJson = !isFromLogs && note?.type !== "connection";
  const open = ({ currentTarget }: MouseEvent): void => {
    const { session } = store.getState();
    // The dialog gives the focus back to where it was.
    moveFocus(currentTarget.querySelector("button"), { preventScroll: true });
    actions.openMessage(
      session && { ...sentMessage(session, seq), request: findReplayedRequest(session, seq) },
    );
  };

  const look = note === undefined ? "feed-row small" : `feed-note feed-note-${note.type}`;
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions, jsx-a11y/click-events-have-key-events -- its button takes the keys
    <li
      id={id}
      className={hasJson ? `${look} has-json` : look}
      style={
        row === undefined ? undefined : { transform: `translateY(calc(var(--feed-row) * ${row}))` }
      }
      onClick={hasJson ? open : undefined}
    >
      {event && <EventLine {...{ event, count, cluster, format, room }} />}
      {note && <NoteLine note={note} format={format} />}
      {hasJson && (
        <Button
          className="feed-open muted"
          tabIndex={-1}
          title={eventsText.json.show}
          aria-label={eventsText.json.show}
          aria-describedby={id}
        />
      )}
    </li>
  );
});

function EventLine(props: {
  event: EventLogEvent;
  count: number | undefined;
  cluster: Cluster;
  format: FormatInstant;
  room: RouteRoom;
}) {
  const { event, count = 1, cluster, format, room } = props;
  const { at, source, target, details, label, outcome, latencyMs, isGranted } = event;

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
        <RouteName cluster={cluster} uuid={source} other={target} room={room} />
        <span className="muted" aria-hidden="true">
          {ROUTE_ARROW}
        </span>
        <span className="hidden">{eventsText.list.to}</span>
        <RouteName cluster={cluster} uuid={target} other={source} room={room} />
      </span>
      <span className="feed-kind muted">
        <KindName kind={details} label={label} />
        {tag !== false && <span className="tag">{tag}</span>}
      </span>
      {count > 1 && <span className="feed-latency muted">{eventsText.latest.count(count)}</span>}
      {count === 1 && latencyMs !== undefined && (
        <span className="feed-latency muted">{eventsText.list.latency(latencyMs)}</span>
      )}
    </>
  );
}

function RouteName(props: { cluster: Cluster; uuid: string; other: string; room: RouteRoom }) {
  const { cluster, uuid, other, room } = props;
  const { cut } = shortNamesOf(cluster);
  return (
    <bdi translate="no" className="name" title={nodeLabel(cluster, uuid)}>
      {fitRouteName(shortLabel(cluster, uuid), shortLabel(cluster, other), cut, room)}
    </bdi>
  );
}

const NOTE_ICONS = { change: "minus", connection: "source", request: "right" } as const;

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
        <Icon name={NOTE_ICONS[note.type]} />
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
