/** Finds short effects: the ring around a new leader, the fading of a node that left. */
import { type Instant, instant } from "../../base/index.ts";
import { type ClusterNode, isLeading, nameOf, statusOf } from "../../cluster/index.ts";
import type { Plans } from "../arrows/index.ts";
import type { Layout } from "../layout/index.ts";
import type { DrawnMoment } from "../order/index.ts";
import { RECORD, type EventLog } from "../../event-log/index.ts";
import type { Departure, Sweep } from "./scene.ts";

export const SWEEP_MS = 600;
const DEPARTURE_MS = 800;
/** The most effects at once; the oldest are dropped. */
const MOST = 64;
/** The most records that are read in one call. */
const READ_AT_ONCE = 200_000;

interface TransientEffect {
  readonly at: Instant;
  readonly node: ClusterNode;
  readonly type: "sweep" | "departure";
}

export interface KeyedSweep extends Sweep {
  /** Identifies the ring from one frame to the next. */
  readonly key: string;
}

/** The radius and opacity of the ring that spreads from a new leader, at an age from 0 to 1. */
export function sweepLook(nodeRadius: number, age: number): { radius: number; alpha: number } {
  return { radius: nodeRadius * 1.2 + (1 - (1 - age) ** 3) * 70, alpha: 0.8 * (1 - age) };
}

type ScreenPositionOf = (uuid: string) => ReturnType<Layout["positionOf"]>;

export function createTransientEffects() {
  let read = 0;
  let cuts = 0;
  let effects: TransientEffect[] = [];

  const take = (eventLog: EventLog, seq: number, plans: Plans | undefined): void => {
    const note = eventLog.noteAt(seq);
    if (note?.type !== "change") return;

    const { before, after } = note.change;
    const at = instant(plans?.planOf(seq)?.shownAt ?? note.change.at);
    // A node gets a ring only if we saw it become leader, not if it already led when it was first
    // described.
    const wasSeen = before !== undefined && before.isDescribed && !before.isStale;
    if (wasSeen && !isLeading(before) && after !== undefined && isLeading(after)) {
      effects.push({ at, node: after, type: "sweep" });
    }

    if (before !== undefined && after === undefined) {
      effects.push({ at, node: before, type: "departure" });
    }
  };

  const active = (
    type: TransientEffect["type"],
    at: Instant,
    length: number,
  ): readonly TransientEffect[] =>
    effects.filter((effect) => effect.type === type && effect.at <= at && at - effect.at < length);

  return {
    /** Collects the effects of the records that were drawn since the last call. */
    read(eventLog: EventLog, plans?: Plans, held?: DrawnMoment): void {
      if (cuts !== eventLog.cuts) {
        // The log's end was cut off, so start again. Only recent records can still have a running
        // effect.
        const since = instant(eventLog.lastAt - Math.max(SWEEP_MS, DEPARTURE_MS));
        read = eventLog.seqAt(since);
        effects = [];
        cuts = eventLog.cuts;
      }

      const end = held?.next ?? eventLog.next;
      const from = Math.max(read, eventLog.first, end - READ_AT_ONCE);
      for (let seq = from; seq < end; seq++) {
        if (eventLog.columns.record[eventLog.indexOf(seq)] === RECORD.note) {
          take(eventLog, seq, plans);
        }
      }

      read = Math.max(read, end);
      if (effects.length > MOST) effects = effects.slice(-MOST);
    },
    sweeps: (at: Instant, positionOf: ScreenPositionOf): readonly KeyedSweep[] =>
      newest(active("sweep", at, SWEEP_MS)).flatMap(({ at: begin, node }) => {
        const middle = positionOf(node.uuid);
        if (middle === undefined) return [];
        return [{ ...middle, age: (at - begin) / SWEEP_MS, key: `${begin} ${node.uuid}` }];
      }),
    departures: (at: Instant, positionOf: ScreenPositionOf): readonly Departure[] =>
      active("departure", at, DEPARTURE_MS).flatMap(({ at: begin, node }) => {
        const middle = positionOf(node.uuid);
        if (middle === undefined) return [];
        const age = (at - begin) / DEPARTURE_MS;
        return [{ ...middle, age, status: statusOf(node), name: nameOf(node) }];
      }),
  };
}

/** Keeps only the latest effect of each node. */
function newest(effects: readonly TransientEffect[]): readonly TransientEffect[] {
  return [...new Map(effects.map((effect) => [effect.node.uuid, effect])).values()];
}
