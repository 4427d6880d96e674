/** The scores of a build: as a file, and as a table beside those of another. */
import { readFileSync, writeFileSync } from "node:fs";
import { QUESTIONS } from "./marks.ts";

/** The score of each input, by its name. */
export type Scores = ReadonlyMap<string, string>;

const FILE = new URL("scores.tsv", import.meta.url);

export function readScores(): Scores {
  const rows = readFileSync(FILE, "utf8").split("\n").filter(Boolean);
  return new Map(rows.map((row) => row.split("\t").toReversed() as [string, string]));
}

export function writeScores(scores: Scores): void {
  writeFileSync(FILE, [...scores].map(([input, score]) => `${score}\t${input}\n`).join(""));
}

/** Each cell has this build's number, and the other's in brackets. */
export function tableOf(
  title: string,
  names: readonly string[],
  own: Scores,
  other: Scores,
): string {
  const row = (label: string, cells: readonly string[]): string =>
    label.padEnd(34) + cells.map((cell) => cell.padStart(14)).join("");

  const cells = (from: number, to?: number): readonly string[] =>
    ["r", "f", "u"].map((letter) => {
      const [is, was] = [own, other].map(
        (scores) =>
          names
            .map((name) => scores.get(name)?.slice(from, to))
            .join("")
            .split(letter).length - 1,
      );
      return `${is} (${was})`;
    });

  return [
    row(`${title}: ${names.length} inputs`, ["right", "false", "unsaid"]),
    ...QUESTIONS.map((question, at) => row(`  ${question}`, cells(at, at + 1))),
    row("  total", cells(0)),
  ].join("\n");
}
