import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  CAPTION_LIMITS,
  type Caption,
  type Run,
  captionLine,
  decodeRun,
  encodeRun,
  runTextForStudents,
  setupOf,
} from "../index.ts";

const RUN: Run = { setup: setupOf(), actions: [], until: 1_000 };
const SEEDED = { seed: 25, numRuns: 300 };

const line = (maxLength: number) =>
  fc
    .string({
      unit: fc.oneof(
        fc.constantFrom(..."_ '\"!*()[]%#&+\\e".split("")),
        fc.string({ unit: "binary" }),
      ),
    })
    .map((typed) => captionLine(typed.slice(0, maxLength)));
const question = fc.record({
  question: line(CAPTION_LIMITS.question),
  choices: fc.array(line(CAPTION_LIMITS.answer), { minLength: 2, maxLength: 4 }),
  answer: fc.nat(1),
  because: line(CAPTION_LIMITS.reason),
});
const captions: fc.Arbitrary<Caption[]> = fc
  .uniqueArray(
    fc.record(
      { at: fc.nat(RUN.until), text: line(CAPTION_LIMITS.text), question },
      { requiredKeys: ["at", "text"] },
    ),
    { selector: ({ at }) => at, minLength: 1, maxLength: 5 },
  )
  .map((all) => all.toSorted((a, b) => a.at - b.at));

function refusalOf(captionsText: string): string | undefined {
  const decoded = decodeRun(`!2,('pace':'paper'),!*,1000,${captionsText}*`);
  return decoded.ok ? undefined : decoded.error;
}

describe("captions in the text of a run", () => {
  it("follow the four parts of a run without any", () => {
    const question = { question: "Who?", choices: ["S1", "S2"], answer: 1, because: "" };
    expect(encodeRun({ ...RUN, captions: [] })).toBe("!3,('pace':'paper'),!*,1000*");
    expect(encodeRun({ ...RUN, captions: [{ at: 5, text: "S1 leads.", question }] })).toBe(
      "!3,('pace':'paper'),!*,1000,!!5,'S1_leads.','Who%3F',!'S1','S2'*,1,''***",
    );
  });

  it("come back from an address as they were typed", { tags: "long" }, async () => {
    await fc.assert(
      fc.property(captions, (captions) => {
        const run = { ...RUN, captions };
        const { hash } = new URL(`http://localhost/#${encodeRun(run)}`);
        expect(decodeRun(hash.slice(1))).toEqual({ ok: true, value: run });
      }),
      SEEDED,
    );
  });

  it("end with a run that is cut short", () => {
    const late = encodeRun({ ...RUN, captions: [{ at: 1_001, text: "" }] });
    expect(decodeRun(late)).toEqual({ ok: true, value: RUN });
  });

  it.each([
    ["7", "The captions of a run must be a list of at most 50."],
    [`!${"0,".repeat(50)}0*`, "The captions of a run must be a list of at most 50."],
    ["!null*", "Caption 1 must be a list."],
    ["!!1001,''**", "Caption 1: its time must be a whole number from 0 to 1000."],
    ["!!5,''*,!5,''**", "Caption 2: its time must be a whole number from 6 to 1000."],
    [`!!5,'${"x".repeat(201)}'**`, "Caption 1: its text must be a text of at most 200 characters."],
    ["!!5,'%E2%80%AE'**", "Caption 1: its text has a character that cannot be there."],
    ["!!5,'','q',!'a'*,0,''**", "Caption 1: its question must have 2 to 4 answers."],
    [
      "!!5,'',(),!'a','b'*,0,''**",
      "Caption 1: its question must be a text of at most 200 characters.",
    ],
    ["!!5,'','q',!'a',1*,0,''**", "Caption 1: its answer must be a text of at most 80 characters."],
    [
      "!!5,'','q',!'a','b'*,2,''**",
      "Caption 1: its right answer must be a whole number from 0 to 1.",
    ],
    ["!!5,'','q',!'a','b'*,0**", "Caption 1: its reason must be a text of at most 300 characters."],
  ])("are refused by name: case %#", (text, sentence) => {
    expect(refusalOf(text)).toBe(sentence);
  });

  it("are, after any damage, refused with a sentence or valid", { tags: "long" }, async () => {
    const put = fc.constantFrom("", ",", "!", "*", "'", "9", "-", "null", "%", "%5Cn", "!*", "()");
    await fc.assert(
      fc.property(captions, fc.nat(), fc.nat(4), put, (captions, place, length, put) => {
        const good = encodeRun({ ...RUN, captions });
        const at = place % good.length;
        const decoded = decodeRun(good.slice(0, at) + put + good.slice(at + length));
        if (decoded.ok) {
          expect(decodeRun(encodeRun(decoded.value))).toEqual(decoded);
        } else {
          expect(decoded.error).toMatch(/^[A-Z].*\.$/);
        }
      }),
      { ...SEEDED, numRuns: 1_000 },
    );
  });
});

describe("the cover of a lesson", () => {
  const titled = (title: string, isForStudents = false): Run => ({
    ...RUN,
    captions: [{ at: 1, text: "one" }],
    cover: { title, isForStudents },
  });

  it("keeps any title in the student's link", async () => {
    const property = fc.property(line(CAPTION_LIMITS.title), (title) => {
      const text = runTextForStudents(encodeRun(titled(title)));
      expect(decodeRun(text)).toEqual({ ok: true, value: titled(title, true) });
    });
    await fc.assert(property, SEEDED);
  });

  it.each(["x".repeat(61), "a\u202eb"])("refuses the title %j", (title) => {
    const run = decodeRun(encodeRun(titled(title)));
    expect(run.ok || run.error).toMatch(/^The lesson’s title /);
  });

  it("is not added to a run without captions", () => {
    expect(runTextForStudents(encodeRun(RUN))).toBe(encodeRun(RUN));
  });
});
