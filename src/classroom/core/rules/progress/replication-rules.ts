/** Checks that a leader commits an entry once a majority has it: not before, and not much later. */
import type { Conventions } from "../../conventions/index.ts";
import { type Instant, since, entryOf } from "#viewer/core/base/index.ts";
import type { MessageEvidence, OnViolation } from "#workbench/core/history/detect/violation.ts";
import { type Rpc, type Sent } from "../evidence/rpcs.ts";
import type { TermRecords } from "../safety/term-record.ts";

/** A summary of the messages between a leader and one follower. */
export interface FollowerExchange {
  lastSent: Sent;
  /** The highest index that the follower has acknowledged. `matchProof` is that reply. */
  match: number;
  matchProof?: Sent;
  /** The highest index whose acknowledgement has reached the leader. */
  heard: number;
  /** How many replies have told the leader that the follower has the entry that is `due`. */
  confirmed?: { readonly index: number; count: number };
  /** The calls that the follower has refused since it last accepted one. */
  refused?: { readonly first: Rpc; last: Rpc; count: number };
  /** The last request that the follower accepted. */
  accepted?: Sent;
  /** How many requests carried only entries that the follower had already acknowledged. */
  repeats: number;
}

/** One node's time as leader. */
export interface LeaderProgress {
  readonly node: string;
  readonly term: number;
  readonly first: Sent;
  last: Sent;
  /** How many messages the leader has sent. */
  sent: number;
  /** The highest index that the leader has sent, as an entry, a snapshot or `prevLogIndex`. */
  lastIndex: number;
  grownAt: Instant;
  /** The entries in some of the leader's messages could not be read. */
  hasUnread?: true;
  commit: number;
  /** The message that first had this commit index. */
  commitProof: Sent;
  readonly followers: Map<string, FollowerExchange>;
  /** An entry of this term that a majority has, but that the leader has not committed yet. */
  due?: { readonly index: number; readonly proof: MessageEvidence };
}

/**
 * A commit counts as stuck once it is `STUCK_MS` overdue, and enough followers for a majority have
 * each confirmed the entry `STUCK_REPLIES` times.
 */
const STUCK_MS = 1_000;
const STUCK_REPLIES = 5;
const LEADERSHIPS_LIMIT = 1_000;

export class ReplicationRules {
  /** The leadership of each term, in the order of their first messages. */
  readonly leaderships = new Map<number, LeaderProgress>();
  readonly #report: OnViolation;
  readonly #conventions: Conventions;
  readonly #terms: TermRecords;
  readonly #nodes: ReadonlySet<string>;

  constructor(
    report: OnViolation,
    terms: TermRecords,
    nodes: ReadonlySet<string>,
    conventions: Conventions,
  ) {
    this.#conventions = conventions;
    this.#report = report;
    this.#terms = terms;
    this.#nodes = nodes;
  }

  /** Checks a leader's message. `isLate` means that the sender is already in a newer term. */
  onLeaderMessage(sent: Sent, term: number, isLate: boolean): void {
    const { source: node, target } = sent.message;
    const leadership = this.leaderships.get(term) ?? this.#begin(sent, term);
    if (leadership.node !== node) return;

    leadership.last = sent;
    leadership.sent += 1;

    const follower = entryOf(leadership.followers, target, () => ({
      lastSent: sent,
      match: 0,
      heard: 0,
      repeats: 0,
    }));

    follower.lastSent = sent;
    if (isLate) return;

    const { entries, leaderCommit } = sent.fields;
    if (!this.#isRead(sent)) leadership.hasUnread = true;
    const end = endOf(sent);
    if (end > leadership.lastIndex) {
      leadership.lastIndex = end;
      leadership.grownAt = sent.at;
    }

    if (entries.length > 1 && end <= follower.heard) follower.repeats += 1;
    if (leaderCommit > leadership.commit) {
      const before = leadership.commitProof;
      leadership.commit = leaderCommit;
      leadership.commitProof = sent;
      if (sent.fields.call !== undefined && !leadership.hasUnread) {
        this.#checkCommit(leadership, before, sent);
      }
    }

    this.#checkStuck(leadership, sent);
  }

  onRpc(rpc: Rpc): void {
    const { request, reply, isCertain } = rpc;
    const { term = 0 } = request.fields;
    const leadership = this.leaderships.get(term);
    const follower = leadership?.followers.get(reply.message.source);
    if (leadership?.node !== request.message.source || follower === undefined) return;
    if ((reply.fields.term ?? 0) > term) return;

    if (reply.fields.isSuccess === false) {
      follower.refused ??= { first: rpc, last: rpc, count: 0 };
      follower.refused.last = rpc;
      follower.refused.count += 1;
      return;
    }

    delete follower.refused;
    follower.accepted = request;

    if (isCertain && endOf(request) > follower.match) {
      follower.match = endOf(request);
      follower.matchProof = reply;
    }
  }

  /** Records a reply that has reached the leader, and notes whether a commit is now due. */
  onArrival({ request, reply, isCertain }: Rpc): void {
    const { term = 0 } = request.fields;
    const leadership = this.leaderships.get(term);
    const follower = leadership?.followers.get(reply.message.source);
    if (leadership?.node !== request.message.source || follower === undefined) return;
    if (reply.fields.isSuccess !== true || (reply.fields.term ?? 0) > term) return;

    if (isCertain) follower.heard = Math.max(follower.heard, endOf(request));
    const heard = [...leadership.followers.values()].map((each) => each.heard);
    const index = heard.toSorted((a, b) => b - a)[Math.floor(this.#nodes.size / 2) - 1] ?? 0;
    if (leadership.due !== undefined && leadership.due.index <= leadership.commit) {
      delete leadership.due;
    }

    if (index <= leadership.commit || this.#terms.of(term).leaderLog.termAt(index) !== term) return;
    leadership.due ??= { index, proof: reply };
    if (follower.heard < leadership.due.index) return;

    if (follower.confirmed?.index !== leadership.due.index) {
      follower.confirmed = { index: leadership.due.index, count: 0 };
    }

    follower.confirmed.count += 1;
  }

  #isRead({ fields }: Sent): boolean {
    const { showsEntries, hasUnreadEntries } = this.#conventions;
    return (
      showsEntries &&
      !hasUnreadEntries &&
      (fields.entries.length > 0 || fields.entryTerms?.length === 0)
    );
  }

  #begin(first: Sent, term: number): LeaderProgress {
    const { leaderCommit: commit } = first.fields;
    const node = first.message.source;
    const followers = new Map<string, FollowerExchange>();

    const leadership = {
      node,
      term,
      first,
      last: first,
      sent: 0,
      lastIndex: 0,
      grownAt: first.at,
      commit,
      commitProof: first,
      followers,
    };

    const [oldest = term] = this.leaderships.keys();
    if (this.leaderships.size >= LEADERSHIPS_LIMIT) this.leaderships.delete(oldest);
    this.leaderships.set(term, leadership);
    return leadership;
  }

  #checkCommit({ node, term, commit, followers }: LeaderProgress, before: Sent, sent: Sent): void {
    const { leaderLog, start } = this.#terms.of(term);
    const having = [...followers.values()].filter(({ match }) => match >= commit);
    const count = having.length + 1;
    const all = this.#nodes.size;
    const isOld = (leaderLog.termAt(commit) ?? term) < term || commit < (start?.index ?? 0);

    // Ignore an index that an earlier leader has committed. Some leaders cap `leaderCommit` for
    // each follower, so that it only seems to grow.
    const isNew = ![...this.leaderships.values()].some(
      (each) => each.term < term && each.commit >= commit,
    );
    if (isOld && isNew && count < all && count * 2 > all) {
      const sentence = (name: (uuid: string) => string): string =>
        `${name(node)}, who leads term ${term}, committed entry ${commit} of an older term ` +
        "before any entry of its own.";
      this.#report("old-term-commit", [node], [before, sent], sentence, "noted");
    }

    if (count * 2 > all || leaderLog.termAt(commit) !== term) return;
    const replies = having.flatMap(({ matchProof }) => matchProof ?? []);

    this.#report("early-commit", [node], [...replies, sent], (name) => {
      const committed = `${name(node)} committed entry ${commit} in term ${term}`;
      return `${committed}, when only ${count} of ${all} nodes were known to have it.`;
    });
  }

  #checkStuck({ node, term, commit, due, followers }: LeaderProgress, sent: Sent): void {
    if (due === undefined || due.index <= commit || !sent.fields.has("leaderCommit")) return;
    const isLong = since(due.proof.at, sent.at) >= STUCK_MS;
    const having = [...followers.values()].filter(
      ({ confirmed }) => confirmed?.index === due.index && confirmed.count >= STUCK_REPLIES,
    );
    if (!isLong || (having.length + 1) * 2 <= this.#nodes.size) return;

    this.#report("stuck-commit", [node], [due.proof, sent], (name) => {
      const has = `A majority has entry ${due.index} of term ${term}`;
      return `${has}, but the commit index of its leader ${name(node)} stays at ${commit}.`;
    });
  }
}

/** How far the follower's log matches if it accepts the message. */
export function endOf({ fields }: Sent): number {
  return (fields.entries.at(-1) ?? fields.snapshot)?.index ?? 0;
}
