/** A teacher's captions and questions on moments of a run, and their form in the run's text. */
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import type { Microseconds } from "../inputs/time.ts";
import { integer, list, problemIn, text } from "../inputs/value-checks.ts";

/** A teacher's remark on one moment of a run. All its texts are plain, without markup. */
export interface Caption {
  readonly at: Microseconds;
  /** If the text is empty, the caption only marks the moment. */
  readonly text: string;
  readonly question?: Question;
}

export interface Question {
  readonly question: string;
  readonly choices: readonly string[];
  /** Index of the correct choice. */
  readonly answer: number;
  /** The explanation, which is shown once the student has answered. */
  readonly because: string;
}

/** The settings that apply to all captions of a run. */
export interface Cover {
  /** The lesson's title, which may be empty. */
  readonly title: string;
  /** Hides the captions' editor, which would give away the right answers. */
  readonly isForStudents: boolean;
}

export const NO_COVER: Cover = { title: "", isForStudents: false };
const FOR_STUDENTS = "student";

/** The most captions in a run, answers to a question, and characters in each kind of text. */
export const CAPTION_LIMITS = {
  captions: 50,
  answers: 4,
  title: 60,
  text: 200,
  question: 200,
  answer: 80,
  reason: 300,
};

/** Control characters, and those that change the direction of the text around them. */
const FORBIDDEN = /[\p{Cc}\u202a-\u202e\u2066-\u2069]/u;

/** What somebody has typed or pasted, as one line that a link may hold. */
export function captionLine(typed: string): string {
  return typed.split(FORBIDDEN).join(" ").replace(/ +/g, " ").trim();
}

/**
 * Encodes a caption as `[time, text]`, or with a question as `[time, text, question, answers, index
 * of the right answer, reason]`.
 */
export function writeCaption({ at, text, question: asked }: Caption): unknown {
  if (asked === undefined) return [at, swapSpaces(text)];
  const { question, choices, answer, because } = asked;
  const rest = [swapSpaces(question), choices.map(swapSpaces), answer, swapSpaces(because)];
  return [at, swapSpaces(text), ...rest];
}

/** Returns the captions of a run that ends at `until`, or a sentence about what is wrong. */
export function readCaptions(json: unknown, until: Microseconds): Result<Caption[], string> {
  if (!Array.isArray(json) || json.length > CAPTION_LIMITS.captions) {
    return fail(`The captions of a run must be a list of at most ${CAPTION_LIMITS.captions}.`);
  }

  const captions: Caption[] = [];
  for (const [index, item] of json.entries()) {
    if (!Array.isArray(item)) return fail(`Caption ${index + 1} must be a list.`);
    const caption = readCaption(item, (captions.at(-1)?.at ?? -1) + 1, until);
    if (!caption.ok) return fail(`Caption ${index + 1}: its ${caption.error}.`);
    captions.push(caption.value);
  }

  return ok(captions);
}

function readCaption(item: readonly unknown[], from: number, to: number): Result<Caption, string> {
  const [time, words, question, answers, right, reason] = item;
  const line = (name: keyof typeof CAPTION_LIMITS) => text(CAPTION_LIMITS[name], FORBIDDEN);
  const problem = problemIn({ time, text: words }, { time: integer(from, to), text: line("text") });
  if (problem !== undefined) return fail(problem);

  const caption = { at: time as number, text: swapSpaces(words as string) };
  if (item.length === 2) return ok(caption);

  const count = Array.isArray(answers) ? answers.length : 0;
  if (count < 2 || count > CAPTION_LIMITS.answers) {
    return fail(`question must have 2 to ${CAPTION_LIMITS.answers} answers`);
  }

  const questionProblem = problemIn(
    { question, answer: answers, "right answer": right, reason },
    {
      question: line("question"),
      answer: list(line("answer"), count),
      "right answer": integer(0, count - 1),
      reason: line("reason"),
    },
  );
  if (questionProblem !== undefined) return fail(questionProblem);

  return ok({
    ...caption,
    question: {
      question: swapSpaces(question as string),
      choices: (answers as readonly string[]).map(swapSpaces),
      answer: right as number,
      because: swapSpaces(reason as string),
    },
  });
}

/** The parts that follow the captions: the title, and a mark for the student's view. */
export function writeCover({ title, isForStudents } = NO_COVER): readonly string[] {
  if (isForStudents) return [swapSpaces(title), FOR_STUDENTS];
  return title === "" ? [] : [swapSpaces(title)];
}

export function readCover([title, mark]: readonly unknown[]): Result<Cover | undefined, string> {
  if (title === undefined) return ok(undefined);
  const problem = problemIn({ title }, { title: text(CAPTION_LIMITS.title, FORBIDDEN) });
  if (problem !== undefined) return fail(`The lesson’s ${problem}.`);
  return ok({ title: swapSpaces(title as string), isForStudents: mark === FOR_STUDENTS });
}

/** Swaps spaces and underscores. That shortens links, in which a space takes three characters. */
function swapSpaces(words: string): string {
  return words.replace(/[ _]/g, (sign) => (sign === " " ? "_" : " "));
}
