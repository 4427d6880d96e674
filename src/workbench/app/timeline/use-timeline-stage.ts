/** Mounts the timeline in its element, and keeps it up to date with the store. */
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "react";
import { type Instant, instant } from "#viewer/core/base/index.ts";
import {
  type TimeRangeInView,
  type TimelineSource,
  type TimelineStage,
  mountTimeline,
} from "./canvas/index.ts";
import { drawnState } from "../store/drawing.ts";
import type { Session } from "../store/index.ts";
import { useActions, usePage, useSampled, useAppStore } from "../ui/page/index.ts";
import type { DrawPlots } from "./plots/Plots.tsx";
import { drawPlots } from "./timeline-plots.ts";
import { incidentRange, setLoop } from "./timeline-source.ts";

/**
 * How often the timeline is told the playhead's time: rarely while live, when it moves by itself.
 */
const LIVE_MS = 1_000;
const PAST_MS = 100;

export interface MountedTimelineProps {
  readonly session: Session;
  readonly source: TimelineSource;
  readonly onStage?: (stage: TimelineStage | undefined) => void;
}

/** The marker whose name can be edited. A new one's name gets the focus. */
export interface ChosenMarker {
  readonly at: number;
  readonly isNew: boolean;
}

export function useTimelineStage({ session, source, onStage }: MountedTimelineProps) {
  const { store } = usePage();
  const actions = useActions();
  const host = useRef<HTMLDivElement>(null);
  const plots = useRef<DrawPlots>(null);
  const [stage, setStage] = useState<TimelineStage | undefined>(undefined);

  /** Describes the instant in view; undefined while live. */
  const [description, setDescription] = useState<string | undefined>(undefined);
  const [grips, setGrips] = useState<TimeRangeInView | undefined>(undefined);
  const [chosen, setChosen] = useState<ChosenMarker | undefined>(undefined);
  const props = useTimelineProps(session, source);
  const latest = useRef(props);
  useLayoutEffect(() => {
    latest.current = props;
  });

  useEffect(() => {
    if (host.current === null) return undefined;
    const mounted = mountTimeline(host.current, latest.current, {
      seek: (at) => actions.seek(at),
      goLive: () => actions.goLive(),
      setLoop: (range) => setLoop(actions, range),
      openProblem: ({ from }) => actions.openIncident(instant(from)),
      onChange: () => setChosen(chosenIn(mounted)),
      onHint: (text) => store.getState().setHint("timeline", text),
      onDescribe: setDescription,
      onDraw: (drawn) => {
        drawPlots(plots.current, drawn);
        setGrips((last) => (isSame(drawn.timeRange, last) ? last : drawn.timeRange));
      },
    });

    setStage(mounted);
    setChosen(chosenIn(mounted));
    onStage?.(mounted);

    return () => {
      setStage(undefined);
      onStage?.(undefined);
      store.getState().setHint("timeline", undefined);
      mounted.close();
    };
  }, [store, actions, onStage]);

  useEffect(() => stage?.update(props), [stage, props]);
  useFollow(stage);
  return { host, plots, stage, description, grips, chosen };
}

function chosenIn({ state }: TimelineStage): ChosenMarker | undefined {
  return state.chosen === undefined ? undefined : { at: state.chosen, isNew: state.isNaming };
}

function isSame(a: TimeRangeInView | undefined, b: TimeRangeInView | undefined): boolean {
  return a?.x0 === b?.x0 && a?.x1 === b?.x1 && a?.begin === b?.begin && a?.end === b?.end;
}

/** Returns a new object whenever the timeline must be redrawn. */
function useTimelineProps(session: Session, source: TimelineSource) {
  const theme = useAppStore((state) => state.theme);
  const loop = useAppStore((state) => state.time?.loop);
  const incidentAt = useAppStore((state) => state.incidentAt);
  const cardId = useAppStore((state) => state.cardId);
  const markers = useAppStore((state) => state.markers);
  const timeRange = useAppStore((state) => state.timeRange);
  const { logs } = session;
  const gaps = logs?.gaps;

  const incident = useMemo(
    () => incidentRange(session, { incidentAt, cardId }),
    [session, incidentAt, cardId],
  );

  return useMemo(
    () => ({
      source,
      theme,
      loop: loop && { begin: loop.from, end: loop.to },
      incident,
      gaps,
      // The timeline reads these from the store, but must be told when others change them.
      markers,
      timeRange,
    }),
    [source, theme, loop, incident, gaps, markers, timeRange],
  );
}

/** Tells the timeline what time it is, and that messages arrived. */
function useFollow(stage: TimelineStage | undefined): void {
  const version = useAppStore((state) => state.version);
  const isPast = useAppStore((state) => state.time !== undefined);

  const playheadTime = useSampled<Instant | undefined>(
    ({ session }, now) => (session?.playhead === undefined ? undefined : now),
    Object.is,
    isPast ? PAST_MS : LIVE_MS,
  );

  useEffect(() => stage?.setPlayhead(playheadTime), [stage, playheadTime]);
  useEffect(() => stage?.setVersion(version), [stage, version]);

  // Redraw at once when an outage begins or ends, or the drawn moment passes that, so that the band
  // never lags behind the header.
  const { store } = usePage();
  const leaderlessSince = useRef<Instant>(undefined);
  useEffect(
    () =>
      store.subscribe((state) => {
        const since = drawnState(state).cluster.leaderlessSince;
        if (since !== leaderlessSince.current) stage?.redraw();
        leaderlessSince.current = since;
      }),
    [store, stage],
  );
}
