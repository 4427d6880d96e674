/** The run as a whole: replay, the runs that it replaced, its hash, and the operator's view. */
import { useEffect, useState } from "react";
import { type Run, decodeRun, encodeRun } from "#classroom/core/simulation/index.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { CopyButton } from "#workbench/app/ui/CopyButton.tsx";
import { useActions, useAppStore } from "#workbench/app/ui/page/index.ts";
import type { JobEvent } from "#workbench/app/store/index.ts";
import type { RunHash, SimulationControls } from "../../simulation-view.ts";
import { runText as text } from "../../simulation.text.ts";
import { LeftLessonList } from "../captions/LeftLessons.tsx";
import type { OpenSimulation } from "../use-simulation.ts";

export function RunGroup({ simulation, controls }: OpenSimulation) {
  const { runText, savedRuns, state } = simulation;
  const run = decodeRun(runText ?? "");
  const actions = useActions();

  // Replay is disabled while the past is in view, because `runText` then ends at the playhead.
  const isPast = useAppStore(({ time }) => time !== undefined);
  return (
    <>
      <div className="more-choices">
        <Button
          disabled={runText === undefined || isPast}
          onClick={() => void controls.openRun(runText ?? "")}
        >
          {text.replay}
        </Button>
        <Button onClick={() => actions.setOperatorView(true)}>{text.operatorView}</Button>
      </div>
      {runText === undefined && <p>{text.tooLong}</p>}
      {savedRuns.length > 0 && (
        <ul className="more-list" aria-label={text.savedRuns}>
          {savedRuns.map(({ id, forkedAt, until, actionCount }) => (
            <li key={id}>
              {text.savedRun(until, forkedAt, actionCount)}
              <Button onClick={() => controls.openSavedRun(id)}>{text.open}</Button>
            </li>
          ))}
        </ul>
      )}
      <LeftLessonList />
      {/* The key resets the hash when an action changes the run. */}
      {run.ok && (
        <RunTrace key={encodeRun({ ...run.value, until: 0 })} run={run.value} controls={controls} />
      )}
      <p className="hint">{text.rules[state.setup.rules]}</p>
    </>
  );
}

function RunTrace({ run, controls }: { run: Run; controls: SimulationControls }) {
  /** The run while it is being hashed, then the result. */
  const [job, setJob] = useState<Run | JobEvent<never, RunHash> | undefined>(undefined);
  useEffect(
    () => (job && "setup" in job ? controls.trace(job, setJob) : undefined),
    [job, controls],
  );

  const isRunning = job !== undefined && "setup" in job;
  const result = isRunning ? undefined : job;

  return (
    <>
      <Button title={text.hashHint} onClick={() => setJob(isRunning ? undefined : run)}>
        {isRunning ? text.stopHash : text.computeHash}
      </Button>
      <div role="status">
        {result?.type === "failed" && <p className="problem small">{result.sentence}</p>}
        {result?.type === "done" && (
          <>
            <code translate="no" className="small wrap">
              {result.outcome.hash}
            </code>
            <CopyButton small label={text.copyHash} text={() => result.outcome.hash} />
            <p className="hint">{text.hashed(result.outcome.events, result.outcome.until)}</p>
          </>
        )}
      </div>
    </>
  );
}
