/**
 * The clock with the time in view, and how far that is behind live. A click on the clock switches
 * between the time of day and the time since the start.
 */
import { useRef } from "react";
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { formatColumnAge } from "../../store/format.text.ts";
import { timeText } from "../time.text.ts";
import {
  type FormatInstant,
  type TimeFormat,
  type AppState,
  instantFormat,
} from "../../store/index.ts";
import { clockTime } from "../../store/drawing.ts";
import { MenuButton } from "../../ui/MenuButton.tsx";
import { useActions, useSampled, useAppStore } from "../../ui/page/index.ts";

/** How often the clock is updated while live. Showing decimals would cost frames all day long. */
const LIVE_MS = 1_000;
const PLAYING_MS = 100;
/**
 * How many of the clock's three decimals are invisible. Screen readers and copying still get them.
 */
const HIDDEN = 2;

export function Clock() {
  const actions = useActions();
  const format = useAppStore(instantFormat);
  const timeFormat = useAppStore((state) => state.timeFormat);
  const isLive = useAppStore(isLiveSource);

  const text = useSampled(
    (state, now) => clockText(format, isLive ? clockTime(state, now) : now, isLive ? 0 : 3),
    Object.is,
    isLive ? LIVE_MS : PLAYING_MS,
  );

  const dayFormat = useRef<TimeFormat>(timeFormat === "elapsed" ? "local" : timeFormat);
  const isElapsed = timeFormat === "elapsed";
  const hasTimeOfDay = useAppStore(({ session }) => session?.unixTimeAt !== undefined);

  const choose = (next: TimeFormat): void => {
    if (next !== "elapsed") dayFormat.current = next;
    actions.setTimeFormat(next);
  };

  const end = isLive ? text.length : text.length - HIDDEN;
  const digits = (
    <>
      {text.slice(0, end)}
      <span className="clock-rest">{text.slice(end)}</span>
    </>
  );

  return (
    <div className="clock line">
      <output translate="no" className="scrub-now" aria-label={timeText.playhead} aria-live="off">
        {hasTimeOfDay ? (
          <button
            type="button"
            title={isElapsed ? timeText.toTimeOfDay : timeText.toElapsed}
            onClick={() => choose(isElapsed ? dayFormat.current : "elapsed")}
          >
            {digits}
          </button>
        ) : (
          digits
        )}
      </output>
      {hasTimeOfDay ? (
        <MenuButton
          className="clock-zone muted small"
          name={`${timeText.zone}: ${format.zone}`}
          groups={[
            {
              items: (["local", "utc", "elapsed"] as const).map((id) => ({
                id,
                label: timeText.zones[id],
                isChecked: id === timeFormat,
                onChoose: () => choose(id),
              })),
            },
          ]}
        >
          {format.zone}
        </MenuButton>
      ) : (
        <span className="clock-zone muted small">{format.zone}</span>
      )}
    </div>
  );
}

/**
 * Formats the clock's time, which can be negative: of two recordings side by side, the second may
 * begin before the first, from whose start the time is counted.
 */
function clockText(format: FormatInstant, at: Instant, decimals: 0 | 3): string {
  const isNegative = at < 0 && format.dayShiftAt(at) === undefined;
  return isNegative ? `−${format(instant(Math.abs(at)), decimals)}` : format(at, decimals);
}

const isLiveSource = ({ session, time }: AppState): boolean =>
  session?.name.type === "live" && time === undefined;

/**
 * Shows how far the playhead is behind live (“24 s behind”), or how much of a recording is left.
 */
export function TimeBehindLive() {
  const type = useAppStore((state) => state.session?.name.type ?? "live");
  const newMessages = useAppStore((state) => state.time?.newMessages ?? 0);

  const distance = useSampled(
    ({ session, time }, now) =>
      session === undefined || time === undefined ? "" : formatColumnAge(now, session.liveTime()),
    Object.is,
    LIVE_MS,
  );
  if (distance === "") return null;

  const isLive = type === "live" && newMessages > 0;
  return (
    <p
      className="time-behind muted ellipsis"
      title={isLive ? timeText.newMessages(newMessages) : undefined}
    >
      {timeText.distance[type](distance)}
    </p>
  );
}
