/** Every line in JSON is read once, as its host's, whatever the shape. */
import { expect, test } from "vitest";
import { LogReader, diagnosisOf, looksLikeLog, unfolded } from "#diagnosis/core/logs/index.ts";
import { historyOfLines, readLines, sampleLogs } from "../support/server/log-samples.ts";
import { runCommand } from "../support/server/run-command.ts";
import { folderOf } from "../support/server/temporary.ts";

const bare = (term: number) => `a${term} became leader at term ${term}`;
const won = (term: number) => `2026-01-05 10:00:0${term}.000000 I | raft: ${bare(term)}`;
const A = [2, 3].map(won);
const B = [4, 5].map(won);
const HOSTS = Object.entries({ db1: A, db2: B });
const NAMES = ["db1", "db1", "db2", "db2"];
const LINES = [...A, ...B];
const ALL = ["db1 2", "db1 3", "db2 4", "db2 5"];

function winsIn(text: string): readonly string[] {
  const reader = new LogReader(2026);
  const file = reader.open("x", true);
  file.add(text);
  file.end();
  reader.takeUndated();
  expect(reader.result.unreadCount).toBe(0);
  return reader.result.facts.map(({ source, term }) => `${source.slice(2)} ${term}`);
}

test.each([
  (line: string) => line,
  (line: string) => [line],
  (msg: string) => ({ msg }),
  (text: string) => ({ data: [{ text }] }),
])("one line without a time under each key: %#", (shape) => {
  const json = { db1: shape(bare(2)), db2: shape(bare(3)) };
  for (const indent of [0, 2]) {
    expect(winsIn(JSON.stringify(json, undefined, indent))).toEqual(["db1 2", "db2 3"]);
  }
});

test.each(
  Object.entries({
    pairs: HOSTS,
    "a field that is indexed twice": LINES.map((line, at) => ({
      host: [NAMES[at]],
      body: [line],
      "body.text": [line],
    })),
    "a message that grok has added to": LINES.map((line, at) => ({
      host: NAMES[at],
      message: [line, bare(at + 2)],
    })),
    "a shortened message": LINES.map((line, at) => ({
      host: NAMES[at],
      message: line.slice(0, 55),
      full_message: line,
    })),
    "a template, a query and an aggregation": {
      query: bare(9),
      hits: LINES.map((message, at) => ({
        host: NAMES[at],
        message,
        kind: `<ID> became leader at term ${at + 2}`,
      })),
      buckets: [{ key: bare(7), doc_count: 1 }],
    },
    Bolt: HOSTS.map(([target, lines]) => ({
      target,
      value: { stdout: lines.join("\n"), merged_output: lines.join("\n") },
    })),
    pandas: Object.fromEntries(LINES.map((message, at) => [at, { host: NAMES[at], message }])),
    "a panel of Grafana": {
      fields: [
        { name: "labels", values: NAMES.map((host) => ({ host })) },
        { name: "Line", values: LINES },
      ],
    },
    "Loki with an error among its labels": HOSTS.map(([host, lines]) => ({
      stream: { host, details: "can't find closing '}' symbol" },
      values: lines.map((line) => ["1767607200000000000", line]),
    })),
    "Elasticsearch's fields": LINES.map((line, at) => ({
      fields: { "host.name": [NAMES[at]], message: [line], "message.keyword": [line] },
      highlight: { message: [line.replace("raft", "<em>raft</em>")] },
    })),
  }),
)("%s", (_, json) => {
  for (const indent of [0, 2]) expect(winsIn(JSON.stringify(json, undefined, indent))).toEqual(ALL);
});

test.each([
  (host: string) => `\u{1b}[0;32mok: [${host}] => `,
  (host: string) => `fatal: [${host}]: FAILED! => `,
  (host: string) => `${host} | CHANGED => `,
  (host: string) => `ok: [${host}] => (item={'stdout': '${A.join(String.raw`\n`)}'}) => `,
])("Ansible's result has no time of the host's log: %#", (head) => {
  const results = HOSTS.map(([host, lines]) => {
    const result = { end: "2026-02-01 10:00:00", msg: "non-zero return code", stdout_lines: lines };
    return head(host) + JSON.stringify(result, undefined, 4);
  });
  expect(winsIn(results.join("\n"))).toEqual(ALL);
  expect(Math.max(...readLines({ results }).ends.values())).toBe(Date.UTC(2026, 0, 5, 10, 0, 5));
});

test("a supervisor's record holds a line beside its own message", () => {
  const records = A.map((out) =>
    JSON.stringify({ level: "info", msg: "child wrote", host: "db1", out }),
  );
  expect(winsIn(records.join("\n"))).toEqual(["db1 2", "db1 3"]);
});

test("the lines of a long text are all read, and found again by their numbers", () => {
  const filler = Array<string>(11_000).fill(
    "2026-01-05 10:00:03.000000 I | all is well".padEnd(99),
  );
  const text = JSON.stringify({ db1: [...A, ...filler].join("\n"), db2: `${B.join("\n")}\n` });
  const { facts, objectFiles } = readLines({ x: [text] });
  const pieces = text.split(objectFiles.get("x")!);
  expect(facts.map(({ line }) => unfolded([pieces[line - 1]!]).trim())).toEqual(LINES);
});

test("a record whose lines cross New Year is not turned round", () => {
  const log = `Dec 31 23:59:58 a etcd[1]: ${bare(2)}\nJan 01 00:00:02 a etcd[1]: ${bare(3)}`;
  expect(winsIn(JSON.stringify({ log }))).toEqual(["a 2", "a 3"]);
});

test("logs that follow each other in one record keep their writers", () => {
  const lines = Object.values(sampleLogs("stories/nomad")).flat();
  const leadersOf = (x: readonly string[]) =>
    historyOfLines({ x }).leaders.map(({ leader, term }) => [leader.name, term]);
  expect(leadersOf([JSON.stringify({ log: lines.join("\n") })])).toEqual(leadersOf(lines));
});

test("churn is not proven while a line without a writer may tell of a handover", () => {
  const lines = Object.values(sampleLogs("stories/nomad")).flat().toSorted();
  // A leader that is seen to restart doesn't count towards churn.
  const x = lines.filter((line) => !/T01:20:(2[5-9]|3)|refused|EOF/.test(line));
  const churn = diagnosisOf(historyOfLines({ x })).problems.find(({ kind }) => kind === "churn");
  expect(churn?.confidence).toBe("probable");
});

const RECORDS = LINES.map((message, at) => ({ message, host: NAMES[at] }));

test.each([0, 2])("a document may break off anywhere, with an indent of %i", (indent) => {
  const text = JSON.stringify({ events: RECORDS }, undefined, indent);
  for (let end = text.indexOf("}") + 1; end < text.length; end += 3) {
    const { facts, assumed, missing } = readLines({ x: [text.slice(0, end)] });
    const wins = facts.map(({ source, term }) => `${source.slice(2)} ${term}`);
    expect(wins).toEqual(ALL.slice(0, text.slice(0, end).split("}").length - 1));
    expect([assumed.join().includes("breaks off"), missing?.to]).toEqual([true, Infinity]);
    expect(looksLikeLog(`${text.slice(0, end)}\n`)).toBe(true);
  }
});

test.each([0, 2])("a sentence may stand above a document, with an indent of %i", (indent) => {
  expect(winsIn(`Here are the logs:\n${JSON.stringify(RECORDS, undefined, indent)}`)).toEqual(ALL);
});

test("rows that begin with a Unix time are a log", async () => {
  const text = RECORDS.map((record) => `${JSON.stringify([1767607200.5, record])}\n`).join("");
  expect(winsIn(text)).toEqual(ALL);
  const { out } = await runCommand(["history", `${await folderOf({ x: text })}/x`]);
  expect(out).toContain("term 5");
});

test("JSON far down in a text gets a note", () => {
  const x = [...Array<string>(50).fill(won(1)), JSON.stringify(RECORDS, undefined, 2)];
  expect(readLines({ x }).assumed.join()).toContain("without the JSON around them");
});

test("a document within a text is read, or else counted", () => {
  const within = (json: object) => JSON.stringify({ body: JSON.stringify(json) });
  expect(winsIn(within(Object.fromEntries(HOSTS)))).toEqual(ALL);
  expect(readLines({ x: [within({ db1: won(2), db2: won(3) })] }).unreadCount).toBe(1);
});

test("Raft's words that are set aside get a note", () => {
  const x = [JSON.stringify({ counts: { [bare(2)]: 1 } })];
  expect(readLines({ x }).assumed.join()).toContain("queries or keys of x");
});

test.each([
  {
    msg: "newRaft 41 [peers: [], term: 2, commit: 9, applied: 0, lastindex: 9, lastterm: 2]",
  },
  { MESSAGE: [...new TextEncoder().encode(`\u{1b}[32m${won(2)}`)] },
])("a message that is no sentence is read in a list too: %#", (message) => {
  const record = { ts: "2026-01-05T10:00:02Z", ...message };
  const factsIn = (text: string) => readLines({ x: [text] }).facts.map(({ fact }) => fact);
  expect(factsIn(JSON.stringify(record))).not.toEqual([]);
  expect(factsIn(JSON.stringify([record], undefined, 2))).toEqual(factsIn(JSON.stringify(record)));
});

test.each(["{", "ok: [box] => {"])("a log keeps its banners below an unfinished %s", (head) => {
  const [x = []] = Object.values(sampleLogs("outages/vault-2.0.1"));
  const lines = [won(2), ...x];
  const below = readLines({ x: [head, '  "changed": false,', ...lines] });
  expect(below.facts).toHaveLength(readLines({ x: lines }).facts.length);
});

test("the last of several objects may break off before its host", () => {
  const text = RECORDS.map((record) => JSON.stringify(record, undefined, 2)).join("\n");
  expect(winsIn(text.slice(0, text.lastIndexOf('"host"')))).toEqual(ALL.slice(0, 3));
});

test("a notebook has Weaviate's lines of two builds, up to its shutdown", () => {
  const servers = "[[{Suffrage:Voter ID:a Address:a:1}]]";
  const said = [
    "entering follower state",
    "entering leader state",
    "shutting down raft sub-system ...",
  ];

  const text = [...said, ...said].map((msg, at) => {
    const time = `2026-01-05T10:0${at}:00Z`;
    const build_image_tag = at < 3 ? "HEAD" : "main";
    return `${JSON.stringify({ build_image_tag, level: "info", msg, servers, time })}\n`;
  });

  const { members, leaders } = historyOfLines({ x: [JSON.stringify({ outputs: [{ text }] })] });
  expect(members).toHaveLength(1);
  expect(leaders.map(({ from, until = 0 }) => until - from)).toEqual([60_000, 60_000]);
});

test("a prefix may look like a list of JSON", () => {
  expect(winsIn(LINES.map((line, at) => `["${NAMES[at]}"] ${line}`).join("\n"))).toEqual(ALL);
});

test("columns that are too long name the limit", () => {
  const host = Array<string>(2_500).fill("db".repeat(30));
  const text = host.map(() => "all is well".padEnd(10_000, "."));
  const x = [JSON.stringify({ host, text }, undefined, 1)];
  expect(readLines({ x }).assumed.join()).toContain("may hold 24 MB");
});
