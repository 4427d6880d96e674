/**
 * Stores the labels of events whose `details` say more than their kind. When it is full, the kind
 * that takes the most room loses its older labels, so heartbeats don't push out rare messages.
 */
import { firstIndexWhere, sumOf } from "../base/index.ts";
import { detailsLabel } from "../protocol/index.ts";

/** The labels of one kind. Each holds from its sequence number up to the next, so repeats are free. */
interface Bucket {
  readonly seqs: number[];
  readonly labels: (string | undefined)[];
  size: number;
}

/** The most characters in all labels. */
const SIZE_LIMIT = 8_000_000;
/** What a label costs apart from its text, in characters. */
const ENTRY_SIZE = 40;

export class EventLabels {
  /** Indexed by the id of the kind, with holes for kinds that never had a label. */
  readonly #buckets: Bucket[] = [];
  #size = 0;

  add(seq: number, kind: number, sentDetails: unknown): void {
    if (sentDetails === undefined && this.#size === 0) return;
    const label = sentDetails === undefined ? undefined : detailsLabel(sentDetails);
    if (label === this.#buckets[kind]?.labels.at(-1)) return;

    this.#buckets[kind] ??= { seqs: [], labels: [], size: 0 };
    const bucket = this.#buckets[kind];
    bucket.seqs.push(seq);
    bucket.labels.push(label);
    bucket.size += sizeOf(label);
    this.#size += sizeOf(label);

    while (this.#size > SIZE_LIMIT) {
      const fullest = this.#buckets.reduce((a, b) => (b.size > a.size ? b : a));
      this.#remove(fullest, 0, Math.ceil(fullest.seqs.length / 4));
    }
  }

  at(seq: number, kind: number): string | undefined {
    const bucket = this.#buckets[kind];
    return bucket?.labels[countBefore(bucket, seq + 1) - 1];
  }

  /** Forgets the labels from `next` on, whose numbers the event log will use again. */
  cut(next: number): void {
    for (const bucket of Object.values(this.#buckets)) {
      this.#remove(bucket, countBefore(bucket, next), Infinity);
    }
  }

  #remove(bucket: Bucket, start: number, count: number): void {
    bucket.seqs.splice(start, count);
    const size = sumOf(bucket.labels.splice(start, count).map(sizeOf));
    bucket.size -= size;
    this.#size -= size;
  }
}

function countBefore({ seqs }: Bucket, seq: number): number {
  return firstIndexWhere(0, seqs.length, (index) => (seqs[index] ?? 0) >= seq);
}

function sizeOf(label: string | undefined): number {
  return ENTRY_SIZE + (label?.length ?? 0);
}
