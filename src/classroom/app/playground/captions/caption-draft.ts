/** What is typed into the caption editor, and the caption that it stands for. */
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import {
  CAPTION_LIMITS,
  type Caption,
  type Microseconds,
  type Question,
  captionLine,
} from "#classroom/core/simulation/index.ts";
import { captionText } from "../../captions.text.ts";

/** A draft has a field for every possible answer; `answer` is -1 while none is marked. */
export type Draft = Question & { readonly text: string };

export function draftOf(caption?: Caption): Draft {
  const asked = caption?.question ?? { question: "", choices: [], answer: -1, because: "" };
  const choices = Array.from({ length: CAPTION_LIMITS.answers }, (_, i) => asked.choices[i] ?? "");
  return { ...asked, choices, text: caption?.text ?? "" };
}

/** The draft's question, or undefined if it has none. Fails with a message if it is incomplete. */
export function questionOf(draft: Draft): Result<Question | undefined, string> {
  const question = captionLine(draft.question);
  const filled = [...draft.choices.map(captionLine).entries()].filter(([, text]) => text !== "");
  const because = captionLine(draft.because);
  if (question === "") {
    return filled.length === 0 && because === "" ? ok(undefined) : fail(captionText.noQuestion);
  }

  if (filled.length < 2) return fail(captionText.tooFewAnswers);
  const answer = filled.findIndex(([field]) => field === draft.answer);
  if (answer === -1) return fail(captionText.noRightAnswer);
  const choices = filled.map(([, text]) => text);
  return ok({ question, choices, answer, because });
}

/**
 * Applies a draft to the caption at `at`. An empty draft removes the caption. While the draft's
 * question is incomplete, the previous question is kept.
 */
export function withDraft(all: readonly Caption[], at: Microseconds, draft: Draft): Caption[] {
  const asked = questionOf(draft);
  const question = asked.ok ? asked.value : all.find((each) => each.at === at)?.question;
  const text = captionLine(draft.text);
  const others = all.filter((each) => each.at !== at);
  if (text === "" && question === undefined) return others;
  return [...others, { at, text, ...(question && { question }) }].toSorted((a, b) => a.at - b.at);
}
