/** The transport's menu: what is used seldom, and what has no room in the row. */
import { useStore } from "zustand";
import type { TapeStage } from "../tape/canvas/index.ts";
import { captureOf } from "../../capture/recorder/index.ts";
import { shortcutOf } from "../../keys/key-table.ts";
import { TAPE_KEYS, TIME_KEYS } from "../../keys/lazy-keys.ts";
import { captureText } from "../../capture/capture.text.ts";
import { tapeText, timeText } from "../time.text.ts";
import { MenuButton } from "../../parts/menu/MenuButton.tsx";
import type { MenuGroup, MenuItem } from "../../parts/menu/MenuList.tsx";
import { usePage } from "../../parts/page/index.ts";
import { Icon } from "../../parts/controls/index.ts";
import { togglePlots, usePlots } from "../tape/use-plots.ts";
import { type SpeedProps, speedGroups } from "./SpeedMenu.tsx";
import type { TimeControls } from "./time-controls.ts";
import { forkItems } from "./Forks.tsx";
import { historyItem } from "./history-limit.ts";
import type { FittingControls } from "./use-room.ts";

interface TimeMenuProps {
  readonly controls: TimeControls;
  readonly tape: TapeStage | undefined;
  readonly room: FittingControls;
  readonly speed: SpeedProps;
  readonly isLooping: boolean;
  readonly toggleLoop: () => void;
}

export function MoreMenu(props: TimeMenuProps) {
  const { view, actions } = usePage();
  const capture = captureOf(view);
  const isRecording = useStore(capture.state, ({ recorder }) => recorder !== undefined);
  const hasPlots = usePlots();
  const groups = (): readonly MenuGroup[] => {
    const { session, simulation } = view.getState();
    const record: MenuItem = {
      id: "record",
      label: isRecording ? captureText.stopHint : captureText.record,
      onChoose: () => void (isRecording ? capture.stop() : capture.record()),
    };
    const canRecord = !props.room.record && session?.name.type === "live";
    return [
      {
        items: [
          ...withoutRoom(props),
          ...(props.room.record ? [] : forkItems(view.getState())),
          ...(canRecord ? [record] : []),
        ],
      },
      {
        items: [
          {
            id: "rewind",
            label: timeText.rewind,
            keys: shortcutOf(TIME_KEYS, "rewind"),
            isChecked: props.speed.speed < 0,
            onChoose: () => props.controls.rewind(),
          },
          {
            id: "all",
            label: tapeText.showAll,
            keys: shortcutOf(TAPE_KEYS, "showAll"),
            onChoose: () => props.tape?.run({ type: "all" }),
          },
          { id: "plots", label: tapeText.plots, isChecked: hasPlots, onChoose: togglePlots },
        ],
      },
      {
        items: [
          ...(simulation === undefined
            ? []
            : [
                {
                  id: "restart",
                  label: timeText.restart,
                  onChoose: () => void actions.restartSimulation(),
                },
              ]),
          ...(session === undefined ? [] : [historyItem(session)]),
        ],
      },
    ].filter(({ items }) => items.length > 0);
  };
  return (
    <MenuButton className="icon-button" name={timeText.more} title={timeText.more} groups={groups}>
      <Icon name="more" />
    </MenuButton>
  );
}

function withoutRoom(props: TimeMenuProps): readonly MenuItem[] {
  const { controls, tape, room, speed, isLooping, toggleLoop } = props;
  const items: MenuItem[] = [];
  if (!room.messageSteps) {
    for (const [action, by] of [
      ["previousMessage", -1],
      ["nextMessage", 1],
    ] as const) {
      items.push({
        id: action,
        label: timeText[action],
        keys: shortcutOf(TIME_KEYS, action),
        onChoose: () => controls.step(by, "message"),
      });
    }
  }
  if (!room.speed) {
    items.push({
      id: "speed",
      label: `${timeText.speed} ${timeText.speedValue(speed.speed)}`,
      submenu: speedGroups(speed),
    });
  }
  if (!room.loop) {
    items.push({
      id: "loop",
      label: timeText.loop,
      isChecked: isLooping,
      onChoose: toggleLoop,
    });
  }
  if (!room.mark) {
    items.push({ id: "mark", label: timeText.mark, onChoose: () => tape?.run({ type: "mark" }) });
  }
  return items;
}
