/** How far a job has come, with a button that stops it, or why it failed. */
import { Button } from "../ui/controls/index.ts";
import { shareText } from "./export.text.ts";
import type { Jobs } from "./use-job.ts";

export function Progress({ jobs: { running, failure } }: { jobs: Jobs }) {
  return (
    <>
      {running !== undefined && (
        <div className="share-progress small">
          <p role="status">{running.title}</p>
          <progress aria-label={shareText.progress} value={running.part} />
          <Button onClick={running.stop}>{running.stopLabel}</Button>
        </div>
      )}
      {failure !== undefined && (
        <p className="problem small" role="alert">
          {failure}
        </p>
      )}
    </>
  );
}
