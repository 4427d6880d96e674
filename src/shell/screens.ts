/**
 * Makes the browser's Back and Forward work: decides which changes of the page count as a new
 * screen, and restores an earlier screen.
 */
import type { RunningApp } from "./create-app.ts";
import {
  trackScreenHistory,
  dropPunctuation,
  readAddress,
  setHash,
  showAddress,
  updateAddress,
  writeNote,
} from "#workbench/app/browser/index.ts";
import type { SourceName, AppState, Session } from "#workbench/app/store/index.ts";

/** The number of sources whose files or tokens are kept in memory, so that Back can reopen them. */
const REMEMBERED_SOURCES = 12;

/** The parts of the state that tell apart the screens of one source. */
const layersOf = (state: AppState) => ({
  exercise: state.exercise,
  isListingLessons: state.isListingLessons,
  isOperatorView: state.isOperatorView,
  isSideBySide: state.sideBySide !== undefined,
  isSlowMotion: state.slowMotion !== undefined,
});

interface ScreenSource {
  readonly type: SourceName["type"];
  readonly id: string;
  /** The names of the viewer's files, which can only be chosen anew after a reload. */
  readonly files?: readonly string[] | undefined;
}

interface ScreenPlace {
  /** The open source; undefined on the start page. */
  readonly source: ScreenSource | undefined;
  /** A step of a lesson, which opens its own simulation. */
  readonly step: string | undefined;
  readonly layers: ReturnType<typeof layersOf>;
}

interface Screen extends ScreenPlace {
  /** The last screen outside lessons and playground: closing them leads there. */
  readonly home?: { readonly place: ScreenPlace; readonly href: string } | undefined;
}

const keyOf = ({ source, step, layers }: ScreenPlace): string =>
  JSON.stringify(step === undefined ? [source?.id, layers] : [step, layers.isListingLessons]);

export class ScreenNavigator {
  readonly #app: RunningApp;
  /** The id of each source that has been open. History entries name their source by it. */
  readonly #ids = new WeakMap<object, string>();
  /** For each source's id, the function that opens it again. The newest comes last. */
  readonly #openers = new Map<string, () => unknown>();
  /**
   * The source that a reload, Back or Forward is reopening. If the next source that needs an id is
   * of its type, it gets this old id, which other history entries refer to. The field is cleared
   * once an id has been assigned, or when the viewer follows a link instead.
   */
  #reopening: ScreenPlace["source"];
  #home: Screen["home"];

  constructor(app: RunningApp) {
    this.#app = app;
    const reloaded = window.history.state as Screen | null;
    this.#reopening = reloaded?.source;
    this.#home = reloaded?.home;
    if (reloaded?.source?.files !== undefined) writeNote("closedFiles", reloaded.source.files);

    const onChange = trackScreenHistory<Screen>(
      {
        current: () => this.#recordScreen(),
        isSame: (one, other) => keyOf(one) === keyOf(other),
        show: (screen) => void (screen === undefined ? this.#followLink() : this.#show(screen)),
      },
      // An iframe adds no history entries, because it shares the history of the page around it.
      !readAddress().isEmbedded && window.top === window,
    );

    app.store.subscribe(({ lesson }, before) => {
      if (lesson !== before.lesson) setHash({ lesson });
      onChange();
    });
  }

  /** Closes a lesson or the playground. False if the visit began there. */
  goHome(): boolean {
    const home = this.#home;
    if (home === undefined) {
      updateAddress({ lecture: undefined, run: undefined });
      return false;
    }
    const { place, href } = home;
    showAddress(href);
    void this.#show({ ...place, layers: { ...place.layers, isListingLessons: false }, home });
    return true;
  }

  /**
   * Returns the screen in view, and records what is needed to come back to it: its source's id, the
   * way to reopen that source, and whether it is the new home.
   */
  #recordScreen(): Screen {
    const state = this.#app.store.getState();
    const { session, lesson, reopen } = state;
    const files = session?.name.type === "recording" ? session.name.files : undefined;
    const source = session && { type: session.name.type, id: this.#identify(session), files };

    const place = {
      source,
      step: lesson && `${lesson.id}/${lesson.step}`,
      layers: layersOf(state),
    };
    if (source !== undefined && reopen !== undefined) this.#rememberOpener(source.id, reopen);

    const { href, hash } = window.location;
    // While the simulation in a link is loading, nothing is open yet.
    const isLoading = source === undefined && hash !== "";
    if (lesson === undefined && source?.type !== "simulation" && !isLoading) {
      this.#home = { place, href };
    }

    return { ...place, home: this.#home };
  }

  /** Returns the id of a session's source, and assigns one if it has none yet. */
  #identify({ name, logs }: Session): string {
    if (name.type === "live") return name.url;
    // Logs keep their id when they are reopened for another Raft group or clock.
    const opened = logs?.identity ?? name;
    const known = this.#ids.get(opened);
    if (known !== undefined) return known;

    const id = this.#reopening?.type === name.type ? this.#reopening.id : `${Math.random()}`;
    this.#reopening = undefined;
    this.#ids.set(opened, id);
    return id;
  }

  #rememberOpener(id: string, reopen: () => unknown): void {
    if (this.#openers.get(id) === reopen) return;
    this.#openers.delete(id);
    this.#openers.set(id, reopen);
    for (const old of [...this.#openers.keys()].slice(0, -REMEMBERED_SOURCES)) {
      this.#openers.delete(old);
    }
  }

  /** Restores a screen. The page's address has already been set to that screen's. */
  async #show({ source, step, layers, home }: Screen): Promise<void> {
    const { store, actions } = this.#app;
    const { exercise, isListingLessons } = layers;
    const { href } = window.location;

    const isSourceOpen = (): boolean => {
      const { session } = store.getState();
      return source?.id === (session && this.#identify(session));
    };

    this.#home = home;
    store.getState().setListingLessons(isListingLessons);
    if (step !== undefined) return this.#openLink();

    // Leaving a lesson removes the address's `#` part (see the constructor), so put it back.
    actions.setLesson(undefined);
    showAddress(href);

    if (!isSourceOpen()) await this.#open(source, exercise);
    // Opening may have failed, or the viewer may have opened something else meanwhile.
    if (!isSourceOpen()) return;

    store.getState().restoreScreen(layers);
  }

  /** Replaces the source in view with `source`, or with the start page if that is undefined. */
  async #open(source: ScreenPlace["source"], exercise: string | undefined): Promise<unknown> {
    const { actions } = this.#app;
    const { href } = window.location;
    this.#reopening = source;

    if (source?.type === "simulation") {
      // Stop the open run first, or it would write itself into the address of the next screen.
      this.#app.leave();
      // A run that was left immediately has not reached the address, so start it anew.
      return (
        this.#openLink() ?? (exercise ? actions.openExercise(exercise) : actions.openPlayground())
      );
    }

    if (source === undefined) return actions.closeSource();

    // Stop the source in view and reset the store. Unlike `closeSource`, this keeps a live session
    // running in the background, and that may be the one to reopen.
    this.#app.leave();
    this.#app.store.getState().clearSession();
    // The reset ends an open replay, which removes the replay parameters from the address.
    showAddress(href);

    const reopen = this.#openers.get(source.id);
    if (reopen !== undefined) return reopen();

    // After a reload the way to reopen the source is lost, so load the page from its address.
    return window.setTimeout(() => {
      writeNote("closedFiles", source.files);
      window.location.reload();
    });
  }

  /** Handles a click on a link within the page, or an edit of the address after `#`. */
  #followLink(): void {
    dropPunctuation();
    const { store } = this.#app;
    this.#reopening = undefined;
    store.getState().setListingLessons(false);
    const { lesson, simulation } = store.getState();
    const wasInClassroom = (lesson ?? simulation) !== undefined;

    const opening = this.#openLink();
    if (opening !== undefined) return;

    // An address without a `#` part leads out of the lesson or the playground.
    if (wasInClassroom && window.location.hash === "") this.#app.actions.leaveClassroom();
  }

  /** Opens the lesson, run or recording that the address holds; undefined if it has none. */
  #openLink(): Promise<void> | undefined {
    const { actions } = this.#app;
    const { run, lesson, lecture, exercise, compressedRecording } = readAddress();
    if (exercise !== undefined) return actions.openExercise(exercise.id, exercise.run);
    if (run !== undefined) return actions.openRun(run);
    if (compressedRecording !== undefined) return actions.openAddress(window.location.href);

    // A lecture is a list of lesson steps in the query. Without a `#` part, it opens at its first.
    const lessonStep = window.location.hash === "" ? lecture[0] : lesson;
    if (lessonStep === undefined) return undefined;
    actions.setLesson(lessonStep);
    return Promise.resolve();
  }
}
