/** A small picture for each lesson, 80 units wide and 56 high. */
import type { ReactNode } from "react";
import type { NodeStatus } from "#viewer/core/cluster/index.ts";
import { ServerShape } from "#workbench/app/ui/log-grid/index.ts";
import { termClass } from "#workbench/app/ui/term-class.ts";

/** The picture for each lesson id. A lesson that is missing here gets an empty space. */
const SIGNS: Readonly<Record<string, ReactNode>> = {
  election: (
    <>
      <path stroke="var(--border)" strokeWidth={1.5} d="M14 12L66 44M66 12L14 44" />
      <Server x={40} status="candidate" radius={11} />
      {[14, 66].flatMap((x) =>
        [12, 44].map((y) => <Server key={`${x} ${y}`} x={x} y={y} status="follower" radius={8} />),
      )}
    </>
  ),
  "split-vote": (
    <>
      <path stroke="var(--border)" strokeWidth={1.5} d="M20 28H60" />
      <Server x={20} status="candidate" radius={11} />
      <Server x={60} status="candidate" radius={11} />
    </>
  ),
  replication: <Logs x={18} terms={["111", "111", "11"]} />,
  "log-repair": <Logs x={4} terms={["11456", "114", "11233"]} />,
  partition: (
    <>
      <Server x={18} status="leader" radius={12} />
      <path className="network-cut" d="M40 3V53" />
      <Server x={62} status="leader" radius={12} />
    </>
  ),
  "old-terms": <Logs x={18} terms={["124", "12", "13"]} />,
  returner: (
    <>
      <Server x={16} status="follower" radius={11} />
      <path className="network-cut" d="M36 3V53" />
      <Server x={58} status="leader" radius={12} />
    </>
  ),
  members: (
    <>
      <path stroke="var(--border)" strokeWidth={1.5} d="M16 28H64" />
      <Server x={16} status="leader" radius={11} />
      <Server x={40} status="follower" radius={8} />
      <circle className="sign-new" cx={66} cy={28} r={10} />
      <path className="sign-new" d="M66 23v10M61 28h10" />
    </>
  ),
  snapshots: (
    <>
      <rect fill="var(--ink)" x={4} y={4} width={43} height={11} rx={2} />
      <Logs x={4} terms={["   22", "11122", "1"]} />
    </>
  ),
  reads: (
    <>
      <Server x={22} status="leader" radius={12} />
      <path className="client-line" d="M42 28h30M50 20l-8 8 8 8" />
      <text x={62} y={20} fontSize={17} fontWeight={700} textAnchor="middle">
        ?
      </text>
    </>
  ),
  clients: (
    <>
      <Server x={22} status="leader" radius={12} />
      <path className="client-line" d="M42 19h30M48 13l-6 6 6 6M42 37h30M48 31l-6 6 6 6" />
    </>
  ),
};

export function LessonSign({ lesson }: { lesson: string }) {
  return (
    <svg className="lesson-sign" viewBox="0 0 80 56" aria-hidden="true" focusable="false">
      {SIGNS[lesson]}
    </svg>
  );
}

function Server(props: { x: number; y?: number; status: NodeStatus; radius: number }) {
  const { x, y = 28, status, radius } = props;
  if (status !== "leader") return <ServerShape {...{ x, y, status, radius }} />;
  // Draw the leader by hand: at this size, the outer ring of `ServerShape` would touch its disc.
  return (
    <g stroke="var(--leader)" strokeWidth={2.5}>
      <circle cx={x} cy={y} r={radius} fill="var(--background)" />
      <circle cx={x} cy={y} r={radius - 5} fill="var(--gold)" stroke="none" />
    </g>
  );
}

/**
 * Draws one row for each string in `terms`. Each digit is the term of an entry; a space is a gap.
 */
function Logs({ x, terms }: { x: number; terms: readonly string[] }) {
  const entries = terms.flatMap((log, row) =>
    log
      .split("")
      .map((term, column) => ({ term, left: x + column * 15, top: 4 + row * 18 }))
      .filter(({ term }) => term !== " "),
  );

  return entries.map(({ term, left, top }) => (
    <rect
      key={`${left} ${top}`}
      className={termClass(Number(term))}
      fill="var(--term)"
      x={left}
      y={top}
      width={13}
      height={11}
      rx={2}
    />
  ));
}
