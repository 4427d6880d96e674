/** An answer as a report in Markdown, for pasting into an issue. Files appear without folders. */
import { countOf, shortNames } from "#viewer/core/base/index.ts";
import { DATA_LOSS } from "#workbench/core/problems/index.ts";
import type { NextStep } from "#viewer/core/protocol/index.ts";
import type { Answer } from "../answer.ts";
import { type PlaceRange, placeText, quoteHead } from "../parts/places.ts";
import type { Unexplained } from "../parts/unexplained.ts";
import { type WriteProse, cellSpan, codeSpan, fenced, proseWith } from "./markdown-text.ts";
import { type Numbered, type MemberTable, sectionsOf } from "./sections.ts";

type Block = readonly string[];

/** Yields the report's lines. `writer` names the program for the last line, in Markdown. */
export function* answerMarkdown(answer: Answer, writer: string): Generator<string> {
  const { status, about, ending, unexplained, members, notes, files } = answer;
  const sections = sectionsOf(answer);
  const allFiles = filesIn(answer);
  const short = withoutFolders(allFiles);
  const stalled = answer.groups?.after.none.map(({ group }) => group) ?? [];

  const write = proseWith(
    [...members.map(({ name }) => name), ...stalled],
    [...shortNames(allFiles).values()],
  );

  const prose: WriteProse = (sentence, span) => write(short(sentence), span);
  const source = files.length === 0 ? "a recording" : countOf(files.length, "log");

  const quotes = sections.evidence.flatMap(({ number, content }) => {
    const lead = number === undefined ? "" : `${number}. `;
    return content.map((line) => [lead + short(quoteHead(line, line.note)), line.text]);
  });

  yield* joined([
    [`### ${prose(status.sentence)}`],
    [prose(`${about} ${ending}`)],
    ...listed("Why", sections.why, prose),
    ...listed("Earlier", sections.earlier, prose),
    ...memberBlocks(sections.table, prose, short),
    ...(unexplained === undefined ? [] : warningBlocks(unexplained, short)),
    ...listed("Check next", sections.steps, (step) => stepText(step, prose)),
    ...quoteBlocks(sections.evidenceTitle, quotes),
  ]);

  yield* historyLines(answer, prose, short);
  for (const note of notes) yield* ["", prose(withoutFoldersOf(files)(short(note)))];
  yield* ["", `Written by ${writer} from ${source}.`];
}

export function warningsMarkdown(unexplained: Unexplained): readonly string[] {
  const files = unexplained.warnings.map(({ place }) => place.file);
  const short = withoutFolders(files);
  const check = [proseWith([], files.map(short))(short(unexplained.check))];
  return joined([...warningBlocks(unexplained, short), ["**Check next**"], check]);
}

function joined(blocks: readonly Block[]): readonly string[] {
  return blocks.flatMap((block) => (block.length === 0 ? [] : ["", ...block])).slice(1);
}

function filesIn({ problems, history, unexplained, files }: Answer): readonly string[] {
  return [
    ...files,
    ...problems.flatMap(({ evidence }) => evidence.flatMap(({ file }) => file ?? [])),
    ...new Set(history.paragraphs.flatMap(({ places }) => places.map(({ file }) => file))),
    ...(unexplained?.warnings.map(({ place }) => place.file) ?? []),
  ];
}

type Shorten = (text: string) => string;

export function withoutFolders(files: readonly string[]): Shorten {
  const long = [...shortNames(files)]
    .filter(([file, short]) => short !== file)
    .toSorted(([a], [b]) => b.length - a.length);
  return (text) => long.reduce((rest, [file, short]) => rest.replaceAll(file, () => short), text);
}

/**
 * Returns a function that removes the first log's folder, or a parent of it, from the paths in a
 * text. It is for notes about skipped files, which are in those folders.
 */
export function withoutFoldersOf([first = ""]: readonly string[]): Shorten {
  const ends = [...first.matchAll(/(?<=\w)[\\/]/g)].map(({ index }) => index + 1);
  const folders = ends.map((end) => ` ${first.slice(0, end)}`).toReversed();
  return (text) =>
    folders.reduce((rest, folder) => rest.replaceAll(folder, " "), ` ${text}`).trim();
}

/**
 * A titled list. If its numbers skip, they are written as text so that no renderer changes them.
 */
function listed<Content>(
  title: string,
  items: readonly Numbered<Content>[],
  write: (content: Content) => string,
): readonly Block[] {
  if (items.length === 0) return [];
  const first = items[0]?.number ?? Number.NaN;
  const isList = items.every(({ number }, index) => number === first + index);
  const lines = items.map(({ number, content }) =>
    number === undefined ? write(content) : `${number}${isList ? "." : "\\."} ${write(content)}`,
  );
  return [[`**${title}**`], ...(isList ? [lines] : lines.map((line) => [line]))];
}

const rowOf = (cells: Block): string => `| ${cells.join(" | ")} |`;
const headOf = (cells: Block): Block => [rowOf(cells), rowOf(cells.map(() => "---"))];

function memberBlocks(table: MemberTable, prose: WriteProse, short: Shorten): readonly Block[] {
  const { title, heads, members, rest, more } = table;
  const hasLogs = members.some(({ files }) => files !== undefined);

  const logsCell = (files?: readonly string[]): string =>
    files === undefined
      ? "not known"
      : files.map((file) => cellSpan(short(file))).join(", ") || "none";

  const rows = members.map(({ name, state, lastSign, files, counts }) => [
    cellSpan(name),
    prose(state, cellSpan),
    ...counts.map(String),
    prose(lastSign, cellSpan),
    ...(hasLogs ? [logsCell(files)] : []),
  ]);
  for (const { label, counts } of rest) rows.push([label, "", ...counts.map(String), "", ""]);
  const counted = heads.map((when) => `${title} ${when}`);
  const head = ["Member", "State", ...counted, "Last sign of life", ...(hasLogs ? ["Log"] : [])];

  return [rows.length === 0 ? [] : [...headOf(head), ...rows.map(rowOf)], more ? [more] : []];
}

/**
 * Writes a next step. A link shows its full address, since it may come from an untrusted recording.
 */
function stepText({ check, command, url }: NextStep, prose: WriteProse): string {
  const text = prose(check).replace(DATA_LOSS, `**${DATA_LOSS}**`);
  return [text, command && codeSpan(command), url && `<${url}>`].filter(Boolean).join(" ");
}

function warningBlocks({ heading, warnings }: Unexplained, short: Shorten): readonly Block[] {
  if (warnings.length === 0) return heading === "" ? [] : [[heading]];
  const quotes = warnings.map((it) => [short(quoteHead(it.place, it.often, it.note)), it.text]);
  return quoteBlocks(heading.replace(/:$/, ""), quotes);
}

/** A titled code block of quotes. Each quote is a heading, which may be empty, and a log line. */
function quoteBlocks(title: string, quotes: readonly Block[]): readonly Block[] {
  const lines = joined(quotes.map((quote) => quote.filter(Boolean)));
  return quotes.length === 0 ? [] : [[`**${title}**`], fenced(lines)];
}

/** There may be very many paragraphs and leaders, so their lines are made one at a time. */
function* historyLines(answer: Answer, prose: WriteProse, short: Shorten): Generator<string> {
  const { history, clock, leaders } = answer;
  const [firstLeader] = leaders;
  if (history.paragraphs.length === 0 && firstLeader === undefined) return;

  const placeCell = ({ file, line, isObject, lastLine }: PlaceRange): string =>
    cellSpan(short(placeText({ file, line, ...(isObject && { isObject }) }))) +
    ((lastLine ?? 0) > line ? ` to ${lastLine}` : "");
  const time = clock.zone === undefined ? "Time" : `Time (${clock.zone})`;
  yield* ["", `<details><summary>History: ${history.summary}</summary>`];
  if (history.paragraphs.length > 0) yield* ["", ...headOf([time, "What happened", "Lines"])];

  for (const { at, sentences, places } of history.paragraphs) {
    const what = prose(sentences.join(" "), cellSpan);
    yield rowOf([clock.exact(at), what, places.map(placeCell).join(", ")]);
  }

  if (firstLeader !== undefined) yield* ["", "Leaders:", ""];
  for (const line of leaders) yield `- ${prose(line)}`;
  yield* ["", "</details>"];
}
