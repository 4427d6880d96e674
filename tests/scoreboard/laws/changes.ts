/** The change that each law of logs makes to an input. None of them changes what happened. */
import type { TimedLine } from "../../support/server/true-outages.ts";
import type { Mark } from "../marks.ts";

/** Gives a seeded whole number below `count`. */
export type Draw = (count: number) => number;

export interface Changed {
  readonly lines: readonly TimedLine[];
  readonly what: string;
  /** When the stretch begins that was cut out, if any. */
  readonly gapFrom?: number;
  /** The only questions that the law judges, if not all. */
  readonly questions?: readonly Mark[0][];
}

/** Undefined if there is nothing to change. Lines are in the order of time. */
type Change = (lines: readonly TimedLine[], draw: Draw) => Changed | undefined;

const OWN_HOST =
  /(Node at |route connections on |Peer address: |listen-peer-urls":\["https?:\/\/)[\w.-]+(:\d+)/;

/** Without these lines of hashicorp/raft, only a vote count or a step-down tells who leads. */
const NEW_ROLE = /entering \w+ state|cluster leadership (?:acquired|lost)/i;

/** They have Raft's words, errors and farewells, and one has an unknown form of time. */
const OTHER_PROGRAMS: readonly ((time: string) => string)[] = [
  (time) => `${time} [ERROR] cart: dial tcp 192.0.2.8:5432: connect: connection refused`,
  (time) => `{"level":"info","ts":"${time}","msg":"leader board updated","term":"spring"}`,
  (time) => `time="${time}" level=warning msg="backup worker is exiting" signal=SIGTERM`,
  (time) => `INFO [${time.slice(5, 10)}|${time.slice(11, 23)}] Batch stored     number=6`,
];

const oneOf = <Item>(items: readonly Item[], draw: Draw): Item => items[draw(items.length)]!;
const filesIn = (lines: readonly TimedLine[]) => [...new Set(lines.map(({ file }) => file))];
const isoOf = (at: number): string => new Date(at).toISOString();

export const CHANGES: Readonly<Record<string, Change>> = {
  wildcard(lines, draw) {
    const port = lines.map(({ text }) => OWN_HOST.exec(text)?.[2]).find(Boolean);
    if (port === undefined) return undefined;
    const address = oneOf(["0.0.0.0", "[::]", ""], draw) + port;
    const replace = (text: string) => text.replace(OWN_HOST, (_, words) => `${words}${address}`);
    return {
      lines: lines.map((line) => ({ ...line, text: replace(line.text) })),
      what: `all listen on ${address}`,
    };
  },
  gap(lines, draw) {
    const ends = [oneOf(lines, draw).at, oneOf(lines, draw).at];
    const from = Math.min(...ends);
    const to = Math.max(...ends);
    const files = draw(2) === 0 ? filesIn(lines) : [oneOf(filesIn(lines), draw)];
    const kept = lines.filter(({ file, at }) => at <= from || at >= to || !files.includes(file));
    if (kept.length === lines.length) return undefined;

    return {
      lines: kept,
      gapFrom: from,
      what: `${isoOf(from)} to ${isoOf(to)} is cut from ${files.join(", ")}`,
    };
  },
  "missing-file"(lines, draw) {
    const missing = oneOf(filesIn(lines), draw);
    const kept = lines.filter(({ file }) => file !== missing);
    return kept.length === 0 ? undefined : { lines: kept, what: `${missing} is left out` };
  },
  "no-roles"(lines, draw) {
    const files = draw(2) === 0 ? filesIn(lines) : [oneOf(filesIn(lines), draw)];
    const kept = lines.filter(({ file, text }) => !NEW_ROLE.test(text) || !files.includes(file));
    if (kept.length === lines.length) return undefined;

    return {
      lines: kept,
      questions: ["leader", "state"],
      what: `the lines with a new role are cut from ${files.join(", ")}`,
    };
  },
  "other-program"(lines, draw) {
    const write = oneOf(OTHER_PROGRAMS, draw);
    const file = oneOf(filesIn(lines), draw);
    const every = oneOf([1, 5, 25], draw);

    const mixed = lines.flatMap((line, index) =>
      line.at > 0 && line.at !== lines[index + 1]?.at && draw(every) === 0
        ? [line, { file, at: line.at, text: write(isoOf(line.at)) }]
        : line,
    );
    if (mixed.length === lines.length) return undefined;

    return { lines: mixed, what: `${file} also has lines like ${write(isoOf(lines.at(-1)!.at))}` };
  },
};
