/**
 * Plays a lesson in advance to find out when each step begins and ends, and when each action
 * happens. The result is the same on every machine, so any step can be opened as a run.
 */
import { assert } from "#viewer/core/base/index.ts";
import type { ClientRequest } from "#viewer/core/protocol/index.ts";
import {
  type WorldFact,
  type FactListener,
  type Microseconds,
  type Run,
  type TimedAction,
  type World,
  worldAfter,
  advance,
  createWorld,
  milliseconds,
  nextEventAt,
  seconds,
  timedAction,
} from "../simulation/index.ts";
import type { NodeId } from "../raft/index.ts";
import type { StepTime } from "./condition.ts";
import type { Lesson, LessonStep } from "./lesson.ts";

export interface LessonPlan {
  readonly lesson: Lesson;
  readonly steps: readonly PlannedStep[];
}

export interface PlannedStep {
  readonly step: LessonStep;
  /** When the step starts, before any of its actions. */
  readonly startsAt: Microseconds;
  /** When the step ends, after all of its actions. */
  readonly endsAt: Microseconds;
  /** When the question is asked; without one, when the step ends. */
  readonly pausesAt: Microseconds;
  readonly paragraphs: readonly Paragraph[];
  /** Kinds of messages in flight at some time of the step. */
  readonly kinds: ReadonlySet<string>;
  /** The clients' requests since the start of the lesson, oldest first. */
  readonly requests: readonly LessonRequest[];
  /** The run from the start of the lesson to the end of this step. */
  readonly run: Run;
  /** The states at the beginning and at the end of the step. */
  readonly before: World;
  readonly world: World;
}

interface Paragraph {
  readonly at: Microseconds;
  readonly text: string;
}

export interface LessonRequest {
  readonly node: NodeId;
  readonly client: string | undefined;
  /** When its client appears in the picture. */
  readonly shownAt: Microseconds;
  readonly request: ClientRequest;
  /** When the request ended, and how; absent while the client waits. */
  readonly answer?: { readonly at: Microseconds; readonly request: ClientRequest };
}

/** Steps and their actions start at multiples of this. */
const GRID = milliseconds(10);
/** The time limit of a step. A longer step must be waiting for something that never happens. */
const LONGEST_STEP = seconds(300);

/** Where a step ends, and everything that was done until then. */
export interface StepEnd {
  readonly world: World;
  readonly actions: readonly TimedAction[];
}

/** Computes when everything happens. A step that never ends is an error in the lesson. */
export function planLesson(lesson: Lesson): LessonPlan {
  const steps: PlannedStep[] = [];
  for (const step of lesson.steps) {
    const { id, continuesFrom } = step;
    const from = steps.find((earlier) => earlier.step.id === continuesFrom);
    assert(from?.step.id === continuesFrom, `${lesson.id}: ${id} goes on from a step before it`);
    steps.push(planStep(lesson, step, from ?? steps.at(-1)));
  }
  return { lesson, steps };
}

/** Plays a step, and records when each paragraph appears and when the question is asked. */
function planStep({ id, setup }: Lesson, step: LessonStep, from?: PlannedStep): PlannedStep {
  const { text, prediction } = step;
  const name = `${id}/${step.id}`;
  const start = { world: from?.world ?? createWorld(setup), actions: from?.run.actions ?? [] };
  const paragraphs: Paragraph[] = [];
  const kinds = new Set<string>();
  let requests = from?.requests ?? [];
  let askedAt: Microseconds | undefined;
  const onFact = (fact: WorldFact): void => {
    requests = withFact(requests, fact, step, start.world.now);
  };

  const { world, actions } = playStep(name, step, start, onFact, (seen, time) => {
    for (const { message } of seen.network.inFlight) kinds.add(message.type);
    for (const next of text.slice(paragraphs.length)) {
      if (typeof next !== "string" && !next.when(seen, time)) return;
      paragraphs.push({ at: time.now, text: typeof next === "string" ? next : next.text });
    }
    if (prediction && (prediction.asked?.(seen, time) ?? true)) askedAt ??= time.now;
  });

  const shown = paragraphs.length;
  assert(shown === text.length, `${name}: the step ends before its paragraph ${shown + 1}`);
  assert(prediction === undefined || askedAt !== undefined, `${name}: never asks`);
  const times = { startsAt: start.world.now, endsAt: world.now, pausesAt: askedAt ?? world.now };
  const run = { setup, actions, until: world.now };

  return { step, ...times, paragraphs, kinds, requests, run, before: start.world, world };
}

/** The part of a step that decides what happens. */
export type PlayedStep = Pick<LessonStep, "actions" | "until">;

/**
 * Plays a step to its end. No action happens at its first instant, so that the page can show the
 * state before the actions.
 */
export function playStep(
  name: string,
  step: PlayedStep,
  from: StepEnd,
  onFact?: FactListener,
  onWorld?: (world: World, time: StepTime) => void,
): StepEnd {
  const start = from.world.now;
  const { actions: planned = [], until } = step;
  const actions = [...from.actions];
  let { world } = from;
  let since = start;
  let done = 0;
  onWorld?.(world, { since, now: start });

  for (let now = start + GRID; now <= start + LONGEST_STEP; now += GRID) {
    if (nextEventAt(world) <= now) ({ world } = advance(world, now, { onFact }));
    for (const { when, action } of planned.slice(done)) {
      if (when?.(world, { since, now }) === false) break;
      ({ world } = advance(world, now, { onFact }));
      actions.push(timedAction(world, action));
      const { world: after, refusal } = worldAfter(world, action, onFact);
      assert(refusal === undefined, `${name}: ${action.type} was refused: ${refusal ?? ""}`);
      world = after;
      since = now;
      done++;
    }

    onWorld?.(world, { since, now });
    if (done === planned.length && until(world, { since, now })) {
      return { world: advance(world, now, { onFact }).world, actions };
    }
  }

  throw new Error(`${name}: act ${done + 1} of ${planned.length}, or the end, never comes`);
}

/** The requests after `fact` has happened. */
function withFact(
  requests: readonly LessonRequest[],
  fact: WorldFact,
  { client, opensWithClient }: LessonStep,
  startsAt: Microseconds,
): readonly LessonRequest[] {
  if (fact.type !== "request") return requests;
  const { node, request, before, at } = fact;
  const shownAt = opensWithClient ? startsAt : at;
  const all = before === undefined ? [...requests, { node, client, shownAt, request }] : requests;
  if (request.answer === before?.answer) return all;
  const answer = { at, request };
  return all.map((each) => (each.request.id === request.id ? { ...each, answer } : each));
}
