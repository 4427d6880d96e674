/** Names the files that an answer leaves out, briefly enough for `status`. */
import { countOf, displayText, listOf, plural } from "#viewer/core/base/index.ts";
import { type LogHistory, fileName } from "#diagnosis/core/logs/index.ts";

const FILES_NAMED = 3;

/** Notes on the files that were read, but gave nothing to the answer. `shorten` gets each path. */
export function leftOutNotes(
  { unusedFiles, mixedFiles, members }: LogHistory,
  shorten: (path: string) => string,
): readonly string[] {
  const used = new Set(members.flatMap(({ files }) => files));
  const unowned = mixedFiles.filter((file) => !used.has(file));
  const nameOf = (file: string): string => displayText(shorten(fileName(file)), 200);
  return [
    ...noteOn(unusedFiles.map(nameOf), "no known event of a member"),
    ...noteOn(unowned.map(nameOf), "lines whose writers are not known"),
  ];
}

function noteOn(names: readonly string[], content: string): readonly string[] {
  if (names.length === 0) return [];
  const more = names.length - FILES_NAMED;
  const shown = more > 0 ? [...names.slice(0, FILES_NAMED), countOf(more, "more file")] : names;
  return [`Left out ${listOf(shown)}, which ${plural(names.length, "has", "have")} ${content}.`];
}
