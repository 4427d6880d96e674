/**
 * Finds the members that have fallen silent in *printed lines*, the output of a program that has no
 * exporter. Such lines show every member at first hand, so a follower can be missed too.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import {
  type ClusterNode,
  type KnownNodes,
  isLeading,
  isTakingPart,
} from "#viewer/core/cluster/index.ts";
import { isLeaderKind, isReply, originTraits, requestKindOf } from "#viewer/core/protocol/index.ts";
import type { ContactTable } from "./contact-table.ts";
import { EVIDENCE_MS } from "./interval-estimator.ts";
import { LEADER_SILENCE } from "./last-call.ts";

/** The most that one interval adds to `#busyMs`. In a silence, members have nothing to answer. */
const STEP_MS = 1_000;
const NOBODY: readonly ClusterNode[] = [];

export class PrintedSilences {
  /** Whether any member's message has been read. */
  hasMessages = false;
  /** Only if replies to heartbeats or entries are printed can a follower be missed. */
  hasReplies = false;
  readonly #contacts: Pick<ContactTable, "of">;
  /** A clock that runs only while heartbeats or entries are sent. */
  #busyMs = 0;
  #busyAt = Infinity;
  /** When that clock completed its last steps, oldest first. */
  readonly #steps: Instant[] = [];

  constructor(contacts: Pick<ContactTable, "of">) {
    this.#contacts = contacts;
  }

  /** Takes in a message, and once a step returns the members that the others have gone on without. */
  read(details: string, at: Instant, { nodes, origin }: KnownNodes): readonly ClusterNode[] {
    if (!originTraits(origin).isPrinted || !isLeaderKind(requestKindOf(details))) return NOBODY;

    this.hasReplies ||= isReply(details);
    const step = Math.floor(this.#busyMs / STEP_MS);
    this.#busyMs += Math.min(STEP_MS, Math.max(0, at - this.#busyAt));
    this.#busyAt = at;
    if (step === Math.floor(this.#busyMs / STEP_MS)) return NOBODY;

    this.#steps.push(at);
    const dueAt = this.#steps.length > EVIDENCE_MS / STEP_MS ? this.#steps.shift() : undefined;
    return [...nodes.values()].filter((node) => {
      const row = this.#contacts.of(node.uuid);
      const lastSign = row?.aliveAt ?? (node.raft?.term ? row?.watchedFrom : undefined);
      const isExpected = node.role === "leader" && row?.pace.usualInterval !== undefined;
      const isOverdue = (lastSign ?? Infinity) <= (dueAt ?? -Infinity);
      return isOverdue && (isExpected || this.hasReplies) && isTakingPart(node) === "yes";
    });
  }

  /**
   * The older leaders, when another node leads in `term`. This is only for lines without messages,
   * where nothing shows whether an older leader still runs.
   */
  findReplaced(term: number, at: Instant, { nodes, origin }: KnownNodes): readonly ClusterNode[] {
    if (this.hasMessages || !originTraits(origin).isPrinted) return NOBODY;
    return [...nodes.values()].filter(isLeading).filter((node) => {
      const isQuiet = at - (this.#contacts.of(node.uuid)?.aliveAt ?? at) >= LEADER_SILENCE.minMs;
      return isQuiet && (node.raft?.term ?? term) < term && isTakingPart(node) === "yes";
    });
  }
}
