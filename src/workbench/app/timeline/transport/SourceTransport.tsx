/** The playback controls of the open source, with its clock, “Back to live” and its menu items. */
import { useRef } from "react";
import { RecordButton } from "../../capture/RecordButton.tsx";
import { captureText } from "../../capture/capture.text.ts";
import { captureOf } from "../../capture/capture.ts";
import { NowChip } from "../../incidents/alarms/index.ts";
import { shortcutOf } from "#viewer/app/input/key-table.ts";
import { TIMELINE_KEYS } from "../../keys/keys.ts";
import type { MenuItem } from "../../ui/MenuList.tsx";
import { usePage, useAppStore } from "../../ui/page/index.ts";
import type { Actions, AppStore, Session } from "../../store/index.ts";
import type { TimelineStage } from "../canvas/index.ts";
import { timelineText, timeText } from "../time.text.ts";
import { Clock, TimeBehindLive } from "./Clock.tsx";
import { ForkButtons, ForkNotice, forkItems, OneTimeButton } from "./Forks.tsx";
import type { TimeControls } from "./time-controls.ts";
import { type SourceMenu, Transport, useFittingControls } from "./Transport.tsx";
import { type Duration, duration } from "#viewer/core/base/index.ts";
import { DEFAULT_CAPACITY, MEMORY_PER_RECORD } from "#viewer/core/event-log/index.ts";
import { writeStored } from "../../browser/index.ts";

export function SourceTransport(props: {
  controls: TimeControls;
  timeline: TimelineStage | undefined;
  isFolded: boolean;
}) {
  const { controls, timeline, isFolded } = props;
  const { store, actions } = usePage();
  const row = useRef<HTMLDivElement>(null);
  const fitting = useFittingControls(row);
  const isPast = useAppStore(({ time }) => time !== undefined);
  const type = useAppStore(({ session }) => session?.name.type);
  const hasPlots = useAppStore((state) => state.showsPlots);

  // Add markers through the timeline, which then asks for the new marker's name.
  const mark = (): void => timeline?.run({ type: "mark" });
  const menu = (): SourceMenu => ({
    overflow: fitting.record ? [] : [...forkItems(store.getState()), ...recordItems(store)],
    timeline: [
      {
        id: "all",
        label: timelineText.showAll,
        keys: shortcutOf(TIMELINE_KEYS, "showAll"),
        onChoose: () => timeline?.run({ type: "all" }),
      },
      {
        id: "plots",
        label: timelineText.plots,
        isChecked: hasPlots,
        onChoose: actions.togglePlots,
      },
    ],
    source: sourceItems(store, actions),
  });

  return (
    <Transport
      ref={row}
      fitting={fitting}
      controls={{ ...controls, mark }}
      isFolded={isFolded}
      tools={<RecordButton mayStart={fitting.record && !isFolded} />}
      menu={menu}
    >
      <div className={`time-where line${isPast ? " is-past" : ""}`}>
        <Clock />
        <TimeBehindLive />
        {type === "simulation" && <ForkNotice />}
      </div>
      <div className="time-back line">
        {isPast && type !== "recording" && (
          <OneTimeButton className="button go-live" onClick={() => actions.goLive()}>
            {type === "live" ? timeText.goLive : timeText.toPresent}
          </OneTimeButton>
        )}
        {type === "simulation" && fitting.record && !isFolded && <ForkButtons />}
      </div>
      <div className="time-chip">
        <NowChip />
      </div>
    </Transport>
  );
}

function recordItems(store: AppStore): readonly MenuItem[] {
  if (store.getState().session?.name.type !== "live") return [];
  const capture = captureOf(store);
  const isRecording = capture.state.getState().recorder !== undefined;
  const label = isRecording ? captureText.stopHint : captureText.record;
  return [
    { id: "record", label, onChoose: () => void (isRecording ? capture.stop() : capture.record()) },
  ];
}

function sourceItems(store: AppStore, actions: Actions): readonly MenuItem[] {
  const { session, simulation } = store.getState();
  if (session === undefined) return [];
  if (simulation === undefined) return [historyItem(session)];
  const onChoose = (): void => void actions.restartSimulation();
  return [{ id: "restart", label: timeText.restart, onChoose }, historyItem(session)];
}

/**
 * The history sizes on offer, in messages. Each message is counted as `MEMORY_PER_RECORD` bytes.
 */
const CAPACITIES = [65_536, 262_144, 1_048_576, DEFAULT_CAPACITY, 4_194_304] as const;
/**
 * The least history from which the time to fill is estimated. Less would give a meaningless rate.
 */
const SHORTEST_RATE_MS = 10_000;

/** Lets the viewer choose how many messages the page keeps. */
function historyItem(session: Session): MenuItem {
  const { fullEventLog, journal } = session;
  const { capacity } = fullEventLog;

  const choose = (records: number) => (): void => {
    fullEventLog.setCapacity(records);
    journal.enforceLimit();
    writeStored("memory", String(records));
  };

  const choices = [...new Set([...CAPACITIES, capacity])].toSorted((a, b) => a - b);
  return {
    id: "history",
    label: `${timeText.history}: ${timeText.memory(capacity * MEMORY_PER_RECORD)}`,
    hint: timeText.historyHint,
    submenu: [
      {
        title: timeText.historyHint,
        items: choices.map((records) => ({
          id: String(records),
          label: timeText.historyLimit(
            records,
            records * MEMORY_PER_RECORD,
            timeToFill(session, records),
          ),
          isChecked: records === capacity,
          onChoose: choose(records),
        })),
      },
    ],
  };
}

/** Estimates how long `records` messages take to arrive, at the average rate of the stored ones. */
function timeToFill(session: Session, records: number): Duration | undefined {
  const { first, next, from } = session.fullEventLog;
  const passed = session.liveTime() - from;
  if (passed < SHORTEST_RATE_MS || next - first < 2) return undefined;
  return duration((records / (next - first)) * passed);
}
