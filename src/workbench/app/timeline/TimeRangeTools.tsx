/** The buttons and grips of the marked time range, and the name of the chosen marker. */
import { type KeyboardEvent, type PointerEvent, useEffect, useRef } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";
import type { TimelineStage, TimeRangeEnd, TimeRangeInView } from "./canvas/index.ts";
import { shortcutOf } from "#viewer/app/input/key-table.ts";
import { TIMELINE_KEYS } from "../keys/keys.ts";
import { timelineText } from "./time.text.ts";
import { passFocusOn } from "../ui/pass-focus-on.ts";
import { Button, IconButton } from "../ui/controls/index.ts";
import { useAppStore } from "../ui/page/index.ts";
import type { ChosenMarker } from "./use-timeline-stage.ts";
import type { Instant } from "#viewer/core/base/index.ts";

export function TimeRangeTools(props: { stage: TimelineStage; chosen: ChosenMarker | undefined }) {
  const { stage, chosen } = props;
  const marker = useAppStore((state) => state.markers.find(({ at }) => at === chosen?.at));
  if (chosen === undefined || marker === undefined) return <TimeRangeButtons stage={stage} />;

  return (
    <MarkerName
      key={marker.at}
      name={marker.name}
      isNew={chosen.isNew}
      onRename={(name) => stage.rename(name)}
      onSettle={() => stage.run({ type: "settle" })}
    />
  );
}

export function TimeRangeButtons({ stage }: { stage: TimelineStage }) {
  const timeRange = useAppStore((state) => state.timeRange);
  if (timeRange === undefined || timeRange.to <= timeRange.from) return null;

  return (
    <div className="line" role="group" aria-label={timelineText.selection}>
      <Button
        className="button quiet"
        title={shortcutOf(TIMELINE_KEYS, "zoomToRange")}
        onClick={() => stage.run({ type: "timeRange", act: "zoom" })}
      >
        {timelineText.zoomToSelection}
      </Button>
      <Button
        className="button quiet"
        title={shortcutOf(TIMELINE_KEYS, "loopRange")}
        onClick={() => stage.run({ type: "timeRange", act: "loop" })}
      >
        {timelineText.loopSelection}
      </Button>
      <IconButton
        icon="close"
        label={timelineText.clearSelection}
        keys={shortcutOf(TIMELINE_KEYS, "clearRange")}
        onClick={() => {
          passFocusOn();
          stage.run({ type: "timeRange", act: "drop" });
        }}
      />
    </div>
  );
}

/**
 * The field that renames a marker. For a new marker it takes the focus, and gives it back when the
 * name is done.
 */
export function MarkerName(props: {
  name: string;
  isNew?: boolean;
  /** Renames the marker, or deletes it if `name` is undefined. */
  onRename: (name: string | undefined) => void;
  onSettle?: () => void;
}) {
  const { name, isNew = false, onRename, onSettle } = props;
  const field = useRef<HTMLInputElement>(null);
  const before = useRef<Element | null>(null);

  useEffect(() => {
    if (!isNew) return;
    before.current = document.activeElement;
    field.current?.select();
  }, [isNew]);

  const returnFocus = (): void => {
    const { current } = before;
    if (current instanceof HTMLElement && current.isConnected && current !== document.body) {
      moveFocus(current);
    } else {
      passFocusOn();
    }
  };

  const settle = (): void => {
    returnFocus();
    onSettle?.();
  };

  return (
    <form
      className="line"
      aria-label={timelineText.marker}
      onSubmit={(event) => {
        event.preventDefault();
        settle();
      }}
    >
      <input
        ref={field}
        className="field"
        aria-label={timelineText.markerName}
        defaultValue={name}
        maxLength={40}
        data-own-keys
        onChange={(event) => onRename(event.target.value)}
        onKeyDown={(event) => {
          // Letters typed into a name must not control playback.
          event.stopPropagation();
          if (event.key === "Escape") settle();
        }}
      />
      <IconButton
        icon="close"
        label={timelineText.removeMarker}
        onClick={() => {
          returnFocus();
          onRename(undefined);
        }}
      />
    </form>
  );
}

/** An arrow key moves a grip by this fraction of the window, or ten times as far with Shift. */
const MOVE = 1 / 200;
const ARROWS: Readonly<Record<string, 1 | -1>> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
};

interface GripProps {
  readonly stage: TimelineStage;
  readonly timeRange: TimeRangeInView;
  readonly format: (at: Instant, decimals: 1) => string;
}

/** The grips at both ends of the marked time range, which mouse, finger and keys can move. */
export function TimeRangeGrips(props: GripProps) {
  return (
    <>
      <Grip end="begin" {...props} />
      <Grip end="end" {...props} />
    </>
  );
}

function Grip({ end, stage, timeRange, format }: GripProps & { end: TimeRangeEnd }) {
  /**
   * How far from the range's end the grip was pressed, so that the end doesn't jump to the pointer.
   */
  const offset = useRef(0);
  const x = end === "begin" ? timeRange.x0 : timeRange.x1;
  const isHeld = (event: PointerEvent): boolean =>
    event.currentTarget.hasPointerCapture(event.pointerId);

  const press = (event: PointerEvent): void => {
    event.currentTarget.setPointerCapture(event.pointerId);
    offset.current = x - event.clientX;
  };

  const drag = (event: PointerEvent): void => {
    if (!isHeld(event)) return;
    stage.run({ type: "edge", end, at: stage.instantAt(event.clientX + offset.current) });
  };

  const move = (event: KeyboardEvent): void => {
    const by = ARROWS[event.key];
    if (by === undefined || event.ctrlKey || event.altKey || event.metaKey) return;
    stage.run({ type: "edge", end, parts: by * MOVE * (event.shiftKey ? 10 : 1) });
    event.preventDefault();
    event.stopPropagation();
  };

  return (
    <div
      className="time-range-grip"
      role="slider"
      tabIndex={0}
      aria-label={timelineText.ends[end]}
      aria-valuenow={Math.round(timeRange[end])}
      aria-valuetext={format(timeRange[end] as Instant, 1)}
      data-own-keys
      style={{ left: x }}
      onPointerDown={press}
      onPointerMove={drag}
      onKeyDown={move}
    />
  );
}
