/**
 * Asks the class before a step tells it. A replay has at most one question, and none comes twice
 * with the same answer. The page loads this when the clicker starts.
 */
import type { Replay } from "#workbench/core/history/tell/election-replay/index.ts";
import {
  type Question,
  findQuestions,
  wordQuestion,
} from "#workbench/core/history/tell/questions/index.ts";
import { type AppStore, isAsking } from "../store/index.ts";
import { memberNames } from "../ui/session-history.ts";
import "./quiz.css";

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
    const question = questionsOf(replay).find(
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
      ask(this.#store, question.over, words.asked);
    }

    return true;
  }

  /** Takes back a question that hides a sentence which the class has read. Returns whether it has. */
  goBack(): boolean {
    const { slowMotion, showStep } = this.#store.getState();
    if (slowMotion?.prompt?.isQuestion !== true) return false;

    const { replay, step } = slowMotion;
    const wasRead = questionsOf(replay).some(
      ({ over, answeredIn }) => over === step && over < answeredIn,
    );
    if (wasRead) showStep(step);
    return wasRead;
  }
}

/** The recorded lecture's slides bring their own questions. */
function questionsOf(replay: Replay): readonly Question[] {
  return replay.steps[0]?.leavesOut === undefined ? findQuestions(replay) : [];
}

/** A question is not asked once one with any of these keys has been answered. */
function keysOf({ kind, answer }: Question, { type, steps }: Replay): readonly string[] {
  return [`${kind} ${answer}`, `${type} ${steps[0]?.at}`];
}

/** Shows a question in place of the sentence of the step `over`. */
export function ask(store: AppStore, over: number, question: string): void {
  const { slowMotion, showStep } = store.getState();
  if (slowMotion === undefined) return;
  const asked = withWords(slowMotion.replay, over, question, "");
  showStep(over, { isQuestion: true, replay: cutAfter(asked, over) });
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
