/** Chooses a node, and has the buttons for actions on it. */
import { actionsText } from "../../simulation.text.ts";
import { useId, Fragment, useState } from "react";
import { statusOf } from "../../../../core/stream/cluster/index.ts";
import type { SimulatedNode, SimulationControls, SimulationState } from "../../simulation-view.ts";
import { useActions, useView } from "../../../parts/page/index.ts";
import { Button, MarkedText, Select, StatusGlyph } from "../../../parts/controls/index.ts";
import { nodeActions, nextValue } from "./node-actions.ts";
import { type OpenSimulation, existingNodes, useSelectedNode } from "../use-simulation.ts";
import { type Action, checkAction } from "../../../../core/teach/simulation/index.ts";

export function NodeActions({ simulation, controls }: OpenSimulation) {
  const { state } = simulation;
  const node = useSelectedNode(state);
  return (
    <section className="section">
      <NodeChoice state={state} node={node} />
      {node === undefined ? (
        <p className="hint">
          <MarkedText text={actionsText.selectNode} as="kbd" />
        </p>
      ) : (
        <>
          <ul className="action-grid" aria-label={actionsText.nodeActions(node.name)}>
            {nodeActions(node, state).map(({ id, label, hint, action }) => (
              <li key={id}>
                <Button title={hint} onClick={() => controls.act(action)}>
                  {label}
                </Button>
              </li>
            ))}
          </ul>
          <WriteForm key={node.uuid} node={node} controls={controls} />
          <ClockSpeed node={node} controls={controls} />
        </>
      )}
    </section>
  );
}

function NodeChoice({ state, node }: { state: SimulationState; node: SimulatedNode | undefined }) {
  const actions = useActions();
  const id = useId();
  const observed = useView((view) =>
    node === undefined ? undefined : view.cluster.nodes.get(node.uuid),
  );
  return (
    <div className="node-choice row">
      <h2>
        <label htmlFor={id}>{actionsText.node}</label>
      </h2>
      <Select
        id={id}
        value={node?.uuid ?? ""}
        onChoice={(uuid) => actions.select(uuid === "" ? undefined : uuid)}
        options={[
          ["", actionsText.noNode],
          ...existingNodes(state).map(({ uuid, name }) => [uuid, name] as const),
        ]}
      />
      {node !== undefined && (
        <p className="node-choice-state line muted">
          {observed !== undefined && <StatusGlyph status={statusOf(observed)} />}
          {node.status === "running" ? actionsText.nodeState(node) : node.status}
        </p>
      )}
    </div>
  );
}

function ClockSpeed({ node, controls }: { node: SimulatedNode; controls: SimulationControls }) {
  const id = useId();
  const speeds = Object.entries(actionsText.clockSpeeds);
  const isListed = speeds.some(([speed]) => Number(speed) === node.clockSpeed);
  return (
    <div className="setting">
      <label htmlFor={id}>{actionsText.clock}</label>
      <Select
        id={id}
        value={node.clockSpeed}
        onChoice={(speed) =>
          controls.act({ type: "clock-speed", node: node.id, speed: Number(speed) })
        }
        options={isListed ? speeds : [[node.clockSpeed, `× ${node.clockSpeed / 1_000}`], ...speeds]}
      />
    </div>
  );
}

function WriteForm({ node, controls }: { node: SimulatedNode; controls: SimulationControls }) {
  const id = useId();
  const [key, setKey] = useState("x");
  const [value, setValue] = useState<string | undefined>(undefined);
  const [problem, setProblem] = useState<string | undefined>(undefined);
  const suggested = String(nextValue(node));
  const fields = [
    ["key", key, setKey],
    ["value", value ?? suggested, setValue],
  ] as const;
  const act = (action: Action): void => {
    const checked = checkAction(action);
    setProblem(checked.ok ? undefined : checked.error);
    if (checked.ok) controls.act(checked.value);
  };
  return (
    <form
      className="write row"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        act({ type: "write", node: node.id, key, value: value ?? suggested });
        setValue(undefined);
      }}
    >
      {fields.map(([name, text, change]) => (
        <Fragment key={name}>
          <label htmlFor={`${id}-${name}`} className="muted small">
            {actionsText[name]}
          </label>
          <input
            id={`${id}-${name}`}
            className={`field mono write-${name}`}
            type="text"
            autoComplete="off"
            autoCapitalize="off"
            spellCheck={false}
            value={text}
            onChange={(event) => change(event.target.value)}
          />
        </Fragment>
      ))}
      <Button type="submit">{actionsText.writeHere}</Button>
      <Button onClick={() => act({ type: "read", node: node.id, key })}>
        {actionsText.readHere}
      </Button>
      {problem !== undefined && (
        <p className="problem small" role="alert">
          {problem}
        </p>
      )}
    </form>
  );
}
