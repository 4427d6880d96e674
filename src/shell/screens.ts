/**
 * Makes the browser's Back and Forward work: decides which changes of the page count as a new
 * screen, and restores an earlier screen.
 */
import type { RunningApp } from "./create-app.ts";
import {
  trackScreenHistory,
  readAddress,
  setHash,
  showAddress,
  updateAddress,
} from "../app/browser/index.ts";
import type { SourceName, AppState, Session } from "../app/store/index.ts";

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

interface ScreenPlace {
  /** The open source; undefined on the start page. */
  readonly source: { readonly type: SourceName["type"]; readonly id: string } | undefined;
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
  readonly #ids = new WeakMap<object, string>();
  readonly #openers = new Map<string, () => unknown>();
  /**
   * The source that is being reopened. It gets its old id, which other history entries refer to.
   */
  #expected: ScreenPlace["source"];
  #home: Screen["home"];

  constructor(app: RunningApp) {
    this.#app = app;
    const reloaded = window.history.state as Screen | null;
    this.#expected = reloaded?.source;
    this.#home = reloaded?.home;

    const onChange = trackScreenHistory<Screen>(
      {
        current: () => this.#current(),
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

  #current(): Screen {
    const state = this.#app.store.getState();
    const { session, lesson, reopen } = state;
    const source = session && { type: session.name.type, id: this.#idOf(session) };

    const place = {
      source,
      step: lesson && `${lesson.id}/${lesson.step}`,
      layers: layersOf(state),
    };
    if (source !== undefined && reopen !== undefined) this.#remember(source.id, reopen);
    const { href, hash } = window.location;

    // While the simulation in a link is loading, nothing is open yet.
    const isLoading = source === undefined && hash !== "";
    if (lesson === undefined && source?.type !== "simulation" && !isLoading) {
      this.#home = { place, href };
    }

    return { ...place, home: this.#home };
  }

  #idOf({ name, logs }: Session): string {
    if (name.type === "live") return name.url;
    // Logs keep their id when they are reopened for another Raft group or clock.
    const opened = logs?.identity ?? name;
    const known = this.#ids.get(opened);
    if (known !== undefined) return known;
    const id = this.#expected?.type === name.type ? this.#expected.id : `${Math.random()}`;
    this.#expected = undefined;
    this.#ids.set(opened, id);
    return id;
  }

  #remember(id: string, reopen: () => unknown): void {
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

    const openId = (): string | undefined => {
      const { session } = store.getState();
      return session && this.#idOf(session);
    };

    this.#home = home;
    store.getState().setListingLessons(isListingLessons);
    if (step !== undefined) return this.#openLink();

    actions.setLesson(undefined);
    showAddress(href);
    if (source?.id !== openId()) await this.#open(source, exercise);
    if (source?.id !== openId()) return;

    store.getState().restoreScreen(layers);
  }

  async #open(source: ScreenPlace["source"], exercise: string | undefined): Promise<unknown> {
    const { actions } = this.#app;
    const { href } = window.location;
    this.#expected = source;

    if (source?.type === "simulation") {
      // Stop the open run first, or it would write itself into the address of the next screen.
      this.#app.leave();
      // A run that was left immediately has not reached the address, so start it anew.
      return (
        this.#openLink() ?? (exercise ? actions.openExercise(exercise) : actions.openPlayground())
      );
    }

    if (source === undefined) return actions.closeSource();
    this.#app.leave();
    this.#app.store.getState().clearSession();
    showAddress(href);
    const reopen = this.#openers.get(source.id);

    // After a reload the way to reopen the source is lost, so load the page from its address.
    return reopen === undefined ? window.setTimeout(() => window.location.reload()) : reopen();
  }

  /** Handles a click on a link within the page, or an edit of the address after `#`. */
  #followLink(): void {
    const { store } = this.#app;
    this.#expected = undefined;
    store.getState().setListingLessons(false);
    const { lesson, simulation } = store.getState();
    if (this.#openLink() !== undefined || window.location.hash !== "") return;
    if ((lesson ?? simulation) !== undefined) this.#app.actions.leaveClassroom();
  }

  /** Opens the lesson, run or recording that the address holds; undefined if it has none. */
  #openLink(): Promise<void> | undefined {
    const { actions } = this.#app;
    const { run, lesson, lecture, exercise, compressedRecording } = readAddress();
    if (exercise !== undefined) return actions.openExercise(exercise.id, exercise.run);
    if (run !== undefined) return actions.openRun(run);
    if (compressedRecording !== undefined) return actions.openAddress(window.location.href);
    const place = window.location.hash === "" ? lecture[0] : lesson;
    if (place === undefined) return undefined;
    actions.setLesson(place);
    return Promise.resolve();
  }
}
