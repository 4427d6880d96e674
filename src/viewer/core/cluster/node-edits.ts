/**
 * Adds, updates and removes a draft's nodes. Each change goes through an `OnNodeChange`, which
 * keeps the draft's counts up to date and tells the reducer's caller.
 */
import type { Instant } from "../base/index.ts";
import type { Message, NodeReport } from "../protocol/index.ts";
import { CLUSTER_LIMIT, type ClusterChange, GHOST_LIMIT, REMOVED_LIMIT } from "./cluster.ts";
import {
  type ClusterNode,
  NOTHING_INFERRED,
  copyNode,
  isLeading,
  silentSince,
} from "./cluster-node.ts";
import { sameNode } from "./compare-nodes.ts";
import { type DistinctNames, namesAfter, withName } from "./distinct-names.ts";
import type { InterpretedChange, InterpretedMessage } from "./interpreted-message.ts";
import { removedMember } from "./removed-members.ts";
import { type ReportContext, applyReport } from "./reported-node.ts";
import { persistentPartOfRequest } from "./seen-requests.ts";
import { countNode } from "./voter-counts.ts";
import type { ClusterDraft } from "./draft.ts";

/** Is called for each node that changed. A new node has no `before`, a removed one no `after`. */
export type OnNodeChange = (
  before: ClusterNode | undefined,
  after: ClusterNode | undefined,
) => void;

/** Returns the function that updates the draft's counts for a changed node, and reports it. */
export function changeReporter(
  draft: ClusterDraft,
  message: InterpretedMessage,
  at: Instant,
  onClusterChange: (change: ClusterChange) => void,
): OnNodeChange {
  return (before, after) => {
    if (before !== undefined) countNode(draft.counts, before, -1);
    if (after !== undefined) countNode(draft.counts, after, 1);
    let change: ClusterChange =
      before && after
        ? { at, before, after }
        : { at, ...(before && { before }), ...(after && { after }) };
    if (announces(message, change)) change = { ...change, isAnnounced: true };
    if (message.type === "nodechange") change = withDates(change, message);
    const isPast = draft.origin?.abridged === true || at === draft.abridgedUntil;
    onClusterChange(isPast ? { ...change, isPast } : change);
  };
}

/** Passes on what was inferred about the time at which the message's node ceased to lead. */
function withDates(change: ClusterChange, message: InterpretedChange): ClusterChange {
  const { node, lastCallAt, ledUntil } = message;
  if (change.before?.uuid !== node.uuid) return change;
  const { before } = change;
  const hasLed = isLeading(before) || silentSince(before) !== undefined || before.inferred.hearsay;
  if (lastCallAt !== undefined && hasLed) return { ...change, lastCallAt };
  return ledUntil === undefined ? change : { ...change, ledUntil };
}

/** Whether the message is the `add` or the `delete` by which this node joins or leaves. */
function announces(message: Message, { before, after }: ClusterChange): boolean {
  if (message.type !== "nodechange" || message.action === "update") return false;
  return (before?.isDescribed ?? false) !== (after?.isDescribed ?? false);
}

/** Stores new versions of these nodes, and reports each change. */
export function storeNodes(
  draft: ClusterDraft,
  nodes: readonly ClusterNode[],
  onChange: OnNodeChange,
): void {
  for (const after of nodes) {
    const before = draft.nodes.get(after.uuid);
    draft.nodes.set(after.uuid, after);
    onChange(before, after);
  }
}

/** Adds a ghost: a placeholder for a node that an event names, but no message has described. */
export function addGhost(
  draft: ClusterDraft,
  uuid: string,
  at: Instant,
  onChange: OnNodeChange,
): void {
  if (uuid === "" || draft.nodes.has(uuid)) return;
  if (draft.counts.ghosts >= GHOST_LIMIT || draft.nodes.size >= CLUSTER_LIMIT) return;
  const { commonName = "", distinctName } = removedMember(draft, uuid) ?? {};
  const order = draft.nextOrder;
  const ghost = copyNode({ ...BLANK, uuid, commonName, distinctName, namedAt: at, order });
  draft.nextOrder += 1;
  draft.nodes.set(uuid, ghost);
  onChange(undefined, ghost);
}

/** The fields of a node about which nothing is known yet. */
const BLANK = {
  commonName: "",
  addr: "",
  role: "unknown",
  isInactive: false,
  isExporter: false,
  flags: [],
  otherWords: [] as readonly string[],
  hasSeveralRoles: false,
  isDescribed: false,
  isListed: false,
  isStale: false,
  inferred: NOTHING_INFERRED,
} as const;

/**
 * Removes a node. A member is remembered in `removed`, so that its late messages are recognised.
 */
export function removeNode(
  draft: ClusterDraft,
  uuid: string,
  onChange: OnNodeChange,
  { isDeleted = false } = {},
): void {
  const before = draft.nodes.get(uuid);
  if (before === undefined) return;

  draft.nodes.delete(uuid);
  if (before.isDescribed) {
    const { commonName, distinctName } = before;
    const named = { uuid, isDeleted, commonName, ...(distinctName && { distinctName }) };
    // A stale node is from an earlier connection, and perhaps from another cluster.
    const requests = before.isStale ? undefined : before.requests?.flatMap(persistentPartOfRequest);
    const others = draft.removed?.filter((node) => node.uuid !== uuid) ?? [];
    draft.removed = [...others, requests ? { ...named, requests } : named].slice(-REMOVED_LIMIT);
  }

  onChange(before, undefined);
}

/** Adds or updates the reported nodes, and keeps members with equal names apart. */
export function upsertNodes(
  draft: ClusterDraft,
  reports: readonly NodeReport[],
  context: ReportContext,
  onChange: OnNodeChange,
): void {
  const names = namesAfter(draft.nodes, reports);
  for (const report of reports) upsert(draft, report, context, names, onChange);
  if (names === undefined) return;
  for (const [uuid, name] of names) {
    const node = draft.nodes.get(uuid);
    if (node && node.distinctName !== name) storeNodes(draft, [withName(node, names)], onChange);
  }
}

/** Adds the reported node, or updates it if it is known. */
function upsert(
  draft: ClusterDraft,
  report: NodeReport,
  context: ReportContext,
  names: DistinctNames | undefined,
  onChange: OnNodeChange,
): void {
  const before = draft.nodes.get(report.uuid);
  if (before === undefined && draft.nodes.size >= CLUSTER_LIMIT) return;

  const base: ClusterNode =
    before?.isDescribed === true
      ? before
      : {
          ...BLANK,
          uuid: report.uuid,
          commonName: before?.commonName ?? "",
          order: before?.order ?? draft.nextOrder,
          isStale: before?.isStale ?? false,
        };

  const after = withName(applyReport(base, report, context, draft), names);
  if (before === undefined) {
    draft.nextOrder += 1;
  } else if (sameNode(before, after)) {
    return;
  }

  draft.nodes.set(report.uuid, after);
  onChange(before, after);
}
