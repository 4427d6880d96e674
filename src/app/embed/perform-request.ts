/** Performs a request of the embedding page; returns a sentence if that is impossible. */
import { instant } from "../../core/base/index.ts";
import { parseExporters } from "../sources/index.ts";
import type { Actions, LessonPlace, AppStore } from "../store/index.ts";
import type { EmbedRequest, LoadTarget } from "./embed-request.ts";

interface RequestDeps {
  readonly store: AppStore;
  readonly actions: Actions;
  /** A page of our own origin may connect without asking the viewer. */
  readonly isSameOrigin: boolean;
}

export async function performRequest(
  request: EmbedRequest,
  deps: RequestDeps,
): Promise<string | undefined> {
  if (request.type === "ping") return undefined;
  if (request.type === "load") return open(request.load, deps);
  const { store, actions } = deps;
  const { session } = store.getState();
  if (session === undefined) return "Nothing is open yet: send a load first.";
  if (request.type === "seek") {
    await actions.seek(instant(request.at));
    return undefined;
  }
  // A simulation that is live has a speed of its own, and can't go backwards.
  const isBackwards = request.type === "speed" && request.speed < 0;
  const playhead =
    session.playhead ??
    (isBackwards ? undefined : session.controls) ??
    (await actions.openPlayhead());
  if (playhead === undefined) return "The previous source is closed.";
  if (request.type === "speed") playhead.setSpeed(request.speed);
  else playhead[request.type]();
  return undefined;
}

async function open(
  load: LoadTarget,
  { store, actions, isSameOrigin }: RequestDeps,
): Promise<string | undefined> {
  actions.dismissError();
  if (load.type === "exporter") {
    const parsed = parseExporters(load.value);
    if (!parsed.ok) return parsed.error;
    if (isSameOrigin) return actions.connect(load.value);
    // The viewer is asked, in the frame: docs/reference/security.md says why.
    store.getState().askToConfirm(parsed.value);
    return undefined;
  }
  if (load.type === "recording") await actions.openRecording(load.title, load.value);
  else if (load.type === "sample") await actions.openSample();
  else if (load.type === "run") await actions.openRun(load.value);
  else if (load.type === "lesson") {
    const [id = "", step = ""] = load.value.split("/");
    return openLesson({ id, step, isSteered: true }, store, actions);
  } else {
    const { voters, seed } = load.value;
    await actions.openSimulation({
      ...(voters !== undefined && { voters }),
      ...(seed !== undefined && { seed }),
    });
  }
  return store.getState().errorMessage;
}

/** On a slow network, loading and preparing a lesson takes seconds. */
const LESSON_MS = 30_000;

/** Resolves once the page has opened the step, or has found that it does not exist. */
function openLesson(
  place: LessonPlace,
  store: AppStore,
  actions: Actions,
): Promise<string | undefined> {
  return new Promise((resolve) => {
    const end = (sentence: string | undefined): void => {
      stop();
      clearTimeout(timer);
      resolve(sentence);
    };
    const stop = store.subscribe(({ lesson, openedStep, errorMessage }) => {
      if (openedStep === place) end(undefined);
      else if (lesson !== place) end(errorMessage ?? "Something else was opened meanwhile.");
    });
    const timer = setTimeout(
      () => end("The lesson can't be loaded: the page's server does not answer. Try again."),
      LESSON_MS,
    );
    actions.setLesson(place);
  });
}
