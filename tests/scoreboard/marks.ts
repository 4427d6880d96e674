/** What a judge gives for a statement, and how those marks add up to an input's score. */

export const QUESTIONS = [
  "state",
  "leader",
  "cause",
  "culprit",
  "beginning",
  "counts",
  "details",
] as const;
export type Question = (typeof QUESTIONS)[number];

/** The worst first. */
const VERDICTS = ["false", "unsaid", "right"] as const;
export type Grade = (typeof VERDICTS)[number];

/** A state that an answer says has lasted: that a member leads, or is away. */
export interface Claim {
  /** The true names of the members that it may be about. */
  readonly members: readonly string[];
  /** The ways of being away that would make it true. Without them, the member is said to lead. */
  readonly ways?: readonly string[];
  /** The other ends of a failed link. Their absence makes it true as well. */
  readonly peers?: readonly string[];
  readonly term?: number | undefined;
  readonly from: number;
  readonly until: number;
}

export type Mark = readonly [
  question: Question,
  verdict: Grade,
  statement: string,
  claim?: Claim | undefined,
];

/** The first letter of the worst verdict for each question, or `-` if it doesn't arise. */
export function scoreOf(marks: readonly Mark[]): string {
  const worst = (question: Question): Grade | undefined =>
    VERDICTS.find((verdict) => marks.some((mark) => mark[0] === question && mark[1] === verdict));
  return QUESTIONS.map((question) => worst(question)?.[0] ?? "-").join("");
}

/** The questions whose answer has become false, or is no longer right. */
export function worsened(before: string, after: string): readonly Question[] {
  return QUESTIONS.filter(
    (_, at) => before[at] !== after[at] && (after[at] === "f" || before[at] === "r"),
  );
}
