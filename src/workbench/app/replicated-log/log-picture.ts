/** What the replicated log shows, as data for the page and for exported images. */
import { compareNames } from "#viewer/core/base/index.ts";
import { nodeStatusText } from "#viewer/core/picture/scene/index.ts";
import {
  type Cluster,
  type NodeStatus,
  isUnreachable,
  nameCutter,
  statusOf,
} from "#viewer/core/cluster/index.ts";
import type { MemberRequest } from "#viewer/core/clients/index.ts";
import type { Partition } from "#viewer/core/picture/overlays/index.ts";
import { nodeLabel, shortLabel } from "../ui/controls/index.ts";
import type { logText } from "./replicated-log.text.ts";

export interface LogContext {
  readonly cluster: Cluster;
  readonly partition: Partition | undefined;
  readonly isLastKnown: boolean;
  readonly requests?: readonly MemberRequest[];
}

export interface LogSentence {
  readonly lead: string;
  readonly rest: string;
}

export interface RowMember {
  readonly uuid: string;
  readonly name: string;
  /** The member's full name and status, for the tooltip and screen readers. */
  readonly label: string;
  readonly status: NodeStatus;
  /** Whether the member is down or not reporting. Its log is then shown as it was last seen. */
  readonly isStale: boolean;
  /** The index of the member's side in a partition. Members on no side get the highest index. */
  readonly side: number;
  readonly isAfterCut: boolean;
}

export interface LogPicture<Row> {
  /** The subtitle that says what the numbers in the rows mean, such as “by commit index”. */
  readonly numbers: string;
  readonly rows: readonly (RowMember & Row)[];
  readonly caption: LogSentence | undefined;
  readonly note: string;
  readonly legend: readonly (keyof typeof logText.legend)[];
}

const NAME_LETTERS = 12;

/**
 * Describes the members for the rows, sorted by name. They keep that order during a partition, unless that
 * takes more cuts than there are sides. Then they are grouped by side.
 */
export function orderedMembers(
  uuids: readonly string[],
  context: LogContext,
): readonly RowMember[] {
  const { cluster, partition, isLastKnown } = context;
  const sides = partition?.sides ?? [];
  const cut = nameCutter(() => uuids.map((uuid) => shortLabel(cluster, uuid)));

  const members = uuids
    .flatMap((uuid) => cluster.nodes.get(uuid) ?? [])
    .map((node) => {
      const { uuid } = node;
      const side = sides.findIndex((each) => each.members.includes(uuid));
      const isUnheard = node.isStale || node.inferred.absence !== undefined || isUnreachable(node);

      return {
        uuid,
        name: cut(shortLabel(cluster, uuid), NAME_LETTERS),
        label: `${nodeLabel(cluster, uuid)}, ${nodeStatusText(node, cluster, isLastKnown)}`,
        status: statusOf(node),
        isStale: isLastKnown || node.isInactive || isUnheard,
        side: side === -1 ? sides.length : side,
      };
    })
    .toSorted((a, b) => compareNames(nodeLabel(cluster, a.uuid), nodeLabel(cluster, b.uuid)));

  const withCuts = (rows: typeof members): readonly RowMember[] =>
    rows.map((member, at) => {
      const above = rows.slice(0, at).findLast(({ side }) => side < sides.length) ?? member;
      return { ...member, isAfterCut: member.side < sides.length && member.side !== above.side };
    });

  const kept = withCuts(members);
  const isInPieces = kept.filter(({ isAfterCut }) => isAfterCut).length > sides.length;
  return isInPieces ? withCuts(members.toSorted((a, b) => a.side - b.side)) : kept;
}
