/**
 * The reducer: applies the three messages of docs/reference/export-api.md to the cluster's state.
 * - `state` replaces the list of nodes.
 * - `nodechange` adds, updates or deletes one node.
 * - `event` says that one node sent a message to another. It describes no node, so it belongs in
 *   the event log, from which the edges are drawn.
 *
 * What we conclude beyond that, such as that an event's unknown sender exists, is one separate
 * step: `applyInferences`.
 */
import type { Instant } from "../base/index.ts";
import type { Message, StateMessage } from "../protocol/index.ts";
import { lastLeaderOf } from "./absences.ts";
import type { ClusterChange, Cluster } from "./cluster.ts";
import { isDeletedMemberDown } from "./removed-members.ts";
import { saysNothingNew } from "./unreported-leader.ts";
import { type ClusterDraft, closeDraft, openDraft } from "./draft.ts";
import { type OnNodeChange, changeReporter, removeNode, upsertNodes } from "./node-edits.ts";
import { applyInferences } from "./inference.ts";
import type { InterpretedChange } from "./interpreted-message.ts";
import { applyBlanks } from "./omitted-blanks.ts";
import { updateOrigin, replaceOrigin } from "./origin-edits.ts";
import { leadersAffectedBy } from "./stateless-peers.ts";

/** Returns the cluster after a message that arrived at `at`. The given cluster stays as it is. */
export function reduce(cluster: Cluster, message: Message, at: Instant): Cluster {
  if (message.type === "event" && saysNothingNew(cluster, message, at)) return cluster;

  const draft = openDraft(cluster);
  apply(draft, message, at);
  return closeDraft(draft);
}

/** Applies one message to a draft, which is a mutable cluster, and reports each node that changed. */
export function apply(
  draft: ClusterDraft,
  sent: Message,
  at: Instant,
  onClusterChange: (change: ClusterChange) => void = () => {},
): void {
  const onChange = changeReporter(draft, sent, at, onClusterChange);
  // A follower's `state` may be blank, and some exporters leave out blank fields. Put it back.
  const message = applyBlanks(draft, sent, at, onChange);

  // The inferences compare with these facts from before the message.
  const votersBefore = draft.counts.listed > 0 ? draft.counts.voters : undefined;
  const lastLeader = message.type === "event" ? undefined : lastLeaderOf(draft);
  const leaders = leadersAffectedBy(message, draft.nodes);

  if (describesNodes(message)) draft.isDescribed = true;
  if (message.type === "state") {
    applyState(draft, message, at, onChange);
  } else if (message.type === "nodechange") {
    applyNodeChange(draft, message, at, onChange);
  }

  applyInferences(draft, message, at, onChange, { votersBefore, lastLeader, leaders });
}

/** Adds or updates the listed nodes, and removes all others unless the list is `partial`. */
function applyState(
  draft: ClusterDraft,
  message: StateMessage,
  at: Instant,
  onChange: OnNodeChange,
): void {
  // `origin` and `partial` extend the specification. `origin` names the system behind the stream.
  replaceOrigin(draft, message, at);
  if (!describesNodes(message)) return;

  // Remove nodes first, to make room in a cluster that is at `CLUSTER_LIMIT`.
  const isComplete = message.partial !== true;
  const listed = new Set(message.nodes.map((report) => report.uuid));
  for (const uuid of draft.nodes.keys()) {
    if (isComplete && !listed.has(uuid)) removeNode(draft, uuid, onChange);
  }

  upsertNodes(draft, message.nodes, { at, isListed: isComplete }, onChange);
}

/** Deletes the node, or else stores it: `add` and `update` both work whether or not it is known. */
function applyNodeChange(
  draft: ClusterDraft,
  message: InterpretedChange,
  at: Instant,
  onChange: OnNodeChange,
): void {
  updateOrigin(draft, message, at);
  if (message.action === "delete") {
    removeNode(draft, message.node.uuid, onChange, { isDeleted: true });
    return;
  }

  // An update that calls a deleted member `inactive` must not bring it back.
  if (isDeletedMemberDown(draft, message)) return;

  // If the source gave a complete member list, a new node joins that list. Otherwise the list
  // would be empty once all of its original members had been replaced.
  const isListed = draft.counts.listed > 0 && !draft.nodes.has(message.node.uuid);

  // These are not from the exporter: `StreamState.interpret` adds them.
  const { quietMs, deposedBy, view, hearsay, isUnheard, isInferred } = message;
  const context = { at, isListed, quietMs, deposedBy, view, hearsay, isUnheard, isInferred };
  upsertNodes(draft, [message.node], context, onChange);
}

/**
 * Whether the message describes any member. An empty `state`, which pfsd sends to each new viewer,
 * does not: a cluster always contains at least the exporting node.
 */
export function describesNodes(message: Message): boolean {
  return message.type === "nodechange" || (message.type === "state" && message.nodes.length > 0);
}
