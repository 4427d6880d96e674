/** Matches replies with their requests, to find the entries that a reply acknowledges. */
import { type Instant, entryOf } from "#viewer/core/base/index.ts";
import type { EventMessage, LogPosition, RaftFields } from "#viewer/core/protocol/index.ts";

interface SentEntries {
  readonly at: Instant;
  readonly call: number | undefined;
  readonly term: number | undefined;
  readonly entries: readonly LogPosition[];
}

/** How long a request waits for its reply. A lab's test network delays replies by less. */
const REPLY_MS = 3_000;
const OPEN_LIMIT = 500;

export class OpenRequests {
  /** The requests on each link. Replies without a `call` number are only counted, in `answered`. */
  readonly #links = new Map<string, { sent: SentEntries[]; answered: number }>();

  add({ source, target }: EventMessage, request: SentEntries): void {
    const key = JSON.stringify([source, target]);
    const link = entryOf(this.#links, key, () => ({ sent: [], answered: 0 }));
    link.sent.push(request);
    while (link.sent.length > OPEN_LIMIT || (link.sent[0] ?? request).at < request.at - REPLY_MS) {
      link.sent.shift();
      link.answered = Math.max(0, link.answered - 1);
    }
  }

  /**
   * The request that a reply answers. If several may, only the entries common to all are returned.
   */
  answer({ source, target }: EventMessage, { call }: RaftFields): SentEntries | undefined {
    const link = this.#links.get(JSON.stringify([target, source]));
    if (link === undefined) return undefined;

    const { sent } = link;
    if (call !== undefined) {
      const at = sent.findLastIndex((request) => request.call === call);
      return at === -1 ? undefined : sent.splice(at, 1)[0];
    }

    link.answered += 1;
    if (link.answered >= sent.length) Object.assign(link, { sent: [], answered: 0 });
    const [oldest] = sent;
    const isInAll = ({ index, term }: LogPosition): boolean =>
      sent.every(({ entries }) => entries[index - (entries[0]?.index ?? 0)]?.term === term);

    return oldest && { ...oldest, entries: oldest.entries.filter(isInAll) };
  }
}
