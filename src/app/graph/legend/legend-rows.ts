/** The kinds of message in the legend: all, or the recent ones. Replies follow requests. */
import { isReply, requestKindOf } from "../../../core/stream/protocol/index.ts";
import {
  type Timeline,
  NO_EDGE,
  OUTCOME,
  RECORD,
  RESERVED_KINDS,
  VOTE,
} from "../../../core/stream/timeline/index.ts";
import { type Instant, instant } from "../../../core/base/index.ts";
import { REFUSED_VOTE } from "../../../core/picture/theme/index.ts";

export interface LegendRow {
  readonly kind: string;
  readonly count: number;
}

/** The most kinds that are listed, apart from those that the protocol reserves. */
export const LEGEND_LIMIT = 200;

/** In the order in which they were first seen: a row that moves is hard to click. */
export function legendRows({ kinds, traffic }: Timeline): readonly LegendRow[] {
  const groups = new Map<string, LegendRow[]>();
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

export interface RecentKinds {
  /** Elections first, then as the timeline first had them; each reply after its request. */
  readonly kinds: readonly string[];
  readonly hasLost: boolean;
}

/** Long enough that a recurring kind stays listed. */
const RECENT_MS = 10_000;
const RECORDS_READ = 5_000;
/** With more kinds than this, the latest are listed, because they are in the picture. */
const LISTED = 6;
/** They explain the picture when it matters, and a phone has room for one kind. */
const OF_ELECTIONS: ReadonlySet<string> = new Set(["request-vote", REFUSED_VOTE, "timeout-now"]);

/** The kinds of message that flew just now, for the row of the legend. */
export function recentKinds(timeline: Timeline, now: Instant): RecentKinds {
  const { columns, kinds } = timeline;
  const end = timeline.seqAt(instant(now + 0.001));
  const begin = Math.max(timeline.seqAt(instant(now - RECENT_MS)), end - RECORDS_READ);
  const seen = new Set<number>();
  let [hasLost, hasRefusal] = [false, false];
  for (let seq = end - 1; seq >= begin; seq--) {
    const index = timeline.indexOf(seq);
    if (columns.record[index] !== RECORD.event || columns.edge[index] === NO_EDGE) continue;
    if (columns.vote[index] === VOTE.refused) hasRefusal = true;
    else if (seen.size < LISTED) seen.add(columns.kind[index] ?? 0);
    hasLost ||= columns.outcome[index] === OUTCOME.dropped;
  }
  const names = [...seen]
    .toSorted((a, b) => a - b)
    .map((kind) => kinds.textOf(kind))
    .concat(hasRefusal ? REFUSED_VOTE : [])
    // The first message of a stream may be a reply.
    .toSorted((a, b) => Number(isReply(a)) - Number(isReply(b)));
  const requests = [...new Set(names.map(requestKindOf))].toSorted(
    (a, b) => Number(OF_ELECTIONS.has(b)) - Number(OF_ELECTIONS.has(a)),
  );
  return {
    kinds: requests.flatMap((request) => names.filter((kind) => requestKindOf(kind) === request)),
    hasLost,
  };
}

export function isSameRecent(a: RecentKinds, b: RecentKinds): boolean {
  return a.hasLost === b.hasLost && a.kinds.join("\n") === b.kinds.join("\n");
}
