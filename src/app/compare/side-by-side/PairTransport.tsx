/** The time of both recordings: buttons, slider and speed move one shared clock. */
import { useEffect, useRef } from "react";
import { useStore } from "zustand";
import { instant, since } from "../../../core/base/index.ts";
import { formatDuration } from "../../../core/stream/analysis/index.ts";
import { shortcutOf } from "../../keys/key-table.ts";
import { TIME_KEYS } from "../../keys/lazy-keys.ts";
import type { RecordingPair } from "../pair/index.ts";
import { sideBySideText } from "../side-by-side.text.ts";
import { timeText } from "../../time/time.text.ts";
import { formatInstant } from "../../parts/page/index.ts";
import { Button } from "../../parts/controls/index.ts";
import { SpeedMenu } from "../../time/transport/SpeedMenu.tsx";
import type { TimeControls } from "../../time/transport/time-controls.ts";
import { TransportButtons } from "../../time/transport/TransportButtons.tsx";
import { MarkerTicks } from "./PairMarkers.tsx";

export function PairTransport({ pair, time }: { pair: RecordingPair; time: TimeControls }) {
  const playing = useStore(pair.state, (view) => view.playing);
  const speed = useStore(pair.state, (view) => view.speed);
  const isLooping = useStore(pair.state, (view) => view.loop !== undefined);
  const section = useRef<HTMLElement>(null);
  // The chooser of the second recording had the focus, and is gone.
  useEffect(() => section.current?.querySelector<HTMLElement>(".primary")?.focus(), []);
  return (
    <section
      ref={section}
      className="transport side-transport row"
      aria-label={sideBySideText.time}
    >
      <TransportButtons time={time} isPlaying={playing} />
      <Seek pair={pair} />
      <SpeedMenu time={time} speed={speed} />
      <Button
        className="button quiet"
        title={shortcutOf(TIME_KEYS, "toggleLoop")}
        aria-pressed={isLooping}
        onClick={() => time.toggleLoop()}
      >
        {timeText.loop}
      </Button>
      <Button
        className="button quiet"
        title={shortcutOf(TIME_KEYS, "mark")}
        onClick={() => time.mark()}
      >
        {timeText.mark}
      </Button>
    </section>
  );
}

function Seek({ pair }: { pair: RecordingPair }) {
  const { at, from, to } = useStore(pair.state);
  const passed = since(from, at);
  const total = since(from, to);
  return (
    <div className="side-seek line">
      <output className="side-now mono" aria-label={sideBySideText.time} aria-live="off">
        {formatInstant(instant(passed))}
      </output>
      <span className="side-slider">
        <input
          type="range"
          data-seek=""
          aria-label={sideBySideText.playhead}
          aria-valuetext={sideBySideText.playheadValue(
            formatDuration(passed),
            formatDuration(total),
          )}
          min={0}
          max={Math.max(1, total)}
          step="any"
          value={passed}
          onChange={({ target }) => pair.seek(instant(from + target.valueAsNumber))}
        />
        <MarkerTicks pair={pair} />
      </span>
      <span className="side-clock mono muted">{formatInstant(instant(total))}</span>
    </div>
  );
}
