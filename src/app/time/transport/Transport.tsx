/** The row of controls that move through time. What has no room in it is in its menu. */
import { useRef } from "react";
import type { TapeStage } from "../tape/canvas/index.ts";
import { timeText } from "../time.text.ts";
import { NowChip } from "../../incidents/alarms/index.ts";
import { RecordButton } from "../../capture/buttons/index.ts";
import { useActions, useView } from "../../parts/page/index.ts";
import { Button } from "../../parts/controls/index.ts";
import { SpeedMenu } from "./SpeedMenu.tsx";
import type { TimeControls } from "./time-controls.ts";
import { TransportButtons } from "./TransportButtons.tsx";
import { Clock, Distance } from "./Clock.tsx";
import { ForkButtons, ForkNotice } from "./Forks.tsx";
import { MoreMenu } from "./MoreMenu.tsx";
import { OneTimeButton } from "./OneTimeButton.tsx";
import { useRoom } from "./use-room.ts";

/** A simulation can't run faster. */
const MOST_SIMULATED = 100;

export interface TransportProps {
  readonly controls: TimeControls;
  readonly tape: TapeStage | undefined;
}

export function Transport({ controls, tape }: TransportProps) {
  const row = useRef<HTMLDivElement>(null);
  const room = useRoom(row);
  const time = useView((view) => view.time);
  const simulation = useView((view) => view.simulation);
  const type = useView((view) => view.session?.name.type);
  const isLiveSimulation = time === undefined && simulation !== undefined;
  const isPlaying = isLiveSimulation ? simulation.playing : time === undefined || time.playing;
  const speed = {
    time: controls,
    speed: time?.speed ?? simulation?.speed ?? 1,
    most: isLiveSimulation ? MOST_SIMULATED : undefined,
    title: isLiveSimulation ? timeText.simulationSpeed : undefined,
  };
  const isLooping = time?.loop !== undefined;
  const hasStretch = useView((view) => view.stretch !== undefined);
  const toggleLoop = (): void => {
    if (hasStretch && !isLooping) tape?.run({ type: "stretch", act: "loop" });
    else controls.toggleLoop();
  };
  return (
    <div ref={row} className="transport">
      <TransportButtons
        time={controls}
        isPlaying={isPlaying}
        isLiveSimulation={isLiveSimulation}
        isNewest={time === undefined}
        hasMessageSteps={room.messageSteps}
      />
      <div className="time-where line">
        <Clock />
        <Distance />
        {type === "simulation" && <ForkNotice />}
      </div>
      <div className="time-back line">
        {time !== undefined && type !== "recording" && <GoLive isLive={type === "live"} />}
        {type === "simulation" && room.record && <ForkButtons />}
      </div>
      <div className="time-chip">
        <NowChip />
      </div>
      <div className="transport-tools line">
        {room.speed && <SpeedMenu {...speed} />}
        {room.loop && (
          <Button
            className="button quiet"
            title={timeText.loopHint}
            aria-pressed={isLooping}
            onClick={toggleLoop}
          >
            {timeText.loop}
          </Button>
        )}
        {room.mark && (
          <Button className="button quiet" onClick={() => tape?.run({ type: "mark" })}>
            {timeText.mark}
          </Button>
        )}
        {/* It also watches over a recording that runs, and so is always there. */}
        <span hidden={!room.record}>
          <RecordButton />
        </span>
        <MoreMenu {...{ controls, tape, room, speed, isLooping, toggleLoop }} />
      </div>
    </div>
  );
}

function GoLive({ isLive }: { isLive: boolean }) {
  const actions = useActions();
  return (
    <OneTimeButton className="button go-live" onClick={() => actions.goLive()}>
      {isLive ? timeText.goLive : timeText.toPresent}
    </OneTimeButton>
  );
}
