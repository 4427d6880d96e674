import { expect, it } from "vitest";
import { draftOf, questionOf, withDraft } from "./caption-draft.ts";
import { captionText } from "../../captions.text.ts";

const DRAFT = { ...draftOf(), question: "Who?", choices: ["", "S1", " ", "S2\n"], answer: 3 };

it("leaves out empty answers, keeps the right one, and sorts the caption in", () => {
  const question = { question: "Who?", choices: ["S1", "S2"], answer: 1, because: "" };
  const captions = withDraft([{ at: 9, text: "later" }], 5, { ...DRAFT, text: "a\nb" });
  expect(captions).toEqual([
    { at: 5, text: "a b", question },
    { at: 9, text: "later" },
  ]);
  expect(withDraft(captions, 5, { ...DRAFT, answer: 0 })[0]?.question).toEqual(question);
  expect(withDraft(captions, 5, draftOf())).toEqual([{ at: 9, text: "later" }]);
});

it("says what an incomplete question lacks", () => {
  const changes = [{ question: " " }, { choices: ["S1"] }, { answer: 2 }];
  expect(changes.map((change) => questionOf({ ...DRAFT, ...change }))).toMatchObject([
    { error: captionText.noQuestion },
    { error: captionText.tooFewAnswers },
    { error: captionText.noRightAnswer },
  ]);
  expect(questionOf({ ...draftOf(), because: "It has entry 2." })).toMatchObject({
    error: captionText.noQuestion,
  });
});
