/** Records what really passed through a relay, to compare the clients' logs with it. */
import { START, requireValue } from "#viewer/core/base/index.ts";
import {
  type Cluster,
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  openDraft,
  markStale,
} from "#viewer/core/cluster/index.ts";
import { type StreamPosition, positionText } from "#viewer/core/relay/index.ts";
import { decode } from "#viewer/core/protocol/index.ts";

export interface RelayEpoch {
  readonly name: string;
  /** Every frame that reached the relay, in order. */
  readonly texts: string[];
  /** The cluster at the start of the epoch, and after each frame. */
  readonly clusters: Cluster[];
  /** The number of events up to each of these clusters. */
  readonly events: number[];
}

export class RelayHistory {
  readonly epochs = new Map<string, RelayEpoch>();
  #epoch: RelayEpoch | undefined;
  readonly #states = new Map<string, string>();

  /** A relay starts, and knows nothing. */
  begin(name: string): void {
    this.#enter(name, EMPTY_CLUSTER);
  }

  /** The relay lost its exporter. */
  startNewEpoch(name: string): void {
    this.#enter(name, markStale(last(this.#current().clusters)));
  }

  addFrame(text: string): void {
    const { texts, clusters, events } = this.#current();
    texts.push(text);
    const messages = decode(text).filter((item) => item.ok);
    const draft = openDraft(last(clusters));
    for (const { value } of messages) apply(draft, value, START);
    clusters.push(closeDraft(draft));
    const count = messages.filter(({ value }) => value.type === "event").length;
    events.push(last(events) + count);
  }

  get head(): StreamPosition {
    const { name, texts } = this.#current();
    return { epoch: name, seq: texts.length };
  }

  text({ epoch, seq }: StreamPosition): string | undefined {
    return this.epochs.get(epoch)?.texts[seq - 1];
  }

  /** The cluster as a client sees it that received everything up to that position, as text. */
  stateAt(at: StreamPosition): string {
    const name = positionText(at);
    let state = this.#states.get(name);
    if (state === undefined) {
      const { clusters } = requireValue(this.epochs.get(at.epoch), "the epoch is known");
      state = describedState(requireValue(clusters[at.seq], "the frame has passed"));
      this.#states.set(name, state);
    }
    return state;
  }

  /** The number of events between two positions. */
  eventsBetween(epoch: string, after: number, until: number): number {
    const { events } = requireValue(this.epochs.get(epoch), "the epoch is known");
    return (events[until] ?? Number.NaN) - (events[after] ?? Number.NaN);
  }

  #current(): RelayEpoch {
    return requireValue(this.#epoch, "a relay has begun");
  }

  #enter(name: string, before: Cluster): void {
    this.#epoch = { name, texts: [], clusters: [before], events: [0] };
    this.epochs.set(name, this.#epoch);
  }
}

function last<T>(list: readonly T[]): T {
  return requireValue(list.at(-1), "the list is not empty");
}

export function fold(texts: readonly string[]): Cluster {
  const draft = openDraft(EMPTY_CLUSTER);
  for (const text of texts) {
    for (const item of decode(text)) if (item.ok) apply(draft, item.value, START);
  }
  return closeDraft(draft);
}

/** The described nodes as text. Of stale ones a new viewer knows only names and addresses. */
export function describedState(cluster: Cluster): string {
  const nodes = [...cluster.nodes.values()].filter(({ isDescribed }) => isDescribed);
  const state = nodes.map(
    ({ uuid, commonName, addr, isStale, role, isInactive, isExporter, flags, otherWords }) =>
      isStale
        ? [uuid, commonName, addr, "unknown", false, false, [], []]
        : [uuid, commonName, addr, role, isInactive, isExporter, flags, otherWords],
  );
  return JSON.stringify(state.toSorted(([a], [b]) => (String(a) < String(b) ? -1 : 1)));
}
