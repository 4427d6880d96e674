/** Words what one member did in a round, or in a run of failed rounds. */
import type { Ballot, TableRound } from "#workbench/core/history/tell/election-replay/index.ts";
import { type BallotContext, isStillLeading } from "./ballot-context.ts";
import { ballotText as text } from "./ballots.text.ts";

export interface BallotCell {
  readonly look: "won" | "stood" | "voted" | "refused" | "answered" | "away" | "empty";
  readonly before?: string;
  readonly word: string;
  readonly after?: string | undefined;
}

const EMPTY: BallotCell = { look: "empty", word: "" };

export function cellOf(
  uuid: string,
  round: TableRound,
  isOpen: boolean,
  context: BallotContext,
): BallotCell {
  const { shortNameOf } = context;
  const ballot = round.ballots.get(uuid);
  if (round.won?.uuid === uuid) {
    if (ballot?.type === "stood") return { look: "won", before: text.for, word: text.itself };
    return { look: "won", word: isStillLeading(round.won, context) ? text.leads : text.led };
  }

  switch (ballot?.type) {
    case undefined:
    case "no voter":
      return EMPTY;
    case "unknown":
      return isOpen ? EMPTY : { look: "empty", word: text.unknown };
    case "stood":
      return { look: "stood", before: text.for, word: text.itself };
    case "voted": {
      const before = ballot.isLost ? text.lost : text.for;
      return { look: "voted", before, word: shortNameOf(ballot.candidate) };
    }
    case "refused": {
      const whom = round.counts.length > 1 ? shortNameOf(ballot.candidate) : undefined;
      const why =
        ballot.term === undefined ? undefined : text.ownTerm(ballot.term, round.term ?? 0);
      const after = why ?? (ballot.hasNewerLog ? text.newerLog : whom);
      return { look: "refused", word: text.refused, after };
    }
    case "answered": {
      const after = text.to(ballot.candidates.map(shortNameOf).join(", "));
      return { look: "answered", word: `“${ballot.word}”`, after };
    }
    case "cut off":
    case "down":
    case "frozen":
    case "silent":
      return { look: "away", word: text.absences[ballot.type] };
  }
}

/** What a member can have done in a failed round, the most telling first. */
const TELLING = ["stood", "voted", "refused", "answered", "cut off", "frozen", "down", "silent"];

/** Says what the member did most often in a run of failed rounds, and how often. */
export function foldCells(
  uuid: string,
  run: readonly TableRound[],
  context: BallotContext,
): BallotCell {
  const typeIn = ({ ballots }: TableRound): Ballot["type"] | undefined => ballots.get(uuid)?.type;
  const byType = TELLING.map((each) => run.filter((round) => typeIn(round) === each));
  const [alike = []] = byType.toSorted((a, b) => b.length - a.length);
  const [first] = alike;
  if (first === undefined) return { look: "empty", word: text.unknown };

  const type = typeIn(first);
  const { look, word } = cellOf(uuid, first, false, context);
  const isAlways = look === "away" && alike.length === run.length;
  return {
    look,
    word: type === "stood" || type === "voted" ? text[type] : word,
    after: isAlways ? undefined : text.times(alike.length),
  };
}
