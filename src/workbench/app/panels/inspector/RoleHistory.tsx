/** The last changes of a node's role and activity, newest first. */
import { useCallback, useMemo } from "react";
import { displayText } from "#viewer/core/base/index.ts";
import { statusOf } from "#viewer/core/cluster/index.ts";
import type { Note, EventLog } from "#viewer/core/event-log/index.ts";
import { instantFormat } from "../../store/index.ts";
import { inspectorText } from "./inspector.text.ts";
import { type FeedIndex, createFeedIndex } from "../events/index.ts";
import { LogTime } from "../../ui/LogTime.tsx";
import { useAppStore, useEventLogValue } from "../../ui/page/index.ts";
import { Icon, Observed, StatusGlyph } from "../../ui/controls/index.ts";

const text = inspectorText.history;
const LISTED = 12;
const SENTENCE_LENGTH = 240;

export function RoleHistory({ eventLog, uuid }: { eventLog: EventLog; uuid: string }) {
  const index = useMemo(
    () => createFeedIndex(eventLog, { show: "notes", node: uuid }),
    [eventLog, uuid],
  );

  const { notes, more } = useEventLogValue(
    useCallback(() => listNotes(eventLog, index), [eventLog, index]),
  );

  return (
    <section className="section">
      <h3>
        {text.title} <Observed />
      </h3>
      {notes.length === 0 ? (
        <p className="hint">{text.none}</p>
      ) : (
        <ol className="history">
          {notes.map(({ seq, note }) => (
            <HistoryLine key={seq} note={note} />
          ))}
        </ol>
      )}
      {more > 0 && <p className="hint">{text.more(more)}</p>}
    </section>
  );
}

interface ListedNote {
  readonly seq: number;
  readonly note: Note;
}

function listNotes(
  eventLog: EventLog,
  index: FeedIndex,
): { notes: readonly ListedNote[]; more: number } {
  index.catchUp();
  const notes: ListedNote[] = [];
  for (let row = 0; row < Math.min(index.records, LISTED); row += 1) {
    const seq = index.seqAt(row);
    const note = seq === undefined ? undefined : eventLog.noteAt(seq);
    if (seq !== undefined && note !== undefined) notes.push({ seq, note });
  }

  return { notes, more: Math.max(0, index.records - LISTED) };
}

function HistoryLine({ note }: { note: Note }) {
  const format = useAppStore(instantFormat);
  if (note.type !== "change") return null;

  const { after, at } = note.change;
  return (
    <li>
      {after === undefined ? <Icon name="minus" /> : <StatusGlyph status={statusOf(after)} />}
      <bdi dir="ltr" className="history-text wrap">
        {displayText(note.sentence, SENTENCE_LENGTH)}
      </bdi>
      <LogTime at={at} node={after?.uuid}>
        {format(at, 3)}
      </LogTime>
    </li>
  );
}
