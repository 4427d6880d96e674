/** Buttons to the instants where the two recordings begin to differ or to agree. */
import { useStore } from "zustand";
import type { RecordingPair } from "../pair/index.ts";
import { divergenceText, searchProgressText, sideBySideText } from "../side-by-side.text.ts";
import { StepButton } from "./StepButton.tsx";

export function DivergenceButtons({ pair }: { pair: RecordingPair }) {
  const divergence = useStore(pair.state, (view) => view.divergence);
  return (
    <div className="side-divergences" role="group" aria-label={sideBySideText.divergences}>
      <StepButton step="previousDivergence" onClick={() => pair.goToDivergence(-1)} />
      <StepButton step="nextDivergence" onClick={() => pair.goToDivergence(1)} />
      <p>
        <span role="status">{divergence === undefined ? "" : divergenceText(divergence)}</span>{" "}
        <span aria-hidden="true">{searchProgressText(divergence)}</span>
      </p>
    </div>
  );
}
