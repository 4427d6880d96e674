/** Reads the words of the ballot table, and finds the true rounds that each column is about. */
import type { BallotColumn, BallotsPicture } from "#workbench/app/ballots/ballots-picture.ts";
import { CELLS } from "./cells.ts";
import { type Claims, type Hearing, type Mark, worstOf } from "./hearing.ts";
import { type Round, candidaciesIn, spanOf } from "./truth.ts";
import { CLAUSES, LEADS } from "./verdicts.ts";

export interface Finding {
  readonly part: "cell" | "verdict" | "reason";
  /** What it is about. A later finding on the same subject replaces it in the score, unless it is false. */
  readonly subject: string;
  readonly words: string;
  readonly claims: readonly { readonly kind: string; readonly mark: Mark }[];
}

type Run = readonly [Round, ...Round[]];

export const UNREADABLE = { kind: "words that the judge can't read", mark: "false" } as const;

export const markOf = ({ claims }: Finding): Mark => worstOf(...claims.map(({ mark }) => mark));

/** The demo calls its members node-1 and so on. */
export function plainly(words: string): string {
  return words.replaceAll("node-", "n").replaceAll(/\s+/g, " ").trim();
}

export function judgeTable(
  { rows, columns }: BallotsPicture,
  hearing: Hearing,
): readonly Finding[] {
  const members = rows.map(({ name }) => plainly(name));

  return columns.flatMap((column, place) => {
    const isReplaced = columns
      .slice(place + 1)
      .some(({ cells }) => cells.some(({ look }) => look === "won"));
    const read = (run: Run) => judgeColumn(column, members, run, isReplaced, hearing);

    let best: readonly Finding[] | undefined;
    for (const run of findRuns(column, hearing)) {
      const findings = read(run);
      if (best === undefined || countFalse(findings) < countFalse(best)) best = findings;
      if (countFalse(best) === 0) break;
    }

    const claims = [{ kind: "a round that never was", mark: "false" }] as const;
    return best ?? { part: "verdict", subject: column.heading, words: column.heading, claims };
  });
}

function countFalse(findings: readonly Finding[]): number {
  return findings.filter((each) => markOf(each) === "false").length;
}

/** With terms the heading names them. Without, it may be any since the last leader but two, the newest first. */
function findRuns({ heading, label }: BallotColumn, { trial, now }: Hearing): readonly Run[] {
  const [first = 0, last = first] = label.match(/\d+/g)?.map(Number) ?? [];
  const length = last - first + 1;
  if (/^Terms? \d+(?:–\d+)?$/.test(heading) && heading.endsWith(` ${label}`)) {
    const [one, ...more] = Array.from({ length }, (_, index) => trial.rounds.of(first + index));
    return one ? [[one, ...more]] : [];
  }
  if (!/^(?:Rounds? \d+(?:–\d+)?|Before)$/.test(heading)) return [];

  const lastOf = (round: Round): number =>
    Math.max(spanOf(round, now)[1], round.win && round.win.at <= now ? round.win.at : -Infinity);
  const begun = [...trial.rounds.values()]
    .filter((round) => spanOf(round, now)[0] <= now || (round.win?.at ?? Infinity) <= now)
    .toSorted((a, b) => a.term - b.term);
  const since = begun.filter(({ win }) => win && win.at <= now).at(-3)?.win?.at ?? -Infinity;
  const recent = begun.filter((round) => lastOf(round) >= since);

  if (length === 1) return recent.toReversed().map((round) => [round]);

  // A folded column may have missed a term, or have made two rounds of one.
  const runs = recent.flatMap((round, index) =>
    recent
      .slice(index)
      .map((_, more): Run => [round, ...recent.slice(index + 1, index + more + 1)]),
  );
  return runs
    .filter((run) => run.flatMap(candidaciesIn).length >= length)
    .toReversed()
    .toSorted((a, b) => Math.abs(a.length - length) - Math.abs(b.length - length));
}

function judgeColumn(
  { heading, cells, lead, rest, isRun }: BallotColumn,
  members: readonly string[],
  rounds: Run,
  isReplaced: boolean,
  hearing: Hearing,
): readonly Finding[] {
  const subject = `${isRun ? "from term" : "term"} ${rounds[0].term}`;
  const place = `${heading} (${rounds.map(({ term }) => term).join()})`;

  const ofCells = cells.map(({ look, before = "", word, after = "" }, row): Finding => {
    const member = members[row]!;
    const words = plainly(`${before} ${word} ${after}`);
    const claims = [judgeWords(words, CELLS, { member, look, rounds, hearing })];
    return {
      part: "cell",
      subject: `${subject} ${member}`,
      words: `${place}, ${member}: ${words}`,
      claims,
    };
  });

  const standing = members.filter((_, row) => cells[row]?.look === "stood");
  const verdict = { rounds, isReplaced, hasTerms: heading.startsWith("Term"), standing, hearing };
  const clauses = plainly(rest)
    .split(/[:,;.](?: |$)/)
    .filter(Boolean);
  const claims = [
    judgeWords(plainly(lead), LEADS, verdict),
    ...clauses.map((clause) => judgeWords(clause, CLAUSES, verdict)),
  ];
  return [
    ...ofCells,
    { part: "verdict", subject, words: `${place}: ${plainly(lead + rest)}`, claims },
  ];
}

function judgeWords<About>(
  words: string,
  claims: Claims<About>,
  about: About,
): Finding["claims"][number] {
  for (const [kind, [pattern, judge]] of Object.entries(claims)) {
    const match = pattern.exec(words);
    if (match) return { kind, mark: judge(match.groups ?? {}, about) };
  }
  return UNREADABLE;
}
