import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { requireValue } from "#viewer/core/base/index.ts";
import { EXERCISES, Judge, startOf } from "#classroom/core/exercises/index.ts";
import { solve } from "#tests/support/core/exercise-solutions.ts";
import { type Action, type Run, encodeRun } from "#classroom/core/simulation/index.ts";
import { runCommand } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";

const PAGE = "https://raft.example/page/?theme=dark#exercise=";

/** Judges what stands in a file. */
async function judged(text: string) {
  return runCommand(["sim", "--judge", `${await folderOf({ "links.txt": text })}/links.txt`]);
}

test("a stale read with true clocks counts under the earlier lease, and is pointed out", async () => {
  const link = (lease: string): string =>
    `${PAGE}stale-read/!3,('pace':('tick':10000,'heartbeat':1000000,'election':3000000,` +
    "'latency':200000,'jitter':200000,'diskLatency':20000),'seed':12,'names':!'S1','S2','S3'," +
    `'S4','S5'*,'checkQuorum':true,'readOnly':'${lease}'),!!10000,'time-out-now',1*,` +
    "!590000,'write',1,'x','red'*,!3640000,'isolate',1*,!3900000,'write',2,'x','v'*," +
    "!1300000,'read',1,'x'**,10440000e";
  const { out, err } = await judged(`Ann: ${link("lease")}\nBob: ${link("timed-lease")}`);
  expect(out).toMatch(/^Ann: stale-read: done at 9.4 s\nBob: stale-read: not done/);
  expect(err).toContain("The stale-read run of Ann changes no clock.");
});

test("each link gets a line, after what stands before it", async () => {
  const [exercise] = EXERCISES;
  if (exercise === undefined) throw new Error("there are exercises");

  const solved = `${PAGE}${exercise.id}/${encodeRun(solve(exercise)).replace(/\*$/, "e")}`;
  const { code, out, err } = await judged(
    [
      `Ann Lee: ${solved}`,
      `Bob: ${PAGE}${exercise.id}/${encodeRun(startOf(exercise))}`,
      "Cem: later",
      `${PAGE}no-leader/${encodeRun(solve(exercise))}`,
      `${PAGE}no-leader/nonsense`,
      `${PAGE}nothing/x`,
    ].join("\n"),
  );

  expect(out.split("\n")).toEqual([
    expect.stringMatching(/^Ann Lee: another-leader: done at \d\.\d s$/),
    "Bob: another-leader: not done. S1 leads, not S3.",
    "Cem: not done. No link was handed in.",
    "no-leader: does not count. This run did not begin with the cluster of this exercise.",
    expect.stringMatching(/^no-leader: does not count\. This is not the text of a run/),
    "nothing: does not count. There is no such exercise.",
  ]);

  expect(err).toBe("1 of 6 done.");
  expect(code).toBe(4);
});

test("links can come on stdin, and all done is code 0", async () => {
  const lines = EXERCISES.slice(0, 3).map(
    (exercise) => `${PAGE}${exercise.id}/${encodeRun(solve(exercise))}\r\n`,
  );
  const { code, err } = await runCommand(["sim", "--judge", "-"], { input: Readable.from(lines) });
  expect([code, err]).toEqual([0, "3 of 3 done."]);
});

test("a link with captions is judged like one without", async () => {
  const exercise = requireValue(EXERCISES[0], "there are exercises");
  const question = { question: "Who, S1?", choices: ['"S2"', "<S3>"], answer: 1, because: "" };
  const run = { ...solve(exercise), captions: [{ at: 0, text: "It's #1; (see *).", question }] };
  const [captioned, bare] = await Promise.all(
    [run, solve(exercise)].map((each) => judged(`Ann,${PAGE}${exercise.id}/${encodeRun(each)},7`)),
  );
  expect(captioned).toMatchObject({ code: 0, out: bare?.out });
});

test("the time is rounded down, as in the page", async () => {
  for (const exercise of EXERCISES.slice(0, 4)) {
    const run = solve(exercise);
    const judgement = new Judge(exercise).follow(run, Infinity);
    const tenths = judgement?.type === "done" ? Math.floor(judgement.at / 100_000) : NaN;
    const { out } = await judged(`${PAGE}${exercise.id}/${encodeRun(run)}`);
    expect(out).toContain(`done at ${(tenths / 10).toFixed(1)} s`);
  }
});

test("a file without links, or that is not there, is an error", async () => {
  expect(await judged("hello")).toMatchObject({ code: 1, out: "" });
  const missing = await runCommand(["sim", "--judge", "/nowhere/links.txt"]);
  expect(missing).toMatchObject({ code: 1, err: expect.stringContaining("ENOENT") as string });
});

const LOST_WRITE = requireValue(
  EXERCISES.find(({ id }) => id === "lost-write"),
  "the exercise",
);
const SOLVED = solve(LOST_WRITE);
const linkTo = (run: Run): string => `${PAGE}lost-write/${encodeRun(run)}`;

test("identical runs are pointed out, whatever follows Done; untouched ones are not", async () => {
  const untouched = `${PAGE}lost-write/${encodeRun(startOf(LOST_WRITE))}`;
  const later = { at: SOLVED.until, action: { type: "autopilot", on: true } } as const;

  const longer = linkTo({
    ...SOLVED,
    actions: [...SOLVED.actions, later],
    until: SOLVED.until + 1,
  });

  const other = linkTo({ ...SOLVED, actions: SOLVED.actions.slice(0, -1) });
  const { err } = await judged(
    `Week 3\nAnn: ${linkTo(SOLVED)}\nBob: ${longer}\nCem: ${other}\nCem: ${other}\n` +
      `Dia: ${untouched}\nEli: ${untouched}`,
  );

  expect(err.split("\n")).toEqual([
    "Skipped line 1: found neither a student nor a link.",
    "Identical runs of lost-write: Ann and Bob.",
    "2 of 6 done.",
  ]);
});

test("a disguised copy is pointed out, as is an action that needs an old link", async () => {
  const setup =
    "('pace':('tick':10000,'heartbeat':1000000,'election':3000000,'latency':200000," +
    "'jitter':200000,'diskLatency':20000),'seed':3,'names':!'S1','S2','S3','S4','S5'*)";
  const link = (version: number, action: string): string =>
    `${PAGE}two-leaders/!${version},${setup},!!10000,'time-out-now',1*,` +
    `!2554561,${action}*,!500006,'isolate',1**,40000000*`;
  const copies = await judged(
    `Ann: ${link(3, "'write',1,'x','A'")}\nBob: ${link(3, "'write',1,'x','B'")}`,
  );
  expect(copies.err).toBe("Similar runs of two-leaders: Ann and Bob.\n2 of 2 done.");

  expect((await judged(`Cem: ${link(2, "'loss',10")}`)).err).toBe(
    "The two-leaders run of Cem counts only because its link has version 2. " +
      "This exercise does not allow random message loss.\n1 of 1 done.",
  );
});

/** A link to a minute of the exercise, with actions at so many microseconds after its start. */
function played(id: string, ...own: readonly (readonly [number, Action])[]): string {
  const start = startOf(
    requireValue(
      EXERCISES.find((each) => each.id === id),
      "the exercise",
    ),
  );

  const actions = [
    ...start.actions,
    ...own.map(([at, action]) => ({ at: start.until + at, action })),
  ];

  return `${PAGE}${id}/${encodeRun({ ...start, actions, until: 60_000_000 })}`;
}

test("a copy that is only shifted in time is pointed out, but not the same idea", async () => {
  const crashes = (...times: number[]): string =>
    played("no-leader", ...times.map((at, n) => [at, { type: "crash", node: n + 1 }] as const));
  const { err } = await judged(
    `Ann: ${crashes(0, 311_111, 765_432)}\nBob: ${crashes(2_000, 313_111, 767_432)}\n` +
      `Cem: ${crashes(9_000, 320_111, 900_000)}`,
  );
  expect(err).toBe("Similar runs of no-leader: Ann and Bob.\n3 of 3 done.");
});

test("a run that only raises the latency is done, and pointed out", async () => {
  const slow = [0, { type: "latency", latency: 8_000_000, jitter: 0 }] as const;
  const more = played("no-leader", slow, [0, { type: "crash", node: 1 }]);
  const { err } = await judged(`Ann: ${played("no-leader", slow)}\nBob: ${more}`);
  expect(err).toBe("The no-leader run of Ann only changes the latency.\n2 of 2 done.");
});

test("--json prints an object for each student", async () => {
  const lines = `Ann: ${linkTo(SOLVED)}\nBob: ${linkTo(SOLVED)}\nFay: ${PAGE}no-leader\n`;
  const input = Readable.from([lines]);
  const { code, out } = await runCommand(["sim", "--judge", "-", "--json"], { input });
  const done = { exercise: "lost-write", verdict: "done", doneAtMs: 2_907.056 };

  expect(out.split("\n").map((line) => JSON.parse(line) as unknown)).toMatchObject([
    { line: 1, name: "Ann", ...done, reason: null, sameRunAs: [2] },
    { line: 2, name: "Bob", ...done, sameRunAs: [1] },
    { line: 3, name: "Fay", exercise: "no-leader", verdict: "no-run", doneAtMs: null },
  ]);

  expect(code).toBe(4);
});

test("a name can't control the terminal", async () => {
  const { out } = await judged(`\u001b[2JAnn\u202e: ${linkTo(SOLVED)}`);
  expect(out).toContain(String.raw`\u001b[2JAnn\u202e: lost-write: done`);
});

test("a spreadsheet that is not CSV is named as the cause", async () => {
  expect((await judged("PK\u0003\u0004…")).err).toContain("Save the links as CSV");
});

test("a link may be given in place of a file, and a doubtful one counts for nobody", async () => {
  const exercise = requireValue(EXERCISES[0], "an exercise");
  const link = `${PAGE}${exercise.id}/${encodeRun(solve(exercise))}`;
  expect(await runCommand(["sim", "--judge", link])).toMatchObject({ code: 0 });

  const forward = "Von: Ann <ann@example.org>\nAn: Tom";
  const { code, out } = await judged(`From: Tom <tom@example.org>\n\n${forward}\n\n${link}\n`);
  expect(out).toMatch(/^Tom or Ann: another-leader: does not count\. Tom sent it/);
  expect(code).toBe(4);
});
