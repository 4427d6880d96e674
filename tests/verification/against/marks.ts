/** Decides whether the answers to the written streams pass. */
import { type Figure, NONE, atLeast } from "../limits.ts";
import type { Answer } from "./answer.ts";
import { type Truth, mistakesIn } from "./mistakes.ts";
import type { Found } from "./report.ts";

export interface Answered {
  readonly name: string;
  readonly answer: Answer;
  readonly truth: Truth;
}

const MISSED = ["missed fault"];

/** The streams that are known to be answered wrongly. In all, the replies can only be guessed. */
const KNOWN_MISTAKES: Readonly<Record<string, readonly string[]>> = {
  // These get "Health not confirmed" in place of an alarm.
  "a deaf one forwards requests | acks": MISSED,
  "a deaf one forwards requests | two words, no suffix": MISSED,
  "a deaf one forwards requests | ping and pong": MISSED,
  "a deaf one forwards requests | numbered operations": MISSED,
  "a deaf one forwards requests | sentences": MISSED,
  "all stop during writes | sentences": MISSED,
};

/** Each mistake that is not known, and each known one that is no longer made. */
export function failuresIn({ name: input, answer, truth }: Answered): readonly Found[] {
  const known = KNOWN_MISTAKES[input] ?? [];
  const mistakes = mistakesIn(answer, truth);
  const unknown = mistakes.filter(({ kind }) => !known.includes(kind));
  const mended = known.filter((kind) => !mistakes.some((each) => each.kind === kind));

  return [
    ...unknown.map(({ kind, about }) => ({ input, kind, detail: about })),
    ...mended.map((detail) => ({ input, kind: "mended, but still listed in marks.ts", detail })),
  ];
}

/** The last three limits fail a build that avoids mistakes by saying less. */
export function figuresOf(all: readonly Answered[]): readonly Figure[] {
  const faulty = all.filter(({ truth }) => truth.failed.length > 0);
  const sound = all.filter(({ truth }) => truth.failed.length === 0);
  const led = all.filter(({ truth }) => truth.leader !== undefined);
  const voted = all.filter(({ truth }) => truth.votes.length > 0);

  const makes =
    (mistake: string) =>
    ({ answer, truth }: Answered): boolean =>
      mistakesIn(answer, truth).some(({ kind }) => kind === mistake);

  return [
    {
      what: "streams with a mistake that is not listed",
      ...countIn(all, (each) => failuresIn(each).length > 0),
      limit: NONE,
    },
    { what: "faults without an alarm", ...countIn(faulty, makes("missed fault")), aim: NONE },
    { what: "faults called healthy", ...countIn(faulty, makes("fault called healthy")), aim: NONE },
    {
      what: "sound streams called healthy",
      ...countIn(sound, ({ answer }) => answer.state === "healthy"),
      limit: atLeast(32),
    },
    {
      what: "leaders that are named",
      ...countIn(led, ({ answer }) => answer.leaders.length > 0),
      limit: atLeast(100),
    },
    {
      what: "streams with votes, of which some are listed",
      ...countIn(voted, ({ answer }) => answer.elections.some(({ votes }) => votes.length > 0)),
      limit: atLeast(9),
    },
  ];
}

function countIn(
  all: readonly Answered[],
  counts: (each: Answered) => boolean,
): Pick<Figure, "part" | "whole"> {
  return { part: all.filter(counts).length, whole: all.length };
}
