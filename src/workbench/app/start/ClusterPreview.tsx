/** A static drawing of a cluster for the start page, with a leader, a dead node and heartbeats. */
import { type Point, distance } from "#viewer/core/base/index.ts";
import { startText } from "./start.text.ts";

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

export function ClusterPreview() {
  return (
    <svg
      className="cluster-preview"
      viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
      role="img"
      aria-label={text.description}
    >
      {[FIRST, SECOND, THIRD].map((to) => (
        <Exchange key={to.x} to={to} />
      ))}
      <ExampleNode at={FIRST} number={1} status="follower" />
      <ExampleNode at={SECOND} number={2} status="follower" />
      <ExampleNode at={THIRD} number={3} status="follower" />
      <ExampleNode at={LEADER} number={4} status="leader" />
      <ExampleNode at={DOWN} number={5} status="down" />
    </svg>
  );
}

/** A heartbeat and its reply, drawn along the x axis and then turned towards the follower. */
function Exchange({ to }: { to: Point }) {
  const degrees = (Math.atan2(to.y - LEADER.y, to.x - LEADER.x) * 180) / Math.PI;
  const start = NODE_RADIUS + 18;
  const end = distance(LEADER, to) - NODE_RADIUS - 6;
  const middle = (start + end) / 2;
  const bend = (end - start) / 12;

  return (
    <g
      className="cluster-preview-arrows"
      transform={`translate(${LEADER.x} ${LEADER.y}) rotate(${degrees})`}
    >
      <path d={`M${start} 6Q${middle} ${6 + bend} ${end - 8} 7`} />
      <path className="head" d={`M${end} 6l-11-3 1.5 9z`} />
      <circle cx={middle} cy={6 + bend / 2} r="4" />
      <path
        className="reply"
        d={`M${end} -6Q${middle} ${-6 - bend} ${start} -6`}
        strokeDasharray="6 5"
      />
      <path className="reply" d={`M${start + 8} -11l-8 5 9 3`} />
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
    <g className={`cluster-preview-${status}`} transform={`translate(${at.x} ${at.y})`}>
      <circle className="disc" r={NODE_RADIUS} />
      {status === "leader" && <circle className="halo" r="31.5" />}
      {status === "down" && <path className="halo" d="M-17 17 17-17" />}
      <text className="cluster-preview-name" x={x} y={y} textAnchor={anchor}>
        {text.node(number)}
      </text>
      <text x={x} y={y + 16} textAnchor={anchor}>
        {text.roles[status]}
      </text>
    </g>
  );
}
