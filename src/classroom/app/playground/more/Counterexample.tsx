/** Plays a run that violates a property step by step, and says what is violated. */
import { useEffect, useRef } from "react";
import { duration, instant } from "#viewer/core/base/index.ts";
import { encodeRun } from "#classroom/core/simulation/index.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { useAppStore, usePage } from "#workbench/app/ui/page/index.ts";
import { PROPERTY_TEXT, brokenRulesText as text } from "../../broken-rules.text.ts";
import type { HuntResult, SimulationControls } from "../../simulation-view.ts";
import { instantOf } from "../../simulation/index.ts";
import { reveal } from "./Choices.tsx";
import { nextStep, speedFor } from "./counterexample-steps.ts";
import type { OpenSimulation } from "../use-simulation.ts";

/** Opens the run at its start, paused. Returns a sentence if that fails. */
export function openCounterexample(
  { run }: HuntResult,
  controls: SimulationControls,
): string | undefined {
  const problem = controls.openRun(encodeRun(run), instant(0));
  if (problem !== undefined) return problem;
  controls.pause();
  controls.setSpeedOfRun(speedFor(instantOf(run.setup.pace.latency)));
  return undefined;
}

export function Counterexample({
  found,
  simulation,
  controls,
}: OpenSimulation & { found: HuntResult }) {
  const { violation, earlierViolation: earlier, steps } = found;
  const { playing, state } = simulation;
  const next = nextStep(steps, state.at);
  const isPast = useAppStore(({ time }) => time !== undefined);
  const canStep = next !== undefined && !isPast;
  const earlierAt = instantOf(earlier?.at ?? 0);

  /**
   * During "Play to the violation", the time at which the current step ends and the next starts.
   */
  const goesOnAt = useRef<number>(undefined);
  const { store } = usePage();

  const play = (goesOn: boolean): void => {
    // Prefer the clock's time, because `state` lags behind it just after a pause.
    const now = store.getState().session?.liveTime() ?? state.at;
    const step = nextStep(steps, now);
    goesOnAt.current = goesOn ? step?.until : undefined;
    if (step === undefined) return;
    controls.setSpeedOfRun(step.speed);
    controls.playFor(duration(step.until - now));
  };

  useEffect(() => {
    // Continue only if playback stopped at the end of a step. Any other pause was the user's.
    if (!playing && !isPast && Math.abs(state.at - (goesOnAt.current ?? Infinity)) < 0.01) {
      play(true);
    }
  });

  return (
    <section ref={reveal} className="more-form violation" aria-label={text.violation}>
      <p>
        <strong>{PROPERTY_TEXT[violation.invariant]}</strong>
      </p>
      <div className="buttons">
        <Button
          aria-disabled={canStep && playing}
          onClick={() => (canStep ? playing || play(false) : openCounterexample(found, controls))}
        >
          {canStep ? text.nextStep : text.backToStart}
        </Button>
        {canStep && (
          <Button aria-disabled={playing} onClick={() => playing || play(true)}>
            {text.playToViolation}
          </Button>
        )}
      </div>
      <p className="hint">{text.stepsPlayed(next?.index ?? steps.length, steps.length)}</p>
      <p>{`${next ? text.ahead : text.happened}${violation.sentence}`}</p>
      {/* Explain an earlier violation too, since that is the one that the More panel names. */}
      {earlier && <p>{text.earlierViolation(earlier, earlierAt, state.at >= earlierAt)}</p>}
    </section>
  );
}
