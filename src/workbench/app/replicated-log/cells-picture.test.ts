/** The caption under the cells of the replicated log. */
import { expect, it } from "vitest";
import { watchLog } from "#tests/support/app/watched-log.ts";
import { instant } from "#viewer/core/base/index.ts";
import { cellsPicture } from "./cells-picture.ts";

/** For each member, the term of its entry 16; 0 if its log ends with the committed entry 15. */
function captionOf(terms: readonly number[]): string | undefined {
  const { inbox, send, history } = watchLog();
  const newest = Math.max(...terms);

  const nodes = terms.map((term, index) => ({
    uuid: `n${index}`,
    state: index === terms.indexOf(newest) ? "leader" : "follower",
    raft: { term: newest, commitIndex: 15, lastLogIndex: term ? 16 : 15, lastLogTerm: term || 1 },
  }));

  send(1, { type: "state", nodes });
  const context = {
    cluster: inbox.journal.streamState.cluster,
    partition: undefined,
    isLastKnown: false,
  };
  return cellsPicture(history.logsAt(instant(1)), context).caption?.lead;
}

it.each([
  [[3, 3, 0, 0, 2], "Entry 16 of term 3 is on two of five."],
  [[2, 0, 0, 3, 3], "Entry 16 of term 3 is on two of five."],
  [[3, 3, 0, 0, 0], "Entry 16 is on two of five."],
])("counts the newer leader's entry among %j", (terms, caption) => {
  expect(captionOf(terms)).toBe(caption);
});

it.each([
  [[15, 16, 16], "two of three. n0 leads without it"],
  [
    [16, 16, 16],
    "three of three. It is from an earlier term, so it commits only with an entry of term 4",
  ],
])("tells an entry's fate under a later leader, if the logs end at %j", (ends, words) => {
  const { inbox, send, history } = watchLog();
  const nodes = ends.map((lastLogIndex, index) => ({
    uuid: `n${index}`,
    state: ["leader", "follower"][index] ?? "unreachable",
    raft: { term: 4, commitIndex: 15, lastLogIndex, lastLogTerm: 2 },
  }));

  send(1, { type: "state", nodes });
  const context = {
    cluster: inbox.journal.streamState.cluster,
    partition: undefined,
    isLastKnown: false,
  };
  const { caption } = cellsPicture(history.logsAt(instant(1)), context);
  expect(`${caption?.lead} ${caption?.rest}`).toContain(words);
  expect(caption?.lead).not.toContain("at least three");
});

/** The picture of entry 22 of term 13, which the members store under these terms. */
function pictureOfCopies(terms: readonly number[], commitIndex: number, contested: string[] = []) {
  const { inbox, send } = watchLog();
  const nodes = terms.map((_, index) => ({ uuid: `n${index}`, state: "follower" }));
  send(1, { type: "state", nodes });
  const before = { first: 20, last: 21, term: 12 };
  const runs = [before, { first: 22, last: 22, term: 13 }];
  const logOf = (term: number) => {
    return { runs, labels: [before, { first: 22, last: 22, term }], lastIndex: 22, commitIndex };
  };
  const members = new Map(terms.map((term, index) => [`n${index}`, logOf(term)]));
  const committed = runs.filter(({ last }) => last <= commitIndex);
  const context = {
    cluster: inbox.journal.streamState.cluster,
    partition: undefined,
    isLastKnown: false,
  };

  const { caption, rows } = cellsPicture({ members, committed, contested }, context);
  const cells = rows.flatMap((row) => row.cells).filter(({ first }) => first === 22);
  return { rest: caption?.rest, colors: cells.map(({ term, colorTerm = term }) => colorTerm) };
}

const WHY = "pfsd gives a copy its holder's term.";
const TWO_TERMS = `Entry 22 is the same under terms 13 and 16: ${WHY}`;

it.each([
  [[13, 13, 13], "", [13, 13, 13]],
  [[16, 13, 13], TWO_TERMS, [13, 13, 13]],
  [[16, 15, 14], `Entry 22 is the same under terms 14, 15 and 16: ${WHY}`, [13, 13, 13]],
  [[16, 16, 16], "", [16, 16, 16]],
])("explains a committed entry that is stored under the terms %j", (terms, rest, colors) => {
  expect(pictureOfCopies(terms, 22)).toEqual({ rest, colors });
});

it("explains two terms before the commit too, but not if the ids differ", () => {
  expect(pictureOfCopies([16, 13, 13], 21).rest).toContain(TWO_TERMS);
  expect(pictureOfCopies([16, 13, 13], 22, ["22 13"])).toEqual({ rest: "", colors: [16, 13, 13] });
});
