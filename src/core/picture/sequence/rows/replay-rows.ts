/** Gives each step of an election in slow motion a row, with bands for the pauses between them. */
import type { ElectionReplay, ElectionStep } from "../../../history/replay/index.ts";
import type { EventLog } from "../../../stream/event-log/index.ts";
import { PAUSE_MS, type SequenceRow, type RowMessages } from "./row.ts";

export function replayRows({ steps }: ElectionReplay, eventLog: EventLog): readonly SequenceRow[] {
  const rows: SequenceRow[] = [];
  let reached = -Infinity;
  for (const [index, step] of steps.entries()) {
    const { at, changes, messages, tallies } = step;
    const before = steps[index - 1];
    if (before !== undefined && at - reached > PAUSE_MS)
      rows.push({ at: reached, last: at, isPause: true, step: before });
    const last = Math.max(at, ...messages.map(({ record }) => eventLog.eventAt(record)?.at ?? at));
    // The tally stands where it grows.
    const tally = tallies.find(({ candidate }) =>
      messages.some((one) => one.target === candidate && one.vote === "granted" && !one.isLost),
    );
    rows.push({ at, last, step, changes, tally, messages: messagesOf(step) });
    reached = Math.max(reached, last);
  }
  return rows;
}

function messagesOf({ at, messages }: ElectionStep): RowMessages | undefined {
  const [first] = messages;
  if (first === undefined) return undefined;
  const { record: seq, source, target, details, isReply, vote } = first;
  const outcome = messages.every(({ isLost }) => isLost) ? "dropped" : "delivered";
  const answer = vote && { isGranted: vote === "granted" };
  const event = { at, source, target, details, outcome, ...answer } as const;
  return { event, seq, isReply, links: [...messages], count: messages.length, latency: 0 };
}
