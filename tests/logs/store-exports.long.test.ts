/** Real logs in the shapes in which log stores export them. */
import { describe, expect, it } from "vitest";
import { reportOfLogs, answerOf } from "#diagnosis/core/answer/index.ts";
import { wholeHistoryOf } from "#diagnosis/core/logs/index.ts";
import {
  type LogLines,
  readLines,
  sampleLogs,
  terminalTextOf,
} from "../support/server/log-samples.ts";

interface Entry {
  readonly host: string;
  readonly at: number;
  readonly message: string;
}

const TIME = /(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d:\d\d:\d\d\.\d{3})/;
const iso = (at: number): string => new Date(at).toISOString();
const pretty = (json: object) => JSON.stringify(json, undefined, 2).split("\n");
const csv = (...cells: string[]) => cells.map((cell) => `"${cell.replaceAll('"', '""')}"`).join();

/** Oldest first. A banner is stamped with the time of the line after it. */
function entriesOf(folder: string): readonly Entry[] {
  const all = Object.entries(sampleLogs(folder)).flatMap(([file, lines]) => {
    let at = 0;
    return lines
      .toReversed()
      .map((message) => {
        const time = TIME.exec(message)?.[0].replace(TIME, "$1-$2-$3T$4Z");
        at = time === undefined ? at : Date.parse(time);
        return { host: file.replace(/\..*/, ""), at, message };
      })
      .toReversed();
  });

  return all.filter(({ message }) => message.trim() !== "").toSorted((a, b) => a.at - b.at);
}

const beat = ({ host, at, message }: Entry) => ({
  "@timestamp": iso(at),
  agent: { type: "filebeat" },
  host: { name: host },
  message,
});
const event = ({ host, at, message }: Entry) => ({
  logStreamName: host,
  timestamp: at,
  message,
  ingestionTime: at + 4_000,
});
const hits = (entries: readonly Entry[], value: number) =>
  pretty({
    took: 5,
    hits: { total: { value }, hits: entries.map((each) => ({ _source: beat(each) })) },
  });

const STORES: Readonly<Record<string, (entries: readonly Entry[]) => readonly string[]>> = {
  CloudWatch: (all) => pretty({ events: all.map(event), searchedLogStreams: [] }),
  "CloudWatch as text": (all) =>
    all.map(({ host, at, message }) => ["EVENTS", at + 4_000, host, message, at].join("\t")),
  Datadog: (all) => [
    "Date,Host,Service,Content",
    ...all.toReversed().map(({ host, at, message }) => csv(iso(at), `"${host}"`, '"db"', message)),
  ],
  Kibana: (all) => [
    csv("@timestamp", "host.name", "message"),
    ...all.toReversed().map(({ host, at, message }) => {
      const day = new Date(at).toLocaleDateString("en", { dateStyle: "medium", timeZone: "UTC" });
      return csv(`${day} @ ${iso(at).slice(11, 23)}`, host, message);
    }),
  ],
  Elasticsearch: (all) => hits(all.toReversed(), all.length),
  Filebeat: (all) => all.map((each) => JSON.stringify(beat(each))),
  "Filebeat, half an hour late": (all) =>
    all.map((each, index) =>
      JSON.stringify(beat({ ...each, at: (all.at(-1)?.at ?? 0) + 1_800_000 + index })),
    ),
};

function storyOf(files: LogLines) {
  const logs = readLines(files);
  const { status, problems, notes } = answerOf(reportOfLogs(wholeHistoryOf(logs), logs));
  return [
    status.sentence,
    ...problems.map(({ sentence }) => sentence),
    ...notes.filter((note) => /clock|pages/.test(note)),
  ];
}

describe.each(["consul-other-datacenter", "etcd-other-peer-port", "nats-route-password"])(
  "%s",
  (name) => {
    it.each(Object.entries(STORES))("is the same from %s", (_, exported) => {
      const folder = `outages/${name}`;
      expect(storyOf({ export: exported(entriesOf(folder)) })).toEqual(storyOf(sampleLogs(folder)));
    });
  },
);

it("one page of an export says that there are more", () => {
  const first = entriesOf("outages/etcd-other-peer-port").slice(0, 200);
  for (const page of [
    hits(first, 625),
    pretty({ events: first.map(event), NextToken: "eyJuZXh0" }),
    pretty({ data: first.map(event), meta: { page: { after: "eyJuZXh0" } } }),
    pretty({ results: first.map(event), statistics: { recordsMatched: 625 } }),
  ]) {
    expect(storyOf({ page }).at(-1)).toContain("all pages of the export");
  }

  const all = pretty({ results: first.map(event), statistics: { recordsMatched: 200 } });
  expect(storyOf({ all }).join()).not.toContain("all pages");
});

it("an alarm without its fields counts as unread", () => {
  const bare = entriesOf("outages/nospace-a").flatMap(
    (each) =>
      /"msg":"(alarm raised|[^"]* leader [^"]*)"/
        .exec(each.message)
        ?.slice(1)
        .map((message) => ({ ...each, message })) ?? [],
  );

  const logs = readLines({ export: STORES["Datadog"]?.(bare) ?? [] });
  expect(logs.unread.map(({ text }) => text).join()).toContain("alarm raised");
  expect(terminalTextOf(logs)).not.toMatch(/^Healthy/);
});
