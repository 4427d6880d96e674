/** The dock below the picture and the panel: one row, which unfolds into the whole timeline. */
import { useCallback, useRef, useState } from "react";
import { CrashLeader } from "../demo/DemoButtons.tsx";
import { Button, Icon } from "../parts/controls/index.ts";
import { setFolded, useIsFolded } from "./folding.ts";
import { tapeText, timeText } from "./time.text.ts";
import type { TapeStage } from "./tape/canvas/index.ts";
import { useReceiveFocus } from "../parts/lazy/pass-focus-on.ts";
import { SessionTape } from "./tape/SessionTape.tsx";
import { useTimeKeys } from "./transport/time-keys.ts";
import { SourceTransport } from "./transport/SourceTransport.tsx";
import { useTimeControls } from "./transport/time-controls.ts";

export function TimeBar() {
  const bar = useRef<HTMLElement>(null);
  const [tape, setTape] = useState<TapeStage | undefined>(undefined);
  const { controls, enqueue } = useTimeControls();
  const isFolded = useIsFolded();
  const focus = useCallback((target: HTMLElement) => {
    if (["graph", "diagram", "groups"].includes(target.id)) return "picture";
    return bar.current?.contains(target) === true ? "controls" : undefined;
  }, []);
  useTimeKeys(focus, controls);
  useReceiveFocus();
  return (
    <section ref={bar} className={isFolded ? "time is-folded" : "time"} aria-label={timeText.label}>
      <SourceTransport controls={controls} tape={tape} isFolded={isFolded} />
      <SessionTape enqueue={enqueue} onStage={setTape} isFolded={isFolded} />
      <Button
        className="button quiet time-fold"
        title={tapeText.foldHint}
        aria-expanded={!isFolded}
        onClick={() => setFolded(!isFolded)}
      >
        {tapeText.label}
        <Icon name="down" />
      </Button>
      <CrashLeader />
    </section>
  );
}
