/**
 * Lists the kinds of message for the legend: all of them for the full legend, and those in view for
 * the row below the graph.
 */
import { KNOWN_KINDS, isReply, requestKindOf } from "#viewer/core/protocol/index.ts";
import { type EventLog, RESERVED_KINDS, VOTE } from "#viewer/core/event-log/index.ts";
import type { Instant } from "#viewer/core/base/index.ts";
import type { Scene } from "#viewer/core/picture/scene/index.ts";
import {
  GRANTED_VOTE,
  OTHER_KIND,
  CUSTOM_LOOKS,
  REFUSED_VOTE,
} from "#viewer/core/picture/theme/index.ts";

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
    if (isReply(kind)) {
      group.push(row);
    } else {
      group.unshift(row);
    }

    groups.set(request, group);
  }

  return [...groups.values()].flat();
}

interface KindsInView {
  /**
   * The name of each look in view, with the exporter's word for it. The order is fixed, and replies
   * are not listed separately.
   */
  readonly kinds: readonly (readonly [look: string, word: string])[];
  readonly hasReplies: boolean;
  readonly hasLost: boolean;
}

const ROUTINE = ["append-entries", "heartbeat"];
/**
 * The order of the kinds in an image's legend. A video drops its last entries, so routine traffic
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
 * Returns the kinds of message in view: those that colour an arrow or mark it with a vote, and
 * those whose packets fly or have just landed.
 */
export function kindsInView(scene: Scene, now: Instant): KindsInView {
  const { arrows, sightings, greyed, kindName, lookOf } = scene;
  const coloured = arrows.filter(
    ({ state, isDeciding }) => state === "used" && !greyed && !isDeciding,
  );
  const flying = sightings?.inView("kind", now).toReversed().map(kindName) ?? [];

  const votes = [
    ...arrows.flatMap(({ events = [] }) => events.flatMap(({ vote }) => (vote ? VOTE[vote] : []))),
    ...(sightings?.inView("vote", now) ?? []),
  ];

  const looks = new Set<string>(
    votes.map((vote) => (vote === VOTE.granted ? GRANTED_VOTE : REFUSED_VOTE)),
  );
  const words = new Map<string, string>();
  for (const text of [...coloured.map(({ kind }) => kind), ...flying]) {
    const look = lookOf(text);
    looks.add(look);
    if (requestKindOf(look) !== OTHER_KIND) words.set(look, requestKindOf(text));
  }

  const shown = ORDER.filter((look) => looks.has(look) || looks.has(`${look}-reply`));
  return {
    kinds: shown.map((look) => [look, words.get(look) ?? words.get(`${look}-reply`) ?? look]),
    hasReplies: [...looks].some(isReply) || coloured.some((arrow) => arrow.isReply),
    hasLost:
      arrows.some(({ state }) => state === "lost") || sightings?.inView("lost", now).length === 1,
  };
}
