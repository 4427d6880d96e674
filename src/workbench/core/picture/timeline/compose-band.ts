/**
 * Composes the band at the top of the timeline, above the nodes' lanes. It shows who led, and what
 * was wrong.
 */
import { duration } from "#viewer/core/base/index.ts";
import { type Bound, boundOf, lengthText } from "../../history/detect/incidents/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import { problemLabel } from "../problems/problem-look.ts";
import { type ProblemRange, firstRangeAfter } from "./timeline-problems.ts";
import type { Timeline } from "./read-timeline.ts";
import { type TimelineColumns, forEachRun, xOf } from "./timeline-columns.ts";
import {
  TIMELINE_INCIDENT_TYPES,
  type TimelineIncidents,
  firstEndingAfter,
} from "./timeline-incidents.ts";
import { LEADERS, type NodeTrack } from "../../history/detect/tracks/index.ts";
import type { BandBar } from "./timeline-scene.ts";

type NameOfLane = (lane: NodeTrack) => string;

/** The least width of an incident's bar, in pixels, so that a short one is not overlooked. */
const MIN_INCIDENT_PX = 2;
const MIN_PROBLEM_PX = 4;
/** The gap between an outage that has ended and a bar of the same colour after it, in pixels. */
const SEAM_PX = 2;

interface BandInput {
  readonly incidents: TimelineIncidents;
  /** The problems during which the whole cluster doesn't work. */
  readonly outages: readonly ProblemRange[];
  readonly liveTime: number;
  /**
   * False for a recording. A problem that lasts to its end is then shown with a length, since that
   * no longer grows.
   */
  readonly hasNow: boolean;
}

/**
 * Returns the bars of the band. Their x are columns, without the timeline's left margin. `known` is
 * the part of `columns` that messages have confirmed.
 */
export function composeBand(
  timeline: Timeline,
  { incidents, outages, liveTime, hasNow }: BandInput,
  { columns, known }: { readonly columns: TimelineColumns; readonly known: TimelineColumns },
  nameOf: NameOfLane,
): readonly BandBar[] {
  const texts = (problem: Problem): readonly string[] => {
    const { from, until = Infinity } = problem;
    const length = Math.min(until, liveTime) - from;
    const plain = textsOf(
      problemLabel(problem),
      length,
      boundOf([problem]),
      hasNow && until > liveTime,
    ).slice(0, 2);
    return isOfOneLeader(problem) ? ["leader lacks a majority", ...plain] : plain;
  };

  const [blind = [], ...seen] = TIMELINE_INCIDENT_TYPES.map((type) =>
    incidentBars(incidents, type, columns, liveTime),
  );

  // Bars that come first cover later ones. Put the incidents that a test caused on purpose last, so
  // that they never hide an unexpected one.
  const layers = [false, true].flatMap((isExpected) =>
    seen.map((some) => some.filter(({ type }) => (type === "expected") === isExpected)),
  );
  const bars: BandBar[] = [];
  const problems = problemBars(outages, known, texts);
  const ofLeader = problems.filter(({ problem }) => problem && isOfOneLeader(problem));
  const ofCluster = problems.filter(({ problem }) => problem && !isOfOneLeader(problem));
  const twoLeaders = layers.flat().filter(({ type }) => type === "two-leaders");

  // Add the bars in order of precedence. A problem comes before the incidents that it causes,
  // because it says why they happened.
  for (const some of [blind, ofCluster, withoutOverlap(ofLeader, twoLeaders), ...layers]) {
    bars.push(...withoutOverlap(some, bars));
  }

  const leaderships = withoutOverlap(leadershipBars(timeline, known, nameOf), bars);
  return [...leaderships, ...withSeams(bars)];
}

/** Whether a bar has the colour of alarms. */
function isAlarm({ type }: BandBar): boolean {
  return type !== "leader" && type !== "gap" && type !== "expected";
}

/** Shortens a red bar that another follows at once. Without a gap the two would read as one. */
function withSeams(bars: readonly BandBar[]): readonly BandBar[] {
  const starts = new Set(bars.filter(isAlarm).map(({ x0 }) => x0));
  return bars.map((bar) => {
    const x1 = bar.x1 - SEAM_PX;
    const hasSeam = isAlarm(bar) && starts.has(bar.x1);
    return hasSeam && x1 - bar.x0 >= MIN_INCIDENT_PX ? { ...bar, x1 } : bar;
  });
}

/**
 * Whether the problem is only that too few voters answer one leader. The other members may still
 * have a majority, and a leader that commits.
 */
function isOfOneLeader({ kind, effect, confidence }: Problem): boolean {
  return kind === "no-majority" && effect === "no-writes" && confidence === "proven";
}

function incidentBars(
  incidents: TimelineIncidents,
  type: (typeof TIMELINE_INCIDENT_TYPES)[number],
  columns: TimelineColumns,
  liveTime: number,
): readonly BandBar[] {
  const ranges = incidents[type];
  const { begins, ends, texts } = ranges;
  const { begin, step, first, last } = columns;
  const bars: BandBar[] = [];
  let index = firstEndingAfter(ranges, begin + first * step);
  while (index < begins.length && (begins[index] ?? 0) < begin + last * step) {
    const from = begins[index] ?? 0;
    const end = ends[index] ?? Infinity;
    const to = Math.min(liveTime, end);
    const x0 = Math.max(first, Math.floor(xOf(columns, from)));
    const x1 = Math.min(last, Math.max(x0 + MIN_INCIDENT_PX, Math.ceil(xOf(columns, to))));
    const text = texts[index] ?? "";
    const look = ranges.isExpected[index] === true ? "expected" : type;
    const bound = ranges.bounds[index] ?? "exact";
    const isOngoing = end > liveTime;

    // A bare “no leader” is the label of an ongoing outage. On one that has ended it would
    // contradict the header, which names the winner, so such a bar states its length, or says it in
    // the past tense.
    const labels = textsOf(text, to - from, bound, isOngoing).flatMap((label) => {
      if (isOngoing || type !== "leaderless" || label !== text) return label;
      return text === "no leader" ? "nobody led" : [];
    });
    if (x1 > x0) bars.push({ type: look, x0, x1, texts: labels });

    // Incidents that end within the last bar would be hidden by it.
    index = Math.max(index + 1, firstEndingAfter(ranges, begin + x1 * step));
  }

  return bars;
}

export function problemBars(
  ranges: readonly ProblemRange[],
  columns: TimelineColumns,
  textsFor: (problem: Problem) => readonly string[],
): readonly BandBar[] {
  const { begin, step, first, last } = columns;
  const bars: BandBar[] = [];
  let index = firstRangeAfter(ranges, begin + first * step);
  for (let range = ranges[index]; range !== undefined; range = ranges[index]) {
    if (range.begin > begin + last * step) break;
    const { problem } = range;
    // A problem that begins at the very end is moved left, so that its bar has the least width.
    const wanted = Math.min(last - MIN_PROBLEM_PX, Math.floor(xOf(columns, range.begin)));
    const x0 = Math.max(bars.at(-1)?.x1 ?? first, wanted);
    const x1 = Math.min(last, Math.max(x0 + MIN_PROBLEM_PX, Math.ceil(xOf(columns, range.end))));
    if (x1 > x0) bars.push({ type: "problem", x0, x1, texts: textsFor(problem), problem });
    index = Math.max(index + 1, firstRangeAfter(ranges, begin + x1 * step));
  }

  return bars;
}

/**
 * Returns the possible labels of a bar, of which the first that fits is shown. An ongoing incident
 * gets no duration, because the page's header counts that.
 */
function textsOf(
  text: string,
  milliseconds: number,
  bound: Bound,
  isOngoing: boolean,
): readonly string[] {
  const length = lengthText(duration(milliseconds), bound);
  if (isOngoing || length === "") return [text];
  return [`${text} · ${length}`, text, length];
}

/** Returns a bar for each period in which exactly one node led. */
function leadershipBars(
  timeline: Timeline,
  columns: TimelineColumns,
  nameOf: NameOfLane,
): readonly BandBar[] {
  const { leadership } = timeline;
  const bars: BandBar[] = [];

  forEachRun(leadership, columns, (x0, x1, code, index) => {
    if (code !== LEADERS.one) return;
    const before = bars.at(-1);
    const isNext = before?.x1 === x0;
    if (index < 0) {
      // This column holds several changes. It extends the bar before it, or begins a new one that
      // has no name yet.
      const from = isNext ? (bars.pop() ?? before) : { x0, texts: [] };
      bars.push({ type: "leader", x0: from.x0, x1, texts: from.texts });
      return;
    }

    const isBegun = isNext && before.texts.length === 0 && before.x1 - before.x0 === 1;
    const from = isBegun ? (bars.pop() ?? before).x0 : x0;
    const uuid = leadership.factOf(index);
    const lane = uuid === undefined ? undefined : timeline.laneOf(uuid);
    const texts =
      lane === undefined ? [] : leadershipTexts(lane, leadership.beginOf(index), nameOf);
    bars.push({ type: "leader", x0: from, x1, texts });
  });

  return bars;
}

function leadershipTexts(lane: NodeTrack, at: number, nameOf: NameOfLane): readonly string[] {
  const name = nameOf(lane);
  const term = lane.track.factOf(lane.track.indexAt(at));
  return term === undefined ? [name] : [`${name} · term ${term}`, name];
}

/**
 * Returns `bars` with the parts that `others` cover cut out. `bars` must be sorted, and must not
 * overlap each other.
 */
export function withoutOverlap(
  bars: readonly BandBar[],
  others: readonly BandBar[],
): readonly BandBar[] {
  const holes = others.toSorted((a, b) => a.x0 - b.x0);
  const rest: BandBar[] = [];
  let first = 0;
  for (const bar of bars) {
    let from = bar.x0;
    const add = (x1: number): void => {
      if (x1 > from) rest.push({ ...bar, x0: from, x1 });
    };
    while (first < holes.length && (holes[first]?.x1 ?? 0) <= bar.x0) first += 1;

    for (let index = first; index < holes.length; index += 1) {
      const hole = holes[index];
      if (hole === undefined || hole.x0 >= bar.x1) break;
      add(hole.x0);
      from = Math.max(from, hole.x1);
    }

    add(bar.x1);
  }

  return rest;
}
