/** What the times of all lines say of each file: where it begins and ends, and in which order. */
import { type FactLog, writerOf } from "./fact-log.ts";
import type { LineOrder } from "./forms/line-order.ts";
import type { LogEdges } from "./log-edges.ts";
import type { ClockWatch, TimeJump } from "./clock-watch.ts";

export interface FileTimes {
  /** All that were read, also those without a time. */
  readonly files: readonly string[];
  /** The timestamp of each file's first line, as written. */
  readonly begins: ReadonlyMap<string, number>;
  /** The timestamp of each writer's last line, as written; keyed by `writerOf`. */
  readonly ends: ReadonlyMap<string, number>;
  /** Where the times of a file go back. */
  readonly timeJumps: ReadonlyMap<string, readonly TimeJump[]>;
  /** The same, with the smaller steps among its last lines. No time is corrected by those. */
  readonly stepsBack: ReadonlyMap<string, readonly TimeJump[]>;
  /** The files whose lines are not in the order in which they were written. */
  readonly unordered: ReadonlySet<string>;
  /** The files that begin with their newest line, and those that were read from their ends. */
  readonly newestFirst: ReadonlySet<string>;
  readonly turned: ReadonlySet<string>;
  /** A member's state at the end depends on lines that `sort` may have swapped. */
  readonly isOrderAssumed: boolean;
}

export interface TimedSection {
  readonly file: string;
  /** In the output of `tail`, the name of one of its files. */
  readonly header: string | undefined;
  readonly watch: ClockWatch;
  readonly edges: LogEdges;
  readonly order: LineOrder;
}

/** `parts`: in the order of their files; another thread may have worked out some. */
export function fileTimesOf(parts: readonly (TimedSection | FileTimes)[], log: FactLog): FileTimes {
  const sections = parts.filter((part) => "file" in part);
  const own = timesOfSections(sections, log);
  const all = [own, ...parts.filter((part) => "files" in part)];
  const entries = <Entry>(of: (times: OwnTimes) => Iterable<Entry>): readonly Entry[] =>
    all.flatMap((times) => [...of(times)]);
  return {
    files: [...new Set(parts.flatMap((part) => ("file" in part ? part.file : part.files)))],
    begins: new Map(entries(({ begins }) => begins)),
    ends: new Map(entries(({ ends }) => ends)),
    timeJumps: new Map(entries(({ timeJumps }) => timeJumps)),
    stepsBack: new Map(entries(({ stepsBack }) => stepsBack)),
    unordered: new Set(entries(({ unordered }) => unordered)),
    newestFirst: new Set(entries(({ newestFirst }) => newestFirst)),
    turned: new Set(entries(({ turned }) => turned)),
    isOrderAssumed: all.some(({ isOrderAssumed }) => isOrderAssumed),
  };
}

type OwnTimes = Omit<FileTimes, "files">;

function timesOfSections(sections: readonly TimedSection[], log: FactLog): OwnTimes {
  const [begins, ends] = [new Map<string, number>(), new Map<string, number>()];
  const timeJumps = new Map<string, readonly TimeJump[]>();
  const stepsBack = new Map<string, readonly TimeJump[]>();
  const [unordered, newestFirst, turned] = [
    new Set<string>(),
    new Set<string>(),
    new Set<string>(),
  ];
  for (const { file, header, edges, watch, order } of sections) {
    const { isUnordered, earliest } = order.steps;
    for (const { host = header, program, at } of edges.lastLines(order.steps))
      ends.set(writerOf({ source: log.sourceOf(file, host), program }), at);
    const begin = isUnordered ? Math.min(earliest, edges.begin ?? Infinity) : edges.begin;
    if (begin !== undefined) begins.set(file, Math.min(begin, begins.get(file) ?? Infinity));
    if (order.isTurned) turned.add(file);
    if (order.isTurned || edges.isNewestFirst) newestFirst.add(file);
    const add = (all: typeof timeJumps, jumps: readonly TimeJump[]): unknown =>
      all.set(file, [
        ...(all.get(file) ?? []),
        ...jumps.map((jump) => ({ ...jump, host: jump.host ?? header })),
      ]);
    if (isUnordered) unordered.add(file);
    else add(timeJumps, watch.jumps);
    if (isUnordered || edges.isNewestFirst) continue;
    const small = edges.jumps.filter(({ line }) => watch.jumps.every((jump) => jump.line !== line));
    add(stepsBack, [...watch.jumps, ...small]);
  }
  const isOrderAssumed = sections.some(({ order }) => order.decidesState);
  return { begins, ends, timeJumps, stepsBack, unordered, newestFirst, turned, isOrderAssumed };
}
