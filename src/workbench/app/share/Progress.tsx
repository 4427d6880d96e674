/** Shows a running job's progress with a Stop button, or why the last job failed. */
import { Button } from "../ui/controls/index.ts";
import { shareText } from "./export.text.ts";
import type { Jobs } from "./use-job.ts";

/** Scrolls a new element into view. In a low window it would appear below the panel's edge. */
function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" });
}

export function Progress({ jobs: { running, failure } }: { jobs: Jobs }) {
  return (
    <>
      {running !== undefined && (
        <div ref={reveal} className="share-progress small">
          <p role="status">{running.title}</p>
          <progress aria-label={shareText.progress} value={running.part} />
          <Button onClick={running.stop}>{running.stopLabel}</Button>
        </div>
      )}
      {failure !== undefined && (
        <p ref={reveal} className="problem small" role="alert">
          {failure}
        </p>
      )}
    </>
  );
}
