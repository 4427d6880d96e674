/**
 * Continues a member's log with its later rotated files, which have no facts. After a quiet hour,
 * Kafka's `server.log` has only routine lines, and the election is in `server.log.2026-03-03-08`.
 */
import { groupBy } from "#viewer/core/base/index.ts";
import type { SectionTimes } from "./file-times.ts";
import { logsAmong } from "./rotation-names.ts";
import { JUMP_MS } from "./times.ts";

/** The files without facts that are rotations of the same log as one of `withFacts`. */
export function rotationsOf(
  withFacts: ReadonlySet<string>,
  files: readonly string[],
): ReadonlyMap<string, readonly string[]> {
  const rotations = new Map<string, readonly string[]>();
  for (const log of logsAmong([...new Set(files)]).values()) {
    const own = log.filter((file) => withFacts.has(file));
    for (const file of own.length > 0 ? log : []) {
      if (!withFacts.has(file)) rotations.set(file, own);
    }
  }
  return rotations;
}

/**
 * Maps each later file to the file with facts that it continues, oldest first. Rotated files follow
 * each other, so one that overlaps it is another log.
 */
export function findLaterFiles(
  rotations: ReadonlyMap<string, readonly string[]>,
  sections: readonly SectionTimes[],
): ReadonlyMap<string, string> {
  const byFile = groupBy(sections, ({ file }) => file);
  const beginOf = (file: string): number =>
    Math.min(...(byFile.get(file) ?? []).map(({ begin }) => begin ?? Infinity));
  const endOf = (file: string): number =>
    Math.max(...(byFile.get(file) ?? []).flatMap(({ ends }) => ends.map(({ at }) => at)));

  const later = new Map<string, string>();
  for (const [file, others] of [...rotations].toSorted(([a], [b]) => beginOf(a) - beginOf(b))) {
    const begin = beginOf(file);
    const before = others
      .filter((other) => beginOf(other) <= begin)
      .toSorted((a, b) => beginOf(a) - beginOf(b))
      .at(-1);
    const follows = before !== undefined && begin < Infinity && endOf(before) <= begin + JUMP_MS;
    if (follows) later.set(file, before);
  }

  return later;
}

/** Credits the last lines of a later `file` to the same writers of the file that it continues. */
export function asContinuing<Section extends SectionTimes>(
  section: Section,
  file: string,
): Section {
  const ends = section.ends.map((end) => ({
    ...end,
    writer: file + end.writer.slice(section.file.length),
  }));
  return { ...section, ends };
}
