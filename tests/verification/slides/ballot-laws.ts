/** The laws that the ballot table must keep at a step of slow motion. */
import { type BallotColumn, type Law, type Slide, named } from "./screen.ts";

const TAKEN_PART = new Set(["won", "stood", "voted"]);

export const BALLOT_LAWS: Readonly<Record<string, Law>> = {
  /** The table has no term, vote, win or loss of the lead that graph and sentence have yet to show. */
  *ahead(slide, _, earlier) {
    const { ballots, members } = slide;
    if (!ballots?.hasTerms) return;

    const soFar = [...earlier, slide];
    const said = Math.max(0, ...soFar.flatMap(termsSaid));
    for (const { first, last, cells, verdict } of ballots.columns) {
      const isDrawn = members.some(({ name }) => termDrawn(soFar, name) >= last);
      if (!isDrawn && said < last) yield `nobody is in term ${last}`;

      for (const [name, { look, words }] of Object.entries(cells)) {
        const { role, term } = named(slide, name) ?? {};
        // A member may be said to ask for votes before it reports that term.
        const reached = Math.max(termDrawn(soFar, name), look === "voted" ? 0 : said);
        if (TAKEN_PART.has(look) && reached < first) {
          yield `${name} is in term ${term}, and its cell of term ${first} says "${words}"`;
        }
        if (term !== first || first !== last) continue;

        if (look === "won" && role === "candidate") yield `${name} has won, but is a candidate`;
        if (look === "won" && role === "leader" && verdict.includes("until")) {
          yield `${name} still leads, but "${verdict}"`;
        }
      }
    }
  },

  /** The newest column counts the votes of a candidate's ring, and has the winner as it is crowned. */
  *filled(slide) {
    const { ballots, members, sentence } = slide;
    if (ballots === undefined) return;

    const newest = ballots.columns.at(-1);
    for (const { name, ring } of members) {
      if (ring === undefined || ring.isOfEntry || ring.tally.isPreVote) continue;
      const { term } = ring.tally;
      const column = ballots.hasTerms ? columnOf(slide, term) : newest;
      if (column === undefined || !TAKEN_PART.has(column.cells[name]?.look ?? "")) {
        if (ballots.hasTerms && term! >= (newest?.last ?? 0)) {
          yield `${name} has a ring, but no cell`;
        }
        continue;
      }

      const votes = countVotes(column, name);
      if (votes !== ring.granted) {
        yield `${name}'s ring has ${ring.granted} votes, its cells ${votes}`;
      }
    }

    const winner = /^(\S+) (?:wins|leads|is elected)/.exec(sentence)?.[1] ?? "";
    const hasWon = ballots.columns.some(({ cells }) => cells[winner]?.look === "won");
    if (named(slide, winner) && !hasWon) yield `the table lacks the win of ${winner}`;
  },

  /** From slide to slide the table takes back no vote of this election, and loses no round. */
  *kept({ ballots }, before) {
    const was = before?.ballots;
    if (ballots === undefined || was?.hasTerms !== ballots.hasTerms) return;
    if (ballots.isDue !== was.isDue) yield "the table comes or goes within a replay";

    const lastOf = (columns: readonly BallotColumn[]): number => columns.at(-1)?.last || 0;
    if (lastOf(ballots.columns) < lastOf(was.columns)) yield "the newest column is gone";

    // The last leader's column is no part of this election.
    const own = was.columns.filter((column) => column.first === column.last && !isWon(column));
    for (const { label, cells } of own) {
      const now = ballots.columns.find((each) => each.label === label)?.cells;
      for (const [name, { look, words }] of Object.entries(cells)) {
        const isVote = look === "voted" || look === "stood";
        if (isVote && now?.[name] && now[name].words !== words) {
          yield `${name}'s "${words}" in ${label} becomes "${now[name].words}"`;
        }
      }
    }
  },

  /** Without terms, the steps and the table count the same failed rounds. */
  *rounds({ ballots, sentence }) {
    const [, told] = /^(This|\d+) rounds? shows? no winner/.exec(sentence) ?? [];
    if (ballots?.hasTerms !== false || told === undefined) return;

    const count = ballots.columns.at(-1)?.last;
    if (count !== (Number(told) || 1)) yield `the table has ${count} rounds`;
  },
};

/** What the table gives away of the question that is asked. */
export function* findGivenAway(slide: Slide): Iterable<string> {
  const { question, ballots } = slide;
  if (question === undefined || ballots === undefined) return;

  if (question.kind === "new vote") {
    for (const voter of question.whose) {
      const { look = "empty", words } = columnOf(slide, question.laterTerm)?.cells[voter] ?? {};
      // Its absence, or its refusal of a rival, doesn't say that it may vote.
      if (TAKEN_PART.has(look) || look === "answered") {
        yield `${voter}'s cell of the new term says "${words}"`;
      }
    }
    if (ballots.columns.at(-1)?.verdict.includes(" wins")) yield "the table has the winner";
  }

  if (question.kind === "higher term") {
    const [leader = ""] = question.whose;
    const { verdict = "" } = columnOf(slide, named(slide, leader)?.term) ?? {};
    if (/ led\b|still claims/.test(verdict)) yield `the table says "${verdict}"`;

    const later = ballots.columns.filter(({ last }) => last > named(slide, leader)!.term!);
    const cell = later.map(({ cells }) => cells[leader]!).find(({ look }) => TAKEN_PART.has(look));
    if (cell) yield `the leader's cell of a later term says "${cell.words}"`;
  }
}

/** The newest term that a member was drawn in, or its ring. A member that is down may have any. */
function termDrawn(slides: readonly Slide[], name: string): number {
  const rings = slides.map((slide) => named(slide, name)?.ring?.tally.term ?? 0);
  return Math.max(named(slides.at(-1)!, name)?.term ?? Infinity, ...rings);
}

function termsSaid({ sentence }: Slide): readonly number[] {
  return [...sentence.matchAll(/terms? (?:\d+–)?(\d+)/gi)].map(([, term]) => Number(term));
}

function columnOf({ ballots }: Slide, term: number | undefined): BallotColumn | undefined {
  return ballots?.columns.find(({ first, last }) => first === term && last === term);
}

function isWon({ cells }: BallotColumn): boolean {
  return Object.values(cells).some(({ look }) => look === "won");
}

function countVotes({ cells }: BallotColumn, candidate: string): number {
  return Object.entries(cells).filter(
    ([name, { words }]) => words === `for ${name === candidate ? "itself" : candidate}`,
  ).length;
}
