/**
 * The dock, the bar of time controls at the bottom of the page. It unfolds from one row into the
 * whole timeline.
 */
import { useCallback, useRef, useState } from "react";
import { DemoActions } from "../demo/DemoButtons.tsx";
import { Icon } from "../ui/controls/index.ts";
import { useActions, useAppStore } from "../ui/page/index.ts";
import { timelineText, timeText } from "./time.text.ts";
import type { TimelineStage } from "./canvas/index.ts";
import { useReceiveFocus } from "../ui/pass-focus-on.ts";
import { SessionTimeline } from "./SessionTimeline.tsx";
import { useTimeKeys } from "./transport/time-keys.ts";
import { SourceTransport } from "./transport/SourceTransport.tsx";
import { useTimeControls } from "./transport/time-controls.ts";
import { useIsProjected } from "../ui/projector.ts";
import { OverflowButton } from "../ui/OverflowButton.tsx";

/**
 * Only a live source starts folded, unless the viewer chose otherwise. A projector always starts
 * folded, and leaves that choice alone.
 */
function useFolding(): readonly [isFolded: boolean, setFolded: (isFolded: boolean) => void] {
  const { setTimelineFolded } = useActions();
  const onProjector = useState(true);
  const isFolded = useAppStore(
    (state) => state.isTimelineFolded ?? state.session?.name.type === "live",
  );
  return useIsProjected() ? onProjector : [isFolded, setTimelineFolded];
}

export function TimeBar() {
  const bar = useRef<HTMLElement>(null);
  const [timeline, setTimeline] = useState<TimelineStage | undefined>(undefined);
  const controls = useTimeControls();
  const isSlow = useAppStore((state) => state.slowMotion !== undefined);
  const [isFolded, setTimelineFolded] = useFolding();

  const focus = useCallback(
    (target: HTMLElement) => {
      // Slow motion hides the playhead, so no key may move it.
      if (isSlow) return undefined;
      if (["graph", "sequence", "groups"].includes(target.id)) return "picture";
      // The demo's buttons are in the dock, but count as the picture: an arrow key on them must not
      // seek into the past.
      if (target.closest(".demo-actions") !== null) return "picture";
      return bar.current?.contains(target) === true ? "controls" : undefined;
    },
    [isSlow],
  );

  useTimeKeys(focus, controls);
  useReceiveFocus();

  return (
    <section ref={bar} className={isFolded ? "time is-folded" : "time"} aria-label={timeText.label}>
      <SourceTransport controls={controls} timeline={timeline} isFolded={isFolded} />
      <SessionTimeline onStage={setTimeline} isFolded={isFolded} />
      <OverflowButton
        className="button quiet time-fold"
        title={timelineText.foldHint}
        aria-expanded={!isFolded}
        action={{
          id: "timeline",
          label: timelineText.label,
          onChoose: () => setTimelineFolded(!isFolded),
        }}
      >
        {timelineText.label}
        <Icon name="down" />
      </OverflowButton>
      <DemoActions />
    </section>
  );
}
