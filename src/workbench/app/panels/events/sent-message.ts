/** Finds the JSON behind a row of the list, and says how faithful it is to what was sent. */
import {
  type ClusterChange,
  EMPTY_CLUSTER,
  hasSameStatus,
  reduce,
} from "#viewer/core/cluster/index.ts";
import { type Message, decode, frameParts, redactFrame } from "#viewer/core/protocol/index.ts";
import type { OpenedMessage, Session } from "../../store/index.ts";
import { eventsText } from "./events.text.ts";
import { itemsOf } from "./json-text.ts";

const text = eventsText.json;

export function sentMessage(
  { name, frames, fullEventLog }: Pick<Session, "name" | "frames" | "fullEventLog">,
  seq: number,
): OpenedMessage {
  const kept = frames?.at(seq);
  const messages = kept === undefined ? [] : messagesIn(kept.frame.wire);
  const sent = kept && messages[kept.position];
  if (kept === undefined || sent === undefined) return { remarks: [text.notKept] };

  const note = fullEventLog.noteAt(seq);
  const json = redactFrame(sent.json);
  const isMade = name.type === "recording" && (name.isLogged === true || name.isPrinted === true);

  const remarks = [
    note?.type === "change" && !isStated(note.change, sent.message) && text.inferred,
    kept.frame.isVerbatim ? text.verbatim : text.from[isMade ? "lines" : name.type],
    messages.length > 1 && text.inBatch(messages.length),
    json !== sent.json && text.masked,
  ];

  return { json, remarks: remarks.filter((remark) => remark !== false) };
}

/** The messages of a frame that can be read, each with its own text. */
function messagesIn(wire: string): readonly { json: string; message: Message }[] {
  const items = frameParts(wire).flatMap(({ text: part, json }) =>
    json === undefined ? [] : itemsOf(part.trim()),
  );
  return items.flatMap((json) =>
    // Decode it as an item of a batch, where another array is refused.
    decode(`[${json}]`).flatMap((each) => (each.ok ? { json, message: each.value } : [])),
  );
}

/** Whether the message, taken literally, makes this change. If not, the page has inferred it. */
function isStated({ at, before, after }: ClusterChange, message: Message): boolean {
  const uuid = (after ?? before)?.uuid ?? "";
  const nodes = new Map(before && [[uuid, before]]);
  const stated = reduce({ ...EMPTY_CLUSTER, nodes }, message, at).nodes.get(uuid);
  return stated && after ? hasSameStatus(stated, after) : stated === after;
}
