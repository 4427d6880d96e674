/** Turns a history from logs into messages, as an exporter would have sent them. */
import type { Message, Origin } from "#viewer/core/protocol/index.ts";
import {
  type LogHistory,
  type TimedFact,
  historyEnd,
  firstChangeAfter,
} from "../history/log-history.ts";
import { changeOf, logsOrigin } from "../history/census.ts";
import { isBallot } from "../read/records/fact-kinds.ts";

export interface TimedMessage {
  /** Unix time in milliseconds, by the first member's clock. */
  readonly at: number;
  readonly message: Message;
}

/**
 * Yields the history as messages, with the members' unique names as their ids. `until` is the
 * current time, if that is later than the end of the logs.
 */
export function* messagesOf(
  history: LogHistory,
  source: Origin,
  until = 0,
): Generator<TimedMessage> {
  const { facts, statuses, areAllMembersKnown } = history;
  const origin = { ...source, ...logsOrigin(history) };
  const start = facts[0]?.at ?? 0;
  const end = Math.max(until, historyEnd(history));
  const count = firstChangeAfter(statuses, end);

  const nodes = statuses.kinds
    .slice(0, firstChangeAfter(statuses, start))
    .flatMap(({ status }, index) =>
      statuses.times[index] === start && status.life !== "absent"
        ? changeOf(statuses, index).node
        : [],
    );

  const partial = areAllMembersKnown ? {} : { partial: true as const };
  yield { at: start, message: { type: "state", nodes, ...partial, origin, ts: start } };
  let next = 0;
  for (let index = 0; index <= count; index += 1) {
    const at = index < count ? (statuses.times[index] as number) : Infinity;
    for (let fact = facts[next]; fact !== undefined && fact.at < at; fact = facts[next]) {
      for (const message of ballotsIn(fact, history)) yield { at: fact.at, message };
      next += 1;
    }
    if (index < count && at !== start) yield { at, message: changeOf(statuses, index) };
  }
}

/**
 * Maps every message except events through `replace`. `nextAt` is the time of the next such
 * message, or Infinity for the last one.
 */
export function* mapChanges(
  messages: Iterable<TimedMessage>,
  replace: (change: TimedMessage, nextAt: number) => TimedMessage,
): Generator<TimedMessage> {
  let change: TimedMessage | undefined;
  const events: TimedMessage[] = [];
  for (const timed of messages) {
    if (timed.message.type === "event") {
      events.push(timed);
    } else {
      if (change !== undefined) yield replace(change, timed.at);
      if (events.length > 0) yield* events.splice(0);
      change = timed;
    }
  }

  if (change !== undefined) yield replace(change, Infinity);
  yield* events;
}

function ballotsIn(
  { fact, term, owner, at }: TimedFact,
  { members, ends }: LogHistory,
): readonly Message[] {
  if (!isBallot(fact)) return [];
  const other = members.find(({ names }) => names.includes(fact.other));
  const name = other?.name ?? fact.other;

  const payload = {
    ...(term !== undefined && { term }),
    ...(fact.granted !== undefined && { voteGranted: fact.granted }),
  };

  const isOwn = fact.type === "requested" || fact.type === "voted";
  // Skip a received message if the sender's own log covers this time, since it is reported there.
  if (!isOwn && (other === undefined || (ends.get(other) ?? 0) >= at)) return [];

  const [source, target] = isOwn ? [owner.name, name] : [name, owner.name];
  const details = fact.type.endsWith("requested") ? "request-vote" : "request-vote-reply";
  return [{ type: "event", source, target, details, ts: at, payload }];
}
