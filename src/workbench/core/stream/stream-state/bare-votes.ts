/**
 * Tells whether an event that is named just `vote` is a reply. Some exporters give that name to the
 * request, so it is one only after a request the other way. It doesn't say that the vote was granted.
 */
import { type EventMessage, electionKindOf } from "#viewer/core/protocol/index.ts";

const BARE_VOTE = /^vote$/i;
const LINKS_LIMIT = 4_096;

export class BareVotes {
  /** The links on which a vote has been requested. */
  readonly #asked = new Set<string>();

  /** Returns such a reply with the kind of one, and else the event. What was sent stays its label. */
  classify(event: EventMessage): EventMessage {
    const { source, target, details, sentDetails = details } = event;
    if (electionKindOf(details) === "request") {
      if (this.#asked.size >= LINKS_LIMIT) this.#asked.clear();
      this.#asked.add(JSON.stringify([source, target]));
      return event;
    }

    const isReply = BARE_VOTE.test(details) && this.#asked.has(JSON.stringify([target, source]));
    return isReply ? { ...event, details: `${details}-reply`, sentDetails } : event;
  }
}
