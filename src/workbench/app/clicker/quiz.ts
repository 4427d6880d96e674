/**
 * Asks the class before a step tells it. A replay has at most one question, and none comes twice
 * with the same answer. The page loads this when the clicker starts.
 */
import type { NameOfUuid } from "#workbench/core/history/detect/incidents/index.ts";
import type { Replay, ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";
import {
  type Question,
  findQuestions,
  wordQuestion,
} from "#workbench/core/history/tell/questions/index.ts";
import { type AppStore, isAsking } from "../store/index.ts";
import { memberNames } from "../ui/session-history.ts";
import "./quiz.css";

const TITLE = "A question for the class";

interface Posed extends Pick<Question, "over" | "answeredIn"> {
  /** It is not asked once a question with one of these keys has been answered. */
  readonly keys: readonly string[];
  word(nameOf: NameOfUuid): ReturnType<typeof wordQuestion>;
}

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
        !each.keys.some((key) => this.#done.has(key)),
    );
    if (question === undefined) return false;

    const words = question.word(memberNames(session, cluster));
    if (isAsked) {
      for (const key of question.keys) this.#done.add(key);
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
    const wasRead = questionsOf(replay).some(
      ({ over, answeredIn }) => over === step && over < answeredIn,
    );
    if (wasRead) showStep(step);
    return wasRead;
  }
}

/** The recorded lecture's slides bring their questions. In any other replay they are looked for. */
function questionsOf(replay: Replay): readonly Posed[] {
  const { type, steps } = replay;
  if (steps[0]?.leavesOut !== undefined) return steps.flatMap(questionBefore);

  return findQuestions(replay).map((question) => ({
    ...question,
    keys: [`${question.kind} ${question.answer}`, `${type} ${steps[0]?.at}`],
    word: (nameOf) => wordQuestion(question, replay, nameOf),
  }));
}

function questionBefore({ asked, headline, explanation }: ReplayStep, index: number): Posed | [] {
  if (asked === undefined) return [];
  const words = { asked, answer: headline, reason: explanation };
  return { over: index - 1, answeredIn: index, keys: [asked], word: () => words };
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
