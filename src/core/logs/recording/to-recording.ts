/** Turns the history that logs tell into messages, as an exporter would have sent them. */
import type {
  EventMessage,
  Message,
  NodeChangeMessage,
  Origin,
} from "../../stream/protocol/index.ts";
import {
  type LogHistory,
  type MemberStatus,
  type StatusChanges,
  type TimedFact,
  historyEnd,
} from "../history/log-history.ts";
import { firstChangeAfter } from "../history/status-changes.ts";
import { isBallot } from "../read/records/fact-kinds.ts";

export interface TimedMessage {
  /** Unix time in milliseconds, by the first member's clock. */
  readonly at: number;
  readonly message: Message;
}

/** Shown in a node's details. */
const REMARKS: Readonly<Record<NonNullable<MemberStatus["why"]>, string>> = {
  shutdown: "it was shut down",
  sealed: "it is sealed",
  stopped: "it does not respond, and its log is silent",
  silent: "no recent sign of life",
  "no log": "no log of its own",
  unfetched: "its log can't be fetched",
  lost: "it has lost contact with another member",
  abandoned: "the others no longer follow it",
};

/**
 * Names identify members here: a history has no two with the same. `until`: the present, where that
 * is later than the end of the logs.
 */
export function messagesOf(
  history: LogHistory,
  source: Origin,
  until = 0,
): readonly TimedMessage[] {
  return [...eachMessageOf(history, source, until)];
}

/** One at a time, for a reader that keeps none. */
export function* eachMessageOf(
  history: LogHistory,
  source: Origin,
  until = 0,
): Generator<TimedMessage> {
  const { facts, statuses, areAllMembersKnown, caveat } = history;
  const origin: Origin = {
    ...source,
    ...(caveat !== undefined && { warning: `${caveat}.` }),
    ...(history.isInconclusive && { inconclusive: true }),
    ...(facts.some(({ time }) => !time.hasZone) && { zoneAssumed: true }),
  };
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
    for (let fact = facts[next]; fact !== undefined && fact.at < at; fact = facts[++next])
      for (const message of ballotsIn(fact, history)) yield { at: fact.at, message };
    if (index < count && at !== start) yield { at, message: changeOf(statuses, index) };
  }
}

/** Replaces each message about nodes. `nextAt`: the time of the next one; infinite for the last. */
export function* mapChanges(
  messages: Iterable<TimedMessage>,
  replace: (change: TimedMessage, nextAt: number) => TimedMessage,
): Generator<TimedMessage> {
  let change: TimedMessage | undefined;
  const events: TimedMessage[] = [];
  for (const timed of messages) {
    if (timed.message.type === "event") events.push(timed);
    else {
      if (change !== undefined) yield replace(change, timed.at);
      if (events.length > 0) yield* events.splice(0);
      change = timed;
    }
  }
  if (change !== undefined) yield replace(change, Infinity);
  yield* events;
}

const states = new WeakMap<StatusChanges["kinds"][number], string>();

function changeOf({ times, kinds, terms }: StatusChanges, index: number): NodeChangeMessage {
  const [ts, term] = [times[index] as number, terms[index] as number];
  const kind = kinds[index] as StatusChanges["kinds"][number];
  const { member, status } = kind;
  const { name, files } = member;
  if (status.life === "absent")
    return { type: "nodechange", action: "delete", node: { uuid: name }, ts };
  let state = states.get(kind);
  if (state === undefined)
    states.set(kind, (state = stateOf(files.length === 0 ? { why: "no log", ...status } : status)));
  const node = Number.isNaN(term)
    ? { uuid: name, commonName: name, state }
    : { uuid: name, commonName: name, state, raft: { term } };
  return { type: "nodechange", action: "update", node, ts };
}

function stateOf({ life, role, why, isLearner, isLeaderless }: MemberStatus): string {
  const words = [
    life === "down" ? "inactive" : (role ?? (life === "up" && "running")),
    life === "unknown" && "unreachable",
    isLearner && "learner",
    isLeaderless && "leaderless",
    why && REMARKS[why],
  ];
  return words.filter(Boolean).join("|");
}

function ballotsIn(
  { fact, term, owner, at }: TimedFact,
  { members, ends }: LogHistory,
): readonly Message[] {
  if (!isBallot(fact)) return [];
  const kind = KINDS[fact.type];
  const other = members.find(({ names }) => names.includes(fact.other));
  const name = other?.name ?? fact.other;
  const payload = {
    ...(term !== undefined && { term }),
    ...(fact.granted !== undefined && { voteGranted: fact.granted }),
  };
  const sent = (source: string, target: string): readonly EventMessage[] => [
    { type: "event", source, target, details: kind, ts: at, payload },
  ];
  if (fact.type === "requested" || fact.type === "voted") return sent(owner.name, name);
  // Whoever has a log of its own speaks for itself, as long as that goes on.
  const isSilent = other !== undefined && (ends.get(other) ?? 0) < at;
  return isSilent ? sent(name, owner.name) : [];
}

const KINDS = {
  requested: "request-vote",
  "was-requested": "request-vote",
  voted: "request-vote-reply",
  "received-vote": "request-vote-reply",
} as const;
