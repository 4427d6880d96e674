/** The section with logs, votes and values. */
import { KeyValues } from "./KeyValues.tsx";
import { LogView } from "./LogView.tsx";
import { VotesTable } from "./VotesTable.tsx";
import type { OpenSimulation } from "../use-simulation.ts";

export function LogsSection({ simulation }: OpenSimulation) {
  const { state } = simulation;
  return (
    <>
      <LogView state={state} />
      <VotesTable state={state} />
      <KeyValues state={state} />
    </>
  );
}
