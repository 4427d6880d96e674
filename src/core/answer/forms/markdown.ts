/** An answer as a report in Markdown, for pasting into an issue. Files appear without folders. */
import { countOf, shortNames } from "../../base/index.ts";
import { DATA_LOSS } from "../../diagnosis/index.ts";
import type { Evidence, NextStep } from "../../stream/protocol/index.ts";
import type { Answer } from "../answer.ts";
import { type PlaceRange, placeText } from "../parts/places.ts";
import type { Unexplained } from "../parts/unexplained.ts";
import { type WriteProse, cellSpan, codeSpan, fenced, proseWith } from "./markdown-text.ts";
import { type Numbered, type Sections, sectionsOf } from "./sections.ts";

type Block = readonly string[];

/** `writer`: what made the report, in Markdown. */
export function* answerMarkdown(answer: Answer, writer: string): Generator<string> {
  const { status, about, ending, unexplained, members, notes, files } = answer;
  const sections = sectionsOf(answer);
  const short = withoutFolders(filesIn(answer));
  const stalled = answer.groups?.after.none.map(({ group }) => group) ?? [];
  const write = proseWith([...members.map(({ name }) => name), ...stalled]);
  const prose: WriteProse = (sentence, span) => write(short(sentence), span);
  const source = files.length === 0 ? "a recording" : countOf(files.length, "log");
  yield* joined([
    [`### ${prose(status.sentence)}`],
    [prose(`${about} ${ending}`)],
    ...listed("Why", sections.why, prose),
    ...listed("Earlier", sections.earlier, prose),
    ...memberBlocks(sections, prose, short),
    ...(unexplained === undefined ? [] : warningBlocks(unexplained, short)),
    ...listed("Check next", sections.steps, (step) => stepText(step, prose)),
    ...evidenceBlocks(sections, short),
  ]);
  yield* historyLines(answer, prose, short);
  for (const note of notes) yield* ["", prose(withoutFoldersOf(files)(short(note)))];
  yield* ["", `Written by ${writer} from ${source}.`];
}

export function warningsMarkdown(unexplained: Unexplained): readonly string[] {
  const short = withoutFolders(unexplained.warnings.map(({ place }) => place.file));
  const check = [proseWith([])(short(unexplained.check))];
  return joined([...warningBlocks(unexplained, short), ["**Check next**"], check]);
}

function joined(blocks: readonly Block[]): readonly string[] {
  return blocks.flatMap((block) => (block.length === 0 ? [] : ["", ...block])).slice(1);
}

function filesIn({ problems, history, unexplained, files }: Answer): readonly string[] {
  return [
    ...files,
    ...problems.flatMap(({ evidence }) => evidence.flatMap(({ file }) => file ?? [])),
    ...new Set(history.episodes.flatMap(({ places }) => places.map(({ file }) => file))),
    ...(unexplained?.warnings.map(({ place }) => place.file) ?? []),
  ];
}

type Shorten = (text: string) => string;

function withoutFolders(files: readonly string[]): Shorten {
  const long = [...shortNames(files)]
    .filter(([file, short]) => short !== file)
    .toSorted(([a], [b]) => b.length - a.length);
  return (text) => long.reduce((rest, [file, short]) => rest.replaceAll(file, () => short), text);
}

/** For notes on files that were skipped: they lie beside the logs, or in a folder above. */
function withoutFoldersOf([first = ""]: readonly string[]): Shorten {
  const ends = [...first.matchAll(/(?<=\w)[\\/]/g)].map(({ index }) => index + 1);
  const folders = ends.map((end) => ` ${first.slice(0, end)}`).toReversed();
  return (text) =>
    folders.reduce((rest, folder) => rest.replaceAll(folder, " "), ` ${text}`).trim();
}

/** A renderer would renumber a list whose numbers skip, so those are written as text. */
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

function table(head: Block, rows: readonly Block[]): Block {
  const all = [head, head.map(() => "---"), ...rows];
  return rows.length === 0 ? [] : all.map(rowOf);
}

function rowOf(cells: Block): string {
  return `| ${cells.join(" | ")} |`;
}

function memberBlocks(sections: Sections, prose: WriteProse, short: Shorten): readonly Block[] {
  const { members, otherMembers, groups } = sections;
  const hasLogs = members.some(({ files }) => files !== undefined);
  const logsCell = (files?: readonly string[]): string =>
    files === undefined
      ? "not known"
      : files.map((file) => cellSpan(short(file))).join(", ") || "none";
  const rows = members.map(({ name, state, lastSign, files }, index) => [
    cellSpan(name),
    prose(state, cellSpan),
    ...(groups?.servers[index]?.counts.map(String) ?? []),
    prose(lastSign, cellSpan),
    ...(hasLogs ? [logsCell(files)] : []),
  ]);
  for (const { label, counts } of groups?.rest ?? [])
    rows.push([label, "", ...counts.map(String), "", ""]);
  const counted = groups?.heads.map((when) => `${groups.title} ${when}`) ?? [];
  const head = ["Member", "State", ...counted, "Last sign of life", ...(hasLogs ? ["Log"] : [])];
  return [table(head, rows), otherMembers === "" ? [] : [otherMembers]];
}

/** A link shows its address: it may come from a recording. */
function stepText({ check, command, url }: NextStep, prose: WriteProse): string {
  const parts = [
    prose(check).replace(DATA_LOSS, `**${DATA_LOSS}**`),
    command !== undefined && codeSpan(command),
    url !== undefined && `<${url}>`,
  ];
  return parts.filter(Boolean).join(" ");
}

function warningBlocks({ heading, warnings }: Unexplained, short: Shorten): readonly Block[] {
  if (warnings.length === 0) return heading === "" ? [] : [[heading]];
  const quoted = warnings.map(({ often, place, note, text }) => [
    [short(placeText(place)), often, note].filter(Boolean).join(", "),
    text,
  ]);
  return [[`**${heading.replace(/:$/, "")}**`], fenced(joined(quoted))];
}

function evidenceBlocks({ evidence, evidenceTitle }: Sections, short: Shorten): readonly Block[] {
  const quote = (found: Evidence, lead: string): Block => {
    const { file, line, note, text } = found;
    const place = file !== undefined && line !== undefined && placeText({ ...found, file, line });
    const head = `${lead}${short([place, note].filter(Boolean).join(", "))}`;
    return [...(head === "" ? [] : [head]), text];
  };
  const quoted = evidence.flatMap(({ number, content }) =>
    content.map((line) => quote(line, number === undefined ? "" : `${number}. `)),
  );
  return quoted.length === 0 ? [] : [[`**${evidenceTitle}**`], fenced(joined(quoted))];
}

/** There may be very many episodes and leaders, so their lines are made one at a time. */
function* historyLines(answer: Answer, prose: WriteProse, short: Shorten): Generator<string> {
  const { history, clock, leaders } = answer;
  const [firstLeader] = leaders;
  if (history.episodes.length === 0 && firstLeader === undefined) return;
  const placeCell = ({ file, line, isObject, lastLine }: PlaceRange): string =>
    cellSpan(short(placeText({ file, line, ...(isObject && { isObject }) }))) +
    ((lastLine ?? 0) > line ? ` to ${lastLine}` : "");
  const head = [
    clock.zone === undefined ? "Time" : `Time (${clock.zone})`,
    "What happened",
    "Lines",
  ];
  yield* ["", `<details><summary>History: ${history.summary}</summary>`];
  for (const [index, { at, sentences, places }] of history.episodes.entries()) {
    const what = prose(sentences.join(" "), cellSpan);
    const cells = [clock.exact(at), what, places.map(placeCell).join(", ")];
    yield* index === 0 ? ["", ...table(head, [cells])] : [rowOf(cells)];
  }
  if (firstLeader !== undefined) yield* ["", "Leaders:", ""];
  for (const line of leaders) yield `- ${prose(line)}`;
  yield* ["", "</details>"];
}
