/** Quotes what a candidate sent and got back, for sources whose kinds of message we don't know. */
import { type Instant, firstIndexWhere, groupBy } from "#viewer/core/base/index.ts";
import { type EventLog, RECORD } from "#viewer/core/event-log/index.ts";
import type { NameOfUuid } from "../../detect/incidents/index.ts";
import {
  type MessageRecord,
  replayKindOf,
  readMessage,
  withLossReportsMerged,
} from "./read-election.ts";
import { listNames, quote, sharedWords } from "./step-text.ts";

/** The most kinds of reply that a sentence quotes. */
const ROOM = 2;
/** A candidacy that began more records ago is not quoted. */
const RECORDS_LIMIT = 5_000;

/**
 * Describes a candidate's messages of unknown kinds: "It sent “ask” to b and c, and got “ok” from
 * b." `messages` are those since `node` became a candidate. The result is empty unless all that it
 * sent are of one kind.
 */
function quoteExchange(
  node: string,
  messages: readonly MessageRecord[],
  nameOf: NameOfUuid,
): string {
  const sent = messages.filter(({ source }) => source === node);
  const [first] = sent;
  if (first?.kind !== "unknown" || sent.some(({ details }) => details !== first.details)) return "";

  const askedAt = new Map(sent.toReversed().map(({ target, record }) => [target, record]));
  const back = messages.filter(
    ({ source, target, record, isLost }) =>
      target === node && !isLost && record > (askedAt.get(source) ?? Infinity),
  );

  const names = (uuids: readonly string[]): string => listNames(uuids, nameOf);
  const replies = [...groupBy(back, ({ details, label }) => label ?? details)].map(
    ([word, group]) => `${quote(word)} from ${names(group.map(({ source }) => source))}`,
  );
  const got = replies.length > ROOM ? `${replies.length} different words` : replies.join(" and ");

  return `It sent ${quote(sharedWords(sent))} to ${names([...askedAt.keys()])}${got && `, and got ${got}`}.`;
}

/**
 * Does what `quoteExchange` does for a node that is a candidate at `now`, with the messages from
 * the event log. Empty if the node was not seen to become a candidate.
 */
export function quoteCandidate(
  eventLog: EventLog,
  node: string,
  now: Instant,
  nameOf: NameOfUuid,
): string {
  const messages: MessageRecord[] = [];
  const end = firstIndexWhere(
    eventLog.first,
    eventLog.next,
    (record) => (eventLog.columns.at[eventLog.indexOf(record)] ?? 0) > now,
  );
  for (let record = end - 1; record >= Math.max(eventLog.first, end - RECORDS_LIMIT); record -= 1) {
    const index = eventLog.indexOf(record);
    if (eventLog.columns.record[index] === RECORD.event) {
      const kind = replayKindOf(eventLog.kinds.textOf(eventLog.columns.kind[index] ?? 0));
      if (kind !== undefined) messages.push(...readMessage(eventLog, record, kind));
      continue;
    }

    const note = eventLog.noteAt(record);
    if (note?.type !== "change" || note.change.after?.uuid !== node) continue;

    const { before, after } = note.change;
    if (
      before?.role !== "candidate" ||
      before.isInactive ||
      before.raft?.term !== after.raft?.term
    ) {
      return quoteExchange(node, withLossReportsMerged(messages.toReversed()), nameOf);
    }
  }

  return "";
}
