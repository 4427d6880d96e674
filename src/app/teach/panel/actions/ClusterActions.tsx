/** Buttons for actions on the whole cluster. */
import { actionsText } from "../../simulation.text.ts";
import type { OpenSimulation } from "../use-simulation.ts";
import { Button } from "../../../parts/controls/index.ts";

const ACTIONS = [
  [actionsText.spreadTimers, { type: "spread-timers" }],
  [actionsText.alignTimers, { type: "align-timers" }],
  [actionsText.bigOutage, { type: "big-outage" }],
  [actionsText.resumeAll, { type: "resume-all" }],
  [actionsText.addVoter, { type: "add-voter" }],
  [actionsText.addLearner, { type: "add-learner" }],
] as const;

export function ClusterActions({ simulation, controls }: OpenSimulation) {
  const { autopilot, setup } = simulation.state;
  const switches = [
    [actionsText.autopilot, "autopilot", autopilot],
    [actionsText.preVote, "pre-vote", setup.preVote],
    [actionsText.checkQuorum, "check-quorum", setup.checkQuorum],
  ] as const;
  return (
    <section className="section">
      <h2>{actionsText.cluster}</h2>
      <ul className="action-grid">
        {ACTIONS.map(([{ label, hint }, action]) => (
          <li key={label}>
            <Button title={hint} onClick={() => controls.act(action)}>
              {label}
            </Button>
          </li>
        ))}
      </ul>
      <div className="checks">
        {switches.map(([{ label, hint }, type, isOn]) => (
          <label key={type} className="check" title={hint}>
            <input
              type="checkbox"
              checked={isOn}
              onChange={(event) => controls.act({ type, on: event.target.checked })}
            />
            {label}
          </label>
        ))}
      </div>
    </section>
  );
}
