/**
 * The transport: the row of playback controls, used for the open source and for two recordings side
 * by side. Controls that don't fit in the row are in its menu.
 */
import { type ReactNode, type RefObject, useLayoutEffect, useState } from "react";
import { shortcutOf } from "#viewer/app/input/key-table.ts";
import { PLAYBACK_KEYS } from "../../keys/keys.ts";
import { Button, Icon } from "../../ui/controls/index.ts";
import { MenuButton } from "../../ui/MenuButton.tsx";
import type { MenuGroup, MenuItem } from "../../ui/MenuList.tsx";
import { useAppStore } from "../../ui/page/index.ts";
import { timeText } from "../time.text.ts";
import type { TimeControls } from "./time-controls.ts";
import { TransportButtons } from "./TransportButtons.tsx";

/** The highest speed at which a simulation can run, as a multiple of real time. */
const MOST_SIMULATED = 100;
/**
 * The least width of the row at which each control is shown. It is in rem, so that larger text
 * needs a wider page.
 */
const LEAST_WIDTH = { messageSteps: 44, record: 54, speed: 59, loop: 64, mark: 70 } as const;

type FittingControls = Readonly<Record<keyof typeof LEAST_WIDTH, boolean>>;

/** What the page's source adds to the menu. */
export interface SourceMenu {
  /** The source's controls that don't fit in the row. */
  readonly overflow: readonly MenuItem[];
  readonly timeline: readonly MenuItem[];
  readonly source: readonly MenuItem[];
}

interface TransportProps {
  readonly ref: RefObject<HTMLDivElement | null>;
  readonly fitting: FittingControls;
  readonly controls: TimeControls;
  /** What is shown between the playback buttons and the tools, such as the clock. */
  readonly children: ReactNode;
  /** Extra tools, shown before the menu button. */
  readonly tools?: ReactNode;
  readonly menu?: () => SourceMenu;
  /** Whether the row is compact. Stepping, speed, loop, markers and the menu are then left out. */
  readonly isFolded?: boolean;
}

export function Transport(props: TransportProps) {
  const { ref, fitting, controls, children, tools, isFolded = false } = props;
  const isPlaying = useAppStore(({ time, simulation }) => (time ?? simulation)?.playing ?? true);
  const isNewest = useAppStore(({ time }) => time === undefined);
  const isSimulation = useAppStore(({ simulation }) => simulation !== undefined);

  return (
    <div ref={ref} className="transport">
      <TransportButtons
        time={controls}
        isPlaying={isPlaying}
        isLiveSimulation={isNewest && isSimulation}
        isNewest={isNewest}
        hasSteps={!isFolded}
        hasMessageSteps={fitting.messageSteps}
      />
      {children}
      <div className="transport-tools line">{isFolded ? tools : <Tools {...props} />}</div>
    </div>
  );
}

function Tools({ fitting, controls, tools, menu }: TransportProps) {
  const time = useAppStore((state) => state.time);
  const simulation = useAppStore((state) => state.simulation);
  const isLiveSimulation = time === undefined && simulation !== undefined;

  const speed = {
    time: controls,
    speed: (time ?? simulation)?.speed ?? 1,
    most: isLiveSimulation ? MOST_SIMULATED : undefined,
    title: isLiveSimulation ? timeText.simulationSpeed : undefined,
  };

  const timeRange = useAppStore((state) => state.timeRange);
  const loop = {
    isChecked: time?.loop !== undefined,
    onChoose: () => controls.toggleLoop(timeRange),
  };

  const groups = (): readonly MenuGroup[] => {
    const { overflow = [], timeline = [], source = [] } = menu?.() ?? {};
    const rewind = {
      id: "rewind",
      label: timeText.rewind,
      keys: shortcutOf(PLAYBACK_KEYS, "rewind"),
      isChecked: speed.speed < 0,
      onChoose: () => controls.rewind(),
    };

    return [[...overflowItems(fitting, speed, loop), ...overflow], [rewind, ...timeline], source]
      .filter((items) => items.length > 0)
      .map((items) => ({ items }));
  };

  return (
    <>
      {fitting.speed && <SpeedMenu {...speed} />}
      {fitting.loop && (
        <Button
          className="button quiet"
          title={timeText.loopHint}
          aria-pressed={loop.isChecked}
          onClick={loop.onChoose}
        >
          {timeText.loop}
        </Button>
      )}
      {fitting.mark && (
        <Button className="button quiet" onClick={() => controls.mark()}>
          {timeText.mark}
        </Button>
      )}
      {tools}
      <MenuButton
        className="icon-button"
        name={timeText.more}
        title={timeText.more}
        groups={groups}
      >
        <Icon name="more" />
      </MenuButton>
    </>
  );
}

type LoopItem = Pick<MenuItem, "isChecked" | "onChoose">;

function overflowItems(fitting: FittingControls, speed: SpeedProps, loop: LoopItem): MenuItem[] {
  const { time: controls } = speed;
  const step = (action: "previousMessage" | "nextMessage", by: 1 | -1): MenuItem => ({
    id: action,
    label: timeText[action],
    keys: shortcutOf(PLAYBACK_KEYS, action),
    onChoose: () => controls.step(by, "message"),
  });

  const items: MenuItem[] = [];
  if (!fitting.messageSteps) items.push(step("previousMessage", -1), step("nextMessage", 1));

  if (!fitting.speed) {
    const label = `${timeText.speed} ${timeText.speedValue(speed.speed)}`;
    items.push({ id: "speed", label, submenu: speedGroups(speed) });
  }

  if (!fitting.loop) items.push({ id: "loop", label: timeText.loop, ...loop });
  if (!fitting.mark) {
    items.push({ id: "mark", label: timeText.mark, onChoose: () => controls.mark() });
  }

  return items;
}

/** Measures the transport's row, and says which controls fit in it. */
export function useFittingControls(row: RefObject<HTMLElement | null>): FittingControls {
  /** How many controls fit. */
  const [count, setCount] = useState(0);
  useLayoutEffect(() => {
    const element = row.current;
    if (element === null) return undefined;

    const measure = (): void => {
      const rem = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
      const width = element.clientWidth / rem;
      setCount(Object.values(LEAST_WIDTH).filter((least) => width >= least).length);
    };

    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [row]);

  const entries = Object.keys(LEAST_WIDTH).map((name, place) => [name, place < count]);
  return Object.fromEntries(entries) as FittingControls;
}

const SPEEDS = [0.001, 0.01, 0.1, 0.2, 0.5, 1, 2, 5, 10, 100, 1_000];

interface SpeedProps {
  readonly time: TimeControls;
  /** The present speed, which is negative when playing backwards. */
  readonly speed: number;
  /** The highest speed that is offered. */
  readonly most?: number | undefined;
  readonly title?: string | undefined;
}

function speedGroups({ time, speed, most = Infinity }: SpeedProps): readonly MenuGroup[] {
  const now = Math.abs(speed);
  const speeds = [...new Set([...SPEEDS, now])].filter((each) => each <= most);

  return [
    {
      items: speeds
        .toSorted((a, b) => a - b)
        .map((each) => ({
          id: String(each),
          label: timeText.speedValue(each),
          isChecked: each === now,
          onChoose: () => time.setSpeed(speed < 0 ? -each : each),
        })),
    },
    {
      items: [
        {
          id: "backwards",
          label: timeText.rewind,
          keys: shortcutOf(PLAYBACK_KEYS, "rewind"),
          isChecked: speed < 0,
          onChoose: () => time.rewind(),
        },
      ],
    },
  ];
}

/** The menu that sets the speed, from a thousandth to a thousand times real time, or backwards. */
function SpeedMenu(props: SpeedProps) {
  const value = timeText.speedValue(props.speed);
  return (
    <MenuButton
      className="button quiet speed"
      name={`${timeText.speed} ${value}`}
      title={props.title ?? timeText.playbackSpeed}
      groups={() => speedGroups(props)}
    >
      {timeText.speed} <span className="speed-value">{value}</span>
      <Icon name="down" />
    </MenuButton>
  );
}
