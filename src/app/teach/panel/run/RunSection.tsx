/** The section for the run as a whole: link, hash, saved runs, recording, new cluster. */
import { runText as text } from "../../simulation.text.ts";
import { withRun } from "../../../browser/index.ts";
import { CopyButton } from "../../../parts/copy/CopyButton.tsx";
import { lazyPart } from "../../../parts/lazy/lazy-part.tsx";
import { useView } from "../../../parts/page/index.ts";
import { SavedRuns } from "./SavedRuns.tsx";
import { ProjectorMode } from "../stage/ProjectorMode.tsx";
import { NewCluster } from "./NewCluster.tsx";
import { RunTrace } from "./RunTrace.tsx";
import { SaveRun } from "./SaveRun.tsx";
import type { SimulationView } from "../../simulation-view.ts";
import type { OpenSimulation } from "../use-simulation.ts";
import { Button } from "../../../parts/controls/index.ts";

const ExerciseList = lazyPart(async () => (await import("../../exercises/index.ts")).ExerciseList);

export function RunSection({ simulation, controls }: OpenSimulation) {
  return (
    <>
      <section className="section">
        <h2>{text.title}</h2>
        <p className="hint">{text.rules[simulation.state.setup.rules]}</p>
        <RunLink {...simulation} />
        <PlayAgain simulation={simulation} controls={controls} />
        <RunTrace simulation={simulation} controls={controls} />
      </section>
      <SavedRuns simulation={simulation} controls={controls} />
      <SaveRun controls={controls} />
      <NewCluster simulation={simulation} controls={controls} />
      <ProjectorMode />
      <div className="section">
        <ExerciseList />
      </div>
    </>
  );
}

/** Played from its beginning, a run that a link opened later on is explained completely. */
function PlayAgain({ simulation: { runText, completeFrom }, controls }: OpenSimulation) {
  const isPast = useView(({ time }) => time !== undefined);
  // In the past the link ends at the playhead.
  if (runText === undefined || completeFrom === 0 || isPast) return null;
  return (
    <div className="buttons">
      <Button className="button" onClick={() => void controls.openRun(runText)}>
        {text.playAgain}
      </Button>
    </div>
  );
}

function RunLink({ runText }: Pick<SimulationView, "runText">) {
  if (runText === undefined) return <p className="note-box small">{text.tooLong}</p>;
  const link = (): string => withRun(window.location.href, runText);
  return (
    <>
      <p className="hint">{text.linkHint}</p>
      <div className="buttons">
        <CopyButton label={text.copyLink} text={link} />
      </div>
    </>
  );
}
