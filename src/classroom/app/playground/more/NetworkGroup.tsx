/**
 * The network's controls under More: loss, latency, partitions, links and the messages in flight.
 */
import { type SubmitEvent, useId, useState } from "react";
import { since } from "#viewer/core/base/index.ts";
import { inMilliseconds } from "#classroom/core/simulation/index.ts";
import { Button, Select } from "#workbench/app/ui/controls/index.ts";
import { useIsOffered } from "../../exercises/index.ts";
import { messageText, networkText as text } from "../../simulation.text.ts";
import { rpcName } from "#classroom/core/figure-2/index.ts";
import { areApart, isWayCut, toggleOf } from "../scene/links.ts";
import { splitGroups } from "../split-groups.ts";
import { type OpenSimulation, existingNodes, simulatedName } from "../use-simulation.ts";

/** The steps of the loss slider, in lost messages per thousand. */
const LOSSES = [0, 10, 20, 50, 100, 150, 200, 300, 400, 500] as const;
/** The steps of the latency slider, as multiples of the cluster's initial latency. */
const FACTORS = [0, 0.25, 0.5, 1, 2, 3, 5, 10, 20] as const;
const MESSAGE_LIMIT = 20;

export function NetworkGroup({ simulation, controls }: OpenSimulation) {
  const { setup, network } = simulation.state;
  const isOffered = useIsOffered();
  const { latency, jitter } = setup.pace;

  const scaled = (factor: number) => ({
    latency: Math.round(latency * factor),
    jitter: Math.round(jitter * factor),
  });

  const slower =
    latency + jitter === 0 ? 1 : (network.latency + network.jitter) / (latency + jitter);

  return (
    <>
      {isOffered("loss") && (
        <Slider
          label={text.loss}
          textOf={text.lossValue}
          steps={LOSSES}
          value={network.loss}
          onChange={(permille) => controls.act({ type: "loss", permille })}
        />
      )}
      {isOffered("latency") && (
        <Slider
          label={text.latency}
          textOf={(factor) => {
            // Show the network's real latency, which a link or lesson may have set between two
            // steps.
            const { latency: from, jitter: more } = factor === slower ? network : scaled(factor);
            return text.latencyValue(inMilliseconds(from), inMilliseconds(from + more));
          }}
          steps={FACTORS}
          value={slower}
          onChange={(factor) => controls.act({ type: "latency", ...scaled(factor) })}
        />
      )}
      <Partition simulation={simulation} controls={controls} />
      <Links simulation={simulation} controls={controls} />
      <InFlight simulation={simulation} controls={controls} />
    </>
  );
}

function Partition({ simulation: { state }, controls }: OpenSimulation) {
  const cut = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const side = new FormData(event.currentTarget).getAll("side").map(Number);
    if (side.length > 0) controls.act({ type: "partition", groups: splitGroups(state, side) });
    event.currentTarget.reset();
  };

  return (
    <form className="checks row" aria-label={text.cut} onSubmit={cut}>
      {existingNodes(state).map(({ id, name }) => (
        <label key={id} className="row">
          <input type="checkbox" name="side" value={id} />
          <bdi translate="no">{name}</bdi>
        </label>
      ))}
      <Button type="submit">{text.cut}</Button>
    </form>
  );
}

/**
 * Buttons that cut or mend one server's links, in both directions or one. A cut link's button is
 * pressed.
 */
function Links({ simulation: { state }, controls }: OpenSimulation) {
  const isOffered = useIsOffered();
  const [chosen, choose] = useState("");
  const nodes = existingNodes(state);
  const one = nodes.find(({ uuid }) => uuid === chosen) ?? nodes[0];
  if (one === undefined || !(isOffered("cut") || isOffered("cut-link"))) return null;

  const others = nodes.filter((other) => other !== one);
  const ways = others.flatMap((other) => [
    { from: one, to: other, both: true },
    { from: one, to: other, both: false },
    { from: other, to: one, both: false },
  ]);

  return (
    <div className="link-choices">
      <label className="row">
        {text.links}
        <Select
          value={one.uuid}
          options={nodes.map(({ uuid, name }) => [uuid, name])}
          onChoice={choose}
        />
      </label>
      {ways.map((way) => (
        <Button
          key={`${way.from.id} ${way.to.id} ${way.both}`}
          title={text.toggle(way, isWayCut(state, way))}
          aria-pressed={isWayCut(state, way)}
          disabled={areApart(state, way.from, way.to) || !isOffered(toggleOf(state, way).type)}
          onClick={() => controls.act(toggleOf(state, way))}
        >
          {text.way(way)}
        </Button>
      ))}
    </div>
  );
}

/** Lists the messages in flight, so that one can be selected with the keyboard. */
function InFlight({ simulation: { state }, controls }: OpenSimulation) {
  return (
    <>
      <p className="hint">{messageText.inFlight(state.inFlight.length, MESSAGE_LIMIT)}</p>
      <ul className="more-list" aria-label={messageText.list}>
        {state.inFlight.slice(0, MESSAGE_LIMIT).map(({ id, kind, from, to, arrivesAt }) => (
          <li key={id}>
            <Button className="link" onClick={() => controls.chooseMessage(id)}>
              {`${rpcName(kind)} ${simulatedName(state, from)} → ${simulatedName(state, to)}`}
            </Button>
            {messageText.milliseconds(Math.max(0, Math.round(since(state.at, arrivesAt))))}
          </li>
        ))}
      </ul>
    </>
  );
}

function Slider(props: {
  label: string;
  textOf: (value: number) => string;
  steps: readonly number[];
  value: number;
  onChange: (value: number) => void;
}) {
  const { label, textOf, steps, onChange } = props;
  const id = useId();

  // While the user drags, the thumb does not wait for the simulation's answer.
  const [dragged, setDragged] = useState<number | undefined>(undefined);
  const value = dragged ?? props.value;
  const shown = textOf(value);
  const away = steps.map((step) => Math.abs(step - value));
  const release = (): void => setDragged(undefined);

  return (
    <div className="setting">
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        type="range"
        max={steps.length - 1}
        value={away.indexOf(Math.min(...away))}
        aria-valuetext={shown}
        onChange={(event) => {
          const chosen = steps[event.target.valueAsNumber] ?? value;
          setDragged(chosen);
          onChange(chosen);
        }}
        onPointerUp={release}
        onKeyUp={release}
        onBlur={release}
      />
      <output className="hint">{shown}</output>
    </div>
  );
}
