/**
 * Partitions the network: by a list of nodes, or by a line drawn through the graph. A second cut
 * makes three groups.
 */
import { actionsText } from "../../simulation.text.ts";
import { useState } from "react";
import { type OpenSimulation, existingNodes } from "../use-simulation.ts";
import { splitGroups } from "./split-groups.ts";
import { classroom, useClassroom } from "../classroom.ts";
import { Button } from "../../../parts/controls/index.ts";

export function Partition({ simulation, controls }: OpenSimulation) {
  const { state } = simulation;
  const [chosen, setChosen] = useState<ReadonlySet<number>>(new Set());
  const isDrawing = useClassroom((open) => open.isDrawing);
  const nodes = existingNodes(state);
  const here = nodes.filter(({ id }) => chosen.has(id)).map(({ id }) => id);
  const cut = (): void => {
    controls.act({ type: "partition", groups: splitGroups(state, here) });
    setChosen(new Set());
  };
  const toggle = (id: number): void => {
    const next = new Set(chosen);
    if (!next.delete(id)) next.add(id);
    setChosen(next);
  };
  return (
    <section className="section">
      <h2>{actionsText.partition}</h2>
      <fieldset className="partition">
        <legend className="hint">{actionsText.partitionHint}</legend>
        {nodes.map(({ id, name }) => (
          <label key={id} className="check">
            <input type="checkbox" checked={chosen.has(id)} onChange={() => toggle(id)} />
            <bdi>{name}</bdi>
          </label>
        ))}
      </fieldset>
      <div className="buttons">
        <Button disabled={here.length === 0 || here.length === nodes.length} onClick={cut}>
          {actionsText.cut}
        </Button>
        <Button
          aria-pressed={isDrawing}
          onClick={() => classroom.setState({ isDrawing: !isDrawing })}
        >
          {actionsText.drawLine}
        </Button>
        <Button title={actionsText.healHint} onClick={() => controls.act({ type: "heal" })}>
          {actionsText.heal}
        </Button>
      </div>
      <PartitionStatus {...{ simulation, controls }} />
    </section>
  );
}

function PartitionStatus({ simulation }: OpenSimulation) {
  const { groups, isolated, nodes } = simulation.state;
  const namesOf = (ids: readonly number[]): string =>
    nodes
      .filter(({ id }) => ids.includes(id))
      .map(({ name }) => name)
      .join(", ");
  if (groups.length === 0 && isolated.length === 0) return null;
  return (
    <p className="hint partition-state">
      {groups.length > 0 && actionsText.partitioned(groups.map(namesOf))}
      {isolated.length > 0 && actionsText.isolated(namesOf(isolated))}
    </p>
  );
}
