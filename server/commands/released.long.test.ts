/** Opens the files and links of earlier versions (tests/fixtures/released), and compares their output. */
import { fetchWithToken } from "../../tests/support/server/printed-link.ts";
import { EventLogHistory } from "../../src/core/history/intake/index.ts";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { inflateRawSync } from "node:zlib";
import { describe, expect, it, test } from "vitest";
import { instant } from "../../src/core/base/index.ts";
import {
  type IncidentExport,
  reportCsv,
  reportJson,
} from "../../src/core/history/tell/report/report.ts";
import { LESSONS } from "../../src/classroom/core/lessons/index.ts";
import {
  createTrace,
  decodeRun,
  encodeRun,
  replay,
} from "../../src/classroom/core/simulation/index.ts";
import {
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  openDraft,
} from "../../src/core/stream/cluster/index.ts";
import { decode } from "../../src/core/stream/protocol/index.ts";
import { createEventLog } from "../../src/core/stream/event-log/index.ts";
import { addressIn, runCommand, startCommand } from "../../tests/support/server/run-command.ts";
import { folderOf } from "../../tests/support/server/temporary.ts";
import { checkText } from "../../tests/support/core/check-fixture.ts";
import { takeOverSystemClock } from "../../tests/support/server/manual-clock.ts";
import { parseRecording } from "../../tests/support/core/parse-recording.ts";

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
  {
    file: "two-leaders.ndjson",
    frames: 6,
    seconds: 6.5,
    nodes: 3,
    leaders: 2,
    wrong: 1,
  },
  { file: "lines-without-header.ndjson", frames: 6, seconds: 6.5, nodes: 3, leaders: 2, wrong: 1 },
];

describe("a recording of 0.1.0", () => {
  test.each(RECORDINGS)("$file is checked with the same result", async ({ file, ...expected }) => {
    const { code, out } = await runCommand(["check", join(FOLDER, file), "--json"]);
    expect(code).toBe(expected.wrong === 0 ? 0 : 4);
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

/** By command: the long options that its help lists. */
function optionsIn(help: string): readonly string[] {
  return [...help.matchAll(/^ {2}(?:-\w, )?(--[a-z-]+(?: <[a-z]+>)?)/gm)].map(
    ([, flag = ""]) => flag,
  );
}

describe("the command line of 0.1.0", () => {
  const sections = ["cli-help.txt", "../0.1.0-b/cli-help.txt", "../0.1.0-c/cli-help.txt"].flatMap(
    (file) =>
      released(file)
        .split(/^=== raftglass +/m)
        .slice(1),
  );

  const helps = sections.map((text) => [text.slice(0, text.indexOf("\n")), text] as const);

  test.each(helps)("%s still lists each option", async (words, text) => {
    const { code, out } = await runCommand(words.split(" "));
    expect(code).toBe(0);
    expect(optionsIn(text)).not.toEqual([]);
    // The token is now required by default, and `--listen` may name a host.
    const kept = text.replaceAll(/--require-token|RAFTGLASS_REQUIRE_TOKEN/g, "");
    const listed = optionsIn(out.replace("<[host:]port>", "<port>"));
    for (const [variable] of kept.matchAll(/RAFTGLASS_\w+/g)) expect(out).toContain(variable);
    expect(listed).toEqual(expect.arrayContaining([...optionsIn(kept)]));
  });

  it("prints the same for check --json", async () => {
    const file = join(FOLDER, "two-leaders.ndjson");
    const { out } = await runCommand(["check", file, "--json"]);

    const expected = {
      ...releasedJson("json-check.json"),
      source: "two-leaders.ndjson",
    };

    const { rules, notUnderstood, tests, ...report } = JSON.parse(out) as Record<string, unknown>;
    expect(withoutSentences(report)).toEqual(withoutSentences(expected));

    // These fields were added later.
    expect([rules, notUnderstood, tests]).toEqual([expect.any(Array), [], []]);
  });

  it("prints the same for sim --json: one seed is one run", async () => {
    const { out } = await runCommand(["sim", "--seed=7", "--steps=400", "--json"]);
    const { run, ...result } = JSON.parse(out) as { readonly run: string };
    const { run: oldRun, ...expected } = releasedJson("json-sim.json");
    expect(result).toEqual(expected);
    expect(decodeRun(run)).toEqual(decodeRun(String(oldRun)));
  });

  it("prints the same fields for demo, doctor and record --json", async () => {
    const page = await folderOf({ "index.html": "<head></head>" });
    const demo = startCommand(["demo", "--nodes=3", "--port=0", "--export-port=0", "--json"], page);
    const listening = JSON.parse(await demo.firstOutput) as { readonly exporter: string };
    expect(Object.keys(listening)).toEqual(Object.keys(releasedJson("json-listening.json")));

    const doctor = await runCommand(["doctor", listening.exporter, "--json"]);
    const examined = JSON.parse(doctor.out) as object;
    const expected = { ...releasedJson("json-doctor.json"), url: listening.exporter };
    expect(withoutSentences(examined)).toEqual(withoutSentences(expected));

    const file = join(page, "run.ndjson");
    const { out } = await runCommand([
      "record",
      listening.exporter,
      "-o",
      file,
      "--for=1",
      "--json",
    ]);

    expect(Object.keys(JSON.parse(out) as object)).toEqual(
      Object.keys(releasedJson("json-record.json")),
    );
  });
});

describe("a relay of 0.1.0", () => {
  /** Names and labels, without the values. */
  const metricNames = (text: string): readonly string[] =>
    text
      .trim()
      .split("\n")
      .map((line) => line.replace(/^(# HELP \S+|[^#\s]\S*) .*/, "$1"));

  it("serves the same over HTTP, and logs the same fields", async () => {
    takeOverSystemClock().run();
    const page = await folderOf({ "index.html": "<head></head>" });
    const daemon = startCommand(["pfsd", "-enable-export", "-go-dialect", "-export-port=0"]);
    const upstream = addressIn(await daemon.firstOutput, "ws");
    const words = ["relay", upstream, "--port=0", "--export-port=0", "--log-format=json", "--json"];
    const relay = startCommand(words, page);
    const { exporter } = JSON.parse(await relay.firstOutput) as { readonly exporter: string };
    const url = exporter.replace("ws:", "http:");
    const get = (path: string): Promise<Response> => fetchWithToken(path, url);

    await expect.poll(async () => (await get("/readyz")).status).toBe(200);
    expect(released("readyz.txt")).toContain(" 200 ");
    expect(released("healthz.txt")).toContain(` ${(await get("/healthz")).status} `);
    const metrics = await (await get("/metrics")).text();
    expect(metricNames(metrics)).toEqual(metricNames(released("relay-metrics.txt")));

    const events = await get("/events");
    const chunks: string[] = [];
    for await (const chunk of events.body ?? []) {
      chunks.push(Buffer.from(chunk).toString("utf8"));
      if (chunks.join("").includes("event: frame")) break;
    }

    const fieldsOf = (text: string): readonly string[] =>
      text
        .split("\n")
        .slice(0, 8)
        .map((line) => line.replace(/^(: \w+|event: \w+|\w+:).*/, "$1"));

    expect(fieldsOf(chunks.join(""))).toEqual(fieldsOf(released("sse.txt")));

    const logged = (lines: readonly string[]): readonly string[] =>
      lines.map((line) => Object.keys(JSON.parse(line) as object).join());
    const [, ...old] = released("relay-log.txt").trim().split("\n");
    await expect.poll(() => relay.err.length).toBeGreaterThanOrEqual(old.length);
    expect(logged(relay.err.slice(0, old.length))).toEqual(logged(old));
  });
});

/** What the page saves of a recording that has been played to its end. */
function reportOf(file: string): IncidentExport {
  const recording = parseRecording(released(file));
  if (!recording.ok) throw new Error(recording.error);

  const eventLog = createEventLog();
  const draft = openDraft(EMPTY_CLUSTER);
  const [first] = recording.value.frames;
  for (const frame of recording.value.frames) {
    const at = instant(frame.at - (first?.at ?? 0));
    for (const decoded of decode(frame.wire)) {
      if (!decoded.ok) continue;
      const message = decoded.value;
      apply(draft, message, at, (change) => {
        eventLog.appendNote(at, { type: "change", change, sentence: "" });
      });
      if (message.type === "event") eventLog.appendEvent(at, message);
    }
  }

  const end = { type: "connection", at: eventLog.lastAt, state: "ended", sentence: "" } as const;
  eventLog.appendNote(end.at, end);
  const cluster = closeDraft(draft);
  const known = { cluster, until: eventLog.next };
  const until = instant(eventLog.lastAt + 0.001);

  const { from, incidents, leaderships, losses } = new EventLogHistory(eventLog).catchUp(
    until,
    known,
  );

  return {
    source: file,
    from,
    until,
    incidents,
    leaderships,
    nameOf: (uuid) => cluster.nodes.get(uuid)?.commonName ?? uuid,
    lossesOf: losses.count,
    dateAt: () => undefined,
  };
}

describe("a report of 0.1.0", () => {
  // New fields and columns may come after the old ones.
  it("has the same fields and values as JSON", () => {
    const json: unknown = JSON.parse(reportJson(reportOf("demo.ndjson")));
    expect(withoutSentences(json)).toMatchObject(
      withoutSentences(releasedJson("report.json")) as object,
    );
  });

  it("has the incidents and tenures of 0.1.0-b, with their times of day", () => {
    const first = Date.parse("2026-12-18T15:41:58.629Z");
    const dateAt = (at: number): string => new Date(first + at).toISOString();
    const json: unknown = JSON.parse(reportJson({ ...reportOf("demo.ndjson"), dateAt }));
    const { episodes, tenures } = releasedJson("../0.1.0-b/report.json");
    expect(withoutSentences(json)).toMatchObject(withoutSentences({ episodes, tenures }) as object);
  });

  it.each(["report.csv", "../0.1.0-b/report.csv"])("has the columns and values of %s", (file) => {
    const cells = (text: string): readonly string[] =>
      text
        .trim()
        .split(/\r?\n/)
        .map((line) => line.split(",").slice(0, 4).join());
    const csv = reportCsv(reportOf("demo.ndjson"));
    const [oldColumns = ""] = released(file).split(/\r?\n/);
    expect(csv.split("\r\n")[0]?.slice(0, oldColumns.length)).toBe(oldColumns);
    expect(cells(csv)).toEqual(cells(released(file)));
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
    ["json-sim-paper.json", "sim --rules paper --seed 7 --steps 400", 0],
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

  it("every fault is still there", async () => {
    const { out } = await runCommand(["sim", "--list-faults"]);
    expect(out.match(/^\S+/gm)).toEqual(
      expect.arrayContaining(linesOf("../0.1.0-b/fault-ids.txt")),
    );
  });
});
