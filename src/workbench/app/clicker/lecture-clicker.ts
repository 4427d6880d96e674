/** Leads through the recorded lecture: a click beyond a chapter's end opens the next one. */
import type { Replay } from "../../core/history/tell/election-replay/index.ts";
import { Clicker } from "./clicker.ts";
import { readAddress } from "../browser/index.ts";
import { isRead, whenRead } from "../slow-motion/index.ts";
import type { AppStore, Session } from "../store/index.ts";
import { findReplay, hasFirstChapter, withSlides } from "./chapter-replay.ts";
import { CHAPTERS } from "./chapters.ts";

const text = {
  first: "The lecture begins here.",
  last: "The lecture ends here.",
  loading: "Loading the lecture…",
};

export class LectureClicker extends Clicker {
  readonly #store: AppStore;
  /** Each chapter's replay without the slides. While the recording is read, only the first one. */
  #replays: readonly (Replay | undefined)[] = [];
  /** The step that was last in view. A click returns to it. */
  #place = { chapter: 0, step: 0 };
  /** The title of that chapter, which tells it from any other replay. */
  #title: string | undefined;
  /** The chapter to open as soon as it has been read. Any move in a replay takes that back. */
  #awaited: number | undefined;

  constructor(store: AppStore) {
    super(store);
    this.#store = store;
  }

  override start(): () => void {
    const { session, slowMotion } = this.#store.getState();
    session?.playhead?.pause();
    if (slowMotion === undefined) this.#await(0);

    const stops = [
      super.start(),
      this.#store.subscribe((state, before) => {
        if (state.slowMotion === before.slowMotion) return;
        this.#awaited = undefined;
        if (state.notice === text.loading) state.dismissNotice();
        this.#follow();
      }),
      // Reading takes seconds, so the first chapter begins meanwhile.
      whenRead(this.#store, (read) => this.#openAwaited(read), hasFirstChapter),
    ];

    return () => {
      for (const stop of stops) stop();
    };
  }

  override goOn(): boolean {
    const { slowMotion } = this.#store.getState();
    const hasStep = slowMotion && slowMotion.step < slowMotion.replay.steps.length - 1;
    return hasStep ? super.goOn() : this.#turnChapter(1);
  }

  override goBack(): boolean {
    const { slowMotion } = this.#store.getState();
    return slowMotion && slowMotion.step > 0 ? super.goBack() : this.#turnChapter(-1);
  }

  /** Opens the next or the previous chapter, or returns to the one that was left. */
  #turnChapter(by: 1 | -1): boolean {
    const { showNotice } = this.#store.getState();
    const { chapter, step } = this.#place;
    if (this.#awaited !== undefined) {
      showNotice(text.loading);
    } else if (!this.#isInView()) {
      this.#open(chapter, step);
    } else if (CHAPTERS[chapter + by] !== undefined) {
      this.#open(chapter + by, by > 0 ? 0 : Infinity);
    } else {
      showNotice(by > 0 ? text.last : text.first);
      return false;
    }

    return true;
  }

  #await(chapter: number): void {
    this.#awaited = chapter;
    this.#store.getState().showNotice(text.loading);
  }

  /** Returns whether nothing is left to wait for. */
  #openAwaited(session: Session): boolean {
    this.#findReplays(session);
    this.#follow();

    const awaited = this.#awaited;
    const isDue = awaited !== undefined && awaited < this.#replays.length;
    if (isDue && !this.#isLinkOpening()) this.#open(awaited, 0);
    return isRead(session) && this.#awaited === undefined;
  }

  #findReplays(session: Session): void {
    const count = isRead(session) ? CHAPTERS.length : Number(hasFirstChapter(session));
    const added = CHAPTERS.slice(this.#replays.length, count);
    this.#replays = [...this.#replays, ...added.map((chapter) => findReplay(session, chapter))];
  }

  /** Whether the address names a replay that will open once the whole recording has been read. */
  #isLinkOpening(): boolean {
    const { election, write, return: back } = readAddress();
    const isLinked = (election ?? write ?? back) !== undefined;
    return isLinked && this.#store.getState().slowMotion === undefined;
  }

  #isInView(): boolean {
    const { slowMotion } = this.#store.getState();
    return slowMotion !== undefined && slowMotion.replay.title === this.#title;
  }

  /** Notes the step in view. If a link or a button has opened a chapter's replay, adds its slides. */
  #follow(): void {
    const { session, slowMotion } = this.#store.getState();
    if (session === undefined || slowMotion === undefined) return;

    const { replay, step, isPlaying } = slowMotion;

    if (this.#isInView()) {
      this.#place = { ...this.#place, step };
      return;
    }

    this.#findReplays(session);
    const chapter = this.#replays.findIndex(
      (each) => each?.type === replay.type && each.steps.at(-1)?.at === replay.steps.at(-1)?.at,
    );
    const slides = CHAPTERS[chapter]?.before.length ?? 0;
    this.#open(chapter, isPlaying ? 0 : slides + step, replay);
  }

  #open(index: number, step: number, plain = this.#replays[index]): void {
    const { session, startSlowMotion } = this.#store.getState();
    const chapter = CHAPTERS[index];
    if (index >= this.#replays.length) return this.#await(index);
    if (session === undefined || chapter === undefined || plain === undefined) return;

    const replay = withSlides(session, chapter, plain);
    this.#title = replay.title;
    this.#place = { chapter: index, step };
    session.playhead?.pause();
    session.playhead?.seek(plain.steps.at(-1)?.at ?? session.liveTime());
    startSlowMotion({ replay, step, isPlaying: false });
  }
}
