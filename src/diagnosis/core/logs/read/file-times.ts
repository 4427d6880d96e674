/** Sums up the timestamps of each file: when it begins and ends, and how its lines are ordered. */
import { groupBy } from "#viewer/core/base/index.ts";
import { type FactLog, writerOf } from "./fact-log.ts";
import type { LineOrder } from "./forms/line-order.ts";
import type { LogEdges } from "./log-edges.ts";
import type { ClockWatch, TimeJump } from "./clock-watch.ts";

export interface FileTimes {
  /** The timestamp of each file's first line, as written. */
  readonly begins: ReadonlyMap<string, number>;
  /** The timestamp of each writer's last line, as written; keyed by `writerOf`. */
  readonly ends: ReadonlyMap<string, number>;
  /** For each writer whose last line announces an exit, its words, such as "shutting down". */
  readonly farewells: ReadonlyMap<string, string>;
  /** For each file, the places at which its timestamps jump back. */
  readonly timeJumps: ReadonlyMap<string, readonly TimeJump[]>;
  /** `timeJumps` plus the smaller jumps among a file's last lines, which correct no times. */
  readonly stepsBack: ReadonlyMap<string, readonly TimeJump[]>;
  /** The files whose lines are not in the order in which they were written. */
  readonly unordered: ReadonlySet<string>;
  /** The files that begin with their newest line. Those in `turned` were read from their ends. */
  readonly newestFirst: ReadonlySet<string>;
  readonly turned: ReadonlySet<string>;
  /** True if a member's final state depends on the order of lines that `sort` may have swapped. */
  readonly isOrderAssumed: boolean;
}

/** The readers of one file's times. In the output of `tail`, each listed file is a section. */
export interface TimedSection {
  readonly file: string;
  /** The name in the section's header, such as the file name that `tail` prints. */
  readonly header: string | undefined;
  readonly watch: ClockWatch;
  readonly edges: LogEdges;
  readonly order: LineOrder;
}

const FAREWELL = new RegExp(
  String.raw`\b(?:(?:server|node|process|daemon|agent) (?:has |is )?(?:stopped|exited|terminated)` +
    String.raw`|shutting down|shutdown (?:complete|finished)|exiting|SIG(?:TERM|INT|KILL))\b`,
  "i",
);

/** Sums up a section's times as plain data, which can be sent between threads. */
export function timesOf({ file, header, edges, watch, order }: TimedSection, log: FactLog) {
  const { isUnordered, earliest } = order.steps;
  const ends = Array.from(
    edges.lastLines(order.steps),
    ({ host = header, program, at, message = "" }) => {
      const writer = writerOf({ source: log.sourceOf(file, host), program });
      return { writer, at, words: FAREWELL.exec(message)?.[0] };
    },
  );

  const small = edges.jumps.filter(({ line }) => watch.jumps.every((jump) => jump.line !== line));
  const named = (jumps: readonly TimeJump[]): readonly TimeJump[] =>
    isUnordered ? [] : jumps.map((jump) => ({ ...jump, host: jump.host ?? header }));

  return {
    file,
    begin: isUnordered ? Math.min(earliest, edges.begin ?? Infinity) : edges.begin,
    ends,
    jumps: named(watch.jumps),
    steps: edges.isNewestFirst ? [] : named([...watch.jumps, ...small]),
    isUnordered,
    isTurned: order.isTurned,
    isNewestFirst: order.isTurned || edges.isNewestFirst,
    isOrderAssumed: order.decidesState,
  };
}

export type SectionTimes = ReturnType<typeof timesOf>;

export function fileTimesOf(sections: readonly SectionTimes[]): FileTimes {
  const files = [...groupBy(sections, ({ file }) => file)];
  const listed = <Item>(itemsOf: (section: SectionTimes) => Item | readonly Item[]) =>
    files.map(([file, own]) => [file, own.flatMap(itemsOf)] as const);
  const where = (key: keyof SectionTimes): ReadonlySet<string> =>
    new Set(sections.flatMap((section) => (section[key] ? section.file : [])));
  const ends = sections.flatMap((section) => section.ends);
  const lastLines = [...new Map(ends.map((end) => [end.writer, end])).values()];
  const begins = listed(({ begin }) => begin ?? []).filter(([, times]) => times.length > 0);

  return {
    begins: new Map(begins.map(([file, times]) => [file, times.reduce((a, b) => Math.min(a, b))])),
    ends: new Map(ends.map(({ writer, at }) => [writer, at])),
    farewells: new Map(lastLines.flatMap(({ writer, words }) => (words ? [[writer, words]] : []))),
    timeJumps: new Map(listed(({ jumps }) => jumps)),
    stepsBack: new Map(listed(({ steps }) => steps)),
    unordered: where("isUnordered"),
    newestFirst: where("isNewestFirst"),
    turned: where("isTurned"),
    isOrderAssumed: where("isOrderAssumed").size > 0,
  };
}
