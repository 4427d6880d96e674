/** The timeline of the open source: who led, and each node's role, over time. A click seeks. */
import { useMemo } from "react";
import { STEPPER } from "#viewer/app/input/double-click.ts";
import { duration } from "#viewer/core/base/index.ts";
import type { TimelineStage } from "./canvas/index.ts";
import { shortcutOf } from "#viewer/app/input/key-table.ts";
import { TIMELINE_KEYS } from "../keys/keys.ts";
import { type FormatInstant, type AppState, instantFormat, sourceKey } from "../store/index.ts";
import { timelineText } from "./time.text.ts";
import { usePage, useAppStore } from "../ui/page/index.ts";
import { Button, IconButton } from "../ui/controls/index.ts";
import { ReadingLine } from "../ui/ReadingLine.tsx";
import { TimeRangeGrips, TimeRangeTools } from "./TimeRangeTools.tsx";
import { TimelinePlots } from "./timeline-plots.ts";
import { timelineSourceOf } from "./timeline-source.ts";
import { type MountedTimelineProps, useTimelineStage } from "./use-timeline-stage.ts";
import { LoadingBar } from "../files/LoadingBar.tsx";

interface SessionTimelineProps extends Pick<MountedTimelineProps, "onStage"> {
  readonly isFolded: boolean;
}

export function SessionTimeline(props: SessionTimelineProps) {
  const { store } = usePage();
  const session = useAppStore((state) => state.session);
  const format = useAppStore(instantFormat);
  const source = useMemo(
    () => (session === undefined ? undefined : timelineSourceOf(store, session, format)),
    [store, session, format],
  );
  if (session === undefined || source === undefined) return null;
  return (
    <MountedTimeline
      key={sourceKey({ session })}
      {...props}
      session={session}
      source={source}
      format={format}
    />
  );
}

/**
 * Whether this is a touch screen, where a drag pans the timeline instead of marking a time range.
 */
const hasFinger = (): boolean => window.matchMedia("(pointer: coarse)").matches;

function MountedTimeline(
  props: SessionTimelineProps & MountedTimelineProps & { format: FormatInstant },
) {
  const { format, isFolded } = props;
  const { host, plots, stage, description, grips, chosen } = useTimelineStage(props);
  const hasPlots = useAppStore((state) => state.showsPlots) && !isFolded;
  const timeRange = useAppStore((state) => state.timeRange);
  const isSharing = useAppStore((state) => state.isSharing);
  const marked = timeRange && timeRangeText(timeRange, format);
  const hint = hasFinger() ? timelineText.fingerHint : timelineText.hint;
  const text = marked && isSharing ? timelineText.toShare(marked) : (marked ?? description);

  return (
    <>
      <ReadingLine
        text={text}
        fallback={isFolded ? "" : hint}
        tools={stage !== undefined && !isFolded && <ZoomButtons stage={stage} />}
      >
        {stage !== undefined && !isSharing && <TimeRangeTools stage={stage} chosen={chosen} />}
        <LoadingProgress />
      </ReadingLine>
      <div className="timeline">
        <div
          ref={host}
          className="timeline-host"
          tabIndex={0}
          role="slider"
          aria-label={timelineText.label}
          // A placeholder: `updateSliderAria` sets the real value when the timeline is drawn.
          aria-valuenow={0}
          data-own-keys
        />
        {stage !== undefined && grips !== undefined && (
          <TimeRangeGrips stage={stage} timeRange={grips} format={format} />
        )}
      </div>
      {stage !== undefined && hasPlots && (
        <TimelinePlots ref={plots} onSeek={(at) => stage.seek(at)} onReady={() => stage.redraw()} />
      )}
    </>
  );
}

function timeRangeText(
  { from, to }: NonNullable<AppState["timeRange"]>,
  format: FormatInstant,
): string {
  return timelineText.timeRange(format(from, 1), format(to, 1), duration(to - from));
}

const ZOOM = [
  ["minus", "zoomOut", 0.5],
  ["plus", "zoomIn", 2],
] as const;

function ZoomButtons({ stage }: { stage: TimelineStage }) {
  return (
    <div className="line" role="group" aria-label={timelineText.tools}>
      {ZOOM.map(([icon, action, factor]) => (
        <IconButton
          key={action}
          icon={icon}
          label={timelineText[action]}
          keys={shortcutOf(TIMELINE_KEYS, action)}
          {...STEPPER}
          onClick={() => stage.run({ type: "zoom", factor })}
        />
      ))}
      <Button
        className="button quiet"
        title={shortcutOf(TIMELINE_KEYS, "showAll")}
        onClick={() => stage.run({ type: "all" })}
      >
        {timelineText.showAll}
      </Button>
    </div>
  );
}

/** Shows how much of a recording has loaded, once its first part is on screen. */
function LoadingProgress() {
  const loading = useAppStore((state) => state.loading);
  return loading?.hasFirstPart === true ? <LoadingBar loading={loading} /> : null;
}
