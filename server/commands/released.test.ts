/** Opens files and links of version 0.1.0 (e2e/released), and compares its output with today's. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { inflateRawSync } from "node:zlib";
import { describe, expect, it, test } from "vitest";
import { instant } from "../../src/core/base/index.ts";
import { FiguresReader } from "../../src/core/history/figures/index.ts";
import { IncidentReader, countLosses } from "../../src/core/history/incidents/index.ts";
import { type Report, reportCsv, reportJson } from "../../src/core/history/report/report.ts";
import { LESSONS } from "../../src/core/teach/lessons/index.ts";
import {
  createTrace,
  decodeRun,
  encodeRun,
  replay,
} from "../../src/core/teach/simulation/index.ts";
import {
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  openDraft,
} from "../../src/core/stream/cluster/index.ts";
import { decode } from "../../src/core/stream/protocol/index.ts";
import { parseRecording } from "../../src/core/stream/recording/index.ts";
import { createTimeline } from "../../src/core/stream/timeline/index.ts";
import { addressIn, runCommand, startCommand } from "../../testing/server/run-command.ts";
import { folderOf } from "../../testing/server/temporary.ts";
import { checkText } from "./check.ts";

const FOLDER = fileURLToPath(new URL("../../e2e/released/", import.meta.url));
const released = (name: string): string => readFileSync(join(FOLDER, name), "utf8");
const releasedJson = (name: string): Record<string, unknown> =>
  JSON.parse(released(name)) as Record<string, unknown>;

/** Sentences may be reworded; everything else in a document is for scripts. */
function withoutSentences(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutSentences);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, of]) => [
      name,
      ["sentence", "title", "found", "advice"].includes(name) ? typeof of : withoutSentences(of),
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
    const linked = released("lesson-steps.txt").trim().split("\n");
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
  const sections = released("cli-help.txt")
    .split(/^=== raftglass +/m)
    .slice(1);
  const helps = sections.map((text) => [text.slice(0, text.indexOf("\n")), text] as const);

  test.each(helps)("%s still lists each option", async (words, text) => {
    const { code, out } = await runCommand(words.split(" "));
    expect(code).toBe(0);
    expect(optionsIn(text)).not.toEqual([]);
    expect(optionsIn(out)).toEqual(expect.arrayContaining([...optionsIn(text)]));
  });

  it("prints the same for check --json", async () => {
    const file = join(FOLDER, "two-leaders.ndjson");
    const { out } = await runCommand(["check", file, "--json"]);
    const expected = {
      ...releasedJson("json-check.json"),
      source: "two-leaders.ndjson",
    };
    expect(withoutSentences(JSON.parse(out))).toEqual(withoutSentences(expected));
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
  const bodyOf = (answer: string): string => answer.split(/\r?\n\r?\n/)[1]?.trim() ?? "";

  it("serves the same over HTTP, and logs the same fields", async () => {
    const page = await folderOf({ "index.html": "<head></head>" });
    const daemon = startCommand(["pfsd", "-enable-export", "-go-dialect", "-export-port=0"]);
    const upstream = addressIn(await daemon.firstOutput, "ws");
    const words = ["relay", upstream, "--port=0", "--export-port=0", "--log-format=json", "--json"];
    const relay = startCommand(words, page);
    const { exporter } = JSON.parse(await relay.firstOutput) as { readonly exporter: string };
    const url = exporter.replace("ws:", "http:");
    const get = (path: string): Promise<Response> => fetch(`${url}${path}`);

    await expect.poll(async () => (await get("/readyz")).status).toBe(200);
    expect((await (await get("/readyz")).text()).trim()).toBe(bodyOf(released("readyz.txt")));
    expect((await (await get("/healthz")).text()).trim()).toBe(bodyOf(released("healthz.txt")));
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
function reportOf(file: string): Report {
  const recording = parseRecording(released(file));
  if (!recording.ok) throw new Error(recording.error);
  const timeline = createTimeline();
  const draft = openDraft(EMPTY_CLUSTER);
  const [first] = recording.value.frames;
  for (const frame of recording.value.frames) {
    const at = instant(frame.at - (first?.at ?? 0));
    for (const decoded of decode(frame.wire)) {
      if (!decoded.ok) continue;
      const message = decoded.value;
      apply(draft, message, at, (change) => {
        timeline.appendNote(at, { type: "change", change, sentence: "" });
      });
      if (message.type === "event") timeline.appendEvent(at, message);
    }
  }
  const end = { type: "connection", at: timeline.lastAt, state: "ended", sentence: "" } as const;
  timeline.appendNote(end.at, end);
  const cluster = closeDraft(draft);
  const known = { cluster, until: timeline.next };
  const until = instant(timeline.lastAt + 0.001);
  const incidents = new IncidentReader(timeline);
  incidents.catchUp(until, known);
  const figures = new FiguresReader(timeline);
  figures.catchUp(until, known);
  return {
    source: file,
    from: incidents.from,
    until,
    incidents: incidents.list,
    tenures: figures.tenures,
    nameOf: (uuid) => cluster.nodes.get(uuid)?.commonName ?? uuid,
    lossesOf: (uuid, since, end) => countLosses(timeline, uuid, since, end),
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

  it("has the same columns and values as CSV", () => {
    const cells = (text: string): readonly string[] =>
      text
        .trim()
        .split(/\r?\n/)
        .map((line) => line.split(",").slice(0, 4).join());
    const csv = reportCsv(reportOf("demo.ndjson"));
    const [oldColumns = ""] = released("report.csv").split(/\r?\n/);
    expect(csv.split("\r\n")[0]?.slice(0, oldColumns.length)).toBe(oldColumns);
    expect(cells(csv)).toEqual(cells(released("report.csv")));
  });
});
