/** The form under More that changes the election timeout. */
import { fail } from "#viewer/core/base/index.ts";
import { checkSetup, inMilliseconds, milliseconds } from "#classroom/core/simulation/index.ts";
import { CheckedForm } from "./Choices.tsx";
import type { OpenSimulation } from "../use-simulation.ts";
import { givenText as text } from "../given/given.text.ts";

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
