/** The network's latency and the share of messages that it loses. */
import { actionsText } from "../../simulation.text.ts";
import { useId, useState } from "react";
import { inMilliseconds } from "../../../../core/teach/simulation/index.ts";
import type { NetworkConditions } from "../../simulation-view.ts";
import type { OpenSimulation } from "../use-simulation.ts";

/** Lost messages of a thousand. */
const LOSSES = [0, 10, 20, 50, 100, 150, 200, 300, 400, 500] as const;
/** Multiples of the latency that the cluster began with. */
const FACTORS = [0, 0.25, 0.5, 1, 2, 3, 5, 10, 20] as const;

export function NetworkSettings({ simulation, controls }: OpenSimulation) {
  const { setup, network } = simulation.state;
  const { latency, jitter } = setup.pace;
  const scaled = (factor: number): readonly [number, number] => [
    Math.round(latency * factor),
    Math.round(jitter * factor),
  ];
  return (
    <section className="section">
      <h2>{actionsText.network}</h2>
      <Slider
        label={actionsText.loss}
        textOf={actionsText.lossValue}
        steps={LOSSES}
        value={network.loss}
        onChange={(permille) => controls.act({ type: "loss", permille })}
      />
      <Slider
        label={actionsText.latency}
        textOf={(factor) => {
          // A link or a lesson may have set other values than the scale has.
          const isNow = factor === factorOf(network, setup.pace);
          const [from, more] = isNow ? [network.latency, network.jitter] : scaled(factor);
          return actionsText.latencyValue(inMilliseconds(from), inMilliseconds(from + more));
        }}
        steps={FACTORS}
        value={factorOf(network, setup.pace)}
        onChange={(factor) => {
          const [latency, jitter] = scaled(factor);
          controls.act({ type: "latency", latency, jitter });
        }}
      />
    </section>
  );
}

/** How many times slower the network is than at first. */
function factorOf(
  now: Pick<NetworkConditions, "latency" | "jitter">,
  usual: Pick<NetworkConditions, "latency" | "jitter">,
): number {
  const whole = usual.latency + usual.jitter;
  return whole === 0 ? 1 : (now.latency + now.jitter) / whole;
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
  // While the viewer drags, the thumb does not wait for the simulation's answer.
  const [dragged, setDragged] = useState<number | undefined>(undefined);
  const value = dragged ?? props.value;
  const text = textOf(value);
  const release = (): void => setDragged(undefined);
  return (
    <div className="setting">
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        type="range"
        min={0}
        max={steps.length - 1}
        step={1}
        value={nearest(steps, value)}
        aria-valuetext={text}
        onChange={(event) => {
          const chosen = steps[event.target.valueAsNumber] ?? value;
          setDragged(chosen);
          onChange(chosen);
        }}
        onPointerUp={release}
        onKeyUp={release}
        onBlur={release}
      />
      <output className="setting-text muted small">{text}</output>
    </div>
  );
}

function nearest(steps: readonly number[], value: number): number {
  const away = steps.map((step) => Math.abs(step - value));
  return away.indexOf(Math.min(...away));
}
