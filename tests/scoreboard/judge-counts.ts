/** Finds numbers in one answer that can't both be true. */
import { type Answer, lasts } from "./answers.ts";

export const FAILED = /(\d[\d,]*) elections? failed/g;
export const VOTERS = /of (?:the )?(\d+) voters/g;

export function numbersIn(text: string, pattern: RegExp): readonly number[] {
  return [...text.matchAll(pattern)].map((match) => Number(match[1]!.replaceAll(",", "")));
}

export function disagreements({ said, markdown }: Answer): readonly string[] {
  // Each group has its own voters and elections.
  if (said.allGroups !== undefined) return [];
  const found: string[] = [];
  const now = [said.status, ...said.problems.filter(lasts)].map(({ sentence }) => sentence);
  const voters = new Set(numbersIn(now.join(" "), VOTERS));
  if (voters.size > 1) found.push(`${[...voters].join(" and ")} voters`);
  const [total] = numbersIn(markdown, /(\d[\d,]*) failed elections?/g);
  for (const problem of said.problems) {
    const [failed] = numbersIn(problem.sentence, FAILED);
    if (failed === undefined || total === undefined) continue;

    // Its first election may be a moment older than the complaint that dates it.
    const began = Date.parse(problem.from ?? "") - 1_000;
    const earlier = said.elections.filter(({ at }) => Date.parse(at) < began);
    const hasAll =
      lasts(problem) && earlier.every(({ winner, candidates }) => winner && candidates.length < 2);
    if (failed > total || (hasAll && failed < total)) {
      found.push(`"${failed} elections failed" and "${total} failed elections"`);
    }
  }

  return found;
}
