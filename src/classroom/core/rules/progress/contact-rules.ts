/** Finds leaders that stop sending heartbeats, or keep leading after hearing of a newer term. */
import { type Instant, since, entryOf } from "#viewer/core/base/index.ts";
import type { EventMessage, NodeReport } from "#viewer/core/protocol/index.ts";
import type { MessageEvidence, OnViolation } from "#workbench/core/history/detect/violation.ts";
import { type Sent, isLost } from "../evidence/rpcs.ts";

/**
 * A leader counts as silent after `SILENCE_FACTOR` times its longest earlier interval, provided that
 * it has sent at least `MIN_MESSAGES` messages.
 */
const SILENCE_FACTOR = 4;
const MIN_MESSAGES = 10;
/** How long a leader may go on after a reply with a newer term, which needs time to arrive. */
const IGNORED_MS = 1_000;
/** How many replies with a newer term a leader must ignore, if lost messages are not reported. */
const IGNORED_REPLIES = 5;

/** The messages of a leader to one follower, within a term. */
interface Contact {
  readonly term: number;
  last: MessageEvidence;
  count: number;
  longestInterval: number;
  /** A report in which the leader still claimed to lead, although its next message was overdue. */
  lastReport?: MessageEvidence;
  /** The follower's first reply with a newer term. */
  newerTerm?: MessageEvidence;
  newerTermReplies: number;
}

export class ContactRules {
  readonly #report: OnViolation;
  /** The contacts of each leader, by follower. */
  readonly #contacts = new Map<string, Map<string, Contact>>();
  /** The newest term that each node has shown. */
  readonly #terms = new Map<string, number>();
  /**
   * The stream has reported a lost message. Until then, an unseen cut may explain any finding here.
   */
  #hasLostMessages = false;

  /** `reportUnsure` is used for the findings that unreported message loss may explain. */
  constructor(report: OnViolation, reportUnsure: OnViolation) {
    this.#report = (...found) => (this.#hasLostMessages ? report : reportUnsure)(...found);
  }

  onReport({ uuid, raft }: NodeReport, isLeader: boolean, proof: MessageEvidence): void {
    this.#onTerm(uuid, raft?.term);
    if (!isLeader) this.#contacts.delete(uuid);
    for (const contact of this.#contacts.get(uuid)?.values() ?? []) {
      if (contact.term === raft?.term && isOverdue(contact, proof.at)) contact.lastReport ??= proof;
    }
  }

  onSent({ message, fields }: Sent): void {
    // Skip pre-votes, which name a term that nobody has entered yet.
    if (!message.details.startsWith("pre-vote")) this.#onTerm(message.source, fields.term);
  }

  onEvent(message: EventMessage, term: number, proof: MessageEvidence): void {
    const { source, target, details } = message;
    if (isLost(message)) this.#hasLostMessages = true;

    if (details === "request-vote") {
      this.#checkSilence(source, target, proof);
    } else if (details === "append-entries-reply" || details === "heartbeat-reply") {
      const contact = this.#contacts.get(target)?.get(source);
      if (contact === undefined || isLost(message) || term <= contact.term) return;
      contact.newerTerm ??= proof;
      contact.newerTermReplies += 1;
    }
  }

  /** Records a leader's message of `term`, and reports the leader if it ignores a newer term. */
  onLeaderMessage({ source, target }: EventMessage, term: number, proof: MessageEvidence): void {
    const contacts = entryOf(this.#contacts, source, () => new Map<string, Contact>());
    const known = contacts.get(target);
    if (known?.term !== term) {
      contacts.set(target, {
        term,
        last: proof,
        count: 1,
        longestInterval: 0,
        newerTermReplies: 0,
      });
      return;
    }

    known.longestInterval = Math.max(known.longestInterval, since(known.last.at, proof.at));
    known.count += 1;
    known.last = proof;
    delete known.lastReport;
    const { newerTerm } = known;

    // If the sender has already shown a later term, this is only a late retry of an old call.
    if (newerTerm === undefined || term < (this.#terms.get(source) ?? 0)) return;
    if (!this.#hasLostMessages && known.newerTermReplies < IGNORED_REPLIES) return;
    if (since(newerTerm.at, proof.at) < IGNORED_MS) return;

    this.#report("ignored-term", [source, target], [newerTerm, proof], (name) => {
      const answer = `${name(target)} answered that there is a newer one`;
      const doubt = this.#hasLostMessages ? "" : " It ignores the replies, or none has arrived.";
      return `${name(source)} goes on as leader of term ${term}, long after ${answer}.${doubt}`;
    });
  }

  #onTerm(node: string, term = 0): void {
    if (term > (this.#terms.get(node) ?? 0)) this.#terms.set(node, term);
  }

  /** Checks whether `node` starts an election because `leader` stopped sending it heartbeats. */
  #checkSilence(node: string, leader: string, proof: MessageEvidence): void {
    const contact = this.#contacts.get(leader)?.get(node);
    if (contact?.lastReport === undefined || contact.count < MIN_MESSAGES) return;

    const { last, lastReport, longestInterval, term } = contact;
    const isSurelyAlive = since(lastReport.at, proof.at) > longestInterval;
    if (!isOverdue(contact, proof.at) || !isSurelyAlive) return;

    const all = [...(this.#contacts.get(leader)?.values() ?? [])];
    if (!this.#hasLostMessages && !all.every((each) => isOverdue(each, proof.at))) return;

    this.#report("silent-leader", [leader, node], [last, lastReport, proof], (name) => {
      const silence = `nothing for ${Math.round(since(last.at, proof.at))} ms`;
      const before = `before, never for more than ${Math.round(longestInterval)} ms`;
      const doubt = this.#hasLostMessages ? "" : " Or its messages were not reported.";
      const led = `${name(leader)} led term ${term}`;
      return `${led}, but sent ${name(node)} ${silence}; ${before}.${doubt}`;
    });
  }
}

function isOverdue({ last, longestInterval }: Contact, at: Instant): boolean {
  return since(last.at, at) > longestInterval * SILENCE_FACTOR;
}
