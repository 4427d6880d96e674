/**
 * Asks the class before a step tells it. A replay has at most one question, and none comes twice
 * with the same answer. The page loads this when the clicker starts.
 */
import type { Replay } from "../../core/history/tell/election-replay/index.ts";
import {
  type Question,
  findQuestions,
  wordQuestion,
} from "../../core/history/tell/questions/index.ts";
import { type AppStore, isAsking } from "../store/index.ts";
import { memberNames } from "../ui/session-history.ts";

const TITLE = "A question for the class";

export class Quiz {
  readonly #store: AppStore;
  /** The replays whose question was answered, and those questions. */
  readonly #done = new Set<string>();

  constructor(store: AppStore) {
    this.#store = store;
  }

  /** Asks or answers, if that is due before the next step. Returns whether it has. */
  goOn(): boolean {
    const state = this.#store.getState();
    const { session, cluster, slowMotion, showStep } = state;
    if (session === undefined || slowMotion === undefined) return false;

    const { replay, step } = slowMotion;
    const isAsked = isAsking(state);
    const question = findQuestions(replay).find(
      (each) =>
        (isAsked ? each.over : each.answeredIn - 1) === step &&
        !keysOf(each, replay).some((key) => this.#done.has(key)),
    );
    if (question === undefined) return false;

    const words = wordQuestion(question, replay, memberNames(session, cluster));
    if (isAsked) {
      for (const key of keysOf(question, replay)) this.#done.add(key);
      const answered = withWords(replay, question.answeredIn, words.answer, words.reason);
      showStep(question.answeredIn, { isQuestion: false, replay: answered });
    } else {
      const asked = withWords(replay, question.over, words.asked, "");
      showStep(question.over, { isQuestion: true, replay: cutAfter(asked, question.over) });
    }

    return true;
  }

  /** Takes back a question that hides a sentence which the class has read. Returns whether it has. */
  goBack(): boolean {
    const { slowMotion, showStep } = this.#store.getState();
    if (slowMotion?.prompt?.isQuestion !== true) return false;

    const { replay, step } = slowMotion;
    const wasRead = findQuestions(replay).some(
      ({ over, answeredIn }) => over === step && over < answeredIn,
    );
    if (wasRead) showStep(step);
    return wasRead;
  }
}

function keysOf({ kind, answer }: Question, { type, steps }: Replay): readonly string[] {
  return [`${kind} ${answer}`, `${type} ${steps[0]?.at}`];
}

function withWords(replay: Replay, index: number, headline: string, explanation: string): Replay {
  const steps = replay.steps.map((step, n) =>
    n === index ? { ...step, headline, explanation } : step,
  );
  return { ...replay, steps };
}

/** Leaves out all that tells the end: the later steps, the title, and the outcomes of the terms. */
function cutAfter(replay: Replay, index: number): Replay {
  const steps = replay.steps.slice(0, index + 1);
  return { ...replay, title: TITLE, steps, ...(replay.type === "election" && { sections: [] }) };
}
