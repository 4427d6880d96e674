/** Tables of logs in the notations of quizzes, lecture notes, spreadsheets and Markdown. */
import { expect, test } from "vitest";
import { checkSetup, setupOf } from "../inputs/setup.ts";
import { RandomGenerator } from "../world/random-generator.ts";
import { readLogTable, writeLogTable } from "./log-table.ts";

function read(text: string): string {
  const table = readLogTable(text);
  return table.ok ? writeLogTable(table.value) : table.error;
}

const FORM = "Write a line for each server, such as S1: 1 1 2, or S2: - for an empty log.";

test.each([
  "S1: 1 1 2\nS2: 1 3\nS3: -",
  "1 1 2\n1 3\n-",
  "S1 1, 1, 2\nS2 1, 3\nS3 -",
  "S1 1 | 1 | 2\nS2 1 | 3\nS3 -",
  "S1 1 , 1 , 2\nS2 1 , 3\nS3 -",
  "\ufeffS1:\u00a01\u00a01\u202f2\r\n\r\nS2：1，3\r\nS3:\r\n",
  "S1,1,1,2\rS2,1,3,\rS3,,,",
  "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t3\t\nS3\t\t\t",
  "index 1 2 3\n1 1 2\n1 3\n–",
  "index 1 2 3\nS1    1 1 2\nS2    1 3\nS3",
  "| Server | 1 | 2 | 3 |\n|---|:-:|---|---|\n| **S1** | 1 | 1 | 2 |\n| S2 | 1 | 3 | |\n| S3 | | | |",
  "|index|1|2|3|\n|-|-|-|-|\n|S1|1|1|2|\n|S2|1|3|-|\n|S3|-|-|-|",
  "```\n- S1 = [1, 1, 2]\n- S2 = [1, 3]\n- S3 = []\n```",
  "S1 [1 1 2]\nS2 [1 3]\nS3 []",
  "S1 [1,1,2]\nS2 [1,3]\nS3 []",
  "\tS1: 1 1 2\n\tS2: 1 3\n\tS3: -",
  "Logs:\n\tS1 1 1 2\n\tS2 1 3\n\tS3 -",
  "| Server | Log (terms) |\n|---|---|\n| S1 | 1 1 2 |\n| S2 | [1, 3] |\n| S3 | [] |",
  "Node\tLog entries\nS1\t1 1 2\nS2\t1 3\nS3\t-",
  "1. S1: 1 1 2\n2. S2: 1 3\n3. S3:",
  "sep=;\nS1;1;1;2\n;;;\nS2;1;3;\nS3;;;\n;;;",
  "S1\tS2\tS3\n1\t1\t\n1\t3\t\n2",
  "S1 S2 S3\n1  1  -\n1  3\n2",
  ",Quiz,,,\n,Index,S1,S2,S3\n,1,1,1,\n,2,1,3,\n,3,2,,",
  "Server state\nS1 1 1 2\nS2 1 3\nS3 -",
  "Logs, after the crash\nS1,1,1,2\nS2,1,3\nS3,",
  "Logs of S1, S2, S3\n1,1,2\n1,3\n-",
  "Übung 3\n\nS1: 1 1 2\nS2: 1 3\nS3: -",
  "Exported on 2024-05-01 10:30\nS1: 1 1 2\nS2: 1 3\nS3: -",
])("%j is the same table", (text) => {
  expect(read(text)).toBe("S1: 1 1 2\nS2: 1 3\nS3: -");
});

test.each([
  ["leader for term 8 1 1\n(a) 1\nb) 1\n(c)", "leader: 1 1\na: 1\nb: 1\nc: -"],
  ["Server 1 1 1\nServer 2 1\nServer 3", "Server 1: 1 1\nServer 2: 1\nServer 3: -"],
  ["1: 2 2\n2: 2\n3:", "1: 2 2\n2: 2\n3: -"],
  ["Server\t1\t2\n1\t3\t3\n2\t3", "1: 3 3\n2: 3"],
  ["Leader\t1\t2\nMachine 2\t1\t2", "Leader: 1 2\nMachine 2: 1 2"],
  ["eu west-1\t1\t2\n10.0.0.2\t1", "eu west-1: 1 2\n10.0.0.2: 1"],
  ["Voter 1: 1 1\nVoter 2: 1", "Voter 1: 1 1\nVoter 2: 1"],
  ["Alice 1\nBob 1 1\nCarol 1 1", "Alice: 1\nBob: 1 1\nCarol: 1 1"],
  ["n1:\nn2: 1 1\nspare:", "n1: -\nn2: 1 1\nspare: -"],
  ["S1: [1, 2] (crashed)\nS2: [1]", "S1: 1 2 (crashed)\nS2: 1"],
  ["Index,L,F1,F2\n1,1,1,1\n2,2,2,", "L: 1 2\nF1: 1 2\nF2: 1"],
  ["node-1 1 1\nnode-2 - 1\nnode-3 -", "node-1: 1 1\nnode-2: 1\nnode-3: -"],
  ["(leader) 1 1\n(a)1\nb. 1.", "leader: 1 1\na: 1\nb: 1"],
  ["1 1 leader for term 8\n(a) 1 crashed", "leader: 1 1\na: 1 (crashed)"],
  ["Leader term 8 1 1\na 1 <- candidate", "Leader: 1 1\na: 1"],
  ["1. 2 2\n2) 2", "1: 2 2\n2: 2"],
  ["Leader 1,1\nFollower 1 1,1", "Leader: 1 1\nFollower 1: 1 1"],
  ["b: 1, 1, 1 4\nc: 1 1 1, 4 4, 5 5", "b: 1 1 1 4\nc: 1 1 1 4 4 5 5"],
  ["leader 1 1, 2 2\n(a) 1 1, 2 (crashed)", "leader: 1 1 2 2\na: 1 1 2 (crashed)"],
  ["Date: 2024-05-01\nAnn: 1\nBob: 1", "Ann: 1\nBob: 1"],
  ["Example: 5-node cluster\nAnn: 1\nBob: 1", "Ann: 1\nBob: 1"],
  ["Case 1: 3 servers.\nS1: 1 1\nS2: 1", "S1: 1 1\nS2: 1"],
  ["Scenario: 5 nodes (S1-S5)\nS1: 1, 1\nS2: 1", "S1: 1 1\nS2: 1"],
  ["Ann,Bob\n1,1\n3,", "Ann: 1 3\nBob: 1"],
  ["index,Ann,Bob (crashed)\n2,1,1\n3,2,", "Ann: 1 1 2\nBob: 1 1 (crashed)"],
  ["S1,S2\n1,1\n2,(crashed)", "S1: 1 2\nS2: 1 (crashed)"],
])("%j keeps its names", (text, table) => {
  expect(read(text)).toBe(table);
  expect(read(table)).toBe(table);
});

test.each([
  ["1 3 2", "Line 1 has term 2 at entry 3, after term 3"],
  ["1 1 2 2\n1 1 1 2", "both have entry 4 of term 2, but differ at entry 3"],
  ["a: 1 2\nb: 1 1 2", "“a” and “b” begin term 2 at different entries, 2 and 3"],
  ["index 7 8\nS1: 1\nS2: 2 2", "begin at 7, but the logs don’t share that entry"],
  ["index 0 1\nS1: 1 1", "a log begins at 1"],
  ["index 7 8 9\nS1: 1 3 2", "term 2 at entry 9"],
  ["1 2 3\n1 1 2\n1 1", 'begin it with "index"'],
  ["1\n".repeat(16), "at most 15 servers"],
  ["1 ".repeat(10_001), "at most 20000 characters"],
])("%j is refused with its cause", (text, cause) => {
  expect(read(text)).toContain(cause);
});

test.each([
  ["S1: x\nS2: 1 1", 'Line 1: "x" is not a term'],
  ["Alice: l\nBob: 1 1", 'Line 1: "l" is not a term'],
  ["1 l\n1 1\n1 1", 'Line 1: "l" is not a term'],
  ["Title\n\nS1: 1\nS2: 1 x←3", 'Line 4: "x←3" is not a term'],
  ["S1: 1123\nS2: 11", 'Line 1: "1123" is not a term from 1 to 999'],
  ["1 1 2 / 1 3", 'Line 1: "/" is not a term'],
  ["S1: 1,1 2,2\nS2: 1,1", 'Line 1: "1,1 2,2" could be pairs of index and term'],
  ["a 1 1, 2 1, 3 2\nb 1 1", "could be pairs of index and term"],
  ["b: 1, 1 4, x", 'Line 1: "x" is not a term'],
  ["leader: 1/1/1/4\na: 1/1/1\nb: 1/1", 'Line 1: "1/1/1/4" is not a term'],
  ["S1,S2\n1,x\ny,1", 'Line 2: "x" is not a term'],
  ["S1: 1 1\nFigure 8\nS2: 1", "Line 2 is not a server’s log"],
  ["S1: 1 1\nWho wins?\nS2: 1", "Line 2 is not a server’s log"],
  ["S1: 1 1 2\nS2: 1 1\nS3: 1\n\nPage 1", "Line 5 is not a server’s log"],
  ["index,1,2\nAnna,1,1\nBert,1,\nTotal,2,1", "Line 4 is not a server’s log"],
  ["a: 1 1; b: 1", "Line 1 has several logs"],
  ["S1 1 1; 2\nS2 1 1; 2", "Line 1 needs a colon after the name"],
  ["east 1 1 1\neast 2 1\nwest 1 1", "Line 3 needs a colon after the name"],
  ["index 1 2\nS1 1 1\nS2 - 1", "Line 3: entry 1 is missing"],
  ["S1: 1 1 (2)\nS2: 1 (2)", 'Line 1: "(2)" is not a term'],
  ["Leader: 1114\n(a) 1 1 1", 'Line 1: "1114" is not a term'],
  ["Current term: 3\nS1: 1 1\nS2: 1", "Line 1 is not a server’s log"],
  ["Server Log Term\nS1 1 1 3\nS2 1 3", "Line 1 is not a server’s log"],
  ["Server,Log length\nS1,3\nS2,2", 'Line 1: "Log" is not a term'],
  ["Server,Log,Term\nS1,1 1,3\nS2,1,3", 'Line 1: "Log" is not a term'],
  ["S1: 1 1\n    2\nS2: 1", "Line 2 has no name"],
  ["S1: 1 1\nS2: 1\n\n7", "Line 4 has no name"],
  ["S1\t1\t\t2", "Line 1: entry 2 is missing"],
  ["index,1,2\nS1,1,1,3", "Line 2: a log has more terms than there are indexes"],
  ["index 1 3\nS1: 1 1", "Line 1: the indexes must stand above the logs, and count up"],
  ["a 1\na 1", "Line 2: two servers are called a"],
  ["1 ".repeat(51), "Line 1: a log has at most 50 entries"],
  ["a very long name indeed: 1 1", "Line 1: a name has at most 16 characters"],
  ["S1 S2 S3\n1 1 1\n2 2", "Line 3: its terms don’t stand below the names in line 1"],
  ["S1,S2\n1,1\n1,\n1,2", "Line 3: entry 2 is missing"],
  ["S1,S2\n1,1\n1,x", 'Line 3: "x" is not a term'],
  ["index,S1,S2\n1,1,1\n3,1,1", "Line 3: the indexes must count up"],
  ["S1,S2,Copies\n1,1,2\n1,,1", 'Line 1: the column "Copies" is not a server’s log'],
])("%j is refused with its line and the form", (text, cause) => {
  expect(read(text)).toContain(cause);
  expect(read(text)).toContain(FORM);
});

test.each([
  ["1 2 3\n1 1 3\n1 1", "Line 1 is read as a log"],
  ["S1: 1 1 2\nS2: 1 1\nCopies: 2 2 1", "Line 3 is unlike the others"],
  ["index 1 2\nS1: 1 3 2\nS2: 1 3", "Line 2 has more terms than there are indexes"],
  ["a: 111 44 5\nb: 111 4", "111 is read as one term"],
])("the fault of form in %j is not told as one of Raft", (text, cause) => {
  expect(read(text)).toContain(cause);
  expect(read(text)).not.toMatch(/Log Matching|never go down|one leader/);
});

test("any text is refused, or gives a cluster that can start", () => {
  const random = new RandomGenerator(1);
  const pieces = [
    "1",
    "1 ",
    "2 ",
    "\n",
    "\n",
    "\t",
    "|",
    ",",
    "S1",
    ":",
    "(a)",
    "-",
    "index ",
    "[",
    " (down)",
    "index 2 3\n",
  ];

  const tables = Array.from({ length: 2_000 }, () =>
    readLogTable(Array.from({ length: random.below(14) }, () => random.oneOf(pieces)).join("")),
  ).flatMap((table) => (table.ok ? [table.value] : []));
  expect(tables.length).toBeGreaterThan(100);

  for (const { names, logs } of tables) {
    expect(checkSetup(setupOf({ names, logs, voters: logs.length })).ok).toBe(true);
  }
});

test("a table that begins at a later index keeps its indexes, and says what was filled in", () => {
  const text = "   4 5 6\na: 2 2\nb: 2 6";
  expect(read(text)).toBe("a: 2 2 2 2 2\nb: 2 2 2 2 6");
  const note = "The entries before index 4 are taken to be from term 2.";
  expect(readLogTable(text)).toMatchObject({ value: { note } });
});

test.each([
  ["a: 1 2 (crashed)", "a: 1 2 (crashed)"],
  ["a: - (crashed)", "a: - (crashed)"],
  ["a,1,2,(crashed)", "a: 1 2 (crashed)"],
  ["| a (leader, down) | 1 | 2 |", "a: 1 2 (crashed)"],
  ["a: 1 2 (leader for term 8)", "a: 1 2"],
  ["a: 1 2 leader for term 8", "a: 1 2"],
  ["a: 1 2 (crashed in term 3 and came back)", "a: 1 2"],
  ["a: (empty)", "a: -"],
])("the remark in %j is neither a term nor part of a name", (text, table) => {
  expect(read(text)).toBe(table);
});

test.each([
  ["S1: 1 2\nS2: 1", ""],
  ["S1: 1 1\nS2: 1\nWho wins?", 'Line 3 is skipped, with "Who wins?".'],
  ["Leader: 1 1\nFollowers:\na: 1\nb: 1", 'Line 2 is skipped, with "Followers:".'],
  ["S1: 1 1\nS2: 1\nSeite 1", "Line 3 is unlike the others, but is read as a server, Seite."],
  ["Ann: 1 1\nBob: 1\nSeite 1", "Line 3 is unlike the others, but is read as a server, Seite."],
  ["Ann,1,1\nBob,1,\nSumme,2,3", "Line 3 is unlike the others, but is read as a server, Summe."],
  [
    "    1 1\n(a) 1\n(b) 1",
    "Line 1 is unlike the others, but is read as a server, without a name.",
  ],
  ["index 1\nS1: 1 1\nS2: 1", "Line 2 has more terms than there are indexes."],
  ["S1: 112\nS2: 11", "112 is read as one term. Put spaces between terms."],
  ["Leader: 1 1\nAnn: 1\nBob: 1 1\nCem: -", ""],
  ["Figure 7\nS1: 1 1\nS2: 1", 'Line 1 is skipped, with "Figure 7".'],
  [
    "Pos,1,2\nS1,1,2\nS2,1",
    'Line 1 is read as a log. If it has the indexes, begin it with "index".',
  ],
  [
    "Nr,Ann,Bob\n1,1,1\n2,2,",
    'The column "Nr" is read as a log. If it has the indexes, begin it with "index".',
  ],
  [
    "index 140 141\na: 3 3\nb: 3",
    "A log has at most 50 entries, so your index 140 is entry 1 here.",
  ],
])("the note on %j tells what was skipped or assumed", (text, note) => {
  expect(readLogTable(text)).toMatchObject({ value: { note } });
});

const PAIR_FORMS = ["(i,t)", "(t, i)", "[i,t]", "{i t}", "<i;t>", "i:t", "i/t", "t@i", "i-t"];

test.each(PAIR_FORMS)("entries such as %s are refused", (form) => {
  const pairOf = (term: number, at: number): string =>
    form.replace("i", String(at + 1)).replace("t", String(term));
  for (const log of [
    [1, 2],
    [1, 1, 2],
  ]) {
    for (const by of [" ", ", ", ",", "\t", " | ", ";"]) {
      for (const name of ["S#: ", `Knoten #${by}`, ""]) {
        const text = [log, log, [1]]
          .map((terms, at) => name.replace("#", String(at + 1)) + terms.map(pairOf).join(by))
          .join("\n");
        expect(`${text}\n${read(text)}`).toContain(FORM);
      }
    }
  }
});

test.each([
  ["a: 1 -> 3\nb: 1", "a: 1 3\nb: 1"],
  ["a: 1-1-1-4\nb: 1-2\nc: 1-1\nd: -", "a: 1 1 1 4\nb: 1 2\nc: 1 1\nd: -"],
  [
    "node-1 1-1-4 (crashed)\nnode-2 1-1\nnode-3 -",
    "node-1: 1 1 4 (crashed)\nnode-2: 1 1\nnode-3: -",
  ],
  ["a 1 -> 1 -> 4\nb 1 -> 1\nc 1", "a: 1 1 4\nb: 1 1\nc: 1"],
  ["Server 1 - 3\nServer 2 - 3 3", "Server 1: 3\nServer 2: 3 3"],
  ["Lecture 1-5-24\na: 1 1\nb: 1", "a: 1 1\nb: 1"],
  ["Lecture 3-7\na: 1 1\nb: 1", "a: 1 1\nb: 1"],
])("signs between the terms of %j are read", (text, logs) => {
  expect(read(text)).toBe(logs);
});

test.each([
  "a: 1-3\nb: 1",
  "a: 1 - 3\nb: 1",
  "a 1-3\nb 1-3",
  "a 1–3\nb 1–3",
  "a: [1-3]\nb: 1",
  "a: 1 1-3\nb: 1",
  "leader: 1-3\na: 1",
  "Ann: 1-3\nBob: 1",
  "a: 1-3-3\nb: 1-3",
])("the range in %j is refused by name", (text) => {
  expect(read(text)).toMatch(/"\[?1-3\]?" could be a range/);
});

test.each([
  "index 1 2 3 4 5\na 1 - 1 - 4\nb 1 - 1 - 4",
  "a: 1 1 - 4\nb: 1 - 1 - 4",
  "a: 1->1, 2->1, 3->4\nb: 1->1",
  "1 -> 1 -> 4\n2 -> 1 -> 4",
])("the signs in %j may mean something else, and are refused", (text) => {
  expect(read(text)).toContain(FORM);
});

test.each(["index, 1, 2, 3, 4", "index,1,2,3,4", "index\t1\t2\t3\t4", "index 1 2 3 4"])(
  "the line %j changes nothing below it",
  (indexes) => {
    for (const rows of ["(a) 1, 1, 1, 4\n(b) 1, 1\n(c) 1", "Ann 1,1,4\nBob 1,1", "S1 1; 1\nS2 1"]) {
      expect(read(`${indexes}\n${rows}`)).toBe(read(rows));
    }
  },
);

test("each line is read by its own form", () => {
  expect(read("leader, 1, 1, 1, 4\n(a) 1, 1, 1\n(b): 1 1\nc\t1\t1")).toBe(
    "leader: 1 1 1 4\na: 1 1 1\nb: 1 1\nc: 1 1",
  );
});

test("words alone are no server", () => {
  expect(read("hello world")).toBe(`Line 1 is not a server’s log. ${FORM}`);
  expect(read("S1: -")).toBe("S1: -");
});

test("in a spreadsheet's CSV, the first cell is the whole name", () => {
  expect(read("Leader,1,1\neast 1,1,1\nwest 1,1,")).toBe("Leader: 1 1\neast 1: 1 1\nwest 1: 1");
});
