/** Two recordings side by side, with the controls that they share. */
import { useStore } from "zustand";
import type { RecordingPair } from "../pair/index.ts";
import type { PaneApp } from "../../store/index.ts";
import { differencesText, sideBySideText } from "../side-by-side.text.ts";
import { Icon, Observed } from "../../parts/controls/index.ts";
import { RecordingChooser } from "./RecordingChooser.tsx";
import { AlignmentControl } from "./AlignmentControl.tsx";
import { RecordingPane } from "./RecordingPane.tsx";
import { PairMarkers } from "./PairMarkers.tsx";
import { PairTransport } from "./PairTransport.tsx";
import { DivergenceButtons } from "./DivergenceButtons.tsx";
import type { TimeControls } from "../../time/transport/time-controls.ts";

export function ComparedRecordings(props: {
  pair: RecordingPair;
  panes: readonly [PaneApp, PaneApp];
  time: TimeControls;
}) {
  const { pair, panes, time } = props;
  const hasBoth = useStore(pair.state, (view) => view.hasBoth);
  const [a, b] = panes;
  return (
    <>
      <div className="side-panes">
        <RecordingPane letter="A" pane={a} pair={pair} />
        {hasBoth ? (
          <RecordingPane letter="B" pane={b} pair={pair} />
        ) : (
          <RecordingChooser pane={b} />
        )}
      </div>
      {hasBoth && (
        <>
          <DifferenceSummary pair={pair} />
          <DivergenceButtons pair={pair} />
          <AlignmentControl pair={pair} />
          <PairMarkers pair={pair} time={time} />
          <PairTransport pair={pair} time={time} />
        </>
      )}
    </>
  );
}

function DifferenceSummary({ pair }: { pair: RecordingPair }) {
  const differences = useStore(pair.state, (view) => view.differences);
  const located = useStore(pair.state, (view) => view.spots);
  const playing = useStore(pair.state, (view) => view.playing);
  const differs = differences.type === "differ";
  return (
    <p
      className={differs ? "side-verdict side-differs" : "side-verdict"}
      // While time plays, the text changes too fast to be read aloud.
      aria-live={playing ? "off" : "polite"}
    >
      <Icon name={differs ? "warning" : differences.type === "same" ? "good" : "unknown"} />
      <span>
        {differencesText(differences, located)} <Observed why={sideBySideText.source} />
      </span>
    </p>
  );
}
