/** Helpers for writing the patterns that turn a system's log lines into facts. */
import type { JsonObject } from "#viewer/core/base/index.ts";
import type { LinePattern, LogFact, LogRole, Loss, OwnedFact } from "../log-fact.ts";

export type Facts = LogFact | readonly LogFact[];
export type FactsOf = (found: readonly string[], fields: JsonObject) => Facts;

export function owned(facts: Facts, member?: string, group?: string): readonly OwnedFact[] {
  if (!Array.isArray(facts)) return [{ fact: facts as LogFact, member, group }];
  return facts.map((fact: LogFact) => ({ fact, member, group }));
}

/** A pattern for a line that names no writer or group. Without `factsOf`, the line is ignored. */
export function line(pattern: RegExp | string, factsOf: FactsOf = () => []): LinePattern {
  return { pattern: new RegExp(pattern), read: (found, fields) => owned(factsOf(found, fields)) };
}

export const STARTED: LogFact = { type: "started" };
export const SHUTDOWN: LogFact = { type: "trouble", trouble: "shutdown" };
export const LEAVING: LogFact = { type: "trouble", trouble: "shutdown", isLeaving: true };
export const LOST_MAJORITY: LogFact = { type: "trouble", trouble: "lost-majority" };

/** The name of a member that has only a number. */
export const node = (id: string | undefined): string => `node ${id}`;

/** The name for a member's id within one of many Raft groups. */
export const peer = (id = ""): string => `peer:${id}`;

export function became(role: LogRole, term?: string): Extract<LogFact, { type: "role" }> {
  return term === undefined ? { type: "role", role } : { type: "role", role, term: Number(term) };
}

export function follows(leader: string, term: string | undefined): LogFact {
  return { type: "follows", leader, term: Number(term) };
}

export function lostLink(other: string, loss?: Loss) {
  return { type: "trouble", trouble: "lost-connection", other, loss } as const;
}

export function request(
  type: "requested" | "was-requested",
  other: string,
  term: unknown,
): LogFact {
  return { type, other, term: Number(term) };
}

function voteOf(type: "voted" | "received-vote") {
  return (other: string, granted: boolean, term?: unknown): LogFact =>
    term === undefined ? { type, other, granted } : { type, other, term: Number(term), granted };
}

export const voted = voteOf("voted");
export const gotVote = voteOf("received-vote");
