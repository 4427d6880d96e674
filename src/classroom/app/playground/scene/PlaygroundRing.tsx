/** The playground's ring: servers to choose, messages to inspect, and links to cut. */
import type { MouseEvent, ReactNode } from "react";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { useActions, usePage, useAppStore } from "#workbench/app/ui/page/index.ts";
import {
  LostMessage,
  MessagePaths,
  MovingParts,
  Ring,
  type RingLayout,
  type RingProps,
  ServerLabel,
  pathOf,
  shownState,
  shownValueOf,
  useRingLayout,
} from "../../picture/index.ts";
import {
  type SimulatedNode,
  type SimulationState,
  controlsOf,
  simulationOf,
} from "../../simulation-view.ts";
import { MoveKey } from "../Dock.tsx";
import { Client } from "../clients/Client.tsx";
import { networkText } from "../../simulation.text.ts";
import { openSide } from "../playground-state.ts";
import { useRules } from "../rules/rules-state.ts";
import { UnsentArrows, UnsentSigns } from "../rules/UnsentMessages.tsx";
import { AimedLink, CutLink } from "./CutLink.tsx";
import { lostMessages } from "./cuts.ts";
import { inspectMessage } from "./inspect-message.ts";
import { cutWays } from "./links.ts";
import { seatedBySide } from "./seats.ts";
import { useCutting } from "./use-cutting.ts";
import { hasCut, movesOf } from "../moves.ts";
import { playgroundText as text } from "../playground.text.ts";
import { reachesMajority } from "../sentence/cluster-summary.ts";
import { isRunningLeader } from "../targets.ts";
import { pictureText } from "../../picture/picture.text.ts";

/** The most messages that are drawn at once. Nobody could follow more. */
const MOST_MESSAGES = 60;

interface PlayProps {
  readonly state: SimulationState;
  readonly target: SimulatedNode | undefined;
  readonly canAct: boolean;
}

export function PlaygroundRing({
  state,
  target,
  canAct,
  renderMore,
}: PlayProps & { renderMore?: (layout: RingLayout) => ReactNode }) {
  const [ref, layout] = useRingLayout(state.nodes);
  const { line, aimed, selected, handlers } = useCutting(state, layout);
  const cuts = cutWays(state, layout);
  const title = aimed && networkText.select(aimed);

  return (
    <Ring
      ref={ref}
      {...{ state, layout }}
      hasHeartbeats
      attributes={canAct ? { ...handlers, title } : undefined}
      arrows={
        <>
          {canAct && selected && <path className="selected-link" d={pathOf([selected.line])} />}
          {canAct && selected?.both === false && <AimedLink way={selected} />}
          {cuts.map((way) => (
            <CutLink key={`${way.from.id} ${way.to.id}`} way={way} />
          ))}
          {renderMore?.(layout)}
          {canAct && aimed && <AimedLink way={aimed} />}
          {line && <path className="network-cut" d={pathOf([line])} />}
          <MessageArrows state={state} layout={layout} />
          <UnsentArrows state={state} layout={layout} />
        </>
      }
      overlay={
        <>
          {cuts.length > 0 && <p className="hidden">{cuts.map(networkText.isCut).join(" ")}</p>}
          <TimersAndMessages layout={layout} canAct={canAct} />
          <UnsentSigns state={state} layout={layout} hasVotes={canAct} />
          <Client state={state} layout={layout} />
        </>
      }
      renderLabel={(node, index) => (
        <Server key={node.id} {...{ state, target, canAct, layout, node, index }} />
      )}
    >
      {hasCut(state) && (
        <div className="cut-name">
          <b>{pictureText.networkCut}</b>
        </div>
      )}
    </Ring>
  );
}

function MessageArrows({ state, layout }: RingProps) {
  return (
    <>
      {lostMessages(state, layout).map(({ key, line }) => (
        <LostMessage key={key} line={line} layout={layout} />
      ))}
      <MessagePaths state={{ ...state, inFlight: withoutHeartbeats(state) }} layout={layout} />
    </>
  );
}

/**
 * The messages that get an arrow. Heartbeats need none, since the leader's wires are arrows
 * already.
 */
export function withoutHeartbeats({ inFlight }: SimulationState): SimulationState["inFlight"] {
  return inFlight.filter(({ kind }) => !kind.startsWith("heartbeat")).slice(0, MOST_MESSAGES);
}

/** The moving parts. Unlike the rest of the ring, they render on every update of the simulation. */
function TimersAndMessages({ layout, canAct }: { layout: RingLayout; canAct: boolean }) {
  const page = usePage();
  const chosen = useAppStore((appState) => simulationOf(appState)?.chosenMessage);
  const whole = useAppStore((appState) => simulationOf(appState)?.state);
  if (whole === undefined) return null;

  const state = {
    ...seatedBySide(shownState(whole)),
    inFlight: whole.inFlight.slice(0, MOST_MESSAGES),
  };

  const onMessage = (id: number, event: MouseEvent): void => {
    event.stopPropagation();
    // Stop the browser from moving the focus away from the message's panel, which is about to open.
    event.preventDefault();
    inspectMessage(page.store.getState(), id);
  };

  return (
    <MovingParts
      {...{ state, layout, chosen }}
      hasVotes={canAct}
      hasTimers={layout.labels !== "none"}
      onMessage={canAct ? onMessage : undefined}
    />
  );
}

function Server(props: PlayProps & { layout: RingLayout; node: SimulatedNode; index: number }) {
  const { state, layout, node, index, canAct } = props;
  const actions = useActions();
  const isTarget = node.id === props.target?.id;
  const isDeciding = useRules(({ near }) => near?.shown?.server === node.id);

  const cover = (
    <Button
      className=""
      aria-label={text.choose(node.name)}
      aria-pressed={isTarget}
      tabIndex={-1}
      onClick={() => actions.select(node.uuid)}
      onContextMenu={() => {
        actions.select(node.uuid);
        if (canAct) openSide("more");
      }}
    />
  );

  return (
    <ServerLabel
      {...{ layout, node, index, cover }}
      value={shownValueOf(node)}
      className={`${isTarget ? "chosen" : ""}${isDeciding ? " deciding" : ""}`}
      note={isRunningLeader(node) && !reachesMajority(state, node) && <em>{text.noMajority}</em>}
    >
      {node.status === "stopped" && canAct && <Restart node={node} />}
    </ServerLabel>
  );
}

function Restart({ node: { id, name } }: { node: SimulatedNode }) {
  const controls = useAppStore((state) => controlsOf(state.session));
  const isLatest = useAppStore((state) => movesOf(state)?.restart.label[1] === name);
  return (
    <Button className="button" onClick={() => controls?.act({ type: "restart", node: id })}>
      {text.verbs.restart} <span className="hidden">{name}</span>
      {isLatest && <MoveKey name="restart" />}
    </Button>
  );
}
