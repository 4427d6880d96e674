/**
 * Names a step for a link, and finds it again. The name says what happened and when, so it holds
 * when a better replay adds, joins or reorders steps. Older links have the step's number.
 */
import { type Instant, hashOf } from "#viewer/core/base/index.ts";
import type {
  ElectionReplay,
  ReplayStep,
} from "#workbench/core/history/tell/election-replay/index.ts";
import type { StepLink } from "../browser/index.ts";
import type { Session } from "../store/index.ts";

/** Gives an instant's time as links write it. */
type LinkClock = (at: Instant) => number;

/**
 * Links count Unix milliseconds or, if the source has no clock, milliseconds since `start`, the
 * instant at which the linked recording begins.
 */
export function linkClock(session: Session | undefined, start = 0): LinkClock {
  return (at) => Math.round(session?.unixTimeAt?.(at) ?? at - start);
}

/**
 * Describes each message and change of role in a step, and last the step as a whole. The term tells
 * an election's rounds apart, since a live page's clock may be off by seconds.
 */
function actsOf(step: ReplayStep): readonly string[] {
  const { write, messages, changes, timedOut, cluster, linkTerms } = step;
  const termOf = (uuid = ""): number | undefined =>
    linkTerms?.get(uuid) ?? cluster.nodes.get(uuid)?.raft?.term;

  const acts = [
    ...messages.map(({ source, target, details }) => [source, target, details]),
    // Older links name a message by its label, which a shared recording no longer has whole.
    ...messages.flatMap(({ source, target, label }) => (label ? [[source, target, label]] : [])),
    ...changes.map(({ node, status }) => [node, status]),
    timedOut === undefined ? [] : [timedOut, "timed out"],
  ];
  return acts.map((act) => [write?.phase ?? termOf(act[0]), ...act].join());
}

/**
 * Each step's acts as short codes, in which a repeated message differs from the first. Links store
 * these codes, so what goes into them must not change.
 */
function subjectsOf(steps: readonly ReplayStep[]): readonly (readonly string[])[] {
  const counts = new Map<string, number>();
  return steps.map((step) =>
    actsOf(step).map((act) => {
      // Only a repeat within the same millisecond needs a number. Its time tells any other apart.
      const key = `${act} ${Math.round(step.at)}`;
      const count = counts.get(key) ?? 0;
      counts.set(key, count + 1);
      return hashOf(`${act} ${count}`).toString(36);
    }),
  );
}

/** The value of `step=` for each of these single steps. */
export function nameSteps(steps: readonly ReplayStep[], clock: LinkClock): readonly string[] {
  const subjects = subjectsOf(steps);
  return steps.map(({ at }, index) => `${clock(at)}-${subjects[index]?.[0]}`);
}

/** The steps that have a number in older links, in the order of those numbers. */
export function numberedIn(steps: readonly ReplayStep[]): readonly ReplayStep[] {
  return steps
    .filter(({ isUnnumbered }) => !isUnnumbered)
    .toSorted((a, b) => (a.linkOrder ?? 0) - (b.linkOrder ?? 0));
}

/**
 * The index of the linked step among the single steps. A name gives the nearest step with its
 * subject, or else the nearest of all.
 */
export function findStep(steps: readonly ReplayStep[], link: StepLink, clock: LinkClock): number {
  if (typeof link === "number") {
    const step = numberedIn(steps)[link];
    return step ? steps.indexOf(step) : steps.length;
  }
  const matches = subjectsOf(steps).map((subjects) => subjects.includes(link.subject));
  const distances = steps.map(({ at }, index) =>
    matches[index] === matches.includes(true) ? Math.abs(clock(at) - link.time) : Infinity,
  );
  return distances.indexOf(Math.min(...distances));
}

/**
 * Converts a link's step number for an outage that went on through gaps. Such links were made when
 * each gap began another replay, so they count from the last gap before `time`, their election's end.
 */
export function numberAcrossGaps(
  { steps, span }: ElectionReplay,
  number: number,
  time: number,
  clock: LinkClock,
): number {
  const first = numberedIn(steps).findLastIndex(
    ({ kind, at }) => kind === "gap" && at > span.incident.begin && clock(at) < time,
  );
  return Math.max(0, first) + number;
}

/** Whether a replay that is still growing has come as far as the linked step. */
export function hasReached(
  steps: readonly ReplayStep[],
  link: StepLink,
  clock: LinkClock,
): boolean {
  if (typeof link === "number") return findStep(steps, link, clock) < steps.length;
  const isPast = steps.some(({ at }) => clock(at) > link.time);
  return isPast || nameSteps(steps, clock).includes(`${link.time}-${link.subject}`);
}
