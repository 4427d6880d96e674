/**
 * Decides whether incidents go on after a lost connection. They do if news comes soon, with the same
 * members up and the same leader in the same term. Until then they are suspended: they count as
 * ended where the connection was lost, but their detectors remember them.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import {
  type ClusterChange,
  type ClusterNode,
  isLeading,
  isTakingPart,
} from "#viewer/core/cluster/index.ts";
import { CATCH_UP_MS } from "../../../stream/stream-state/index.ts";
import type { ClusterUpdate, GapChanges, MemberRoles } from "../incidents/index.ts";
import { findGapChanges } from "./gap-changes.ts";
import { SHORT_GAP_MS } from "./gaps.ts";

export class Suspension {
  /** The cluster is known up to this instant. */
  readonly since: Instant;
  /** All that the new connection has reported, as one update. The detectors have yet to get it. */
  news: ClusterUpdate | undefined;
  readonly #lostAt: Instant;
  readonly #members: MemberRoles;
  readonly #before: ReadonlyMap<string, ClusterNode>;
  readonly #changes: ClusterChange[] = [];
  #firstNewsAt: Instant | undefined;
  #differs = false;

  constructor(since: Instant, lostAt: Instant, members: MemberRoles) {
    this.since = since;
    this.#lostAt = lostAt;
    this.#members = members;
    this.#before = new Map(members.nodes);
  }

  add(update: ClusterUpdate): void {
    this.#firstNewsAt ??= update.at;
    for (const change of update.changes) {
      this.#changes.push(change);
      const uuid = (change.after ?? change.before)?.uuid ?? "";
      this.#differs ||= this.#members.get(uuid)?.isStale !== true && !this.#isAsBefore(uuid);
    }
    this.news = { ...update, changes: this.#changes };
  }

  /** Whether the members are as they were before the gap. */
  get isUnchanged(): boolean {
    return !this.#differs && [...this.#before.keys()].every((uuid) => this.#isAsBefore(uuid));
  }

  /** Who leads, has joined or has left since the gap began. Undefined if nobody is known to. */
  get changes(): GapChanges | undefined {
    return findGapChanges(this.#before, this.#members);
  }

  /** Whether the first news came in time. If there was none yet, it comes `now`. */
  isShort(now: Instant): boolean {
    return (this.#firstNewsAt ?? now) - this.#lostAt <= SHORT_GAP_MS;
  }

  /** Whether to wait for more news. Some exporters report their members one by one. */
  isUndecided(now: Instant): boolean {
    if (this.#firstNewsAt === undefined) return true;
    return now - this.#firstNewsAt < CATCH_UP_MS && !this.#differs && !this.isUnchanged;
  }

  #isAsBefore(uuid: string): boolean {
    return stateKeyOf(this.#before.get(uuid)) === stateKeyOf(this.#members.get(uuid));
  }
}

function stateKeyOf(node: ClusterNode | undefined): string {
  if (node?.isDescribed !== true) return "no member";
  return `${isTakingPart(node)} ${isLeading(node) && node.raft?.term}`;
}
