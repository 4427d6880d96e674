/** Performs a request of the embedding page. */
import { markSeen } from "../browser/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { parseExporters } from "#viewer/app/socket/index.ts";
import type { Actions, LessonPlace, AppStore } from "../store/index.ts";
import type { EmbedRequest, LoadTarget } from "./embed-request.ts";
import { takeStep } from "./take-step.ts";

interface RequestDeps {
  readonly store: AppStore;
  readonly actions: Actions;
  /** Whether the embedding page has our origin. If so, it may connect without asking the viewer. */
  readonly isSameOrigin: boolean;
}

/** A sentence if the request is impossible, or else the answer's further fields, if it has any. */
export type Outcome = string | { readonly stepped: boolean } | undefined;

export async function performRequest(request: EmbedRequest, deps: RequestDeps): Promise<Outcome> {
  if (request.type === "ping") return undefined;
  // The page around has taken over, and decides what plays when.
  markSeen();
  if (request.type === "load") return open(request.load, deps);

  const { store, actions } = deps;
  if (request.type === "next" || request.type === "previous") {
    return { stepped: await takeStep(request.type === "next" ? "goOn" : "goBack", store) };
  }

  const { session } = store.getState();
  if (session === undefined) return "Nothing is open yet: send a load first.";

  if (request.type === "seek") {
    actions.seek(instant(request.at));
    return undefined;
  }

  // Choose what to control: the playhead if there is one, else a running simulation's own controls.
  // Those can't play backwards, so a playhead is opened for that.
  const isBackwards = request.type === "speed" && request.speed < 0;
  const playhead =
    session.playhead ?? (isBackwards ? undefined : session.controls) ?? actions.openPlayhead();
  if (playhead === undefined) return "The previous source is closed.";

  if (request.type === "speed") {
    playhead.setSpeed(request.speed);
  } else {
    playhead[request.type]();
  }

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
    // A page of another origin needs the viewer's consent: see docs/reference/security.md.
    store.getState().askToConfirm(parsed.value);
    return undefined;
  }

  if (load.type === "recording") {
    await actions.openRecording(load.title, load.value);
  } else if (load.type === "sample") {
    await actions.openSample();
  } else if (load.type === "run") {
    await actions.openRun(load.value);
  } else if (load.type === "lesson") {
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

/** How long to wait for a lesson to open. On a slow network that takes seconds. */
const LESSON_MS = 30_000;

/** Opens a lesson's step. Resolves with `undefined` once it is open, or with an error message. */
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
      if (openedStep === place) {
        end(undefined);
      } else if (lesson !== place) {
        end(errorMessage ?? "Something else was opened meanwhile.");
      }
    });

    const timer = setTimeout(
      () => end("The lesson can't be loaded: the page's server does not answer. Try again."),
      LESSON_MS,
    );

    actions.setLesson(place);
  });
}
