/** An answer as lines for a terminal. Sentences wrap; commands, links and places never do. */
import { displayText, wrapWords } from "#viewer/core/base/index.ts";
import type { Evidence, NextStep } from "#viewer/core/protocol/index.ts";
import type { AnswerClock } from "../answer-clock.ts";
import type { Answer } from "../answer.ts";
import type { AnswerParagraph } from "../parts/paragraphs.ts";
import { placeText, quoteHead } from "../parts/places.ts";
import type { Unexplained } from "../parts/unexplained.ts";
import { type Numbered, type MemberTable, sectionsOf } from "./sections.ts";

const COLUMNS = 100;
const TEXT_LIMIT = 4_000;

/** Returns the answer's lines. The headline is separate, so that it can be printed in bold. */
export function answerLines(answer: Answer) {
  const { status, ending, unexplained, history, leaders, notes, clock } = answer;
  const sections = sectionsOf(answer);
  const timeWidth = clock.exact(history.paragraphs.at(-1)?.at ?? 0).length;

  const blocks = [
    numbered("Why:", sections.why, wrapped),
    numbered("Earlier:", sections.earlier, wrapped),
    tableLines(sections.table),
    unexplained === undefined || unexplained.heading === "" ? [] : warningLines(unexplained),
    numbered("Check next:", sections.steps, stepLines),
    numbered(`${sections.evidenceTitle}:`, sections.evidence, (lines, lead) =>
      lines.flatMap((line, index) => evidenceLines(line, index === 0 ? lead : blank(lead), clock)),
    ),
  ];

  // There may be very many paragraphs and leaders, so their lines are made one at a time.
  function* lines(): Generator<string> {
    yield* wrapped(ending, "");
    for (const block of blocks) if (block.length > 0) yield* ["", ...block];
    if (history.paragraphs.length > 0) yield* ["", "History:"];

    for (const paragraph of history.paragraphs) {
      yield* paragraphLines(paragraph, clock.exact(paragraph.at).padStart(timeWidth));
    }

    const [first] = leaders;
    if (first !== undefined) yield* ["", "Leaders:"];
    for (const line of leaders) yield* wrapped(line, "  ", "    ");
    const noted = notes.flatMap((note) => wrapped(note, ""));
    if (noted.length > 0) yield* ["", ...noted];
  }

  return { headline: wrapped(status.sentence, ""), lines: { [Symbol.iterator]: lines } };
}

export function warningLines({ heading, warnings }: Unexplained): readonly string[] {
  const width = Math.max(0, ...warnings.map(({ often }) => often.length));
  return [
    ...wrapped(heading, ""),
    ...warnings.flatMap(({ often, place, note, text }) => [
      `  ${often.padStart(width)}  ${safe(quoteHead(place, note))}`,
      ...wrapped(text, " ".repeat(width + 6)),
    ]),
  ];
}

/** The "Check next" section for an answer that consists only of warnings. */
export function checkLines({ check }: Unexplained): readonly string[] {
  return ["", "Check next:", ...wrapped(check, "  ")];
}

/**
 * A titled list. `write` gets the number or indent to put before an item's first line as `lead`.
 */
function numbered<Content>(
  title: string,
  items: readonly Numbered<Content>[],
  write: (content: Content, lead: string) => readonly string[],
): readonly string[] {
  const lines = items.flatMap(({ number, content }) =>
    write(content, number === undefined ? "  " : `${number}. `.padStart(5)),
  );
  return lines.length === 0 ? [] : [title, ...lines];
}

function tableLines({ title, heads, members, rest, more }: MemberTable): readonly string[] {
  if (members.length + heads.length === 0 && more === "") return [];
  const hasSigns = members.some(({ lastSign }) => lastSign !== "");
  const names = Math.max(0, ...members.map(({ name }) => displayText(name).length));

  const rows = [
    { label: `${title}:`, counts: heads, lastSign: hasSigns ? "last sign of life" : "" },
    ...members.map(({ name, state, files, counts, lastSign }) => ({
      label:
        `  ${displayText(name).padEnd(names)}  ${displayText(state)}` +
        (files?.length === 0 ? ", no log" : ""),
      counts,
      lastSign: displayText(lastSign, 100),
    })),
    ...rest.map(({ label, counts }) => ({ label: `  ${label}`, counts, lastSign: "" })),
  ];

  const width = Math.max(...rows.map(({ label }) => label.length));
  const lines = rows.map(({ label, counts, lastSign }) => {
    const cells = heads.map(({ length }, index) => String(counts[index]).padStart(length));
    return [label.padEnd(width), ...cells, lastSign].join("  ").trimEnd();
  });

  return [...lines, ...wrapped(more, "  ")];
}

function stepLines({ check, command, url }: NextStep, lead: string): readonly string[] {
  const whole = [command, url].flatMap((text) =>
    text === undefined ? [] : `${blank(lead)}  ${safe(text)}`,
  );
  return [...wrapped(check, lead), ...whole];
}

function evidenceLines(evidence: Evidence, lead: string, clock: AnswerClock): readonly string[] {
  const { at, note, text, quote = text } = evidence;
  const head = quoteHead(evidence, at !== undefined && clock.time(at), note);
  if (head === "") return wrapped(quote, lead);
  return [`${lead}${safe(head)}`, ...wrapped(quote, `${blank(lead)}  `)];
}

function paragraphLines({ sentences, places }: AnswerParagraph, time: string): readonly string[] {
  const lead = `  ${time}  `;
  const list = places.map(
    (place, index) => safe(placeText(place)) + (index < places.length - 1 ? "," : ""),
  );
  return [
    ...sentences.flatMap((sentence, index) => wrapped(sentence, index === 0 ? lead : blank(lead))),
    ...wrapWords(list, COLUMNS, blank(lead), blank(lead)),
  ];
}

function safe(text: string): string {
  if (text.length <= COLUMNS && PLAIN_WORDS.test(text)) return text;
  return displayText(text.replaceAll("\t", " "), TEXT_LIMIT);
}

function blank(lead: string): string {
  return " ".repeat(lead.length);
}

/** Matches printable ASCII with single spaces, which needs no cleaning. */
const PLAIN_WORDS = /^[!-~]+(?: [!-~]+)*$/;

/**
 * Wraps a text. Whitespace is collapsed, so that text from a log can't pose as an indented command.
 */
function wrapped(text: string, lead: string, indent = blank(lead)): readonly string[] {
  if (lead.length + text.length <= COLUMNS && PLAIN_WORDS.test(text)) return [lead + text];
  return wrapWords(safe(text).split(/\s+/).filter(Boolean), COLUMNS, lead, indent);
}
