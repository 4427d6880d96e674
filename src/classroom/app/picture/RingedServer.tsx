/** A server inside its ring of votes, as the live graph draws it. */
import type { Point } from "#viewer/core/base/index.ts";
import {
  PALETTES,
  type RingVotes,
  cssColor,
  inkOn,
  radiusInRing,
  ringCount,
  ringParts,
  voteRing,
} from "#viewer/core/picture/theme/index.ts";
import type { NodeStatus } from "#viewer/core/cluster/index.ts";
import { RingPaths } from "#workbench/app/ui/controls/index.ts";
import { ServerShape } from "#workbench/app/ui/log-grid/index.ts";

export function RingedServer(
  props: Point & { status: NodeStatus; radius: number; votes: RingVotes },
) {
  const { x, y, status, votes } = props;
  const ring = voteRing(props.radius);
  const [count] = ringCount(ring, votes);

  const fill = cssColor({
    light: inkOn(status, PALETTES.light),
    dark: inkOn(status, PALETTES.dark),
  });

  return (
    <g className="vote-ring" transform={`translate(${x} ${y})`}>
      <ServerShape status={status} radius={radiusInRing(ring, status)} />
      <RingPaths parts={ringParts(ring, votes)} />
      {count !== undefined && (
        <text
          dy="0.35em"
          fontSize={count.size}
          fontWeight={600}
          textAnchor="middle"
          style={{ fill }}
        >
          {count.text}
        </text>
      )}
    </g>
  );
}
