/** Leads through the recorded lecture: a click beyond a chapter's end opens the next one. */
import type { Replay } from "../../core/history/tell/election-replay/index.ts";
import { Clicker } from "./clicker.ts";
import { whenRead } from "../slow-motion/index.ts";
import type { AppStore } from "../store/index.ts";
import { findReplay, withSlides } from "./chapter-replay.ts";
import { CHAPTERS } from "./chapters.ts";

const text = { first: "The lecture begins here.", last: "The lecture ends here." };

export class LectureClicker extends Clicker {
  readonly #store: AppStore;
  /** Each chapter's replay without the slides, once the recording has been read. */
  #replays: readonly (Replay | undefined)[] = [];
  /** The step that was last in view. A click returns to it. */
  #place = { chapter: 0, step: 0 };
  /** The title of that chapter, which tells it from any other replay. */
  #title: string | undefined;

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
      whenRead(this.#store, (session) => {
        this.#replays = CHAPTERS.map((chapter) => findReplay(session, chapter));
        if (this.#store.getState().slowMotion === undefined) this.#open(0, 0);
        this.#follow();
        return true;
      }),
    ];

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

  #isInView(): boolean {
    const { slowMotion } = this.#store.getState();
    return slowMotion !== undefined && slowMotion.replay.title === this.#title;
  }

  /** Notes the step in view. If a link or a button has opened a chapter's replay, adds its slides. */
  #follow(): void {
    const { slowMotion } = this.#store.getState();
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
    if (session === undefined || chapter === undefined || plain === undefined) return;

    const replay = withSlides(session, chapter, plain);
    this.#title = replay.title;
    this.#place = { chapter: index, step };
    session.playhead?.pause();
    session.playhead?.seek(plain.steps.at(-1)?.at ?? session.liveTime());
    startSlowMotion({ replay, step, isPlaying: false });
  }
}
