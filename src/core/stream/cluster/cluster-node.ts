/** A node as an observer knows it, which may differ from the truth. */
import type { Instant } from "../../base/index.ts";
import {
  type NodeFlag,
  type NodeRole,
  type RaftFacts,
  NODE_FIELDS,
  type NodeFields,
} from "../protocol/index.ts";

/** The members report themselves, and nothing comes from this one. See `absences.ts`. */
export interface Absence {
  readonly since: Instant;
  /** It led until then, and no successor was seen, or could have been elected out of sight. */
  readonly isLastLeader: boolean;
  /** The majority has gone on without it, so it doesn't lead. */
  readonly isLeftBehind: boolean;
}

export interface ClusterNode extends NodeFields {
  readonly uuid: string;
  /** As the exporter wrote it; may be empty or hostile. Display it with `nameOf`. */
  readonly commonName: string;
  readonly addr: string;
  /** The last reported role. An inactive node still has one. */
  readonly role: NodeRole | "unknown";
  readonly isInactive: boolean;
  readonly isExporter: boolean;
  readonly flags: readonly NodeFlag[];
  /** Words of its state that the protocol does not know, as written. They are only shown. */
  readonly otherWords: readonly string[];
  /** Its state claimed several roles at once. */
  readonly hasSeveralRoles: boolean;
  /** False for a ghost: only events have named it. */
  readonly isDescribed: boolean;
  /** When an event first named a ghost. */
  readonly namedAt?: Instant;
  /** A ghost that takes part in replication: it counts as a voter of which nothing is known. */
  readonly isPeer?: true;
  /** A leader that was reported `unknown` since: it keeps its role until another seems to lead. */
  readonly isDoubted?: true;
  /** A `state` named it on the connection that described it last, or it was added to those. */
  readonly isListed: boolean;
  /** Reported before the connection was lost, and not again since. */
  readonly isStale: boolean;
  /** When its role or activity last changed while we watched; absent if it never did. */
  readonly changedAt?: Instant;
  /** Its role was not known before `changedAt`, so it may be older than that. */
  readonly isFirstSight?: boolean;
  readonly absence?: Absence | undefined;
  /** Its number in order of appearance: decides where it is first drawn, and never changes. */
  readonly order: number;
  readonly raft?: RaftFacts;
}

/** The object with its facts, without its texts. */
const NODE_BYTES = 250;

export function bytesOfNode(node: ClusterNode): number {
  const { uuid, otherWords, raft } = node;
  let letters = uuid.length + (raft?.votedFor?.length ?? 0);
  for (const name of NODE_FIELDS) {
    const value = node[name];
    if (typeof value === "string") letters += value.length;
  }
  for (const word of otherWords) letters += word.length;
  return NODE_BYTES + 2 * letters;
}
