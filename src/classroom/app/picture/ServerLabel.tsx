/** A server's label in the ring: its value on its shape; name, role and term beside it. */
import { type ReactNode, useContext } from "react";
import { ServerName } from "./ServerName.tsx";
import { StoredValue } from "./StoredValue.tsx";
import { TermChip } from "./TermChip.tsx";
import { type RingLayout, em } from "./ring-layout.ts";
import { type DrawnServer, serverRoleText, statusOfServer } from "./server-status.ts";
import { ShownVotes } from "./use-ring-votes.ts";

export function ServerLabel(props: {
  layout: RingLayout;
  node: DrawnServer;
  index: number;
  className?: string;
  value?: string | undefined;
  /** An element to lay over the server's shape, such as a button. */
  cover?: ReactNode;
  /** Extra text after the server's role. */
  note?: ReactNode;
  children?: ReactNode;
}) {
  const { node, index, value, className = "" } = props;
  const { center, radius, timerRadius, servers, sides } = props.layout;
  const { x, y } = servers[index] ?? center;
  const angle = `${Math.atan2(y - center.y, x - center.x)}rad`;
  const left = em(x - timerRadius);
  const top = em(y - timerRadius);
  const style = { left, top, width: em(2 * timerRadius), "--angle": angle };
  const hasVotes = useContext(ShownVotes).some(({ id }) => id === node.id);

  return (
    <div className={`ring-server ${sides[index] ?? ""} ${className}`} style={style}>
      {props.cover}
      {!hasVotes && value !== undefined && (
        <StoredValue value={value} radius={radius} isLeader={statusOfServer(node) === "leader"} />
      )}
      <div className="ring-label">
        {props.children}
        <ServerName name={node.name} />
        <span className={`role role-${node.isLearner ? "learner" : statusOfServer(node)}`}>
          {serverRoleText(node)}
          {props.note}
        </span>
        {node.term !== undefined && <TermChip term={node.term} />}
      </div>
    </div>
  );
}
