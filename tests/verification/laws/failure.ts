/** Tells of a broken law, and writes the smallest recordings that show it. */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Violation } from "./comparisons.ts";
import { type Law, tryLaw } from "./laws.ts";
import { linesIn, shrunk } from "./shrink.ts";
import { type Run, type Stream, recordingText } from "./stream.ts";

export interface Failure {
  readonly law: Law;
  readonly run: Run;
  readonly seed: number;
  readonly violations: readonly Violation[];
}

/** Each way in which the law is broken, with the words of its first second. */
export function failureLines({ law, run, seed, violations }: Failure): readonly string[] {
  const lines = [
    `FAILED: RAFTGLASS_SEED=${seed} npm run verify -- laws ${law.name} --only ${run.name}`,
  ];
  const told = new Set<string>();
  for (const what of new Set(violations.map((each) => each.what))) {
    const same = violations.filter((each) => each.what === what);
    const seconds = same.flatMap(({ at }) => (at === undefined ? [] : at / 1_000));
    const when = ` in ${seconds.length} s from ${seconds[0]} to ${seconds.at(-1)} s`;
    lines.push(`  ${what}${seconds.length > 0 ? when : ""}`);
    const said = same[0]?.said ?? [];
    if (!told.has(said.join())) lines.push(...said.map((text) => `    ${text}`));
    told.add(said.join());
  }

  return lines;
}

/** Shrinks the first violation. The files end at its second, so that `status` shows it. */
export function writeSmallest(failure: Failure, folder: string): readonly string[] {
  const { law, run, seed, violations } = failure;
  const what = violations[0]?.what ?? "";
  const smallest = shrunk(run, what, (smaller) => tryLaw(law, smaller, seed).violations);
  const { original, changed, violations: left } = tryLaw(law, smallest, seed);
  const { at: end = Infinity, said = [] } = left.find((each) => each.what === what) ?? {};
  const files = new Map<string, Stream>([["original", original.stream]]);
  if (changed !== undefined) files.set("changed", changed.stream);

  if (smallest.streams.length > 1) {
    for (const [index, stream] of smallest.streams.entries()) {
      files.set(`exporter-${index + 1}`, stream);
    }
  }

  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });

  const paths = [...files].map(([name, stream]) => {
    const path = join(folder, `${name}.ndjson`);
    const lines = stream.filter(({ at }) => at <= end);
    writeFileSync(path, recordingText(lines, run.start));
    return path;
  });

  return [
    `  Shrunk from ${linesIn(run)} lines to ${linesIn(smallest)}: ${what}`,
    ...[...said, ...paths].map((text) => `    ${text}`),
  ];
}
