/** The markers of both recordings and the viewer's own: names, ticks, and steps between them. */
import { type CSSProperties, useMemo } from "react";
import { useStore } from "zustand";
import { displayText } from "../../../core/base/index.ts";
import type { RecordingPair, PairView, PaneMarker } from "../pair/index.ts";
import { sideBySideText } from "../side-by-side.text.ts";
import { tapeText } from "../../time/time.text.ts";
import { IconButton } from "../../parts/controls/index.ts";
import type { TimeControls } from "../../time/transport/time-controls.ts";
import { StepButton } from "./StepButton.tsx";

const NAME_LENGTH = 80;
const OWN_NAME_LENGTH = 40;
/** Nearer ticks of one kind, in parts of the slider, can't be told apart. */
const MIN_DISTANCE = 0.004;

const LETTERS: Readonly<Record<PaneMarker["of"], string>> = { A: "A", B: "B", own: "•" };

export function PairMarkers({ pair, time }: { pair: RecordingPair; time: TimeControls }) {
  const markers = useStore(pair.state, (view) => view.markers);
  const at = useStore(pair.state, (view) => view.at);
  if (markers.length === 0) return null;
  const here = markers.filter((marker) => marker.at === at);
  // Markers with the same name at the same instant are listed once.
  const distinct = new Map(here.map((marker) => [`${marker.of} ${marker.name}`, marker]));
  return (
    <div className="side-marks" role="group" aria-label={sideBySideText.markers}>
      <StepButton step="previousMarker" onClick={() => time.toMarker(-1)} />
      <StepButton step="nextMarker" onClick={() => time.toMarker(1)} />
      <p role="status">
        {here.length === 0 && sideBySideText.markerCount(markers.length)}
        {[...distinct].map(([key, { of, name }]) => (
          <span key={key}>
            <span className="side-letter">{LETTERS[of]}</span>{" "}
            <bdi>{of === "own" ? sideBySideText.ownMarker : displayText(name, NAME_LENGTH)}</bdi>
          </span>
        ))}
      </p>
      {here.map((marker) => marker.of === "own" && <OwnName key={at} {...{ pair, marker }} />)}
    </div>
  );
}

function OwnName({ pair, marker }: { pair: RecordingPair; marker: PaneMarker }) {
  return (
    <span className="side-own line">
      <input
        className="field"
        aria-label={tapeText.markerName}
        defaultValue={marker.name}
        maxLength={OWN_NAME_LENGTH}
        onChange={({ target }) => pair.renameMarker(marker.at, target.value)}
      />
      <IconButton
        icon="close"
        label={tapeText.removeMarker}
        onClick={() => pair.renameMarker(marker.at, undefined)}
      />
    </span>
  );
}

export function MarkerTicks({ pair }: { pair: RecordingPair }) {
  const { markers, loop, from, to } = useStore(pair.state);
  const ticks = useMemo(() => ticksOf(markers, from, to), [markers, from, to]);
  const part = (at: number): number => (at - from) / Math.max(1, to - from);
  return (
    <div className="side-ticks" aria-hidden="true">
      {loop !== undefined && (
        <span className="side-loop" style={spanStyle(part(loop.from), part(loop.to))} />
      )}
      {ticks.map(({ of, position }) => (
        <span
          key={`${of} ${position}`}
          className={`side-tick side-tick-${of}`}
          style={spanStyle(position)}
        >
          {LETTERS[of]}
        </span>
      ))}
    </div>
  );
}

/** Inline styles that a script sets are allowed by the content security policy. */
function spanStyle(from: number, to = from): CSSProperties {
  return { left: `${from * 100}%`, width: `${(to - from) * 100}%` };
}

function ticksOf(markers: PairView["markers"], from: number, to: number) {
  const last = new Map<PaneMarker["of"], number>();
  return markers.flatMap(({ of, at }) => {
    const position = (at - from) / Math.max(1, to - from);
    if (position < 0 || position > 1 || position - (last.get(of) ?? -1) < MIN_DISTANCE) return [];
    last.set(of, position);
    return [{ of, position }];
  });
}
