/** Wraps the lines of logs as stores, journals and terminals do, in combinations of chance. */
import { unwrap } from "#diagnosis/core/logs/index.ts";
import type { LogLines } from "./log-samples.ts";
import { BY_HOST } from "./logs-by-host.ts";

/** A number from 0 up to 1. */
type Chance = () => number;

interface Entry {
  readonly host: string;
  readonly at: number;
  readonly text: string;
}

type Form = (entries: readonly Entry[], chance: Chance) => string;

const oneOf = <T>(chance: Chance, all: readonly T[]): T => all[Math.floor(chance() * all.length)]!;
const shuffled = <T>(chance: Chance, all: readonly T[]): T[] =>
  all
    .map((each) => [chance(), each] as const)
    .toSorted((a, b) => a[0] - b[0])
    .map(([, each]) => each);
/** Without vowels, so that it is no word of any list. */
const madeUp = (chance: Chance): string =>
  `q${Array.from({ length: 5 }, () => oneOf(chance, "bgjkqvwxz".split(""))).join("")}`;

const iso = (at: number): string => new Date(at).toISOString();
const clock = (at: number): string => iso(at).slice(11, 23);
const month = (at: number, language: string): string =>
  new Date(at).toLocaleString(language, { month: "short", timeZone: "UTC" });
const micros = (at: number): string => `${Math.round(at * 1_000)}`;

const TIMES: readonly ((at: number) => string | number)[] = [
  iso,
  (at) => Math.floor(at),
  (at) => Math.floor(at) / 1_000,
  (at) => `${Math.floor(at)}000000`,
  (at) => iso(at + 2 * 3_600_000).replace("Z", "+02:00"),
  (at) =>
    `${month(at, "en")} ${Number(iso(at).slice(8, 10))}, ${iso(at).slice(0, 4)} @ ${clock(at)}`,
  (at) => iso(at).replace("T", " ").replace("Z", ""),
];

/** Records with the three values under known or made-up keys, among others, in any order. */
function recordsOf(entries: readonly Entry[], chance: Chance): Record<string, string | number>[] {
  const key = (...known: string[]): string =>
    chance() < 0.5 ? madeUp(chance) : oneOf(chance, known);
  const time = oneOf(chance, TIMES);

  const columns = shuffled<[string, (entry: Entry, at: number) => string | number]>(chance, [
    [key("message", "log", "Line", "_raw", "textPayload"), ({ text }) => text],
    [key("@timestamp", "Time", "_time", "date"), ({ at }) => time(at)],
    [
      key("pod_name", "host", "logStreamName", "kubernetes.pod.name", "source", "file"),
      ({ host }) => host,
    ],
    ...shuffled<[string, (entry: Entry, at: number) => string | number]>(chance, [
      [key("namespace"), () => "kube-system"],
      [key("insertId", "id"), (_, at) => `r${at}x`],
      [key("stream"), (_, at) => (at % 3 === 0 ? "stdout" : "stderr")],
      [key("offset"), (_, at) => 190 * at],
    ]).slice(0, chance() * 5),
  ]);

  return entries.map((entry, at) =>
    Object.fromEntries(columns.map(([name, value]) => [name, value(entry, at)])),
  );
}

function nestedOf(entries: readonly Entry[], chance: Chance): object[] {
  const records = recordsOf(entries, chance);
  const outer = madeUp(chance);
  const inner = madeUp(chance);
  const depths = Object.keys(records[0] ?? {}).map(() => Math.floor(chance() * 3));
  const isParsed = chance() < 0.3;

  return records.map((record) => {
    const values = Object.entries(record).map(([key, value]) => [
      key,
      isParsed && String(value).startsWith("{") ? (JSON.parse(String(value)) as unknown) : value,
    ]);
    const at = (depth: number): object =>
      Object.fromEntries(values.filter((_, place) => depths[place] === depth)) as object;
    return { ...at(0), [outer]: { ...at(1), [inner]: at(2) } };
  });
}

const lined =
  (line: (entry: Entry, at: number) => string): Form =>
  (entries) =>
    entries.map(line).join("\n");
const journalFields = ({ host, at, text }: Entry): Record<string, string> => ({
  __CURSOR: "s=7f;i=1",
  __REALTIME_TIMESTAMP: micros(at),
  PRIORITY: "6",
  SYSLOG_IDENTIFIER: "server",
  _CMDLINE: "/usr/bin/server --config /etc/server and more",
  MESSAGE: text,
  _HOSTNAME: host,
});
const fieldLines = (entry: Entry, indent: string): string =>
  Object.entries(journalFields(entry))
    .filter(([key]) => indent === "" || !key.startsWith("__"))
    .map(([key, value]) => `${indent}${key}=${value}`)
    .join("\n");
const fullTime = (at: number): string => `Mon ${iso(at).slice(0, 10)} ${clock(at)} UTC`;
const journal = (time: (at: number) => string): Form =>
  lined(({ host, at, text }) => `${time(at)} ${host} server[7]: ${text}`);

export const FORMS: Readonly<Record<string, Form>> = {
  table(entries, chance) {
    const records = recordsOf(entries, chance);
    const separator = oneOf(chance, [",", ";", "\t"]);
    const quotesAll = chance() < 0.3;
    const cell = (value: string | number): string =>
      quotesAll || /[",;\t]/.test(`${value}`)
        ? `"${`${value}`.replaceAll('"', '""')}"`
        : `${value}`;
    const rows = [Object.keys(records[0] ?? {}), ...records.map((each) => Object.values(each))];
    return rows.map((row) => row.map(cell).join(separator)).join("\n");
  },
  "drawn table"(entries, chance) {
    const records = recordsOf(entries, chance);
    const columns = Object.keys(records[0] ?? {});
    const rows = [columns, columns.map(() => "---"), ...records.map((each) => Object.values(each))];
    return `**A query**\n---\n${rows.map((row) => `| ${row.join(" | ")} |`).join("\n")}`;
  },
  "aws logs tail": lined(({ host, at, text }) => `${iso(at)} ${host} ${text}`),
  "JSON lines": (entries, chance) =>
    nestedOf(entries, chance)
      .map((record) => JSON.stringify(record))
      .join("\n"),
  "JSON document"(entries, chance) {
    const records = nestedOf(entries, chance);
    const indent = oneOf(chance, [0, 2, 4]);
    const shape = oneOf(chance, [
      records,
      { took: 3, [madeUp(chance)]: { hits: records } },
      undefined,
    ]);
    if (shape !== undefined) return JSON.stringify(shape, undefined, indent);
    return records.map((record) => JSON.stringify(record, undefined, 2)).join("\n");
  },
  "Loki's answer"(entries, chance) {
    const result = [...new Set(entries.map(({ host }) => host))].map((pod) => {
      const stream = { app: "raft", pod };
      const values = entries.flatMap(({ host, at, text }) =>
        host === pod ? [[`${micros(at)}000`, text]] : [],
      );
      return chance() < 0.5 ? { stream, values } : { values, stream };
    });

    return JSON.stringify(
      { status: "success", data: { result } },
      undefined,
      oneOf(chance, [0, 2]),
    );
  },
  "Grafana's data frames"(entries, chance) {
    const fields = ["labels", "Time", "Line", "id"].map((name) => ({ name }));
    const values = [
      entries.map(({ host }) => ({ app: "raft", pod: host })),
      entries.map(({ at }) => Math.floor(at)),
      entries.map(({ text }) => text),
      entries.map((_, at) => `r${at}x`),
    ];
    const frames = [{ schema: { refId: "A", fields }, data: { values } }];
    return JSON.stringify({ results: { A: { frames } } }, undefined, oneOf(chance, [0, 2]));
  },
  logfmt: (entries, chance) =>
    recordsOf(entries, chance)
      .map((record) =>
        Object.entries(record)
          .map(
            ([key, value]) => `${key}=${/[ "=]/.test(`${value}`) ? JSON.stringify(value) : value}`,
          )
          .join(" "),
      )
      .join("\n"),
  "gcloud's YAML": lined(({ host, at, text }) => {
    const folded = `'${text.replaceAll("'", "''")}'`.replaceAll(/(.{60,}?\S) (?=\S)/g, "$1\n  ");
    const resource = `resource:\n  labels:\n    pod_name: ${host}`;
    return `---\n${resource}\ntextPayload: ${folded}\ntimestamp: '${iso(at)}'`;
  }),
  "Fluent Bit's stdout": lined(({ host, at, text }, index) => {
    const record = `{"log"=>"${text}", "kubernetes"=>{"pod_name"=>"${host}"}}`;
    return `[${index}] kube.raft: [[${(at / 1_000).toFixed(6)}000, {}], ${record}]`;
  }),
  "Elasticsearch's YAML"(entries) {
    const hit = ({ host, at, text }: Entry): string =>
      `  - _index: "logs"\n    _source:\n      '@timestamp': "${iso(at)}"\n` +
      `      message: ${JSON.stringify(text)}\n      host:\n        name: "${host}"`;
    return `---\ntook: 3\nhits:\n  hits:\n${entries.map(hit).join("\n")}`;
  },
  logcli: lined(({ host, at, text }) => `${iso(at)} {app="raft", pod="${host}"} ${text}`),
  "RFC 5424": lined(
    ({ host, at, text }) => `<30>1 ${iso(at)} ${host} server 7 - [a@1 b="c"] ${text}`,
  ),
  "journal in any language"(entries, chance) {
    const language = oneOf(chance, ["en", "de", "fr", "es", "pl", "ru", "cs", "ja"]);
    const time = (at: number): string =>
      `${month(at, language)} ${iso(at).slice(8, 10)} ${clock(at)}`;
    return journal(time)(entries, chance);
  },
  "journal, short-full": journal(fullTime),
  "journal, short-unix": journal((at) => (at / 1_000).toFixed(6)),
  "journal, verbose": lined(
    (entry) => `${fullTime(entry.at)} [s=7f;i=1]\n${fieldLines(entry, "    ")}`,
  ),
  "journal, export": lined((entry) => `${fieldLines(entry, "")}\n`),
  "journal, json-sse": lined((entry) => `data: ${JSON.stringify(journalFields(entry))}\n`),
  "journal, json-seq": lined((entry) => `\u{1e}${JSON.stringify(journalFields(entry))}`),
  stern: lined(({ host, at, text }) => `kube-system ${host} server ${iso(at)} ${text}`),
  "unknown prefix"(entries, chance) {
    const name = madeUp(chance);
    const gap = oneOf(chance, [" ", " | ", "\t", " - "]);

    const parts = shuffled<(entry: Entry) => string>(chance, [
      ({ at }) => iso(at),
      oneOf(chance, [
        ({ host }) => host,
        ({ host }) => `[${host}]`,
        ({ host }) => `${name}=${host}`,
      ]),
      oneOf(chance, [() => `(${name})`, () => `${name}/12`, () => `<${name}>`]),
    ]);

    const line = (entry: Entry): string =>
      [...parts.map((part) => part(entry)), entry.text].join(gap);
    return lined(line)(entries, chance);
  },
};

/** These come from a terminal, which may wrap or cut them. */
const SHOWN = /^(?:journal in|journal, short|stern|logcli|clean)/;

const hardWrapped = (line: string, width: number): string =>
  line.replaceAll(new RegExp(`.{${width}}(?=.)`, "g"), "$&\n");

export interface WrappedLogs {
  readonly files: Readonly<Record<string, string>>;
  /** What was done, for a failing test. */
  readonly steps: readonly string[];
  /** Something is lost, or can't always be put together again. */
  readonly isDamaged: boolean;
}

/** `isBare`: messages may lose their own time and level, where no fields are lost with them. */
export function wrapped(
  logs: LogLines,
  chance: Chance,
  isBare: boolean,
  forms: readonly string[] = [...Object.keys(FORMS), "table", "JSON lines", "clean"],
): WrappedLogs {
  const form = oneOf(chance, forms);
  const maybe = (step: string, share: number): string[] => (chance() < share ? [step] : []);

  const steps = [
    form,
    ...maybe("bare", isBare && form in FORMS ? 0.5 : 0),
    ...maybe("one file", form === "clean" ? 0 : 0.7),
    ...maybe("newest first", 0.3),
    ...maybe(oneOf(chance, ["wrapped", "cut", "smart quotes", "<br>"]), SHOWN.test(form) ? 0.6 : 0),
    ...maybe("Windows", 0.2),
  ];

  const has = (step: string): boolean => steps.includes(step);
  const own = Object.entries(logs).map(([file, lines]) => entriesOf(file, lines, has("bare")));
  const groups = has("one file") ? [own.flat().toSorted((a, b) => a.at - b.at)] : own;
  const width = 100 + Math.floor(chance() * 100);

  const shown = (line: string): string => {
    if (has("wrapped")) return hardWrapped(line, width);
    if (has("cut") && line.length > width) return `${line.slice(0, width - 1)}>`;
    return has("smart quotes") ? line.replaceAll(/"([^"]*)"/g, "“$1”") : line;
  };

  const files = groups.map((entries) => {
    const ordered = has("newest first") ? entries.toReversed() : entries;
    const text = (FORMS[form] ?? BY_HOST[form] ?? lined((entry) => entry.text))(ordered, chance);
    const lines = text
      .split("\n")
      .map(shown)
      .join(has("<br>") ? "<br>" : "\n");
    const name = has("one file") ? "export.txt" : `${entries[0]?.host}.log`;
    return [name, has("Windows") ? `\u{feff}${lines.replaceAll("\n", "\r\n")}` : `${lines}\n`];
  });

  const isDamaged = has("cut") || has("wrapped");
  return { files: Object.fromEntries(files) as WrappedLogs["files"], steps, isDamaged };
}

export function entriesOf(
  file: string,
  lines: readonly string[],
  isBare: boolean,
): readonly Entry[] {
  const read = lines.map((line) => unwrap(line, 2026));
  let at = read.find(({ time }) => time !== undefined)?.time?.at ?? 0;
  return lines.map((line, index) => {
    const { time, message, fields } = read[index]!;
    at = Math.max(at, time?.at ?? at);
    const text = isBare && Object.keys(fields).length === 0 ? message : line;
    return { host: file.replace(/\..*/, ""), at, text };
  });
}
