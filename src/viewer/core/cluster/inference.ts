/**
 * The reducer's second step: what follows from a message, though the message doesn't say it.
 *
 * For example, the leader a is reported as `unknown`, and keeps its role for now. Then a
 * `nodechange` makes b the leader. It says nothing of a, but this step takes a's role away, so that
 * the page doesn't show two leaders.
 */
import { type Instant, instant } from "../base/index.ts";
import { type EventMessage, originTraits } from "../protocol/index.ts";
import { lastLeaderOf, reviewAbsences } from "./absences.ts";
import type { ClusterNode } from "./cluster-node.ts";
import { fallenSilent, isNewSignOfLife, keepsSending, removedMember } from "./removed-members.ts";
import { followersLeftBy } from "./stateless-peers.ts";
import { deposedLeaders, nodesChangedBy, overtakenLeaders } from "./unreported-leader.ts";
import { voterChangeBy } from "./voter-change.ts";
import { hasMajority, isLeaderless } from "./voter-counts.ts";
import type { ClusterDraft } from "./draft.ts";
import type { InterpretedMessage } from "./interpreted-message.ts";
import { type OnNodeChange, addGhost, removeNode, storeNodes } from "./node-edits.ts";

/** What was true before a message. */
interface FactsBefore {
  /** The number of voters, if all were known. */
  readonly votersBefore: number | undefined;
  /** The absent leader that had no successor yet. */
  readonly lastLeader: ClusterNode | undefined;
  /** The leaders that the message is about. */
  readonly leaders: readonly ClusterNode[];
}

/** Call this once the message itself has been applied. */
export function applyInferences(
  draft: ClusterDraft,
  message: InterpretedMessage,
  at: Instant,
  onChange: OnNodeChange,
  { votersBefore, lastLeader, leaders }: FactsBefore,
): void {
  if (message.type === "event") inferFromEvent(draft, message, at, onChange);

  if (votersBefore !== undefined && draft.counts.voters !== votersBefore) {
    draft.voterChange = voterChangeBy(message, draft, at);
  }

  // A removed member is drawn only for as long as it keeps sending.
  for (const { uuid } of fallenSilent(draft, at)) removeNode(draft, uuid, onChange);

  // A leader that was reported as `unknown` loses its role once another node leads.
  if (draft.counts.leaders > draft.counts.doubted) {
    storeNodes(draft, deposedLeaders(draft, at), onChange);
  }

  const hasWon = message.type === "nodechange" && leaders.length === 0 && draft.counts.mayLead > 0;
  if (hasWon && draft.nodes.get(message.node.uuid)?.role === "leader") {
    storeNodes(draft, overtakenLeaders(draft, at), onChange);
  }

  // A peer that followed only by its replies has no known role once its leader is gone.
  storeNodes(draft, followersLeftBy(leaders, draft, at), onChange);

  // The others' reports may rule out that an unreachable member leads.
  if (message.type !== "event" && originTraits(draft.origin).hasMemberReports) {
    storeNodes(draft, reviewAbsences(draft, at), onChange);
  }

  updateOutageTimes(draft, message, at, lastLeader);
}

/**
 * Notes since when the cluster has lacked a leader, or a majority. This must come last, because a
 * half-applied `state` never existed in the cluster.
 */
function updateOutageTimes(
  draft: ClusterDraft,
  message: InterpretedMessage,
  at: Instant,
  lastLeader: ClusterNode | undefined,
): void {
  if (isLeaderless(draft.counts) !== "yes") {
    draft.leaderlessSince = undefined;
  } else if (draft.leaderlessSince === undefined) {
    const absentLeader = lastLeader ?? lastLeaderOf(draft);
    draft.leaderlessSince = absentLeader?.inferred.absence?.since ?? dateLossOfLeader(message, at);
  }

  if (hasMajority(draft.counts) !== "no") {
    draft.noMajoritySince = undefined;
  } else {
    draft.noMajoritySince ??= at;
  }
}

/** When the leader was lost: when a reply deposed it, when it fell silent, or else now. */
function dateLossOfLeader(message: InterpretedMessage, at: Instant): Instant {
  if (message.type !== "nodechange") return at;
  if (message.deposedBy) return message.deposedBy.at;
  return message.hearsay === "silent" ? instant(at - (message.quietMs ?? 0)) : at;
}

/**
 * An `event` changes the cluster only if it reveals something, such as a sender that acts as the
 * leader, or a node that no message has named before.
 */
function inferFromEvent(
  draft: ClusterDraft,
  message: EventMessage,
  at: Instant,
  onChange: OnNodeChange,
): void {
  storeNodes(draft, nodesChangedBy(draft, message, at), onChange);

  // An unknown sender becomes a *ghost*: a node that events name, but no message describes. A
  // removed member comes back as one only if it keeps sending.
  const { source, target } = message;
  const former = removedMember(draft, source);
  if (!former || keepsSending(former, message, at)) addGhost(draft, source, at, onChange);

  if (former && isNewSignOfLife(former, at)) {
    draft.removed = draft.removed?.map((each) =>
      each === former ? { ...each, sentAt: at } : each,
    );
  }

  // An unknown receiver becomes a ghost too, but a message to a removed member proves nothing.
  if (!removedMember(draft, target)) addGhost(draft, target, at, onChange);
}
