/**
 * Recognises a call whose other words are not understood, by the form that the last leader's calls
 * had. That is too little to show who leads, but enough to doubt that nobody does.
 *
 * For example, the leader a sends `heartbeat cluster=prod seq=7`, and goes down. If b, which is still
 * reported as a follower, then sends `heartbeat cluster=prod seq=1` to c, it may lead. If it sends
 * `heartbeat overdue by 3s`, nothing changes. Only the leader's commonest form counts, so its
 * `heartbeat to c failed` does not.
 */
import { copyString, entryOf } from "#viewer/core/base/index.ts";
import {
  type ClusterNode,
  type KnownNodes,
  isLeading,
  isTakingPart,
} from "#viewer/core/cluster/index.ts";
import {
  type EventMessage,
  UNREAD,
  isLeaderKind,
  usualKindOf,
  withoutUnread,
} from "#viewer/core/protocol/index.ts";

/** The form of a call that is understood. */
const UNDERSTOOD = "";
/** So many forms of one kind are told apart, by so many of their first characters. */
const FORMS_LIMIT = 16;
const FORM_LENGTH = 256;
/** Matches a word, which is a value if it has a digit. */
const WORD = /[\p{L}\d]+/gu;

export class UsualCalls {
  /** For each kind of call, how often leaders have sent it in each form. */
  readonly #counts = new Map<string, Map<string, number>>();

  reset(): void {
    this.#counts.clear();
  }

  /** Returns such a call under its plain name while nobody leads, and else the event. */
  amend(event: EventMessage, { nodes, counts }: KnownNodes): EventMessage {
    const { source, target, details, outcome = "delivered" } = event;
    if (!details.endsWith(UNREAD)) {
      if (isLeaderKind(details)) this.#count(details, UNDERSTOOD);
      return event;
    }

    const name = withoutUnread(details);
    const kind = usualKindOf(name) ?? "";
    const sender = nodes.get(source);
    const receiver = nodes.get(target);
    if (!isLeaderKind(kind) || outcome !== "delivered" || !sender || !receiver) return event;
    if (isTakingPart(sender) === "no" || isTakingPart(receiver) === "no") return event;

    if (isLeading(sender)) this.#count(kind, findForm(event, sender, receiver));
    const isUsual = counts.leaders === 0 && this.#isUsual(kind, findForm(event, sender, receiver));
    return isUsual ? { ...event, details: name } : event;
  }

  #count(kind: string, form: string): void {
    const forms = entryOf(this.#counts, kind, () => new Map<string, number>());
    const count = forms.get(form);
    if (count !== undefined) {
      forms.set(form, count + 1);
    } else if (forms.size < FORMS_LIMIT) {
      forms.set(copyString(form), 1);
    }
  }

  #isUsual(kind: string, form: string): boolean {
    const forms = this.#counts.get(kind);
    return forms !== undefined && forms.get(form) === Math.max(...forms.values());
  }
}

/** Returns the words of an event's details, without its values and its own two members. */
function findForm({ sentDetails }: EventMessage, ...members: readonly ClusterNode[]): string {
  const text = typeof sentDetails === "string" ? sentDetails : JSON.stringify(sentDetails ?? "");
  const names = members.map(({ uuid, commonName, addr }) => `${uuid} ${commonName} ${addr}`);
  const ofMembers = new Set(names.join(" ").match(WORD));
  const words = text.slice(0, FORM_LENGTH).match(WORD) ?? [];
  return words.filter((word) => !/\d/.test(word) && !ofMembers.has(word)).join(" ");
}
