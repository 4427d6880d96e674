/**
 * The moving parts of a ring. A message has one animation of `transform`, so that no script runs
 * while the browser moves it. Election timers are slow, and are drawn with each new state: an
 * animation would keep the browser busy even while nothing is in flight.
 */
import { type MouseEvent, useLayoutEffect, useRef } from "react";
import { type Instant, type Point, clamp, distance } from "#viewer/core/base/index.ts";
import {
  cssColor,
  GRANTED_VOTE,
  REFUSED_VOTE,
  kindStyle,
  packetPath,
  timerRing,
  voteRing,
} from "#viewer/core/picture/theme/index.ts";
import { VoteMark } from "#workbench/app/ui/controls/index.ts";
import { usePage, useAppStore } from "#workbench/app/ui/page/index.ts";
import { inMilliseconds } from "#classroom/core/simulation/index.ts";
import { simulationOf, reaches } from "../simulation-view.ts";
import { LostMessage, arrowBetween, arrowPath, wayToCrashed } from "./Lines.tsx";
import type { RingProps } from "./RingDrawing.tsx";
import { type Segment, pointBetween, em } from "./ring-layout.ts";
import { drawnShareOf } from "./timer-share.ts";

interface MovingPartsProps extends RingProps {
  /** Freezes the messages at this instant. If undefined, they follow the simulation's clock. */
  readonly fixedAt?: Instant | undefined;
  /** Whether replies show if they grant a vote. Lessons omit that, as it could reveal an answer. */
  readonly hasVotes?: boolean;
  /** The id of the message whose fields are shown. */
  readonly chosen?: number | undefined;
  /** Called when a message is pressed, with any mouse button. */
  readonly onMessage?: ((id: number, event: MouseEvent) => void) | undefined;
}

/**
 * The route of each message in flight: from the sender's edge to the receiver's, or to the cross in
 * front of a crashed receiver.
 */
function flightsOf({ state, layout, hasVotes }: MovingPartsProps) {
  const indexOf = new Map(state.nodes.map(({ uuid }, index) => [uuid, index]));
  return state.inFlight.flatMap((message) => {
    const from = indexOf.get(message.from) ?? -1;
    const to = indexOf.get(message.to) ?? -1;
    const start = layout.servers[from];
    const end = layout.servers[to];
    if (!start || !end || !reaches(state, state.nodes[from], state.nodes[to])) return [];

    const share = (layout.radius * 1.4) / Math.max(1, distance(start, end));
    const servers: Segment = [start, end];
    const isLost = state.nodes[to]?.status === "stopped";
    const way: Segment = isLost
      ? wayToCrashed(servers, layout)
      : [pointBetween(start, end, share), pointBetween(end, start, share)];

    const isShown = hasVotes === true && "granted" in message.body;
    const look = isShown ? (message.body.granted ? GRANTED_VOTE : REFUSED_VOTE) : message.kind;

    return [{ message, look, servers, isLost, start: way[0], end: way[1] }];
  });
}

export function kindColor(kind: string): string {
  return cssColor(kindStyle(kind).color);
}

export function MessageSign({ kind }: { kind: string }) {
  const { shape, hollow } = kindStyle(kind);
  const colors = [kindColor(kind), "var(--background)"];
  const [fill, stroke] = hollow ? colors.toReversed() : colors;
  return (
    <svg className="message-sign" viewBox="-16 -16 32 32" aria-hidden="true">
      <path d={packetPath(shape, 11)} fill={fill} stroke={stroke} />
    </svg>
  );
}

/** A small arrow that shows the direction of a message while the simulation is paused. */
function Heading({ kind, start, end }: { kind: string; start: Point; end: Point }) {
  const angle = Math.atan2(end.y - start.y, end.x - start.x);
  const tip = { x: 29 * Math.cos(angle), y: 29 * Math.sin(angle) };
  return (
    <svg className="message-heading" viewBox="-16 -16 32 32" aria-hidden="true">
      <path d={arrowPath([{ x: 0, y: 0 }, tip], kindStyle(kind).hollow)} fill={kindColor(kind)} />
    </svg>
  );
}

export function MessagePaths(props: MovingPartsProps) {
  const { layout } = props;
  return flightsOf(props).map(({ message: { id }, look, servers, isLost, start, end }) =>
    isLost ? (
      <LostMessage key={id} line={[start, end]} layout={layout} />
    ) : (
      <path
        key={id}
        fill={kindColor(look)}
        d={arrowBetween(servers, layout, kindStyle(look).hollow)}
      />
    ),
  );
}

export function MovingParts(props: MovingPartsProps & { hasTimers: boolean }) {
  return (
    <div className="moving-parts">
      {props.hasTimers && <ElectionTimers {...props} />}
      {flightsOf(props).map((flight) => (
        <Message key={flight.message.id} {...props} {...flight} />
      ))}
    </div>
  );
}

/** Draws an arc around each server for the time that is left on its election timer. */
function ElectionTimers({ state, layout }: RingProps) {
  const { width, height, servers, timerRadius } = layout;
  const speed = useAppStore(({ simulation }) => (simulation?.playing ? simulation.speed : 0));
  const heartbeatMs = inMilliseconds(state.setup.pace.heartbeat);
  const usual = { ...timerRing(layout.radius), radius: timerRadius };

  return (
    <svg viewBox={`0 0 ${width} ${height}`} width={em(width)} fill="none" aria-hidden="true">
      {state.nodes.map(({ id, timer, ballot }, index) => {
        const at = servers[index];
        if (timer === undefined || at === undefined) return null;

        const { radius: r, width: strokeWidth } = ballot ? voteRing(layout.radius).timer : usual;
        const left = drawnShareOf(timer, state.at, heartbeatMs, speed);

        return (
          <g
            key={id}
            strokeWidth={strokeWidth}
            transform={`translate(${at.x} ${at.y}) rotate(-90)`}
          >
            <circle r={r} stroke="var(--timer-track)" />
            <circle r={r} stroke="var(--timer-left)" pathLength={1} strokeDasharray={`${left} 1`} />
          </g>
        );
      })}
    </svg>
  );
}

const HIDDEN = "translate(-999em)";

function Message(props: MovingPartsProps & ReturnType<typeof flightsOf>[number]) {
  const { start, end, fixedAt, onMessage } = props;
  const { id, kind, body, sentAt, arrivesAt } = props.message;
  const { store } = usePage();
  const element = useRef<HTMLSpanElement>(null);
  const speed = useAppStore(({ simulation, time }) => (time ?? simulation)?.speed ?? 1);
  const at = useAppStore(
    (state) => fixedAt ?? (state.simulation?.playing ? undefined : simulationOf(state)?.state.at),
  );
  const duration = Math.max(1, arrivesAt - sentAt);
  const first = placeAt(start);
  const last = placeAt(end);

  useLayoutEffect(() => {
    if (at !== undefined) return undefined;
    // After the message arrives, the animation runs on off screen until it is cancelled. Letting it
    // finish would make the browser render an extra frame.
    const animation = element.current?.animate(
      { transform: [first, last, HIDDEN, HIDDEN], offset: [0, 0.5, 0.5, 1] },
      2 * duration,
    );
    if (animation === undefined) return undefined;

    const passed = Math.max(0, (store.getState().session?.playheadTime() ?? 0) - sentAt);
    animation.playbackRate = speed;
    animation.startTime = Number(document.timeline.currentTime) - passed / speed;
    return () => animation.cancel();
  }, [at, speed, sentAt, duration, first, last, store]);

  const transform =
    at === undefined
      ? HIDDEN
      : placeAt(pointBetween(start, end, clamp((at - sentAt) / duration, 0, 1)));

  const style = { transform, "--sign": em(props.layout.radius < 28 ? 23 : 30) };
  return (
    <span
      ref={element}
      className={id === props.chosen ? "message chosen" : "message"}
      style={style}
      onPointerDown={(event) => onMessage?.(id, event)}
    >
      {at !== undefined && <Heading kind={props.look} start={start} end={end} />}
      {props.hasVotes === true && "granted" in body ? (
        <VoteMark vote={body.granted ? "granted" : "refused"} />
      ) : (
        <MessageSign kind={kind} />
      )}
    </span>
  );
}

function placeAt({ x, y }: Point): string {
  return `translate(${em(x)}, ${em(y)})`;
}
