/** Lists the requests that clients have made of a cluster, and the values that its members hold. */
import { displayText } from "../base/index.ts";
import {
  type Cluster,
  type ClusterNode,
  type SeenRequest,
  nameOf,
  statusOf,
} from "../cluster/index.ts";
import { type ClientRequest, VALUE_LIMIT } from "../protocol/index.ts";

/** A request with the member that was asked. */
export interface MemberRequest extends SeenRequest {
  readonly uuid: string;
  readonly name: string;
  /** Its member has left the cluster, so the demos no longer retry it. */
  readonly isOfRemoved?: true;
}

const cache = new WeakMap<Cluster, readonly MemberRequest[]>();

/** The requests of all members, including removed ones, oldest first. */
export function requestsOf(cluster: Cluster): readonly MemberRequest[] {
  const known = cache.get(cluster);
  if (known !== undefined) return known;

  const all: MemberRequest[] = [];
  const gone = cluster.removed?.filter(({ uuid }) => !cluster.nodes.get(uuid)?.isDescribed) ?? [];
  for (const node of [...gone, ...cluster.nodes.values()]) {
    if (node.requests === undefined) continue;
    const member = { uuid: node.uuid, name: nameOf(node) };
    const isOfRemoved = gone.some((each) => each === node);
    for (const seen of node.requests) {
      all.push({ ...seen, ...member, ...(isOfRemoved && { isOfRemoved }) });
    }
  }

  all.sort((a, b) => a.request.id - b.request.id);
  cache.set(cluster, all);
  return all;
}

/** A client that has given up on a write can't know what became of it, and may send it again. */
export function canRetry({ kind, answer }: ClientRequest): boolean {
  return kind === "write" && answer === "none";
}

/** What the member says that it holds. One that is down or out of reach says nothing. */
export function storedValueOf(node: ClusterNode): string | undefined {
  const stored = node.raft?.stored;
  if (!stored || node.isStale || node.isInactive || statusOf(node) === "unknown") return undefined;
  return displayText(stored, VALUE_LIMIT);
}
