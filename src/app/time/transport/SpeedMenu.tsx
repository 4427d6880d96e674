/** How fast time goes by, from a thousandth to a thousand times, and backwards. */
import { shortcutOf } from "../../keys/key-table.ts";
import { TIME_KEYS } from "../../keys/lazy-keys.ts";
import { timeText } from "../time.text.ts";
import { MenuButton } from "../../parts/menu/MenuButton.tsx";
import type { MenuGroup } from "../../parts/menu/MenuList.tsx";
import { Icon } from "../../parts/controls/index.ts";
import type { TimeControls } from "./time-controls.ts";

const SPEEDS = [0.001, 0.01, 0.1, 0.2, 0.5, 1, 2, 5, 10, 100, 1_000];

export interface SpeedProps {
  readonly time: TimeControls;
  /** Negative backwards. */
  readonly speed: number;
  /** A simulation can't run faster. */
  readonly most?: number | undefined;
  readonly title?: string | undefined;
}

export function speedGroups({ time, speed, most = Infinity }: SpeedProps): readonly MenuGroup[] {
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
          keys: shortcutOf(TIME_KEYS, "rewind"),
          isChecked: speed < 0,
          onChoose: () => time.rewind(),
        },
      ],
    },
  ];
}

export function SpeedMenu(props: SpeedProps) {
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
