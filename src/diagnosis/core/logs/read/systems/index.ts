/** Lists the supported systems. To add one, write a file of patterns and add it to `SYSTEMS`. */
import { memoizeWeak } from "#viewer/core/base/index.ts";
import { type AlikeMessages, firstMatch } from "../first-match.ts";
import type { Habits, LogSystem, OwnedFact } from "../log-fact.ts";
import type { LogTime } from "../log-time.ts";
import { maskParsed, type MaskedContent } from "../masked-facts.ts";
import { ETCD } from "./etcd/etcd.ts";
import { HASHICORP } from "./hashicorp/hashicorp.ts";
import { KAFKA } from "./kafka.ts";
import { NATS } from "./nats.ts";
import { PFSD } from "./pfsd.ts";
import { OVSDB } from "./ovsdb.ts";
import { RABBITMQ } from "./rabbitmq.ts";
import { REDPANDA } from "./redpanda.ts";
import { TIKV } from "./tikv.ts";

export { ANY_SYSTEM } from "./any-system.ts";
export { natsPeerId } from "./nats.ts";

export function systemNamed(name: string | undefined): LogSystem | undefined {
  return SYSTEMS.find((system) => system.name === name);
}

export function logHabitsOf(systemName: string | undefined): Habits {
  const system = systemNamed(systemName);
  if (system === undefined) return {};
  const { name: _n, words: _w, lines: _l, signs: _s, product: _p, groups, ...habits } = system;
  if (groups === undefined) return habits;
  const { kindOf: _, ...ofGroups } = groups;
  return { ...habits, groups: ofGroups };
}

export const SYSTEMS: readonly LogSystem[] = [
  ETCD,
  HASHICORP,
  NATS,
  OVSDB,
  KAFKA,
  TIKV,
  REDPANDA,
  PFSD,
  RABBITMQ,
];

/** All systems, with `first` moved to the front. */
export const systemsFrom = memoizeWeak((first: LogSystem) => [...new Set([first, ...SYSTEMS])]);

export interface LineFacts {
  readonly system: LogSystem;
  /** Absent if the line looks like a Raft line but matches no pattern. */
  readonly facts?: readonly OwnedFact[];
}

interface LineToParse extends MaskedContent {
  readonly unmasked?: LineToParse | undefined;
  readonly time?: LogTime | undefined;
  readonly alike?: AlikeMessages | undefined;
}

/** Parses a line with the first system that recognises it. Undefined if it isn't about Raft. */
export function factsIn(line: LineToParse, systems: readonly LogSystem[]): LineFacts | undefined {
  const { message, fields, alike } = line.unmasked ?? line;
  for (const system of systems) {
    const match = firstMatch(system.lines, message, alike);
    if (match?.line.needsTime && line.time === undefined) continue;
    if (match !== undefined) {
      return { system, facts: maskParsed(match.line.read(match.found, fields), line) };
    }
  }

  const system = systems.find(({ looksLikeRaft }) => looksLikeRaft.test(message));
  return system && { system };
}
