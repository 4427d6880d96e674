/** The runs that were replaced by a fork or by another run; each can be reopened. */
import { runText } from "../../simulation.text.ts";
import type { OpenSimulation } from "../use-simulation.ts";
import { Button } from "../../../parts/controls/index.ts";

export function SavedRuns({ simulation, controls }: OpenSimulation) {
  if (simulation.savedRuns.length === 0) return null;
  return (
    <section className="section">
      <h2>{runText.savedRuns}</h2>
      <p className="hint">{runText.savedRunsHint}</p>
      <ul className="saved-runs" aria-label={runText.savedRunsList}>
        {simulation.savedRuns.map(({ id, forkedAt, until, actionCount }) => (
          <li key={id}>
            <span>{runText.savedRun(until, forkedAt, actionCount)}</span>
            <Button onClick={() => controls.openSavedRun(id)}>{runText.open}</Button>
          </li>
        ))}
      </ul>
    </section>
  );
}
