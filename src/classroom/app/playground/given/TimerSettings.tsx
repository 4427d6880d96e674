/** The controls that hold the election timers and change their timeout. */
import { fail } from "../../../../core/base/index.ts";
import { checkSetup, inMilliseconds, milliseconds } from "../../../core/simulation/index.ts";
import { useAppStore } from "../../../../app/ui/page/index.ts";
import { controlsOf, simulationOf } from "../../simulation-view.ts";
import { CheckedForm } from "../more/Choices.tsx";
import type { OpenSimulation } from "../more/use-simulation.ts";
import { givenText as text } from "./given.text.ts";

/** Appears in the dock once the run has held its timers. More always has this switch. */
export function HoldTimers() {
  const isHeld = useAppStore((state) => simulationOf(state)?.state.setup.holdsTimers);
  const controls = useAppStore((state) => controlsOf(state.session));
  if (isHeld === undefined) return null;
  return (
    <label className="hold-timers line wide-only" title={text.holdHint}>
      <input
        type="checkbox"
        checked={isHeld}
        onChange={({ target }) => controls?.act({ type: "hold-timers", on: target.checked })}
      />
      {text.hold}
    </label>
  );
}

export function TimeoutForm({ simulation, controls }: OpenSimulation) {
  const { setup } = simulation.state;
  const check = ({ timeout }: Readonly<Record<string, unknown>>) => {
    const election = milliseconds(Math.round(Number(timeout)));
    const checked = checkSetup({ ...setup, pace: { ...setup.pace, election } });
    return checked.ok ? checked : fail(text.timeoutLimits(inMilliseconds(setup.pace.tick)));
  };
  return (
    <CheckedForm
      submit={text.setTimeout}
      check={check}
      onChecked={({ pace }) => controls.act({ type: "election-timeout", timeout: pace.election })}
    >
      <label className="setting">
        {text.shortest}
        <input
          className="field"
          type="number"
          name="timeout"
          defaultValue={inMilliseconds(setup.pace.election)}
        />
        ms
      </label>
      <p className="hint">{text.timeoutRange(inMilliseconds(setup.pace.heartbeat))}</p>
    </CheckedForm>
  );
}
