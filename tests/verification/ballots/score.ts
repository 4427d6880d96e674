/** Counts each cell, verdict and reason once: as false if it ever was, and otherwise as it last stood. */
import { entryOf } from "#viewer/core/base/index.ts";
import { MARKS, type Mark } from "./hearing.ts";
import type { Reading } from "./judge.ts";
import { type Finding, markOf } from "./table.ts";

export const PARTS = ["cell", "verdict", "reason"] as const;

export class Score {
  /** The kinds of claims that were read, such as "cell: for itself". */
  readonly read = new Set<string>();
  readonly #marks: { readonly part: Finding["part"]; readonly mark: Mark }[] = [];

  /** Returns the run's mistakes: for each kind of claim and each subject, where it was first false. */
  add(readings: Iterable<Reading>): ReadonlyMap<string, readonly string[]> {
    const last = new Map<string, { part: Finding["part"]; mark: Mark }>();
    const mistakes = new Map<string, string[]>();

    for (const { view, when, findings } of readings) {
      for (const finding of findings) {
        const { part, subject, words, claims } = finding;
        for (const { kind } of claims) this.read.add(`${part}: ${kind}`);

        const key = `${view} ${part} ${subject}`;
        if (last.get(key)?.mark === "false") continue;
        last.set(key, { part, mark: markOf(finding) });
        for (const { kind } of claims.filter(({ mark }) => mark === "false")) {
          entryOf(mistakes, `${part}: ${kind}`, () => []).push(`${when}: ${words}`);
        }
      }
    }

    this.#marks.push(...last.values());
    return mistakes;
  }

  count(part: Finding["part"], mark: Mark): number {
    return this.#marks.filter((each) => each.part === part && each.mark === mark).length;
  }

  /** One column for each part, with a number for each mark. */
  toString(): string {
    return PARTS.map((part) =>
      MARKS.map((mark) => this.count(part, mark))
        .join(" / ")
        .padEnd(28),
    )
      .join("")
      .trimEnd();
  }
}
