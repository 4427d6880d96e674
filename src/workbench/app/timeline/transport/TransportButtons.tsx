/** The buttons that play and step. */
import { STEPPER } from "#viewer/app/input/double-click.ts";
import type { StepUnit } from "#workbench/core/history/playhead/index.ts";
import { type KeyAction, shortcutOf } from "#viewer/app/input/key-table.ts";
import { PLAYBACK_KEYS } from "../../keys/keys.ts";
import { timeText } from "../time.text.ts";
import { Button, LabelledButton } from "../../ui/controls/index.ts";
import type { TimeControls } from "./time-controls.ts";
import { type ToolIcon, TransportIcon } from "./TransportIcon.tsx";
import type { ComponentProps } from "react";

type StepKeyAction = Extract<KeyAction<typeof PLAYBACK_KEYS>, `${"previous" | "next"}${string}`>;

const STEPS = {
  previousChange: ["first", -1, "change"],
  previousMessage: ["back", -1, "message"],
  nextMessage: ["next", 1, "message"],
  nextChange: ["last", 1, "change"],
} as const satisfies Partial<Record<StepKeyAction, readonly [ToolIcon, 1 | -1, StepUnit]>>;

export function TransportButtons(props: {
  time: TimeControls;
  isPlaying: boolean;
  /** Whether the buttons run the simulation itself, instead of playing back its past. */
  isLiveSimulation: boolean;
  /** Whether the newest instant is in view, so that there is nothing to step forward to. */
  isNewest: boolean;
  hasSteps: boolean;
  /** Whether there is room for the buttons that step from message to message. */
  hasMessageSteps: boolean;
}) {
  const { time, isPlaying, isLiveSimulation, isNewest, hasSteps, hasMessageSteps } = props;
  const play = isLiveSimulation ? timeText.playSimulation : timeText.play;
  const pause = isLiveSimulation ? timeText.pauseSimulation : timeText.pause;

  const step = (
    action: keyof typeof STEPS,
    label: string = timeText[action],
    isDisabled = false,
  ) => {
    if (!hasSteps) return null;
    const [icon, by, unit] = STEPS[action];

    return (
      <ToolButton
        icon={icon}
        label={label}
        {...STEPPER}
        keys={shortcutOf(PLAYBACK_KEYS, action)}
        // Uses `aria-disabled`, so that the button keeps the focus on reaching the newest instant.
        aria-disabled={isDisabled}
        onClick={() => !isDisabled && time.step(by, unit)}
      />
    );
  };

  return (
    <div className="transport-buttons line">
      {step("previousChange")}
      {hasMessageSteps && step("previousMessage")}
      <Button
        className="button play"
        aria-label={isPlaying ? pause : play}
        aria-keyshortcuts={shortcutOf(PLAYBACK_KEYS, "toggle")}
        title={`${isPlaying ? pause : play} (${shortcutOf(PLAYBACK_KEYS, "toggle")})`}
        onClick={() => time.toggle()}
      >
        <TransportIcon icon={isPlaying ? "pause" : "play"} />
        {isPlaying ? timeText.pause : timeText.play}
      </Button>
      {isLiveSimulation
        ? step("nextMessage", timeText.stepSimulation)
        : hasMessageSteps && step("nextMessage", timeText.nextMessage, isNewest)}
      {/* In a narrow row, a live simulation drops this button: it has no next change yet. */}
      {(hasMessageSteps || !isLiveSimulation) && step("nextChange", timeText.nextChange, isNewest)}
    </div>
  );
}

interface ToolButtonProps extends ComponentProps<typeof LabelledButton> {
  icon: ToolIcon;
}

function ToolButton({ icon, ...more }: ToolButtonProps) {
  return (
    <LabelledButton {...more}>
      <TransportIcon icon={icon} />
    </LabelledButton>
  );
}
