/** Name, role, term and votes of a server in the picture of a lesson. */
import type { Point } from "../../../../core/base/index.ts";
import type { SimulatedNode } from "../../simulation-view.ts";
import { lessonText } from "../../lessons.text.ts";
import type { RingLayout } from "./ring-layout.ts";
import { roleText, statusOfServer, termClass, voterCount } from "./server-status.ts";

interface ServerLabelProps {
  readonly node: SimulatedNode;
  readonly at: Point;
  readonly layout: RingLayout;
  /** A client to the left of the server at the top needs the room above the next one. */
  readonly hasTopClient: boolean;
}

export function ServerLabel(props: ServerLabelProps) {
  return props.layout.isCompact ? <CompactLabel {...props} /> : <WideLabel {...props} />;
}

function WideLabel({ node, at, layout }: ServerLabelProps) {
  const isLeft = at.x < layout.center.x - 1;
  const x = at.x + (isLeft ? -64 : 64);
  const anchor = isLeft ? "end" : "start";
  const isTop = isAtTop(at, layout);
  return (
    <g className="server-label" textAnchor={anchor}>
      <text x={x} y={at.y - 18} fontSize={24} fontWeight={700}>
        {node.name}
      </text>
      <text x={x} y={at.y + 4} fontSize={16} className={`role-${statusOfServer(node)}`}>
        {roleText(node)}
      </text>
      <TermChip term={node.term} x={isLeft ? x - 72 : x} y={at.y + 14} size={16} />
      {node.ballot !== undefined && (
        <text
          // The lines of the server at the top pass below its name.
          x={isTop ? at.x - 64 : x}
          y={at.y + (isTop ? 5 : 60)}
          fontSize={16}
          textAnchor={isTop ? "end" : undefined}
        >
          {lessonText.votes(node.ballot.granted.length, voterCount(node))}
        </text>
      )}
    </g>
  );
}

/** Placed clear of the wires: above or below the server, or beside the one at the top. */
function CompactLabel({ node, at, layout, hasTopClient }: ServerLabelProps) {
  const { radius, textSize: size } = layout;
  const isTop = isAtTop(at, layout);
  const nameWidth = node.name.length * size * 0.75 + 6;
  const width = nameWidth + size * 4.3;
  const x = isTop ? at.x + radius * 1.5 : at.x - width / 2;
  const isBesideClient = hasTopClient && at.x < layout.center.x;
  const isAbove = at.y <= layout.center.y + 1 && !isBesideClient;
  const below = at.y + radius * 1.45 + size * 1.2;
  const above = Math.min(at.y - radius * 1.45, lineAt(layout, at, width / 2)) - size * 0.5;
  const y = isTop ? at.y - 2 : isAbove ? above : below;
  const roleY = isTop ? y - size * 1.5 : isAbove ? below - size * 0.2 : y + size * 1.35;
  return (
    <g className="server-label">
      <text x={x} y={y} fontSize={size * 1.2} fontWeight={700}>
        {node.name}
      </text>
      <TermChip term={node.term} x={x + nameWidth} y={y - size * 1.15} size={size} />
      <text
        x={isTop ? x : at.x}
        y={roleY}
        fontSize={size}
        textAnchor={isTop ? "start" : "middle"}
        className={`role-${statusOfServer(node)}`}
      >
        {roleText(node)}
      </text>
      {node.ballot !== undefined && (
        <text x={at.x} y={at.y + size * 0.35} fontSize={size} fontWeight={700} textAnchor="middle">
          {lessonText.votesShort(node.ballot.granted.length, voterCount(node))}
        </text>
      )}
    </g>
  );
}

function isAtTop(at: Point, { center }: RingLayout): boolean {
  return at.y < center.y && Math.abs(at.x - center.x) < 1;
}

/** How high the line from the server at the top is, `inwards` from another server. */
function lineAt({ servers, center }: RingLayout, at: Point, inwards: number): number {
  const top = servers[0] ?? center;
  return at.y - ((at.y - top.y) * inwards) / Math.max(1, Math.abs(at.x - top.x));
}

function TermChip({ term, x, y, size }: { term: number; x: number; y: number; size: number }) {
  const [width, height] = [size * 4.3, size * 1.55];
  return (
    <g className={`term-chip ${termClass(term)}`} textAnchor="middle">
      <rect x={x} y={y} width={width} height={height} rx={4} />
      <text x={x + width / 2} y={y + height / 2 + size * 0.36} fontSize={size}>
        {lessonText.term(term)}
      </text>
    </g>
  );
}
