/**
 * Makes a run with captions behave like a lesson: handles its keys, marks the captions on the
 * timeline, and pauses at them during a replay.
 */
import { useEffect } from "react";
import { readAddress } from "#workbench/app/browser/index.ts";
import { LESSON_KEYS } from "#workbench/app/keys/later-keys.ts";
import { setLectureRun } from "#workbench/app/browser/run-links.ts";
import { usePage, useAppStore, useStepKeys } from "#workbench/app/ui/page/index.ts";
import type { AppState, AppStore, LessonPlace } from "#workbench/app/store/index.ts";
import { type ProjectorView, finishedStep } from "../../lessons/index.ts";
import { simulationOf } from "../../simulation-view.ts";
import { createServedEnvironment } from "#workbench/app/sources/index.ts";
import { instantOf, runAddress } from "../../simulation/index.ts";
import { type SideColumn, playground, usePlayground, closeSide } from "../playground-state.ts";
import { captionControls, showAnswer } from "./caption-controls.ts";
import { keepCaptionPlace } from "./caption-place.ts";
import { useCaptionStop, resetCaptions } from "./caption-state.ts";
import { keepLeftLessons } from "./left-lessons.ts";

/**
 * Runs the captions, and returns what is in view. While `isQuestionOpen`, the playground hides the
 * actions, the conflict marks and the future part of the time strip.
 */
export function useCaptions(projector: ProjectorView) {
  const page = usePage();
  const { store, actions } = page;
  const controls = captionControls(page);
  const place = useAppStore(({ lesson }) => lesson);
  const name = useAppStore(({ session }) => session?.name);
  const isCaptioned = useAppStore((state) => captionsOf(state).length > 0);
  const isLed = place !== undefined || isCaptioned;
  const isFinished = useAppStore((state) => finishedStep(state) !== undefined);

  useStepKeys(LESSON_KEYS, {
    ...(isFinished && { goBack: controls.goBack }),
    ...(isLed && {
      // A slide's clicker can't choose an answer.
      goOn: (key) =>
        readAddress().isEmbedded && key !== "ArrowRight" ? controls.skipOn() : controls.goOn(),
      goBack: controls.goBack,
      choose: (key) => controls.choose(Number(key) - 1),
      blank: projector.isOn ? projector.blank : undefined,
    }),
    replay: place && (() => actions.setLesson({ id: place.id, step: place.step })),
  });

  useEffect(() => {
    resetCaptions();
    if (playground.getState().side === "caption") closeSide();
    showAsMarkers(store, []);
    return store.subscribe((now, before) => {
      if (now.session?.name === name && now.simulation !== before.simulation) {
        follow(store, now, before);
      }
    });
  }, [store, name]);

  useEffect(() => keepLeftLessons(store), [store]);
  useEffect(() => name && keepCaptionPlace(store), [store, name]);
  useEffect(() => place && keepEditsInLecture(store, place), [store, place]);

  const state = useCaptionStop((stop) => stop?.state);
  const hasSide = usePlayground(({ side }) => side !== undefined);
  const isQuestionOpen = state === "asking";
  const hasQuestion = isQuestionOpen || (state === "answered" && !hasSide);

  return { isCaptioned, hasCaption: state !== undefined, hasQuestion, isQuestionOpen };
}

/** A lecture's runs are stored in its address, which must follow what is typed into the editor. */
function keepEditsInLecture(store: AppStore, place: LessonPlace): () => void {
  const address = runAddress(createServedEnvironment(), (text) => setLectureRun(place.step, text));
  const save = (side: SideColumn | undefined): void => {
    const { lesson, openedStep, simulation } = store.getState();
    // Until this item has opened, the editor and the run in view are those of the item before.
    const isOpen = lesson === place && openedStep === place;
    if (side === "caption" && isOpen) address.update(simulation?.runText);
  };

  const stops = [
    store.subscribe(() => save(playground.getState().side)),
    playground.subscribe((_, before) => save(before.side)),
    () => address.close(),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}

function captionsOf(state: AppState) {
  return simulationOf(state)?.script.captions ?? [];
}

function follow(store: AppStore, now: AppState, before: AppState): void {
  const simulation = simulationOf(now);
  const earlier = simulationOf(before);

  showAsMarkers(
    store,
    captionsOf(before).map(({ at }) => instantOf(at)),
  );

  if (simulation?.playing !== true || earlier === undefined) return;
  // Playing on from a question gives the answer away, so show the answer too.
  if (!earlier.playing) return showAnswer(store);

  // The live simulation stops at captions by itself; a replay of its past does not.
  const passed = captionsOf(now)
    .map(({ at }) => instantOf(at))
    .find((at) => at > earlier.state.at && at <= simulation.state.at);
  if (passed === undefined || before.session?.playhead === undefined) return;

  now.session?.playhead?.pause();
  now.session?.playhead?.seek(passed);
}

/**
 * Gives each caption a marker on the timeline. `outdated` lists the instants of the previous
 * captions, whose markers are removed.
 */
function showAsMarkers(store: AppStore, outdated: readonly number[]): void {
  const { markers } = store.getState();
  const own = captionsOf(store.getState()).map(({ at, text, question }) => {
    return { at: instantOf(at), name: text || (question?.question ?? "") };
  });
  const others = markers.filter(
    ({ at }) => !outdated.includes(at) && !own.some((m) => m.at === at),
  );
  const next = [...others, ...own].toSorted((a, b) => a.at - b.at);
  if (JSON.stringify(next) !== JSON.stringify(markers)) store.getState().setMarkers(next);
}
