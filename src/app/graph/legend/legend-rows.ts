/** The kinds of message seen so far, a reply right after its request. */
import { isReply, requestKindOf } from "../../../core/stream/protocol/index.ts";
import { RESERVED_KINDS, type Timeline } from "../../../core/stream/timeline/index.ts";

export interface LegendRow {
  readonly kind: string;
  readonly count: number;
}

/** At most so many kinds, and those that the protocol reserves. */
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
