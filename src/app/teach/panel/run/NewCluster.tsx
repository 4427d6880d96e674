/** The form that starts a new cluster: number of nodes, seed and election timeout. */
import { runText } from "../../simulation.text.ts";
import { Fragment, type SubmitEvent, useId, useState } from "react";
import {
  MAX_NODES,
  MAX_VOTERS,
  PACES,
  PACE_NAMES,
  checkSetup,
  setupOf,
} from "../../../../core/teach/simulation/index.ts";
import type { OpenSimulation } from "../use-simulation.ts";
import { Button, Select } from "../../../parts/controls/index.ts";

const NUMBERS = [
  ["voters", 1, MAX_VOTERS],
  ["learners", 0, MAX_NODES - 1],
  ["seed", 0, 4_294_967_295],
] as const;

export function NewCluster({ simulation, controls }: OpenSimulation) {
  const { setup } = simulation.state;
  const id = useId();
  const [problem, setProblem] = useState<string | undefined>(undefined);
  const paceNow = PACE_NAMES.find((name) => PACES[name].election === setup.pace.election);
  const submitted = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const number = (name: string): number => Number(form.get(name));
    const checked = checkSetup(
      setupOf({
        voters: number("voters"),
        learners: number("learners"),
        seed: number("seed"),
        pace: PACE_NAMES.find((name) => name === form.get("pace")) ?? "paper",
      }),
    );
    setProblem(checked.ok ? undefined : checked.error);
    if (checked.ok) controls.restart(checked.value);
  };
  return (
    <section className="section">
      <h2>{runText.newCluster}</h2>
      <form className="new-cluster" noValidate onSubmit={submitted}>
        {NUMBERS.map(([name, min, max]) => (
          <Fragment key={name}>
            <label htmlFor={`${id}-${name}`}>{runText[name]}</label>
            <input
              id={`${id}-${name}`}
              name={name}
              className="field"
              type="number"
              min={min}
              max={max}
              step={1}
              defaultValue={setup[name]}
            />
          </Fragment>
        ))}
        <label htmlFor={`${id}-p`}>{runText.pace}</label>
        <Select
          id={`${id}-p`}
          name="pace"
          defaultValue={paceNow ?? "paper"}
          options={PACE_NAMES.map((name) => [name, runText.paces[name]])}
        />
        <Button type="submit" className="button">
          {runText.start}
        </Button>
        {problem !== undefined && (
          <p className="problem small" role="alert">
            {problem}
          </p>
        )}
      </form>
    </section>
  );
}
