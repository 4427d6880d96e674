/** The ways in which a run is watched: through each host and through all, from the start and late. */
import { LISTEN_S } from "#server/diagnosis/answer/doubts.ts";
import { merged } from "../../laws/merge.ts";
import type { Line, Stream } from "../../laws/stream.ts";
import { type HostRecord, type Span, recordOf } from "./host-record.ts";
import { type Second, type ViewRun, victimsOf } from "./view-run.ts";

export interface Watch extends Span {
  readonly run: ViewRun;
  /** In the order in which they are named. */
  readonly hosts: readonly HostRecord[];
  /** The seconds at which the answer is judged. */
  readonly seconds: readonly Second[];
}

export function watchesOf(run: ViewRun): readonly Watch[] {
  const records = run.hosts.map((host) => recordOf(host));
  // The host that is named first is treated differently, so they take turns.
  const choicesAt = (turn: number): readonly HostRecord[][] => [
    ...records.map((record) => [record]),
    records.map((_, index) => records[(index + turn) % records.length]!),
  ];

  const moments = new Set(stretchesOf(run).flatMap((stretch) => [stretch[0]!, stretch.at(-1)!]));
  const late = [...moments].flatMap((second, turn) => {
    const span = { from: (second.at - LISTEN_S) * 1_000, until: second.at * 1_000 };
    return choicesAt(turn)
      .filter((hosts) => span.from > 0 && hasView(hosts, second))
      .map((hosts) => ({ ...span, run, hosts, seconds: [second] }));
  });

  return [...choicesAt(run.seed).map((hosts) => fromStart(run, hosts)), ...late];
}

export function fromStart(run: ViewRun, hosts: readonly HostRecord[]): Watch {
  const seconds = stretchesOf(run)
    .flat()
    .filter((second) => hasView(hosts, second));
  return { run, hosts, seconds, from: 0, until: run.seconds.at(-1)!.at * 1_000 };
}

export function isLate({ from }: Watch): boolean {
  return from > 0;
}

/** The stream that the viewer judges. Its times count from the start of the watch. */
export function streamOf(watch: Watch): Stream {
  const { run, hosts, from, until } = watch;
  // A line that is not copied need not be encoded again.
  const shift = (line: Line): Line => (from === 0 ? line : { ...line, at: line.at - from });
  const streams = hosts.map((host) => host.during(watch).map(shift));
  if (streams.length === 1) return streams[0]!;

  const isFrozen = (index: number, at: number): boolean =>
    victimsOf("freeze", run.schedule, (from + at) / 1_000).includes(hosts[index]!.name);

  // An exporter that has nothing more to say stays connected.
  const open = streams.map((stream): Stream => [
    ...stream,
    { at: Infinity, messages: [], gap: "lost" },
  ]);

  return merged(open, { from: 0, until: until - from }, isFrozen);
}

/** Dead and frozen hosts have no view, nor has one that was connected only a moment ago. */
function hasView(hosts: readonly HostRecord[], { at, running }: Second): boolean {
  const until = at * 1_000;
  return hosts.some(
    (host) =>
      running.includes(host.name) &&
      host.nodesAt(until).length > 0 &&
      !host.hasReopened({ from: until - 3_000, until }),
  );
}

/** Each unbroken stretch of judged seconds. The first second of a longer one is left out. */
function stretchesOf({ seconds }: ViewRun): readonly (readonly Second[])[] {
  const stretches: Second[][] = [];
  for (const second of seconds.filter(({ kind }) => kind !== "unjudged")) {
    if (stretches.at(-1)?.at(-1)?.at !== second.at - 1) stretches.push([]);
    stretches.at(-1)!.push(second);
  }
  return stretches.map((stretch) => (stretch.length > 1 ? stretch.slice(1) : stretch));
}
