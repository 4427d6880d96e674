/** Marks a figure that Raftglass derived itself, and no exporter reported. */
import { pageText } from "../page.text.ts";

export function Observed({ why = pageText.observedHint }) {
  return (
    <span className="observed" title={why}>
      {pageText.observed}
    </span>
  );
}
