/** Opens the files and links of 0.1.0-a and 0.1.0-b, in tests/fixtures/released. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { inflateRawSync } from "node:zlib";
import { describe, expect, it, test } from "vitest";
import { LESSONS } from "#classroom/core/lessons/index.ts";
import { FAULTS } from "#classroom/core/raft/index.ts";
import { createTrace, decodeRun, encodeRun, replay } from "#classroom/core/simulation/index.ts";
import { addressIn, runCommand, startCommand } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { checkText } from "#tests/support/core/check-fixture.ts";

const FOLDER = fileURLToPath(new URL("../../tests/fixtures/released/0.1.0-a/", import.meta.url));
const released = (name: string): string => readFileSync(join(FOLDER, name), "utf8");
const linesOf = (name: string): string[] => released(name).trim().split("\n");
const releasedJson = (name: string): Record<string, unknown> =>
  JSON.parse(released(name)) as Record<string, unknown>;

const SENTENCES = new Set(["sentence", "title", "found", "advice", "reason", "message", "error"]);

/** Sentences may be reworded; everything else in a document is for scripts. */
function withoutSentences(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutSentences);
  if (typeof value !== "object" || value === null) return value;

  return Object.fromEntries(
    Object.entries(value).map(([name, of]) => [
      name,
      SENTENCES.has(name) || (name === "cause" && String(of).includes(" "))
        ? typeof of
        : withoutSentences(of),
    ]),
  );
}

const RECORDINGS = [
  { file: "demo.ndjson", frames: 69, seconds: 14.7, nodes: 3, leaders: 2, wrong: 0 },
  { file: "pfsd-go.ndjson", frames: 83, seconds: 14.6, nodes: 3, leaders: 1, wrong: 0 },
  { file: "relay.ndjson", frames: 57, seconds: 9.2, nodes: 3, leaders: 1, wrong: 0 },
  { file: "recorded-in-page.ndjson", frames: 38, seconds: 6.8, nodes: 3, leaders: 1, wrong: 0 },
  { file: "simulation.ndjson", frames: 434, seconds: 1.7, nodes: 5, leaders: 2, wrong: 0 },
  // These two have no terms, so their overlapping leaders are only noted.
  { file: "two-leaders.ndjson", frames: 6, seconds: 6.5, nodes: 3, leaders: 2, wrong: 0 },
  { file: "lines-without-header.ndjson", frames: 6, seconds: 6.5, nodes: 3, leaders: 2, wrong: 0 },
];

describe("a recording of 0.1.0", () => {
  test.each(RECORDINGS)("$file is checked with the same result", async ({ file, ...expected }) => {
    const { code, out } = await runCommand(["check", join(FOLDER, file), "--json"]);
    expect(code).toBe(0);
    const { lastAtMs, ...report } = JSON.parse(out) as { readonly lastAtMs: number };
    const seconds = Math.round(lastAtMs / 100) / 10;
    expect({ ...report, seconds }).toMatchObject({ source: file, refusals: 0, ...expected });
  });

  test.each(RECORDINGS)("$file is played, and recorded again it is the same", async ({ file }) => {
    const playing = startCommand([
      "play",
      join(FOLDER, file),
      "--export-port=0",
      "--speed=1000",
      "--loop",
    ]);

    const again = join(await folderOf({}), "again.ndjson");
    const url = addressIn(await playing.firstOutput, "ws");
    expect(await runCommand(["record", url, "-o", again])).toMatchObject({ code: 0 });
    expect(readFileSync(again, "utf8")).toBe(released(file));
  });
});

describe("a link of 0.1.0", () => {
  test.each(["link-run.txt", "link-run-from-sim.txt"])("%s is the same run", (file) => {
    const text = released(file)
      .trim()
      .replace(/^.*#run=/, "");
    expect(text).toBe(releasedJson("json-sim.json")["run"]);
    const run = decodeRun(text);
    expect(run.ok && encodeRun(run.value)).toBe(text);
  });

  it("has the hash that sim gives by etcd's rules", async () => {
    const { out } = await runCommand(["sim", "--seed=7", "--steps=400", "--rules=etcd"]);
    expect(out).toBe(releasedJson("json-sim.json")["hash"]);
  });

  const runs = released("runs.ndjson")
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as Readonly<Record<"name" | "hash" | "run", string>>);

  test.each(runs)("to a run, $name, shows each event as it was", ({ hash, run: text }) => {
    const run = decodeRun(text);
    if (!run.ok) throw new Error(run.error);
    const trace = createTrace();
    replay(run.value, { onFact: trace.onFact });
    expect(trace.hash()).toBe(hash);
    expect(encodeRun(run.value)).toBe(text);
  });

  it("finds each fault that it may name", () => {
    const known = new Set<string>(FAULTS.map(({ id }) => id));
    expect(linesOf("../0.1.0-b/fault-ids.txt").filter((id) => !known.has(id))).toEqual([]);
  });

  it("to a step of a lesson finds that step", () => {
    const known = new Set(
      LESSONS.flatMap(({ id, steps }) => steps.map((step) => `${id}/${step.id}`)),
    );
    const linked = ["lesson-steps.txt", "../0.1.0-b/lesson-ids.txt"].flatMap(linesOf);
    expect(linked.filter((step) => !known.has(step))).toEqual([]);
  });

  it("holds a recording", () => {
    const packed = Buffer.from(
      released("link-recording.txt").replace(/^.*#recording=/, ""),
      "base64url",
    );
    const checked = checkText(inflateRawSync(packed).toString("utf8"));
    expect(checked.ok && checked.value).toMatchObject({ refusals: 0, nodes: 3, wrong: 0 });
  });
});

describe("what 0.1.0-b wrote", () => {
  const LATER = join(FOLDER, "../0.1.0-b/");
  /** That version also listed a vote that came after the election was decided. */
  const decidingVotes = (name: string, value: unknown): unknown =>
    name === "votes" && Array.isArray(value) ? value.slice(0, 2) : value;

  const documentsIn = (text: string): unknown[] =>
    text
      .trim()
      .split("\n")
      .map((line) => withoutSentences(JSON.parse(line, decidingVotes)));

  test.each([
    { file: "from-logs.ndjson", frames: 25, seconds: 19.8, leaders: 2 },
    { file: "from-logs.ndjson.gz", frames: 25, seconds: 19.8, leaders: 2 },
    { file: "stretch-from-logs.ndjson", frames: 25, seconds: 19.8, leaders: 2 },
    { file: "recorded.ndjson.gz", frames: 28, seconds: 3.9, leaders: 1 },
    { file: "printed-good.txt", frames: 5, seconds: 0.1, leaders: 1 },
  ])("$file opens whole", async ({ file, seconds, ...expected }) => {
    const { code, out } = await runCommand(["check", join(LATER, file), "--json"]);
    const report = JSON.parse(out) as { readonly lastAtMs: number };
    expect({ code, ...report }).toMatchObject({ code: 0, refusals: 0, nodes: 3, ...expected });
    expect(report.lastAtMs / 1_000).toBeCloseTo(seconds, 1);
  });

  it("link-shared-from-logs.txt holds the whole recording", async () => {
    const packed = released("../0.1.0-b/link-shared-from-logs.txt").replace(/^.*#recording=/, "");
    const text = inflateRawSync(Buffer.from(packed, "base64url")).toString("utf8");
    const file = join(await folderOf({ "link.ndjson": text }), "link.ndjson");
    const { code, out } = await runCommand(["check", file, "--json"]);
    expect(code).toBe(0);
    expect(JSON.parse(out)).toMatchObject({ frames: 25, refusals: 0, nodes: 3, leaders: 2 });
  });

  test.each([
    ["json-check-rules.json", "check ./printed-two-votes.ndjson", 4],
    [
      "json-check-several.ndjson",
      "check ./printed-two-votes.ndjson ./printed-good.txt ./missing.ndjson",
      1,
    ],
    ["json-history-logs.json", "history ./logs", 0],
    ["json-history-group.json", "history ./logs-of-a-queue", 0],
    ["json-history-recording.json", "history ./from-logs.ndjson", 0],
    ["json-history-recording.json", "history ./from-logs.ndjson.gz", 0],
    ["json-sim-paper.json", "sim --rules hybrid --seed 7 --steps 400", 0],
  ])("%s is still what `%s --json` prints", async (file, command, expectedCode) => {
    const words = command.split(" ").map((word) => word.replace("./", () => LATER));
    const { code, out } = await runCommand([...words, "--json"]);
    expect(code).toBe(expectedCode);
    // The samples were made in their own folder.
    expect(documentsIn(out.replaceAll(LATER, ""))).toMatchObject(
      documentsIn(released(`../0.1.0-b/${file}`)),
    );
  });

  it("logs.tar.gz has the leaders of its logs", async () => {
    const { out } = await runCommand(["history", join(LATER, "logs.tar.gz"), "--json"]);
    const { leaders } = releasedJson("../0.1.0-b/json-history-logs.json");
    expect(JSON.parse(out)).toMatchObject({ leaders, unread: 0 });
  });

  it("links to exercises are judged the same", async () => {
    const { code, out } = await runCommand(["sim", "--judge", join(LATER, "links-to-judge.txt")]);
    expect([code, ...out.split("\n")]).toEqual([4, ...linesOf("../0.1.0-b/judge.txt")]);
  });
});
