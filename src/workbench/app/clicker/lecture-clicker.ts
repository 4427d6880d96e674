/** Leads through the recorded lecture: a click beyond a chapter's end opens the next one. */
import { handBackKeys } from "#viewer/app/input/focus.ts";
import type { Replay } from "#workbench/core/history/tell/election-replay/index.ts";
import { Clicker } from "./clicker.ts";
import { readAddress, readNote, updateAddress, writeNote } from "../browser/index.ts";
import { checkPostponedRules } from "../capture/postponed-rules.ts";
import { TimeSlices } from "../capture/time-slices.ts";
import { type OwnKeys, isRead, openLinksEarly, whenRead } from "../slow-motion/index.ts";
import { type AppStore, type Session, type SlowMotion, isAsking } from "../store/index.ts";
import {
  findChapter,
  findLinkedChapter,
  findReplay,
  findSlide,
  isChapterRead,
  withSlides,
} from "./chapter-replay.ts";
import { CHAPTERS } from "./chapters.ts";
import { clickerText } from "./clicker.text.ts";
import { ask } from "./quiz.ts";
import "./lecture.css";

const text = {
  first: "The lecture begins here.",
  last: "The lecture ends here.",
  loading: clickerText.loadingLecture,
  paused: "The lecture is paused.",
  resume: "Resume",
};

interface Place {
  readonly chapter: number;
  readonly step: number;
  /** The question that follows that slide is in view. */
  readonly isQuestion?: boolean;
}

const START: Place = { chapter: 0, step: 0 };
const END: Place = { chapter: CHAPTERS.length - 1, step: Infinity };

export class LectureClicker extends Clicker {
  override readonly keys: OwnKeys = {
    first: () => this.#open(START),
    last: () => this.#open(END),
    // The picture stays, so the key has nothing to do in a frame.
    leave: () => handBackKeys(),
  };

  readonly #store: AppStore;
  /** The slide that was last in view. A click returns to it. */
  #place = START;
  /** That chapter with its slides. Its title tells it from any other replay. */
  #shown: Replay | undefined;
  /** The slide to open as soon as it has been read. Any move in a replay takes that back. */
  #awaited: Place | undefined;
  /** The slide that the address named at the start. */
  #named: Place | undefined;

  constructor(store: AppStore) {
    super(store);
    this.#store = store;
  }

  override start(): () => void {
    const { session, slowMotion } = this.#store.getState();
    session?.playhead?.pause();
    this.#named = findPlace(readAddress().slide ?? takeNotedName());
    if (slowMotion === undefined) this.#await(this.#named ?? START);

    const stops = [
      super.start(),
      this.#store.subscribe((state, before) => {
        if (state.slowMotion === before.slowMotion) return;
        this.#awaited = undefined;
        if (state.notice === text.loading) state.dismissNotice();
        if (state.slowMotion === undefined && state.session?.name === session?.name) {
          this.#pause(before.slowMotion);
        } else {
          this.#withdrawOffer();
          this.#follow();
        }
      }),
      // Reading takes seconds, so each chapter opens as soon as its own part has been read.
      openLinksEarly(this.#store, isLinkedChapterRead),
      whenRead(
        this.#store,
        (read) => this.#openAwaited(read),
        (read) => this.#isAwaitedRead(read),
      ),
      checkRulesLast(this.#store),
      () => this.#withdrawOffer(),
      () => this.#shown && updateAddress({ slide: undefined }),
    ];

    return () => {
      for (const stop of stops) stop();
    };
  }

  /** A question is a slide like any other: it comes before its answer, in both directions. */
  override goOn(): boolean {
    const state = this.#store.getState();
    const { slowMotion } = state;
    const next = slowMotion?.replay.steps[slowMotion.step + 1];
    if (slowMotion === undefined || next === undefined) return this.#turnChapter(1);
    if (next.asked === undefined || isAsking(state)) return super.goOn();

    ask(this.#store, slowMotion.step, next.asked);
    return true;
  }

  override goBack(): boolean {
    const state = this.#store.getState();
    const { slowMotion } = state;
    if (!slowMotion || (slowMotion.step === 0 && !isAsking(state))) return this.#turnChapter(-1);
    if (!this.#isInView()) return super.goBack();

    const { replay, step } = slowMotion;
    const asked = replay.steps[step]?.asked;
    if (isAsking(state)) {
      state.showStep(step);
    } else if (asked === undefined) {
      state.showStep(step - 1);
    } else {
      ask(this.#store, step - 1, asked);
    }
    return true;
  }

  /** Opens the next or the previous chapter, or returns to the one that was left. */
  #turnChapter(by: 1 | -1): boolean {
    const { showNotice } = this.#store.getState();
    const chapter = this.#place.chapter + by;
    if (this.#awaited !== undefined) {
      showNotice(text.loading);
    } else if (!this.#isInView()) {
      this.#resume();
    } else if (CHAPTERS[chapter] !== undefined) {
      this.#open({ chapter, step: by > 0 ? 0 : Infinity });
    } else {
      showNotice(by > 0 ? text.last : text.first);
      return false;
    }

    return true;
  }

  /**
   * Offers the way back, and leaves the recording at the slide's moment. Before a question it goes
   * to the chapter's beginning instead, because the page would tell the answer.
   */
  #pause(left: SlowMotion | undefined): void {
    const { session, setOffer } = this.#store.getState();
    updateAddress({ slide: undefined });
    setOffer({ text: text.paused, label: text.resume, accept: () => this.#resume() });
    if (left === undefined || left.replay.title !== this.#shown?.title) return;

    const { steps } = left.replay;
    const isQuestionAhead = steps.slice(left.step + 1).some(({ asked }) => asked !== undefined);
    const step = steps[isQuestionAhead ? 0 : left.step];
    if (step !== undefined) session?.playhead?.seek(step.picturedAt ?? step.at);
  }

  #resume(): void {
    if (this.#shown === undefined) return this.#open(this.#place);
    this.#show(this.#place, this.#shown);
  }

  #withdrawOffer(): void {
    const { offer, setOffer } = this.#store.getState();
    if (offer?.text === text.paused) setOffer(undefined);
  }

  #await(place: Place): void {
    this.#awaited = place;
    this.#store.getState().showNotice(text.loading);
  }

  #isAwaitedRead(session: Session): boolean {
    const chapter = this.#awaited && CHAPTERS[this.#awaited.chapter];
    return chapter === undefined || isChapterRead(session, chapter);
  }

  /** Returns whether nothing is left to wait for. */
  #openAwaited(session: Session): boolean {
    if (this.#shown === undefined) this.#follow();
    if (this.#awaited !== undefined && !this.#isLinkOpening()) this.#open(this.#awaited);
    return isRead(session) && this.#awaited === undefined;
  }

  /** Whether the address names a replay that has yet to open. */
  #isLinkOpening(): boolean {
    const { election, write, return: back } = readAddress();
    const isLinked = (election ?? write ?? back) !== undefined;
    return isLinked && this.#store.getState().slowMotion === undefined;
  }

  #isInView(): boolean {
    const { slowMotion } = this.#store.getState();
    return slowMotion !== undefined && slowMotion.replay.title === this.#shown?.title;
  }

  /** Notes the slide in view. If a link or a button has opened a chapter's replay, shows its slides. */
  #follow(): void {
    const { session, slowMotion } = this.#store.getState();
    if (session === undefined || slowMotion === undefined) return;

    const { replay, step, isPlaying } = slowMotion;
    const linked = replay.steps[step];
    updateAddress({ slide: this.#isInView() ? nameSlide(slowMotion, this.#place) : undefined });

    if (this.#isInView()) {
      this.#place = { chapter: this.#place.chapter, step };
      return;
    }

    const chapter = findChapter(session, replay);
    if (chapter === undefined) return;
    const index = CHAPTERS.indexOf(chapter);
    if (this.#shown === undefined && this.#named?.chapter === index) return this.#open(this.#named);
    if (isPlaying) return this.#open({ chapter: index, step: 0 });

    const place = { chapter: index, step: findSlide(session, chapter, replay, linked) };
    this.#show(place, withSlides(session, chapter, replay, linked));
  }

  #open(place: Place): void {
    const { session } = this.#store.getState();
    const chapter = CHAPTERS[place.chapter];
    if (session === undefined || chapter === undefined) return;
    if (!isChapterRead(session, chapter)) return this.#await(place);

    const plain = findReplay(session, chapter);
    if (plain !== undefined) this.#show(place, withSlides(session, chapter, plain));
  }

  #show(place: Place, replay: Replay): void {
    const { session, startSlowMotion } = this.#store.getState();
    this.#shown = replay;
    this.#place = place;
    session?.playhead?.pause();
    session?.playhead?.seek(replay.steps.at(-1)?.at ?? session.liveTime());
    this.forgetStops();
    startSlowMotion({ replay, step: place.step, isPlaying: false });

    const asked = replay.steps[place.step + 1]?.asked;
    if (place.isQuestion && asked !== undefined) ask(this.#store, place.step, asked);
  }
}

/**
 * Has the rules of Raft checked after the reading, to which they would add a quarter: no slide needs
 * them. The returned function ends that wait.
 */
function checkRulesLast(store: AppStore): () => void {
  const { session } = store.getState();
  if (session === undefined || isRead(session)) return () => undefined;

  const isClosed = (): boolean => store.getState().session?.name !== session.name;
  const check = (): boolean => {
    void checkPostponedRules(session, new TimeSlices(() => performance.now()), isClosed);
    return true;
  };

  session.ruleWatch?.postpone();
  const stopWaiting = whenRead(store, check);
  return () => {
    stopWaiting();
    check();
  };
}

function isLinkedChapterRead(session: Session): boolean {
  const chapter = findLinkedChapter(session, readAddress());
  return chapter !== undefined && isChapterRead(session, chapter);
}

/** The link's name for the slide or question in view. Undefined if its step names it. */
function nameSlide({ replay, step, prompt }: SlowMotion, { chapter }: Place): string | undefined {
  // A linked step may stand among the slides, so their indexes are of no use.
  const slideAt = (index: number) =>
    CHAPTERS[chapter]?.slides.find(({ says }) => says[0] === replay.steps[index]?.headline);
  return prompt?.isQuestion ? slideAt(step + 1)?.asked?.[0] : slideAt(step)?.link;
}

/**
 * A tab of 0.12.0 has its slide's headline in a note, and no name in its address. The note is
 * removed, or a later reload would return to that slide.
 */
function takeNotedName(): string | undefined {
  const headline = readNote("slide");
  writeNote("slide", undefined);
  return CHAPTERS.flatMap(({ slides }) => slides).find(({ says }) => says[0] === headline)?.link;
}

function findPlace(name: string | undefined): Place | undefined {
  if (name === undefined) return undefined;
  return CHAPTERS.flatMap(({ slides }, chapter) =>
    slides.flatMap(({ link, asked }, step) => {
      if (asked?.[0] === name) return { chapter, step: step - 1, isQuestion: true };
      return link === name ? { chapter, step } : [];
    }),
  )[0];
}
