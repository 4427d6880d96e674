/** Counts the messages to and from a node while it was cut off, and how many of them were lost. */
import type { Instant } from "../../base/index.ts";
import { isIsolated } from "../../stream/cluster/index.ts";
import { OUTCOME, RECORD, type Timeline } from "../../stream/timeline/index.ts";
import type { MessageLosses } from "../incidents/index.ts";

const counted = new WeakMap<
  Timeline,
  { readonly cuts: number; readonly counters: Map<string, LossCounter> }
>();

/** Each message is counted once. Both are 0 if the messages are no longer in memory. */
export function countLosses(
  timeline: Timeline,
  uuid: string,
  since: Instant,
  until: Instant,
): MessageLosses {
  const { cuts } = timeline;
  let known = counted.get(timeline);
  if (known?.cuts !== cuts) counted.set(timeline, (known = { cuts, counters: new Map() }));
  const key = `${since} ${uuid}`;
  if (!known.counters.has(key) && since < timeline.from) return { total: 0, lost: 0 };
  const counter = known.counters.get(key) ?? new LossCounter(timeline, uuid, since);
  known.counters.set(key, counter);
  counter.catchUp(until);
  return { total: counter.total, lost: counter.lost };
}

class LossCounter implements MessageLosses {
  total = 0;
  lost = 0;
  readonly #timeline: Timeline;
  readonly #uuid: string;
  #seq: number;
  #wasCutOff = false;
  #isOver = false;

  constructor(timeline: Timeline, uuid: string, from: Instant) {
    this.#timeline = timeline;
    this.#uuid = uuid;
    this.#seq = timeline.seqAt(from);
  }

  /** Reads on up to the instant, or until the node is connected again. */
  catchUp(until: Instant): void {
    const timeline = this.#timeline;
    const { at, record, source, target, outcome } = timeline.columns;
    const node = timeline.uuids.find(this.#uuid);
    for (; !this.#isOver && this.#seq < timeline.next; this.#seq += 1) {
      const index = timeline.indexOf(this.#seq);
      if ((at[index] ?? 0) > until) return;
      if (record[index] !== RECORD.event) this.#readNote(this.#seq);
      else if (source[index] === node || target[index] === node) {
        this.total += 1;
        if (outcome[index] !== OUTCOME.delivered) this.lost += 1;
      }
    }
  }

  #readNote(seq: number): void {
    const note = this.#timeline.noteAt(seq);
    const after = note?.type === "change" ? note.change.after : undefined;
    if (after?.uuid !== this.#uuid) return;
    const isCutOff = isIsolated(after);
    if (this.#wasCutOff && !isCutOff) this.#isOver = true;
    this.#wasCutOff = isCutOff;
  }
}
