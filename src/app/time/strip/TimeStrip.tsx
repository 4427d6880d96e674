/** The strip below picture and panel: one row that moves through time, and the tape. */
import { useCallback, useRef, useState } from "react";
import { timeText } from "../time.text.ts";
import type { TapeStage } from "../tape/canvas/index.ts";
import { useReceiveFocus } from "../../parts/lazy/pass-focus-on.ts";
import { SessionTape } from "../tape/SessionTape.tsx";
import { useTimeKeys } from "../transport/index.ts";
import { Transport } from "./Transport.tsx";
import { useTimeControls } from "./use-time-controls.ts";

export function TimeStrip() {
  const strip = useRef<HTMLElement>(null);
  const [tape, setTape] = useState<TapeStage | undefined>(undefined);
  const { controls, enqueue } = useTimeControls();
  const focus = useCallback((target: HTMLElement) => {
    if (target.id === "graph" || target.id === "diagram") return "picture";
    return strip.current?.contains(target) === true ? "strip" : undefined;
  }, []);
  useTimeKeys(focus, controls);
  useReceiveFocus();
  return (
    <section ref={strip} className="time" aria-label={timeText.label}>
      <Transport controls={controls} tape={tape} />
      <SessionTape enqueue={enqueue} onStage={setTape} />
    </section>
  );
}
