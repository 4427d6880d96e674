/**
 * Words who won an election, for the page and the commands alike. The short form is in the present,
 * and names a step. The long form is in the past, and goes into a sentence.
 */
import { compareNames, plural } from "#viewer/core/base/index.ts";
import type { NameOfUuid } from "./incident.ts";
import { namesText } from "./phrases.ts";

/** What is to be said of a win. All names are ready to display. */
export interface Win {
  readonly winner: string;
  /**
   * What shows the win, if not its election: a `change` of the winner's role, or only the first
   * `sight` of it as leader, so that it may have won long before.
   */
  readonly shownBy?: "change" | "sight" | undefined;
  readonly term?: number | undefined;
  /** Who voted for it. Its own vote goes without saying, and is left out. */
  readonly voters?: readonly string[] | undefined;
  /** It was the last leader too. */
  readonly isAgain?: boolean | undefined;
}

export interface DetailedWin extends Win {
  /** It was seen to ask for votes. */
  readonly hasAsked?: boolean | undefined;
  /** How many rounds of voting were seen. A single one is not mentioned. */
  readonly rounds?: number | undefined;
  /** How long it took, such as “8.2 s or longer”. It is told instead of the rounds. */
  readonly took?: string | undefined;
}

/** The short form, such as “b leads term 3” or “b becomes leader, with the vote of c”. */
export function shortWin(win: Win): string {
  const term = win.term === undefined ? "" : ` term ${win.term}`;
  return `${win.winner} ${presentVerb(win)}${term}${votesText(otherVoters(win))}`;
}

function presentVerb({ shownBy, isAgain, term }: Win): string {
  if (isAgain) return "leads again";
  if (shownBy === "sight") return "is seen to lead";
  return shownBy === "change" && term === undefined ? "becomes leader" : "leads";
}

/**
 * The long form, without a full stop: “b was elected”, or with details, “b won in term 3, after at
 * least 2 rounds, with the votes of c and d”.
 */
export function longWin(win: DetailedWin): string {
  const { winner, term, isAgain, rounds = 0 } = win;
  const inTerm = term === undefined ? "" : ` in term ${term}`;
  const took = win.took ?? (rounds > 1 ? `at least ${rounds} rounds` : "");
  const after = took && `${inTerm || isAgain ? "," : ""} after ${took}`;

  // A template would keep its parts, which take four times the memory in a long history.
  const details = [inTerm, after, votesText(otherVoters(win))].join("");
  return [winner, " ", pastVerb(win, details !== ""), details].join("");
}

function pastVerb({ shownBy, isAgain, hasAsked }: DetailedWin, hasDetails: boolean): string {
  if (shownBy === "sight") return "was seen to lead";
  if (shownBy === "change") return "became leader";
  if (hasDetails && !isAgain) return "won";

  const asked = hasAsked && !hasDetails ? "asked for votes and " : "";
  return `${asked}was elected${isAgain ? " again" : ""}`;
}

function otherVoters({ winner, voters = [] }: Win): readonly string[] {
  return voters.filter((voter) => voter !== winner);
}

function votesText(voters: readonly string[]): string {
  if (voters.length === 0) return "";
  return `, with the ${plural(voters.length, "vote", "votes")} of ${namesText(voters)}`;
}

/** A sentence for each of the winner's rivals: “d lost, with the vote of e.” Members go by uuids. */
export function losersText(
  rivals: readonly string[],
  votes: readonly { readonly voter: string; readonly candidate: string }[],
  nameOf: NameOfUuid,
): string {
  const describe = (uuid: string): string => {
    const voters = votes.flatMap(({ voter, candidate }) =>
      candidate === uuid ? nameOf(voter) : [],
    );
    return `${nameOf(uuid)} lost${votesText(voters.toSorted(compareNames))}.`;
  };
  return rivals.map(describe).join(" ");
}

/** The long form as a sentence of its own. */
export function winSentence(win: DetailedWin): string {
  return [longWin(win), win.shownBy === "sight" ? "; it won then or earlier." : "."].join("");
}

/** A card's title. `before` is the name of the previous leader. */
export function winTitle({ winner, shownBy }: Win, before?: string): string {
  if (shownBy === "sight") return `${winner} seen to lead`;
  if (before === undefined) return `${winner} elected`;
  return winner === before ? `${winner} elected again` : `${winner} replaced ${before}`;
}

/** A win that the old leader had no part in. It follows a sentence about that leader. */
export function othersElected(winner: string): string {
  return `The others elected ${winner}.`;
}

/** A win that the old leader asked for, without a full stop. */
export function handoverText(from: string, to: string): string {
  return `${from} handed the lead to ${to}`;
}
