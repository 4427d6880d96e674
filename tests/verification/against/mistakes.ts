/** Holds an answer against the truth of a written stream. */
import { ALARM } from "../mocks/marks.ts";
import type { Answer } from "./answer.ts";

export interface Truth {
  readonly voters: number;
  /** The members that have failed by the end. Without any, the cluster is sound. */
  readonly failed: readonly string[];
  /** Who leads at the end. */
  readonly leader: string | undefined;
  /** All who have led, all who have stood, and all votes that were cast. */
  readonly leaders: readonly string[];
  readonly candidates: readonly string[];
  readonly votes: readonly string[];
}

/** The part of an answer that a mistake or a difference is in. */
export type Part = "verdict" | "leaders" | "elections" | "candidates" | "votes";

export interface Mistake {
  readonly kind: string;
  readonly part: Part;
  /** The member or vote that it is about. One such mistake doesn't excuse the next. */
  readonly about: string;
}

/** The problems that blame their members. */
const BLAMING = new Set(["unreachable", "behind"]);

export function mistakesIn(answer: Answer, truth: Truth): readonly Mistake[] {
  const { exits, state, leaders, leaderships, elections, problems } = answer;
  const { failed, leader } = truth;
  const isSound = failed.length === 0;
  const isAlarm = exits["status"] === ALARM;
  const takesWrites = leader !== undefined && 2 * failed.length < truth.voters;
  const blamed = problems.flatMap(({ kind, members }) => (BLAMING.has(kind) ? members : []));
  const led = [...leaderships.map(({ name }) => name), ...elections.flatMap((e) => e.winner ?? [])];
  const stood = elections.flatMap(({ candidates }) => candidates);
  const voted = elections.flatMap(({ votes }) => votes);

  return [
    ...ofVerdict("crash", Object.values(exits).includes("crash")),
    ...ofVerdict("false alarm", isSound && isAlarm),
    ...ofVerdict("false alarm of check", isSound && exits["check"] === ALARM),
    ...ofVerdict("false outage", takesWrites && ["no-leader", "no-writes"].includes(state)),
    ...ofVerdict("missed loss of the leader", leader === undefined && state !== "no-leader"),
    ...ofVerdict("missed fault", !isSound && !isAlarm),
    ...ofVerdict("fault called healthy", !isSound && exits["status"] === 0),
    ...untrue("false blame", "verdict", blamed, failed),
    ...untrue("false leader", "leaders", leaders, leader === undefined ? [] : [leader]),
    ...untrue("false leadership", "leaders", led, truth.leaders),
    ...untrue("false candidate", "candidates", stood, truth.candidates),
    ...untrue("false vote", "votes", voted, truth.votes),
  ];
}

function ofVerdict(kind: string, isMade: boolean): readonly Mistake[] {
  return isMade ? [{ kind, part: "verdict", about: "" }] : [];
}

function untrue(
  kind: string,
  part: Part,
  said: readonly string[],
  truth: readonly string[],
): readonly Mistake[] {
  const wrong = [...new Set(said)].filter((each) => !truth.includes(each));
  return wrong.map((about) => ({ kind, part, about }));
}
