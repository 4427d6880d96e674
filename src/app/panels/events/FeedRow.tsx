/** One record of the list: a message between nodes, or a sentence about a change. */
import { memo } from "react";
import { displayText } from "../../../core/base/index.ts";
import { shortNamesOf } from "../../../core/picture/scene/index.ts";
import { type Cluster, statusOf } from "../../../core/stream/cluster/index.ts";
import type { Note, TimelineEvent, Timeline } from "../../../core/stream/timeline/index.ts";
import { eventsText } from "./events.text.ts";
import type { FormatInstant } from "../../store/index.ts";
import { LogTime } from "../../logs/time/LogTime.tsx";
import { KindName } from "../../parts/kinds/KindName.tsx";
import { KindSwatch } from "../../parts/kinds/KindSwatch.tsx";
import { Icon, StatusGlyph, nodeLabel, shortLabel } from "../../parts/controls/index.ts";

const SENTENCE_LENGTH = 240;
/** A row has room for two such names. */
const NAME_LENGTH = 13;

export const FeedRow = memo(function FeedRow(props: {
  seq: number;
  row: number;
  timeline: Timeline;
  cluster: Cluster;
  format: FormatInstant;
}) {
  const { seq, row, timeline, cluster, format } = props;
  const event = timeline.eventAt(seq);
  const note = event === undefined ? timeline.noteAt(seq) : undefined;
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

function EventLine(props: { event: TimelineEvent; cluster: Cluster; format: FormatInstant }) {
  const { event, cluster, format } = props;
  const { at, source, target, details, outcome, latencyMs } = event;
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
        {outcome !== "delivered" && <span className="tag">{outcome}</span>}
      </span>
      {latencyMs !== undefined && (
        <span className="feed-latency muted">{eventsText.list.latency(latencyMs)}</span>
      )}
    </>
  );
}

function RouteName({ cluster, uuid }: { cluster: Cluster; uuid: string }) {
  return (
    <bdi className="name" title={nodeLabel(cluster, uuid)}>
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
        {/* A name in Arabic or Hebrew must not turn the sentence around it. */}
        <bdi dir="ltr">{sentence}</bdi>
      </p>
    </>
  );
}
