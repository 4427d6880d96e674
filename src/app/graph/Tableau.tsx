/** An example of a cluster, for the start page: who leads, who is down, and what flies. */
import type { ReactNode } from "react";
import type { Point } from "../../core/base/index.ts";
import { startText } from "../start/start.text.ts";

const text = startText.example;
const WIDTH = 512;
const HEIGHT = 344;
const CENTRE = { x: 256, y: 196 };
const RADIUS = 132;
const NODE_RADIUS = 24;

const POSITIONS: readonly Point[] = [0, 1, 2, 3, 4].map((number) => {
  const angle = -Math.PI / 2 + (number * 2 * Math.PI) / 5;
  return { x: CENTRE.x + RADIUS * Math.cos(angle), y: CENTRE.y + RADIUS * Math.sin(angle) };
});
const [FIRST = CENTRE, SECOND = CENTRE, THIRD = CENTRE, LEADER = CENTRE, DOWN = CENTRE] = POSITIONS;

export function Tableau() {
  return (
    <svg
      className="tableau"
      viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
      role="img"
      aria-label={text.description}
    >
      <circle className="tableau-ring" cx={CENTRE.x} cy={CENTRE.y} r={RADIUS} />
      {[FIRST, SECOND, THIRD].map((to) => (
        <line key={to.x} className="tableau-edge" x1={LEADER.x} y1={LEADER.y} x2={to.x} y2={to.y} />
      ))}
      <Packet from={LEADER} to={FIRST}>
        <circle r="4.5" />
      </Packet>
      <Packet from={LEADER} to={SECOND}>
        <rect className="append" x="-4.5" y="-4.5" width="9" height="9" />
      </Packet>
      <Packet from={THIRD} to={LEADER}>
        <circle className="reply" r="4.5" />
      </Packet>
      <ExampleNode at={FIRST} number={1} status="follower" />
      <ExampleNode at={SECOND} number={2} status="follower" />
      <ExampleNode at={THIRD} number={3} status="follower" />
      <ExampleNode at={LEADER} number={4} status="leader" />
      <ExampleNode at={DOWN} number={5} status="down" />
    </svg>
  );
}

function Packet({ from, to, children }: { from: Point; to: Point; children: ReactNode }) {
  const x = (from.x + to.x) / 2;
  const y = (from.y + to.y) / 2;
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  return (
    <g className="tableau-packet" transform={`translate(${x} ${y})`}>
      <path className="tail" d="M0-4L-24 0 0 4z" transform={`rotate(${degrees})`} />
      {children}
    </g>
  );
}

function ExampleNode(props: { at: Point; number: number; status: "leader" | "follower" | "down" }) {
  const { at, number, status } = props;
  const isTop = at.y < CENTRE.y - RADIUS / 2 && Math.abs(at.x - CENTRE.x) < 1;
  const side = isTop ? 0 : Math.sign(at.x - CENTRE.x);
  const x = side * (NODE_RADIUS + (status === "leader" ? 21 : 14));
  const y = isTop ? -51 : -2;
  const anchor = side === 0 ? "middle" : side > 0 ? "start" : "end";
  return (
    <g className={`tableau-${status}`} transform={`translate(${at.x} ${at.y})`}>
      <circle className="disc" r={NODE_RADIUS} />
      {status === "leader" && <circle className="halo" r="31.5" />}
      {status === "down" && <path className="halo" d="M-17 17 17-17" />}
      <text className="tableau-name" x={x} y={y} textAnchor={anchor}>
        {text.node(number)}
      </text>
      <text x={x} y={y + 16} textAnchor={anchor}>
        {text.roles[status]}
      </text>
    </g>
  );
}
