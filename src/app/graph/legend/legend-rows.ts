/**
 * Lists the kinds of message for the legend: all of them for the full legend, and those in view for
 * the row below the graph.
 */
import { KNOWN_KINDS, isReply, requestKindOf } from "../../../core/stream/protocol/index.ts";
import {
  type EventLog,
  NO_EDGE,
  isLostAt,
  RECORD,
  RESERVED_KINDS,
  VOTE,
} from "../../../core/stream/event-log/index.ts";
import { type Instant, instant } from "../../../core/base/index.ts";
import { DEFAULT_FLIGHT_MS, EVENT_MS, type Scene } from "../../../core/picture/scene/index.ts";
import {
  GRANTED_VOTE,
  OTHER_KIND,
  CUSTOM_LOOKS,
  REFUSED_VOTE,
  looksOf,
} from "../../../core/picture/theme/index.ts";

export interface KindCount {
  readonly kind: string;
  readonly count: number;
}

/** The most kinds that are listed, apart from those that the protocol reserves. */
export const LEGEND_LIMIT = 200;

/**
 * Lists the kinds with their counts, each reply after its request. They stay in the order in which
 * they were first seen, because a row that moves is hard to click.
 */
export function legendRows({ kinds, traffic }: EventLog): readonly KindCount[] {
  const groups = new Map<string, KindCount[]>();
  for (let number = 0; number < kinds.size; number += 1) {
    const kind = kinds.textOf(number);
    if (number >= LEGEND_LIMIT && !RESERVED_KINDS.has(kind)) continue;
    const row = { kind, count: traffic.byKind[number] ?? 0 };
    const request = requestKindOf(kind);
    const group = groups.get(request) ?? [];
    if (isReply(kind)) group.push(row);
    else group.unshift(row);
    groups.set(request, group);
  }
  return [...groups.values()].flat();
}

interface RecentKinds {
  /**
   * The name of each look in view, with the exporter's word for it. The order is fixed, and replies
   * are not listed separately.
   */
  readonly kinds: readonly (readonly [look: string, word: string])[];
  readonly hasReplies: boolean;
  readonly hasLost: boolean;
}

const RECORDS_READ = 5_000;
const ROUTINE = ["append-entries", "heartbeat"];
/**
 * The order of the kinds in the legend row. A narrow row drops its last entries, so routine traffic
 * comes last. For the same reason, an exporter's own kinds are listed newest first.
 */
const ORDER = [
  ...new Set([
    "request-vote",
    GRANTED_VOTE,
    REFUSED_VOTE,
    ...KNOWN_KINDS,
    ...CUSTOM_LOOKS.toReversed(),
    OTHER_KIND,
  ]),
].toSorted((a, b) => ROUTINE.indexOf(a) - ROUTINE.indexOf(b));

/**
 * Returns the kinds of message in view: those that colour an arrow, and those that flew just now.
 * Packets come and go too fast for a legend, so a kind stays listed for `EVENT_MS`. Once all arrows
 * are grey or gone, only the kinds still in flight are listed. `arrows` is undefined for a picture
 * that has no arrows at all.
 */
export function recentKinds(
  eventLog: EventLog,
  now: Instant,
  arrows?: Scene["arrows"],
): RecentKinds {
  const { columns, kinds } = eventLog;
  const end = eventLog.seqAt(instant(now + 0.001));
  const hasFaded = arrows?.every(({ state }) => state === "unused") ?? false;
  const lastsMs = hasFaded ? DEFAULT_FLIGHT_MS : EVENT_MS;
  const begin = Math.max(eventLog.seqAt(instant(now - lastsMs)), end - RECORDS_READ);
  const seen = new Set<number>();
  const looks = new Set<string>();
  let hasLost = arrows?.some(({ state }) => state === "lost") ?? false;
  for (let seq = end - 1; seq >= begin; seq--) {
    const index = eventLog.indexOf(seq);
    if (columns.record[index] !== RECORD.event || columns.edge[index] === NO_EDGE) continue;
    if (columns.vote[index] === VOTE.refused) looks.add(REFUSED_VOTE);
    else if (columns.vote[index] === VOTE.granted) looks.add(GRANTED_VOTE);
    else seen.add(columns.kind[index] ?? 0);
    hasLost ||= isLostAt(columns, index);
  }
  const coloured = arrows?.filter(({ state }) => state === "used").map(({ kind }) => kind) ?? [];
  const flown = [...seen].toSorted((a, b) => b - a).map((kind) => kinds.textOf(kind));
  const words = new Map<string, string>();
  for (const text of [...coloured, ...flown]) {
    const look = looksOf(kinds)(text);
    looks.add(look);
    if (requestKindOf(look) !== OTHER_KIND) words.set(look, requestKindOf(text));
  }
  const shown = ORDER.filter((look) => looks.has(look) || looks.has(`${look}-reply`));
  return {
    kinds: shown.map((look) => [look, words.get(look) ?? words.get(`${look}-reply`) ?? look]),
    hasReplies: [...looks].some(isReply),
    hasLost,
  };
}
