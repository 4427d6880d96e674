/**
 * Merges a new report into what is already known about a node. What the report leaves out usually
 * stays: after `{ uuid, state: "inactive" }`, a leader keeps its name, its term and its last role.
 */
import { type Instant, copyString, instant } from "../base/index.ts";
import {
  type NodeReport,
  type NodeState,
  type Origin,
  originTraits,
  parseNodeState,
  NODE_FIELDS,
  type NodeField,
  type NodeFields,
  type RaftFacts,
} from "../protocol/index.ts";
import type { Hearsay, View } from "./interpreted-message.ts";
import { absenceAfter } from "./absences.ts";
import {
  type ClusterNode,
  type Inferred,
  copyNode,
  isLeading,
  isCandidate,
  isIsolated,
  isUnreachable,
} from "./cluster-node.ts";
import { hasSameStatus } from "./compare-nodes.ts";
import type { ClusterDraft } from "./draft.ts";
import { requestsAfter } from "./seen-requests.ts";
import { isListedWithoutState } from "./stateless-peers.ts";
import { isTakingPart } from "./voter-counts.ts";

export interface ReportContext {
  readonly at: Instant;
  /** The report is part of a list of all members. */
  readonly isListed: boolean;
  /** For how long nothing had come from the node, if that is known. */
  readonly quietMs?: number | undefined;
  readonly deposedBy?: Inferred["deposedBy"];
  readonly view?: View | false | undefined;
  readonly hearsay?: Hearsay | undefined;
  readonly isUnheard?: boolean | undefined;
  /** No exporter sent the report. */
  readonly isInferred?: true | undefined;
}

const MERGED_VIEW: View = { isOwn: false };

/** Returns a copy of `base` with the report's fields, and with those that are derived from them. */
export function applyReport(
  base: ClusterNode,
  report: NodeReport,
  context: ReportContext,
  { origin, isTimeUnknown = false }: Pick<ClusterDraft, "origin" | "isTimeUnknown">,
): ClusterNode {
  const { at, isListed, isInferred } = context;
  const isNewAndStateless = isListedWithoutState(base, report, isListed);
  const state = readState(base, report, isNewAndStateless);
  const clearsRole = saysRoleIsUnknown(state, origin);

  // First, what the report says.
  const after = copyNode(base);
  if (state !== undefined) {
    Object.assign(after, fieldsAfterState(base, state, clearsRole));
    if (!isInferred) after.isStateless = undefined;
  }

  if (isNewAndStateless) after.isStateless = true;
  after.isDescribed = true;
  after.isListed = isListed || (base.isListed && !base.isStale);
  copyFields(report, after);
  after.raft = raftAfter(base, after.role, report.raft);
  updateRequests(after, base, report, context);

  // Then, what follows from it.
  if (state !== undefined && impliesRunning(state, after, origin)) {
    after.flags = ["running", ...after.flags];
  }

  const hasChanged = isStatusChange(base, after);
  if (hasChanged) {
    after.changedAt = at;
    after.isFirstSight = isTimeUnknown || base.isStale || base.role === "unknown";
  }

  after.inferred = inferAfter(base, after, state, context, origin, hasChanged);
  return after;
}

/** Returns what is concluded after a report. Most reports change nothing, and get the old object. */
function inferAfter(
  base: ClusterNode,
  after: ClusterNode,
  state: NodeState | undefined,
  context: ReportContext,
  origin: Origin | undefined,
  hasChanged: boolean,
): Inferred {
  const was = base.inferred;
  const since = instant(context.at - (context.quietMs ?? 0));
  const canBeAbsent = originTraits(origin).hasMemberReports && !saysRoleIsUnknown(state, origin);
  const absence = canBeAbsent ? absenceAfter(base, after, since) : undefined;
  const takenFor = takenForAfter(base, after, state);
  const view = viewAfter(base, context.view, origin);

  // How a leadership ended is kept until the node's status changes again.
  const deposedBy = hasChanged ? context.deposedBy : was.deposedBy;
  let { hearsay, isUnheard } = was;
  if (hasChanged || context.isUnheard !== undefined) {
    hearsay = context.hearsay && { kind: context.hearsay, since };
    isUnheard = context.isUnheard || undefined;
  }

  const isSame =
    takenFor === was.takenFor &&
    absence === was.absence &&
    view === was.view &&
    deposedBy === was.deposedBy &&
    hearsay === was.hearsay &&
    isUnheard === was.isUnheard;
  return isSame ? was : { takenFor, absence, view, deposedBy, hearsay, isUnheard };
}

/** A report without a state leaves a doubted or an acting leader as it is. */
function takenForAfter(
  base: ClusterNode,
  after: ClusterNode,
  state: NodeState | undefined,
): Inferred["takenFor"] {
  if (isRestart(base, after)) return "restarted";
  if (state?.isUnknown && isLeading(after)) return "doubted leader";
  const { takenFor } = base.inferred;
  return state === undefined && takenFor !== "restarted" ? takenFor : undefined;
}

/** Parses the report's state. Returns undefined if the node keeps the one that it has. */
function readState(
  base: ClusterNode,
  report: NodeReport,
  isNewAndStateless: boolean,
): NodeState | undefined {
  // A role from before a reconnect must not pass for one that the list has left unchanged.
  const text = isNewAndStateless && base.isStale ? "unknown" : report.state;
  return text === undefined ? undefined : parseNodeState(text);
}

/**
 * From an exporter that passes on its peers' own reports, `unknown` means that the role is unknown.
 * From any other, it means “no news”.
 */
function saysRoleIsUnknown(state: NodeState | undefined, origin: Origin | undefined): boolean {
  return state?.isUnknown === true && originTraits(origin).includesPeerReports;
}

/**
 * Sets the requests of the node's clients. An update that leaves them out keeps them, but a complete
 * list or a new connection that does so ends them.
 */
function updateRequests(
  after: { requests?: ClusterNode["requests"] },
  base: ClusterNode,
  { requests }: NodeReport,
  { at, isListed }: ReportContext,
): void {
  const endsOmitted = base.requests !== undefined && (isListed || base.isStale);
  if (requests === undefined && !endsOmitted) return;

  // The requests in a node's first report on a connection may be of any age.
  const isWatched = base.isDescribed && !base.isStale;
  after.requests = requestsAfter(base.requests, requests ?? [], isWatched ? at : undefined);
}

/** A node's own view holds until a report takes it back with `false`, or the connection ends. */
function viewAfter(
  base: ClusterNode,
  reported: ReportContext["view"],
  origin: Origin | undefined,
): View | undefined {
  if (origin?.witnesses) return MERGED_VIEW;
  if (reported !== undefined) return reported || undefined;
  const { view } = base.inferred;
  return view?.isOwn && !base.isStale ? view : undefined;
}

/** A node's first description is no change. */
function isStatusChange(before: ClusterNode, after: ClusterNode): boolean {
  return before.isDescribed && !hasSameStatus(before, after) && !staysLeader(before, after);
}

/**
 * Whether a state without a role implies that the node is running, although it lacks the word
 * `running`.
 */
function impliesRunning(state: NodeState, node: ClusterNode, origin: Origin | undefined): boolean {
  if (isTakingPart(node) !== "unknown" || isUnreachable(node)) return false;
  const words = state.flags.length + state.otherWords.length;
  // Our log analysis and older bridges attach extra words only to running members.
  const { isBridge, isLogs } = originTraits(origin);
  if (isBridge || isLogs) return words > 0;
  return words === 1 && state.flags.includes("learner") && !state.isUnknown;
}

/**
 * Whether a member runs again, still without a role. The source must have said that it was starting:
 * one that was only `inactive` may have been cut off, and have led all along.
 */
function isRestart(before: ClusterNode, after: ClusterNode): boolean {
  if (after.role !== "unknown" || !after.flags.includes("running") || before.isStale) return false;
  const wasStarting = before.isInactive && before.otherWords.includes("starting");
  return wasStarting || before.inferred.takenFor === "restarted";
}

/** Whether the node stayed leader, even if the source could not reach it in between. */
function staysLeader(before: ClusterNode, after: ClusterNode): boolean {
  const isLeader = ({ role, isInactive }: ClusterNode): boolean => role === "leader" && !isInactive;
  return isLeader(before) && isLeader(after) && isIsolated(before) === isIsolated(after);
}

/** The maximum lengths of a text field and of a single word. */
const FIELD_LIMIT = 4_096;
const WORD_LIMIT = 256;

function truncate(text: string, limit: number): string {
  return text.length <= limit ? text : copyString(text.slice(0, limit));
}

/** Copies the plain fields that `from` has, and truncates long text. */
export function copyFields(from: NodeFields, to: Partial<Record<NodeField, unknown>>): void {
  for (const name of NODE_FIELDS) {
    const value = from[name];
    if (value !== undefined) {
      to[name] = typeof value === "string" ? truncate(value, FIELD_LIMIT) : value;
    }
  }
}

/**
 * Returns the node's fields that follow from a reported state. `unknown` keeps the last role unless
 * `clearsRole`, because pfsd's unfinished exporter uses that word for “no news”.
 */
function fieldsAfterState(
  base: ClusterNode,
  state: NodeState,
  clearsRole: boolean,
): Partial<ClusterNode> {
  const { role, isUnknown, isInactive, isExporter, flags, hasSeveralRoles } = state;
  // Copy each word: a sliced string would keep the whole state text in memory.
  const otherWords = state.otherWords.map((word) => copyString(word.slice(0, WORD_LIMIT)));
  if (isUnknown && role === undefined && !base.isStale && !clearsRole) {
    return {
      isInactive: isInactive || base.isInactive,
      isExporter: isExporter || base.isExporter,
      ...(flags.length + otherWords.length > 0 && { flags, otherWords }),
    };
  }

  return {
    role: role ?? (isInactive && !isUnknown ? base.role : "unknown"),
    isInactive,
    isExporter,
    flags,
    otherWords,
    hasSeveralRoles,
    isStale: false,
  };
}

/** Returns a node's Raft facts after a report. Drops a term that the new role has outdated. */
function raftAfter(
  before: ClusterNode,
  role: ClusterNode["role"],
  reported: RaftFacts | undefined,
): RaftFacts | undefined {
  if (reported !== undefined) return truncateVote(reported);
  if (before.raft?.term === undefined || !beginsTerm(before, role)) return before.raft;
  const { term: _, votedFor: _vote, ...others } = before.raft;
  return Object.keys(others).length === 0 ? undefined : others;
}

/** Whether the role change implies a new term, as when a follower becomes candidate or leader. */
function beginsTerm(before: ClusterNode, role: ClusterNode["role"]): boolean {
  if (before.role === role) return false;
  return isCandidate({ role }) || (role === "leader" && !isCandidate(before));
}

function truncateVote(raft: RaftFacts): RaftFacts {
  const { votedFor } = raft;
  return votedFor === undefined || votedFor.length <= WORD_LIMIT
    ? raft
    : { ...raft, votedFor: truncate(votedFor, WORD_LIMIT) };
}
