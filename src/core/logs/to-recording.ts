/** Turns the history that logs tell into messages, as an exporter would have sent them. */
import type { EventMessage, Message, NodeChangeMessage, Origin } from "../stream/protocol/index.ts";
import type { LogFact } from "./log-fact.ts";
import { FactIndex } from "./history/fact-index.ts";
import { ImpliedRoles } from "./history/implied-roles.ts";
import { isEarlier } from "./history-end.ts";
import type { LogHistory, TimedFact } from "./log-history.ts";
import type { LinePlace } from "./log-reader.ts";
import type { LogMember } from "./members/members.ts";

export interface TimedMessage {
  /** Unix time in milliseconds, by the first member's clock. */
  readonly at: number;
  readonly message: Message;
  /** The line that says so; absent for what follows from several. */
  readonly place?: LinePlace;
}

const BREAKS_OFF = "unreachable|its log breaks off";
const REPLACED = "unreachable|it no longer leads";
const AWAY = "unreachable|its connections have ended";
const ENDED = "unreachable|its log has ended";
/** A log with a line within that time has not broken off. */
const GOES_ON_MS = 1_000;

/** Names identify members here: a history has no two with the same. */
export function messagesOf(history: LogHistory, origin: Origin): readonly TimedMessage[] {
  const { members, facts, leaders, ends } = history;
  const [start, last] = [facts[0]?.at ?? 0, facts.at(-1)?.at ?? 0];
  const nodes = members.map(({ name }) => ({ uuid: name, commonName: name, state: "unknown" }));
  const roles = new ImpliedRoles(members);
  const implied = (fact: TimedFact): readonly Message[] =>
    roles
      .after(fact)
      .map(({ member, role, term }) =>
        change(member, role === "away" ? AWAY : role, fact.at, term),
      );
  const reported = facts.flatMap((fact) =>
    [...messagesIn(fact, history), ...implied(fact)].map((message) => ({
      at: fact.at,
      message,
      place: { file: fact.file, line: fact.line },
    })),
  );
  const index = new FactIndex(facts, () => undefined);
  // A leader that was killed says nothing of it.
  const lost = leaders.flatMap(({ leader, until }) => {
    if (until === undefined) return [];
    const soon = index.own(leader, until, until + GOES_ON_MS);
    if (soon.some(({ fact, at }) => at === until && fact.type === "role" && fact.role !== "leader"))
      return [];
    const goesOn = soon.some(
      ({ fact, at }) => at > until || (fact.type === "follows" && fact.leader === undefined),
    );
    return [{ at: until, message: change(leader, goesOn ? REPLACED : BREAKS_OFF, until) }];
  });
  // Whatever became of a member after its last line, nobody may know.
  const ended = [...ends].flatMap(([member, at]) => {
    if (!isEarlier(at, last, last - start)) return [];
    const leads = leaders.some(
      ({ leader, from, until = Infinity }) => leader === member && from <= at && until > at,
    );
    return [{ at, message: change(member, leads ? `leader|${ENDED}` : ENDED, at) }];
  });
  return [
    { at: start, message: { type: "state", nodes, origin, ts: start } },
    ...[...reported, ...lost, ...ended].toSorted((a, b) => a.at - b.at),
  ];
}

function messagesIn(timed: TimedFact, { members, ends }: LogHistory): readonly Message[] {
  const { fact, owner, at } = timed;
  /** Whoever has a log of its own speaks for itself, as long as that goes on. */
  const silent = (name: string): LogMember | undefined =>
    members.find((member) => member.names.includes(name) && (ends.get(member) ?? 0) < at);
  if (fact.type === "role") return [change(owner, fact.role, at, fact.term)];
  if (fact.type === "follows") {
    const leader = fact.leader === undefined ? undefined : silent(fact.leader);
    return leader === undefined ? [] : [change(leader, "leader", at, fact.term)];
  }
  if (!isBallot(fact)) return [];
  const kind = KINDS[fact.type];
  const other = nameIn(members, fact.other);
  if (fact.type === "requested" || fact.type === "voted")
    return [event(owner.name, other, kind, at, fact)];
  return silent(fact.other) === undefined ? [] : [event(other, owner.name, kind, at, fact)];
}

const KINDS = {
  requested: "request-vote",
  "was-requested": "request-vote",
  voted: "request-vote-reply",
  "received-vote": "request-vote-reply",
} as const;

type Ballot = Extract<LogFact, { readonly type: keyof typeof KINDS }>;

function isBallot(fact: LogFact): fact is Ballot {
  return fact.type in KINDS;
}

function nameIn(members: readonly LogMember[], name: string): string {
  return members.find(({ names }) => names.includes(name))?.name ?? name;
}

function change(member: LogMember, state: string, ts: number, term?: number): NodeChangeMessage {
  const raft = term === undefined ? {} : { raft: { term } };
  return { type: "nodechange", action: "update", node: { uuid: member.name, state, ...raft }, ts };
}

function event(
  source: string,
  target: string,
  details: string,
  ts: number,
  fact: { readonly term?: number; readonly granted?: boolean },
): EventMessage {
  const { term, granted } = fact;
  const payload = {
    ...(term !== undefined && { term }),
    ...(granted !== undefined && { voteGranted: granted }),
  };
  return { type: "event", source, target, details, ts, payload };
}
