/** The dock's checkbox that holds the election timers. */
import { useAppStore } from "#workbench/app/ui/page/index.ts";
import { controlsOf, simulationOf } from "../../simulation-view.ts";
import { givenText as text } from "./given.text.ts";

/** The checkbox appears once the run has held its timers. The same switch is always under More. */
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
