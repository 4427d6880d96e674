/** Tables of logs in the notations of quizzes, lecture notes, spreadsheets and Markdown. */
import { expect, test } from "vitest";
import { checkSetup, setupOf } from "../inputs/setup.ts";
import { RandomGenerator } from "../world/random-generator.ts";
import { readLogTable, writeLogTable } from "./log-table.ts";

function read(text: string): string {
  const table = readLogTable(text);
  return table.ok ? writeLogTable(table.value) : table.error;
}

test.each([
  "1 1 2\n1 3\n-",
  "1 1 2 / 1 3 / (empty)",
  "[[1,1,2], [1,3], []]",
  "\ufeffS1:\u00a01\u00a01\u202f2\r\n\r\nS2：1，3\r\nS3:\r\n",
  "S1,1,1,2\rS2,1,3,\rS3,,,",
  "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t3\t\nS3\t\t\t",
  "    1 2 3 4  <- log entry #\nS1: 1 1 2\nS2: 1 3\nS3: empty",
  "log index\n1 2 3\n1 1 2\n1 3\n–",
  "| Server | 1 | 2 | 3 |\n|---|:-:|---|---|\n| **S1** | 1 | 1 | 2 |\n| S2 | 1 | 3 | |\n| S3 | | | |",
  "| 1 | 2 | 3 |\n|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 3 | - |\n| S3 |",
  "S1 (leader, term 2): 1 1 2; S2: 1 3; S3: none",
  "```\n- S1 = [1, 1, 2]\n- S2 = [1, 3]\n- S3 = []\n```",
  "index 1 2 3 Role\nS1 1 1 2 Leader for term 8\nS2 1 3 Follower\nS3 Follower",
  "S1;1;1;2\nS2;1;3;\nS3;;;",
  "Q3\nS1: 1 1 2\nS2: 1 3\nS3:\nQ4",
  "a) Who wins?\nS1: 1 1 2\nS2: 1 3\nS3:\nb) Why?",
  "Server name,1,2,3\nS1,1,1,2\nS2,1,3,\nS3,,,\nTotal,2,4,2",
  "sep=;\nS1;1;1;2\n;;;\nS2;1;3;\nS3;;;\n;;;",
  "Server;Entry 1;Entry 2;Entry 3\nS1;1;1;2\nS2;1;3;\nS3;;;",
  "[\n[1,1,2],\n[1,3],\n[]\n]",
  JSON.stringify([[1, 1, 2], [1, 3], []], undefined, 2),
  JSON.stringify({ S1: [1, 1, 2], S2: [1, 3], S3: [] }, undefined, 2),
  "|Server|1|2|3|\n|-|-|-|-|\n|S1|1|1|2|\n|S2|1|3|-|\n|S3|-|-|-|",
  "| 1 | 2 | 3 |\n| - | - | - |\n| 1 | 1 | 2 |\n| 1 | 3 | - |\n| - | - | - |",
  "||1|2|3|\n|:-:|:-:|:-:|:-:|\n|S1|1|1|2|\n|S2|1|3||\n|S3||||",
  "S1: 1 1 (new leader) 2\nS2: 1 (add), 3 (mov)\nS3: -",
  "S1 [1:t1] [2:t1] [3:t2]\nS2 [1:t1][2:t3]\nS3 []",
  "S1\tS2\tS3\n1\t1\t\n1\t3\t\n2",
  "index\tS1\tS2\tS3\n1\t1\t1\t\n2\t1\t3\t\n3\t2\t\t\n\n7",
  "S1 S2 S3\n1 1 1 -\n2 1 3 -\n3 2 - -",
  "i,S1,S2,S3,Command\n1,1,1,,x=1\n2,1,3,,y=2\n3,2,,,z=3",
  "| | S1 | S2 | S3 |\n|-|-|-|-|\n| Log | 1 1 2 | 1 3 | - |\n| Term | 3 | 3 | 3 |",
  "| Server | Log | Current term |\n|---|---|---|\n| S1 | 1 1 2 | 3 |\n| S2 | 1 3 | 3 |\n| S3 | | 2 |",
  "Knoten;Protokoll;Amtszeit\nS1;1 1 2;3\nS2;1 3;3\nS3;;2",
  "Server\tLog\t\t\tTerm\n\t1\t2\t3\t\nS1\t1\t1\t2\t3\nS2\t1\t3\t\t3\nS3\t\t\t\t3",
  "Server,Term,Log\nS1,3,1,1,2\nS2,3,1,3\nS3,3",
  "Server,Term\nS1,1,1,2\nS2,1,3\nS3,",
  "Server Log Current term\nS1 [1, 1, 2] 3\nS2 [1, 3] 3\nS3 [] 3",
  "Server state\nS1 1 1 2\nS2 1 3\nS3 -",
  "Logs, after the crash\nS1,1,1,2\nS2,1,3\nS3,",
  "S1:\n1 1 2\nS2:\n1 3\nS3:",
  "S1\nindex 1 2 3\nterm 1 1 2\nS2\nindex 1 2\nterm 1 3\nS3\n-",
  "S1:\n  term: 3\n  log: [1, 1, 2]\nS2:\n  votedFor: S2\n  log: [1, 3]\nS3:\n  log: []",
  "S1: 1 1\n    2\nS2: 1 3\nS3: -",
  "Current term: 3\nS1: 1 1 2\nS2: 1 3\nS3: -\ncommitIndex: 2\nLeader: S2",
  "S1: term=3, log=[1,1,2]\nS2: 1 3, votedFor: S2, commitIndex 1\nS3: [] currentTerm=2",
  "1. S1: 1 1 2\n2. S2: 1 3\n3. S3:",
  ",Quiz,,,\n,Index,S1,S2,S3\n,1,1,1,\n,2,1,3,\n,3,2,,",
  "Server 1 2 3\nS1 1 1 2\nS2 1 3\nS3",
  "Log state\nS1 1 1 2\nS2 1 3\nS3 -",
  "Logs of S1, S2, S3\n1,1,2\n1,3\n-",
  "Server Log Term\nS1 | 1 1 2 | 3\nS2 | 1 3 | 3\nS3 | | 2",
  "S1: 1 1 2 | term 3\nS2: 1 3, term 3\nS3: -",
  "Points for this task: 3\nElection timeout: 150\nS1: 1 1 2\nS2: 1 3\nS3: -",
  "S1,S2,S3,index\n1,1,,1\n1,3,,2\n2,,,3",
  ",East,East,West\nindex,S1,S2,S3\n1,1,1,\n2,1,3,\n3,2,,",
  'Server,Log,Term,Notes\nS1,"1,1,2",3,"slow, old"\nS2,"1,3",3,\nS3,,2,',
])("%j is the same table", (text) => {
  expect(read(text)).toBe("S1: 1 1 2\nS2: 1 3\nS3: -");
});

test.each([
  ["leader for term 8 1 1\n(a) 1\nb) 1\n(c)", "leader: 1 1\na: 1\nb: 1\nc: -"],
  ["Server 1 1 1\nServer 2: 1\nServer 3:", "Server 1: 1 1\nServer 2: 1\nServer 3: -"],
  ["1: 2 2\n2. 2\n3:", "1: 2 2\n2: 2\n3: -"],
  ["Leader 1 1\nFollower 1: 1\nFollower B: 1", "Leader: 1 1\nFollower 1: 1\nFollower B: 1"],
  ["Server\t1\t2\n1\t3\t3\n2\t3", "1: 3 3\n2: 3"],
  ["Figure 7\nServer,Log\n1,3,3\n2,3", "1: 3 3\n2: 3"],
  ["Host 1\t1\t2\nHost 3\t1\nHost 7\t\t", "Host 1: 1 2\nHost 3: 1\nHost 7: -"],
  ["Knoten 1 1 2\nKnoten 2 1", "Knoten 1: 1 2\nKnoten 2: 1"],
  ["Leader\t1\t2\nMachine 2\t1\t2", "Leader: 1 2\nMachine 2: 1 2"],
  ["eu west-1\t1\t2\n10.0.0.2\t1", "eu west-1: 1 2\n10.0.0.2: 1"],
  ["primary:\nn1: 1 1\nn2: 1", "primary: -\nn1: 1 1\nn2: 1"],
  ["Main: 1 1\nSpare: 1 1\nSource: 1", "Main: 1 1\nSpare: 1 1\nSource: 1"],
  ["Alice 1|1|2\nBob 1|1", "Alice: 1 1 2\nBob: 1 1"],
  ["Alice 1\nBob 1 1\nCarol 1 1", "Alice: 1\nBob: 1 1\nCarol: 1 1"],
  ["n1: 1 1\nn2: 1 1\nspare:", "n1: 1 1\nn2: 1 1\nspare: -"],
  ["Ann,Bob\n1,1\n3,", "Ann: 1 3\nBob: 1"],
  ["Eintrag;Knoten 1;Knoten 2\n1;1;1\n2;1;", "Knoten 1: 1 1\nKnoten 2: 1"],
  ["index,Ann,Bob (down)\n2,1,1\n3,2,", "Ann: 1 1 2\nBob: 1 1 (crashed)"],
  ["Node,Status,Log\n1,up,1 1\n2,down,1", "1: 1 1\n2: 1 (crashed)"],
  ["1:;1;2\n2:;-\n3:;1", "1: 1 2\n2: -\n3: 1"],
  ['Node,State,Log\na,"leader, down",1 1\nb,up,1', "a: 1 1 (crashed)\nb: 1"],
  ["\t1\t2\tRole\n1\t3\tleader\n1\tfollower", "leader: 1 3\nfollower: 1"],
])("%j keeps its names", (text, table) => {
  expect(read(text)).toBe(table);
});

test.each([
  ["1 3 2", "Line 1 has term 2 at entry 3, after term 3"],
  ["1 1 2 2\n1 1 1 2", "both have entry 4 of term 2, but differ at entry 3"],
  ["1 1 2\n1 2", "begin term 2 at different entries, 3 and 2"],
  ["index 7 8\nS1: 1\nS2: 2 2", "begin at 7, but the logs don’t share that entry"],
  ["index 7 8\nS1: 1\nS2: -", "may differ before it"],
  ["index 140 141\nS1: 1 1\nS2: 2", "begin at 140, but the logs don’t share that entry"],
  ["S1: [1:t1] [3:t2]", "Line 1: the indexes of its entries must count up from 1"],
  ["S1: [1:t1] [2:t2]\nS2: [2:t2]", "Line 2: the indexes of its entries must count up from 1"],
  ["害伏光奖害伏,1,2,3,4\nS1,1,1,2,3\nS2,1,1,2", 'If it has the indexes, call it "index"'],
  ["S1: 1 1\nFigure 8\nS2: 1", 'Line 2: "Figure 8" looks like a title, but stands between logs'],
  ["S1: x\nS2: 1 1\nS3: 1 1", 'Line 1: "x" is not a term'],
  ["S1: 1 1\nS2: 1 1\nspare: 1 l", 'Line 3: "l" is not a term'],
  ["Alice: l\nBob: 1 1\nCarol: 1 1", 'Line 1: "l" is not a term'],
  ["1 l\n1 1\n1 1", 'Line 1: "l" is not a term'],
  ["a: 1 2\nb: 1 1 2", "“a” and “b” begin term 2"],
  ["1\n".repeat(9_999), "at most 15 servers, but here are 9999 rows"],
  ["index 0 1\nS1: 1 1", "a log begins at 1"],
  ["index 7 8 9\nS1: 1 3 2", "term 2 at entry 9"],
  ["S1: 1 (crashed) 2", '"crashed" is not a term'],
  ["1 2 3\n1 1 2\n1 1", 'begin it with "index"'],
  ["S1 | 1 | | 2", "entry 2 is missing"],
  ["S1 | | 1 | 2", "entry 1 is missing"],
  ["S1\t1\t\t2", "entry 2 is missing"],
  ["S1\t\t1\t2\nS2\t1\t1\t2", "entry 1 is missing"],
  ["S1: 1.1 1.2", '"1.1" is not a term'],
  ["S1: 1 x←3 1 y←1", "is not a term"],
  ["1 1\npossible followers\n1", 'Line 2: "possible followers" is not a term'],
  ["0 1", '"0" is not a term'],
  ["a 1\na 1", "Two servers are called a"],
  ["1\n".repeat(16), "at most 15 servers"],
  ["1 ".repeat(51), "at most 50 entries"],
  ["S1 S2 S3\n1 1 1\n2 2", "Line 3: which servers have these entries?"],
  ["S1,S2\n1,1\n1,\n1,2", "Line 3, column S2: the entry is missing"],
  ["S1,S2\n1,1\n1,x", 'Line 3, column S2: "x" is not a term'],
  ["S1,S2\n1,1\n1,1,2", "Line 3 has a term in a column for which line 1 names no server"],
  ["index,S1,S2\n1,1,1\n3,1,1", "Line 3: the indexes in the first column must count up"],
  ["S1,S2,Copies\n1,1,2\n1,,1", 'Is the column "Copies" a server?'],
  ["Ann,Bob\n1,1\n1,", "Does line 1 name a server for each column?"],
  ["index,1,2\n1,1,1\n2,2,2", "Which are the servers?"],
  ["Server Log Current term\nS1 1 1 2\nS2 1 2", 'which belong to "Current term"?'],
  ["Server,lastLogTerm,lastLogIndex\nS1,2,3\nS2,1,2", "which column has the terms"],
  ["Server,Log before,Log after\nS1,1 1,1 1 2\nS2,1,1 1", "which column has the terms"],
  ["server,index,term\nS1,1,1\nS1,2,1\nS2,1,1", "has a row for each entry"],
  ["S1: 1 1 2\n3\nS2: 1 1\nS3: 1", "Line 2 has no name"],
  ["S1: 1\nS2: 1 1 2\n3 3", "Line 3 has no name"],
  ["S1\nS2\n1\n1\n2", "Line 4 has no name"],
  ["1 1 2 / 1 2", "Log 1 and Log 2 begin term 2"],
  ["S1: 1123\nS2: 11", "Put a space between"],
  ["S1: 1 2\nS2: 1\nLeader: 2", 'Is "Leader: 2" in line 3 a server’s log?'],
  ["Epoch: 2\nS1: 1 2\nS2: 1", 'Is "Epoch: 2" in line 1 a server’s log?'],
  ["Nr,Ann,Bob\n1,1,1\n2,2,", "Does line 1 name a server for each column?"],
])("%j is refused with its cause", (text, cause) => {
  expect(read(text)).toContain(cause);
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
  ["a (Down): [1, 2]", "a: 1 2 (crashed)"],
  ["| a (leader, offline) | 1 | 2 |", "a: 1 2 (crashed)"],
  ["a: 1 2 <- dead", "a: 1 2 (crashed)"],
  ["a: 1 2 (stepped down)", "a: 1 2"],
  ["a: 1 2 (crashed in term 3 and came back)", "a: 1 2"],
  ["(top): 1 (2)", "top: 1 2"],
  ["a: (empty)", "a: -"],
])("the remark in %j is neither a term nor part of a name", (text, table) => {
  expect(read(text)).toBe(table);
});

test.each([
  ["Figure 7\nS1: 1 1\nS2: 1", 'Line 1 is skipped, with "Figure 7".'],
  ["S1,1,1\n,,\nS2,1,\n,,", "Lines 2 and 4 are skipped."],
  ["1,1\n,\n1,1", "Line 2 is skipped. Write a dash for an empty log."],
  [
    "Übung 3\nAnn 1 1\nBob 1 1",
    "Line 1 is read as a log. Delete any that is a title or a page number.",
  ],
  ["Pos,1,2\nS1,1,2\nS2,1", 'Line 1 is read as a log. If it has the indexes, call it "index".'],
  ["S1: 1 2\nS2: 1", ""],
  [
    "index 140 141\na: 3 3\nb: 3",
    "A log has at most 50 entries, so your index 140 is entry 1 here.",
  ],
  ["S1,S2\n1,1", "Each server’s log is read down its column."],
  ["S1: 1 1\n    2\nS2: 1", "Line 2 is read as part of the log above."],
  [
    "S1: 112\nS2: 11",
    "112 is read as the term of one entry. Is each digit an entry? Then write 1 1 2.",
  ],
  [
    "S1: 1 1\nS2: 1\nLeader: 1",
    "Line 3 is read as a server with one entry. Does it only say who has that role? Then delete it.",
  ],
])("the note on %j tells what was skipped or assumed", (text, note) => {
  expect(readLogTable(text)).toMatchObject({ value: { note } });
});

const NAMED = "S1: 1 1 2\nS2: 1 1\nS3: 1";

test.each(["7", "\f  12", "1234", "[7]", "(7)", "7 / 12", "7,,,"])(
  "the page number %j around named logs is skipped",
  (number) => {
    for (const text of [`${NAMED}\n\n${number}`, `${number}\n${NAMED}`]) {
      expect(read(text)).toBe(NAMED);
      expect(JSON.stringify(readLogTable(text))).toContain("is skipped");
    }
  },
);

test.each([
  [`${NAMED}\n1`, 4],
  [`1 2 3\n${NAMED}\n7 8`, 5],
  [`${NAMED}\n7 | 12`, 4],
  [`${NAMED}\n—`, 4],
  [`${NAMED}\nCS 244 307`, 4],
  ["S1: 1 1\n7\nS3: 1 1\nS4: 1", 2],
  ["1 1 2\n1 1\n1 1\n7", 4],
  ["1 1 2\n7\n1 1\n1 1", 2],
  ["leader 1 1\n(a) 1 1\n(b) 1\np. 7", 4],
  ["1 1 2\n1 1\n1 1\n7 8", 4],
  ["1: 1 1 2\n2: 1 1\n3: 1\n10:30", 4],
  ["9:45\n1: 1 1 2\n2: 1 1\n3: 1", 1],
  ["1,1,2\n1,1,\n1,1,\n12,31,", 4],
])("what may be a log or a footer in %j is read as a log, and named", (text, line) => {
  const note = `Line ${line} is read as a log. Delete any that is a title or a page number.`;
  expect(readLogTable(text)).toMatchObject({ value: { logs: { length: 4 }, note } });
});

test.each([
  "1 1 2 / 1 / 1",
  "1 2\nS1: 1 1\nS2: 1",
  "1\nS1: 1\nS2: 1",
  "1: 1 1\n2: 1\n3:",
  "1 1\n2 2\n3 3",
  "S1: 1\nS2: 1\nS3: 2 2",
])("no line of %j is taken for a page number", (text) => {
  expect(readLogTable(text)).toMatchObject({ value: { note: "" } });
});

const PAIR_FORMS = ["(i,t)", "(t, i)", "[i,t]", "{i t}", "<i;t>", "i:t", "i/t", "t@i", "i-t"];

test.each(PAIR_FORMS)("entries such as %s are refused as pairs", (form) => {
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
        expect(`${text}\n${read(text)}`).toContain("a pair of index and term");
      }
    }
  }
});

test.each([
  "S1: [[1,1],[2,2]]\nS2: [[1,1]]",
  "S1: 1,1 2,2\nS2: 1,1",
  "S1: 1|1 2|2\nS2: 1|1",
  "S1: 1/1\nS2: 1/1",
  "S1: (1,1)(2,2) (leader, term 2)\nS2: (1,1)",
  "S1\tS2\n(1,1)\t(1,1)",
  "S1\tS2\n1:1\t1:1\n2:2\t",
  "S1\tS2\n(1,1)\t(1,1)\n(2,2)\t",
  "Server;Log;Term\nS1;(1,1) (2,2);3\nS2;(1,1);3",
  'S1,"(1,1)","(2,2)"\nS2,"(1,1)",',
])("%j is refused as pairs", (text) => {
  expect(read(text)).toContain("a pair of index and term");
});

test.each([
  "[[1,1],[2,2]]",
  'S1,"1,1","2,2"\nS2,"1,1",',
  "S1: 1, 1 | 2, 2\nS2: 1, 1",
  "S1: (1,1)\nS2: (1,2)\nS3: -",
  "(1) [1, 1]\n(2) [1, 1]",
])("%j may have pairs or terms, and gets a note", (text) => {
  const note: unknown = expect.stringContaining("pairs of index and term");
  expect(readLogTable(text)).toMatchObject({ value: { note } });
});

test.each([
  ["S1: [1,1]\nS2: (1,2)", "S1: 1 1\nS2: 1 2"],
  ["S1: [1,1]; S2: [1,2]", "S1: 1 1\nS2: 1 2"],
  ["[[1,1],[1,2]]", "S1: 1 1\nS2: 1 2"],
  ["1,1 / 1,2", "S1: 1 1\nS2: 1 2"],
  ["S1\tS2\n[1,1]\t[1,2]", "S1: 1 1\nS2: 1 2"],
  ["1:1\n2:1", "1: 1\n2: 1"],
  ["S1: (1) (2,2) (3,3)", "S1: 1 2 2 3 3"],
  ["S1: (1,1) (2,2) (3)", "S1: 1 1 2 2 3"],
  ["See the sections 5.3, 5.4 of the paper\nS1: 1 1\nS2: 1", "S1: 1 1\nS2: 1"],
  ["Knoten;Eintrag 1;Eintrag 2\n1;2\n1;2", "S1: 1 2\nS2: 1 2"],
  ["Eintrag 1;Eintrag 2\n1: 2;3\n2: 2;3", "1: 2 3\n2: 2 3"],
  ["Column1,Column2,Column3\nS1,1,1\nS2,1,", "S1: 1 1\nS2: 1"],
  ["Ann,1,2,leader\nBob,1,2,2\nCy,1,2,2", "Ann: 1 2\nBob: 1 2 2\nCy: 1 2 2"],
])("%j only resembles pairs or numbered headings", (text, table) => {
  expect(read(text)).toBe(table);
});

test.each([
  "Knoten;Eintrag 1;Eintrag 2;Eintrag 3;Aktueller Term",
  "Nœud;1re entrée;2e entrée;3e entrée;Mandat",
  "节点;第1条;第2条;第3条;任期",
  "Узел;1;2;3;Текущий срок",
  "Server;e0;e1;e2;Epoch",
  "Eintrag 1;Eintrag 2;Eintrag 3;Amtszeit",
])("the headings %j are known by their numbers", (heading) => {
  for (const by of [";", ",", "\t", " | "]) {
    const text = `${heading}\nK1;1;1;2;3\nK2;1;1;;3\nK3;;;;2`.replaceAll(";", by);
    expect(read(text)).toBe("K1: 1 1 2\nK2: 1 1\nK3: -");
    const note: unknown = expect.stringContaining(`"${heading.split(";").at(-1)}" is skipped`);
    expect(readLogTable(text)).toMatchObject({ value: { note } });
  }
});

test.each([
  ["id,1,2,3,4\n1,3,3,4,5\n2,3,3,4,\n3,3,3,,", "1: 3 3 4 5\n2: 3 3 4\n3: 3 3"],
  ["Nr. 1 2\n1 3 3\n2 3", "1: 3 3\n2: 3"],
  ["id,1,2\n1,,\n2,3,3\n3,3,", "1: -\n2: 3 3\n3: 3"],
  ["id,1,2,Amtszeit\n1,3,3,4\n2,3,,4", "1: 3 3\n2: 3"],
  ["Knoten;Eintrag 3;Eintrag 4\nK1;1;2\nK2;1;", "K1: 1 1 1 2\nK2: 1 1 1"],
  ["Knoten Eintrag 1 Eintrag 2 Amtszeit\nK1 1 1 3\nK2 1 2 3", "K1: 1 1\nK2: 1 2"],
])("the first line of %j is read as headings, and the note says so", (text, table) => {
  expect(read(text)).toBe(table);
  expect(JSON.stringify(readLogTable(text))).toContain("Line 1 is read as headings");
});

test.each(["S1: (1,1)\nS2: (1,1,2)", "S1: -; S2: -\nS3: 1"])("%j leaves no doubt", (text) => {
  expect(readLogTable(text)).toMatchObject({ value: { note: "" } });
});

test.each(["e1;e2\nS1: 1 1\nS2: 1", "e1;e2\nS1;1\nS2;1"])(
  "the headings of %j, which don't fit its rows, get a note",
  (text) => {
    const note: unknown = expect.stringContaining("Line 1 is read as servers with empty logs");
    expect(readLogTable(text)).toMatchObject({ value: { note } });
  },
);
