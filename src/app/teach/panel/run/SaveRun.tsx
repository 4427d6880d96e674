/** Saves the run as a recording, and shows the progress. */
import { runText } from "../../simulation.text.ts";
import { type SaveStatus, saveRun, useSaveStatus } from "./save-run.ts";
import type { SimulationControls } from "../../simulation-view.ts";
import { Button } from "../../../parts/controls/index.ts";

export function SaveRun({ controls }: { controls: SimulationControls }) {
  const status = useSaveStatus(controls);
  const isWriting = status?.type === "writing";
  return (
    <section className="section">
      <h2>{runText.recording}</h2>
      <p className="hint">{runText.recordingHint}</p>
      <div className="buttons">
        <Button className="button" onClick={() => (isWriting ? status.stop() : saveRun(controls))}>
          {isWriting ? runText.stopSaving : runText.save}
        </Button>
      </div>
      <div className="search" role="status">
        {status !== undefined && <Outcome status={status} />}
      </div>
    </section>
  );
}

function Outcome({ status }: { status: SaveStatus }) {
  if (status.type === "writing") {
    return (
      <>
        <p>{runText.saving}</p>
        <progress aria-label={runText.savingProgress} value={status.part} />
      </>
    );
  }
  if (status.type === "failed") return <p className="problem small">{status.sentence}</p>;
  const { size, run } = status;
  const [changeSource, opensAgain, command] = runText.savedOpen;
  return (
    <>
      <p>
        {runText.saved(run.messages, size)} <em>{changeSource}</em> {opensAgain}{" "}
        <code>{command}</code>.
      </p>
      {run.from > 0 && (
        <p className="note-box small">
          {runText.savedFrom(run.from, run.limits.messages, run.limits.bytes)}
        </p>
      )}
    </>
  );
}
