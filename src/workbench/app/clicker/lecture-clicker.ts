/** Leads through the recorded lecture: a click beyond a chapter's end opens the next one. */
import type { Replay } from "../../core/history/tell/election-replay/index.ts";
import { Clicker } from "./clicker.ts";
import { readAddress } from "../browser/index.ts";
import { whenRead } from "../slow-motion/index.ts";
import type { AppStore, Session } from "../store/index.ts";
import { findReplay, hasFirstChapter, withSlides } from "./chapter-replay.ts";
import { CHAPTERS } from "./chapters.ts";

const text = { first: "The lecture begins here.", last: "The lecture ends here." };

export class LectureClicker extends Clicker {
  readonly #store: AppStore;
  /** Each chapter's replay without the slides. While the recording is read, only the first one. */
  #replays: readonly (Replay | undefined)[] = [];
  /** The step that was last in view. A click returns to it. */
  #place = { chapter: 0, step: 0 };
  /** The title of that chapter, which tells it from any other replay. */
  #title: string | undefined;
  /** The chapter that a click has asked for before it was read. Any other move takes that back. */
  #awaited: number | undefined;

  constructor(store: AppStore) {
    super(store);
    this.#store = store;
  }

  override start(): () => void {
    this.#store.getState().session?.playhead?.pause();
    const stops = [
      super.start(),
      this.#store.subscribe(({ slowMotion }, before) => {
        if (slowMotion !== before.slowMotion) this.#follow();
      }),
      whenRead(this.#store, (session) => this.#addChapters(session, CHAPTERS.length)),
    ];

    // Reading takes seconds, so begin meanwhile, unless a link is about to open its own replay.
    const { election, write, return: back } = readAddress();
    if (this.#replays.length === 0 && (election ?? write ?? back) === undefined) {
      const addFirst = (session: Session): boolean => this.#addChapters(session, 1);
      stops.push(whenRead(this.#store, addFirst, hasFirstChapter));
    }

    return () => {
      for (const stop of stops) stop();
    };
  }

  override goOn(): void {
    const { slowMotion, showNotice } = this.#store.getState();
    const { chapter, step } = this.#place;
    if (slowMotion && slowMotion.step < slowMotion.replay.steps.length - 1) return super.goOn();

    if (!this.#isInView()) return this.#open(chapter, step);
    if (chapter === CHAPTERS.length - 1) return showNotice(text.last);
    this.#open(chapter + 1, 0);
  }

  override goBack(): void {
    const { slowMotion, showNotice } = this.#store.getState();
    const { chapter, step } = this.#place;
    if (slowMotion && slowMotion.step > 0) return super.goBack();

    if (!this.#isInView()) return this.#open(chapter, step);
    if (chapter === 0) return showNotice(text.first);
    this.#open(chapter - 1, Infinity);
  }

  /** Finds the replays of the first `count` chapters, and opens the one that is due. */
  #addChapters(session: Session, count: number): true {
    const isBeginning = this.#replays.length === 0;
    const added = CHAPTERS.slice(this.#replays.length, count);
    this.#replays = [...this.#replays, ...added.map((chapter) => findReplay(session, chapter))];

    if (isBeginning && this.#store.getState().slowMotion === undefined) this.#open(0, 0);
    if (this.#awaited !== undefined) this.#open(this.#awaited, 0);
    this.#follow();
    return true;
  }

  #isInView(): boolean {
    const { slowMotion } = this.#store.getState();
    return slowMotion !== undefined && slowMotion.replay.title === this.#title;
  }

  /** Notes the step in view. If a link or a button has opened a chapter's replay, adds its slides. */
  #follow(): void {
    const { slowMotion } = this.#store.getState();
    this.#awaited = undefined;
    if (slowMotion === undefined) return;

    const { replay, step, isPlaying } = slowMotion;

    if (this.#isInView()) {
      this.#place = { ...this.#place, step };
      return;
    }

    const chapter = this.#replays.findIndex(
      (each) => each?.type === replay.type && each.steps.at(-1)?.at === replay.steps.at(-1)?.at,
    );
    const slides = CHAPTERS[chapter]?.before.length ?? 0;
    this.#open(chapter, isPlaying ? 0 : slides + step, replay);
  }

  #open(index: number, step: number, plain = this.#replays[index]): void {
    const { session, startSlowMotion } = this.#store.getState();
    const chapter = CHAPTERS[index];
    this.#awaited = chapter && index >= this.#replays.length ? index : undefined;
    if (session === undefined || chapter === undefined || plain === undefined) return;

    const replay = withSlides(session, chapter, plain);
    this.#title = replay.title;
    this.#place = { chapter: index, step };
    session.playhead?.pause();
    session.playhead?.seek(plain.steps.at(-1)?.at ?? session.liveTime());
    startSlowMotion({ replay, step, isPlaying: false });
  }
}
