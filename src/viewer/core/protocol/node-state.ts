/**
 * Reads the `state` text of a node: roles and flags joined by `|`, in any case and order.
 * Source: docs/reference/export-api.md, "How a node's state is read".
 */
import { type NodeRole, ROLES } from "./roles.ts";

/** The words that qualify a role, or stand in for one. */
const NODE_FLAGS = [
  "running",
  "isolated",
  "unreachable",
  "silent",
  "unasked",
  "learner",
  "leaderless",
  "no log of its own",
] as const;

export type NodeFlag = (typeof NODE_FLAGS)[number];

/** An alias of `pre-candidate`, used by other programs and older recordings. */
const PRE_VOTE = "pre-vote";

/**
 * Encodes a role. A pre-candidate is also marked `candidate`, for readers that don't know
 * pre-votes. The parser reads the pair as one role.
 */
export function roleText(role: NodeRole): string {
  return role === "pre-candidate" ? "candidate|pre-candidate" : role;
}

export interface NodeState {
  /** Absent if the text names no role. */
  readonly role?: NodeRole;
  /** The node is down. `role` may still hold the last role that it had. */
  readonly isInactive: boolean;
  readonly isExporter: boolean;
  /** The text contains `unknown`: the exporter has no current information about the node. */
  readonly isUnknown: boolean;
  /** The flags in the text, in the order of `NODE_FLAGS`. */
  readonly flags: readonly NodeFlag[];
  /** The words that are neither roles nor flags, as written. */
  readonly otherWords: readonly string[];
  /** The text claims several roles; the most powerful wins. */
  readonly hasSeveralRoles: boolean;
}

const OTHER_WORDS_LIMIT = 8;
const TOKENS_LIMIT = 64;
const CACHE_LIMIT = 512;
const CACHED_LENGTH = 128;

// Parsed texts are cached: a cluster repeats only a few, so a flood of `nodechange` stays cheap.
const cache = new Map<string, NodeState>();

export function parseNodeState(text: string): NodeState {
  const cached = cache.get(text);
  if (cached !== undefined) return cached;
  const state = read(text);
  if (text.length <= CACHED_LENGTH) {
    if (cache.size >= CACHE_LIMIT) cache.clear();
    cache.set(text, state);
  }
  return state;
}

function isRole(token: string): token is NodeRole {
  return Object.hasOwn(ROLES, token);
}

function read(text: string): NodeState {
  const roles = new Set<NodeRole>();
  let isInactive = false;
  let isExporter = false;
  let isUnknown = false;
  const flagged = new Set<string>();
  const otherWords: string[] = [];
  for (const part of text.split("|", TOKENS_LIMIT)) {
    const written = part.trim();
    const lower = written.toLowerCase();
    const token = lower === PRE_VOTE ? "pre-candidate" : lower;
    if (token === "") continue;

    if (isRole(token)) {
      roles.add(token);
    } else if (token === "inactive") {
      isInactive = true;
    } else if (token === "current") {
      isExporter = true;
    } else if (token === "unknown") {
      isUnknown = true;
    } else if (NODE_FLAGS.some((flag) => flag === token)) {
      flagged.add(token);
    } else if (otherWords.length < OTHER_WORDS_LIMIT) {
      otherWords.push(written);
    }
  }

  if (roles.has("pre-candidate")) roles.delete("candidate");
  let [role] = [...roles].toSorted((a, b) => ROLES[b].priority - ROLES[a].priority);

  // A blank text means follower.
  if (!isInactive && !isUnknown && flagged.size + otherWords.length === 0) role ??= "follower";
  const state = {
    isInactive,
    isExporter,
    isUnknown,
    flags: NODE_FLAGS.filter((flag) => flagged.has(flag)),
    otherWords,
    hasSeveralRoles: roles.size > 1,
  };

  return role === undefined ? state : { ...state, role };
}
