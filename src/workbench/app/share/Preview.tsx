/** A preview of the image as it will be saved, with its caption. */
import { useCallback, useEffect, useEffectEvent, useMemo, useRef } from "react";
import { useStore } from "zustand";
import { onCanvasReset } from "../browser/index.ts";
import { shareText } from "./export.text.ts";
import { sequenceSaver } from "../sequence/index.ts";
import type { Instant } from "#viewer/core/base/index.ts";
import { electionImageState } from "./election-image.ts";
import { instantInIncident } from "./time-range.ts";
import type { AppState, AppStore } from "../store/index.ts";
import { appStateAt } from "../playback/index.ts";
import { usePage } from "../ui/page/index.ts";
import { drawImage, stateOfImage } from "./save-images.ts";
import type { ShareInput } from "./save-files.ts";
import { type ChosenTimeRange, chosenElection, openedCard } from "./use-time-range.ts";

/** A delay before drawing, so that typing a title stays fast. */
const FIRST_MS = 100;
const EVERY_MS = 1_000;
/** The preview's scale. Half size is sharp at the panel's width, even on a high-density screen. */
const RATIO = 0.5;

export function Preview({ shared }: { shared: ShareInput }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const { store, imageState, composer, title, theme, keepsTexts } = shared;
  const hasSequence = useStore(sequenceSaver, ({ save }) => save !== undefined);
  const drewBallots = useRef(false);
  const drawnAt = useRef<unknown>(undefined);

  const draw = useCallback((): void => {
    const kind = hasSequence ? "sequence" : "graph";
    const image = { store, imageState, composer, title, theme, keepsTexts };
    const { session, slowMotion, showsBallots } = stateOfImage(image, kind);
    const at = slowMotion ?? session?.playheadTime();
    const isDrawn = at === drawnAt.current && showsBallots === drewBallots.current;
    if (canvas.current === null || isDrawn) return;

    drawnAt.current = at;
    drewBallots.current = showsBallots;
    void drawImage(canvas.current, kind, image, RATIO).catch(() => {
      drawnAt.current = undefined;
    });
  }, [store, imageState, composer, title, theme, keepsTexts, hasSequence]);

  useEffect(() => {
    drawnAt.current = undefined;
    const timer = window.setTimeout(draw, FIRST_MS);
    return () => window.clearTimeout(timer);
  }, [draw]);

  // This timer outlives each change, so that a steady run of changes can't keep the preview blank.
  const drawLatest = useEffectEvent(draw);
  useEffect(() => {
    const redraw = (): void => {
      drawnAt.current = undefined;
      drawLatest();
    };

    const timer = window.setInterval(drawLatest, EVERY_MS);
    const stopListening = canvas.current && onCanvasReset(canvas.current, redraw);
    return () => {
      stopListening?.();
      window.clearInterval(timer);
    };
  }, []);

  return (
    <div className="share-preview" role="img" aria-label={shareText.preview}>
      <canvas ref={canvas} />
    </div>
  );
}

/**
 * Returns a function that gives the app's state at the instant that a shared image shows. That is
 * the instant in view if it is within the time range, and otherwise the range's end. For an
 * incident it is always within the incident itself, not in the seconds around it. An election
 * is pictured with its votes and its winner, unless the viewer has gone to an instant of it.
 */
export function useImageState(chosen: ChosenTimeRange): () => AppState {
  const { store } = usePage();
  const { name, timeRange, goesOn, election } = chosen;
  const { from, to } = timeRange;
  return useMemo(
    () => imageStateGetter(store, { name, timeRange: { from, to }, goesOn, election }),
    [store, name, from, to, goesOn, election],
  );
}

function imageStateGetter(store: AppStore, chosen: Omit<ChosenTimeRange, "names">): () => AppState {
  const { name, timeRange, goesOn } = chosen;
  const { from, to } = timeRange;
  let past: { readonly at: Instant; readonly state: AppState } | undefined;
  let won: { readonly at: Instant; readonly state: AppState } | undefined;

  return () => {
    const state = store.getState();
    const { session } = state;
    if (session === undefined || state.slowMotion !== undefined) return state;

    const inView = session.playheadTime();
    const card = name === "incident" ? openedCard(state, session) : undefined;
    const election = chosenElection(state, chosen);

    if (election?.to !== undefined) {
      const isPausedInIt =
        state.time?.playing === false && election.from < inView && inView < election.to;
      if (isPausedInIt) return state;
      if (won?.at !== election.to) {
        won = { at: election.to, state: electionImageState(state, election) };
      }
      return won.state;
    }

    const inTimeRange = goesOn || (from <= inView && inView <= to) ? inView : to;
    const at = card === undefined ? inTimeRange : instantInIncident(card, inView, to);
    if (at === inView) return state;

    if (past?.at !== at) past = { at, state: appStateAt(state, at) };
    return past.state;
  };
}
