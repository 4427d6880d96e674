/** The moving parts of a lesson's picture: messages, and the time left on the election timers. */
import { useEffect, useState } from "react";
import { type Instant, clamp, instant } from "../../../../core/base/index.ts";
import { kindStyle, packetPath } from "../../../../core/picture/theme/index.ts";
import { usePage, useView } from "../../../parts/page/index.ts";
import {
  type SimulatedMessage,
  type SimulationState,
  simulationOf,
} from "../../simulation-view.ts";
import type { RingLayout } from "./ring-layout.ts";
import { groupsOf } from "./server-status.ts";

interface MovingPartsProps {
  readonly state: SimulationState;
  readonly layout: RingLayout;
  /** Absent where the picture plays. */
  readonly fixedAt?: Instant | undefined;
}

export function Messages({ state, layout, fixedAt }: MovingPartsProps) {
  const at = usePlayheadTime(fixedAt);
  const groups = groupsOf(state);
  const indexOf = new Map(state.nodes.map(({ uuid }, index) => [uuid, index]));
  const size = layout.isCompact ? 8 : 11;
  return state.inFlight.map((message) => {
    const [from, to] = [indexOf.get(message.from) ?? -1, indexOf.get(message.to) ?? -1];
    const [start, end] = [layout.servers[from], layout.servers[to]];
    const done = progressOf(message, at);
    if (start === undefined || end === undefined || done < 0 || done > 1) return null;
    if (groups[from] !== groups[to]) return null;
    const { shape, hollow, color } = kindStyle(message.kind);
    const css = `light-dark(${color.light}, ${color.dark})`;
    // From the edge of one shape to that of the other.
    const share = (layout.radius * 1.4) / Math.hypot(end.x - start.x, end.y - start.y);
    const along = share + (1 - 2 * share) * done;
    return (
      <g key={message.id}>
        <path
          className="message-path"
          stroke={css}
          d={`M${start.x} ${start.y}L${end.x} ${end.y}`}
        />
        <path
          className="message-sign"
          d={packetPath(shape, size)}
          fill={hollow ? "var(--background)" : css}
          stroke={hollow ? css : "var(--background)"}
          transform={`translate(${start.x + (end.x - start.x) * along} ${
            start.y + (end.y - start.y) * along
          })`}
        />
      </g>
    );
  });
}

function progressOf({ sentAt, arrivesAt }: SimulatedMessage, at: Instant): number {
  return (at - sentAt) / Math.max(1, arrivesAt - sentAt);
}

export function ElectionTimers({ state, layout }: MovingPartsProps) {
  const at = usePlayheadTime();
  const radius = layout.radius * (layout.isCompact ? 1.28 : 1.41);
  return state.nodes.map(({ id, timer }, index) => {
    const server = layout.servers[index];
    if (timer === undefined || server === undefined) return null;
    const length = Math.max(1, timer.expiresAt - timer.startedAt);
    const left = clamp((timer.expiresAt - at) / length, 0, 1) * 100;
    return (
      <g key={id} className="timer" transform={`translate(${server.x} ${server.y}) rotate(-90)`}>
        <circle r={radius} />
        <circle
          className="timer-left"
          r={radius}
          pathLength={100}
          strokeDasharray={`${left} 100`}
        />
      </g>
    );
  });
}

/**
 * The instant in view, new in each animation frame while the simulation plays. `fixed`: the instant
 * of a picture that never moves.
 */
function usePlayheadTime(fixed?: Instant): Instant {
  const { view } = usePage();
  const isPlaying = useView(({ simulation }) => simulation?.playing === true);
  const stoppedAt = useView((state) => simulationOf(state)?.state.at ?? instant(0));
  const [now, setNow] = useState<Instant>(stoppedAt);
  useEffect(() => {
    if (!isPlaying) return undefined;
    let frame = 0;
    const draw = (): void => {
      setNow(view.getState().session?.playheadTime() ?? instant(0));
      frame = requestAnimationFrame(draw);
    };
    draw();
    return () => cancelAnimationFrame(frame);
  }, [isPlaying, view]);
  return fixed ?? (isPlaying ? now : stoppedAt);
}
