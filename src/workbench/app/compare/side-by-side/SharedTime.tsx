/** The playback buttons, clock, keys and timeline that move both recordings together. */
import { useCallback, useEffect, useMemo, useRef } from "react";
import { useStore } from "zustand";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { STEPPER } from "#viewer/app/input/double-click.ts";
import { displayText, requireValue } from "#viewer/core/base/index.ts";
import { actionOf, shortcutOf } from "#viewer/app/input/key-table.ts";
import { PLAYBACK_KEYS } from "../../keys/keys.ts";
import { COMPARISON_KEYS } from "../../keys/later-keys.ts";
import { Button } from "../../ui/controls/index.ts";
import { usePage, useAppStore } from "../../ui/page/index.ts";
import { type PaneApp, type TimeMarker, instantFormat } from "../../store/index.ts";
import { MarkerName, TimeRangeButtons } from "../../timeline/TimeRangeTools.tsx";
import { timelineSourceOf } from "../../timeline/timeline-source.ts";
import { useTimelineStage } from "../../timeline/use-timeline-stage.ts";
import { Clock, TimeBehindLive } from "../../timeline/transport/Clock.tsx";
import { type TimeControls, useTimeControls } from "../../timeline/transport/time-controls.ts";
import { useTimeKeys } from "../../timeline/transport/time-keys.ts";
import { Transport, useFittingControls } from "../../timeline/transport/Transport.tsx";
import type { RecordingPair } from "./pair.ts";
import { sideBySideText } from "./side-by-side.text.ts";

const NAME_LENGTH = 80;

const letterOf = ({ recording }: TimeMarker): string => recording ?? "•";

/**
 * Renders the shared playback controls. They are the page's usual components, so this must be
 * inside a `PageProvider` with the pair's store and actions.
 */
export function SharedTime({ pair, a }: { pair: RecordingPair; a: PaneApp }) {
  const row = useRef<HTMLDivElement>(null);
  const fitting = useFittingControls(row);
  const controls = useTimeControls();

  const focus = useCallback((target: HTMLElement) => {
    if (row.current?.closest("dialog")?.contains(target) !== true) return undefined;
    // Tell a graph from the controls: in a graph, arrow keys select nodes instead of seeking.
    return target.matches(".stage-host") ? "picture" : "controls";
  }, []);

  const onOtherKey = useCallback(
    (event: KeyboardEvent) => {
      const action = actionOf(COMPARISON_KEYS, event);
      if (action !== undefined) pair.goToDivergence(action === "nextDivergence" ? 1 : -1);
      return action !== undefined;
    },
    [pair],
  );

  useTimeKeys(focus, controls, onOtherKey);
  // Focus the play button, because the chooser of recording B had the focus and is now gone.
  useEffect(() => moveFocus(row.current?.querySelector<HTMLElement>(".play")), []);

  return (
    <>
      <MarkerRow pair={pair} controls={controls} />
      <section className="side-transport" aria-label={sideBySideText.time}>
        <Transport ref={row} fitting={fitting} controls={controls}>
          <div className="time-where line">
            <Clock />
            <TimeBehindLive />
          </div>
        </Transport>
        <SharedTimeline pair={pair} a={a} />
      </section>
    </>
  );
}

/** Buttons to the previous and the next marker, and the names of the markers at the playhead. */
function MarkerRow({ pair, controls }: { pair: RecordingPair; controls: TimeControls }) {
  const { store } = usePage();
  const markers = useAppStore((state) => state.markers);
  const at = useStore(pair.state, (state) => state.at);
  if (markers.length === 0) return null;

  const here = markers.filter((marker) => marker.at === at);
  const own = here.find(({ recording }) => recording === undefined);

  const rename = (name: string | undefined): void => {
    const renamed = name === undefined ? [] : [{ at, name }];
    store.getState().setMarkers(markers.flatMap((each) => (each === own ? renamed : [each])));
  };

  // Markers with the same name at the same instant are listed once.
  const distinct = new Map(here.map((marker) => [`${letterOf(marker)} ${marker.name}`, marker]));
  return (
    <div className="side-marks" role="group" aria-label={sideBySideText.markers}>
      <StepButton step="previousMarker" onClick={() => controls.toMarker(-1)} />
      <StepButton step="nextMarker" onClick={() => controls.toMarker(1)} />
      <p role="status">
        {here.length === 0 && sideBySideText.markerCount(markers.length)}
        {[...distinct].map(([key, marker]) => (
          <span key={key}>
            <span className="side-letter">{letterOf(marker)}</span>{" "}
            <bdi>
              {marker === own ? sideBySideText.ownMarker : displayText(marker.name, NAME_LENGTH)}
            </bdi>
          </span>
        ))}
      </p>
      {own !== undefined && <MarkerName key={at} name={own.name} onRename={rename} />}
    </div>
  );
}

/**
 * The shared timeline. It shows recording A on A's clock, but spans both recordings, from the
 * earlier beginning to the later end.
 */
function SharedTimeline({ pair, a }: { pair: RecordingPair; a: PaneApp }) {
  const { store } = usePage();
  const session = useStore(a.store, (state) => requireValue(state.session, "A is open"));
  const format = useAppStore(instantFormat);
  const from = useStore(pair.state, (state) => state.from);
  const to = useStore(pair.state, (state) => state.to);

  const source = useMemo(
    () => ({
      ...timelineSourceOf(store, session, format),
      owner: store.attachments,
      playheadTime: () => pair.state.getState().at,
      begin: from,
      end: () => to,
    }),
    [store, session, format, pair, from, to],
  );

  const { host, stage } = useTimelineStage({ session, source });
  // Esc clears the time range that is selected on the timeline. If there is none, keep the key from
  // the timeline, so that it closes the dialog.
  const hasTimeRange = useAppStore((state) => state.timeRange !== undefined);
  const keepEscape = (event: Pick<KeyboardEvent, "key" | "stopPropagation">): void => {
    if (event.key === "Escape" && !hasTimeRange) event.stopPropagation();
  };

  return (
    <div className="timeline" onKeyDownCapture={keepEscape}>
      {stage !== undefined && <TimeRangeButtons stage={stage} />}
      <div
        ref={host}
        className="timeline-host"
        tabIndex={0}
        role="slider"
        aria-label={sideBySideText.playhead}
        aria-valuenow={0}
        data-own-keys={hasTimeRange || undefined}
      />
      <span className="side-letter">A</span>
    </div>
  );
}

/** A button to the next or previous marker or divergence, with its key in the tooltip. */
export function StepButton(props: {
  step: "previousMarker" | "nextMarker" | "previousDivergence" | "nextDivergence";
  onClick: () => void;
}) {
  const { step, onClick } = props;
  const keys = shortcutOf([...COMPARISON_KEYS, ...PLAYBACK_KEYS], step);
  const title = `${sideBySideText[`${step}Hint`]} (${keys})`;
  return (
    <Button aria-keyshortcuts={keys} {...STEPPER} title={title} onClick={onClick}>
      {sideBySideText[step]}
    </Button>
  );
}
