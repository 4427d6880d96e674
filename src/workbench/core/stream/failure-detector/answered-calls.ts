/**
 * Recognises a leader's call whose other words are not understood, by its reply. Nobody sends a
 * `heartbeat-reply` to `heartbeat overdue by 3s`, so `heartbeat cluster=prod`, which gets one, is a
 * heartbeat.
 */
import {
  type EventMessage,
  UNREAD,
  isLeaderKind,
  usualKindOf,
  withoutUnread,
} from "#viewer/core/protocol/index.ts";

const LINKS_LIMIT = 4_096;

export class AnsweredCalls {
  /** The last such call from one member to another, and whether it has had its reply. */
  readonly #last = new Map<string, { readonly kind: string; isAnswered: boolean }>();

  /** Returns a call under its plain name if the one before it was answered, and else the event. */
  amend(event: EventMessage): EventMessage {
    const { source, target, details } = event;
    if (!details.endsWith(UNREAD)) {
      const call = this.#last.size === 0 ? undefined : this.#last.get(linkOf(target, source));
      if (call !== undefined && usualKindOf(details) === `${call.kind}-reply`) {
        call.isAnswered = true;
      }
      return event;
    }

    const name = withoutUnread(details);
    const kind = usualKindOf(name) ?? "";
    if (!isLeaderKind(kind)) return event;

    const before = this.#last.get(linkOf(source, target));
    if (this.#last.size >= LINKS_LIMIT) this.#last.clear();
    this.#last.set(linkOf(source, target), { kind, isAnswered: false });
    return before?.isAnswered ? { ...event, details: name } : event;
  }
}

function linkOf(source: string, target: string): string {
  return JSON.stringify([source, target]);
}
