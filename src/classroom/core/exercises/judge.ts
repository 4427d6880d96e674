/** Judges a run by replaying it: nothing that a link claims is believed. */
import { memoizeWeak } from "#viewer/core/base/index.ts";
import { type StepEnd, playStep } from "../lessons/index.ts";
import type { LogEntry } from "../raft/index.ts";
import {
  type Action,
  type FactListener,
  type Microseconds,
  NEVER,
  type Operation,
  type Run,
  type SimulationSetup,
  type World,
  worldAfter,
  advance,
  createWorld,
  decodeRun,
  encodeRun,
  nextEventAt,
  runUntil,
} from "../simulation/index.ts";
import type { GoalCondition, Exercise, Goal } from "./exercise.ts";
import { OFFERED_IN_VERSION_2, allows, refusalOf } from "./allowed-actions.ts";

export type ExerciseResult =
  | { readonly type: "done"; readonly at: Microseconds }
  /** The goal is not reached yet. `missing` is a sentence that says what is left to do. */
  | { readonly type: "open"; readonly missing: string }
  /** The run does not count, with a sentence that says why. */
  | { readonly type: "refused"; readonly reason: string };

const OTHER_START = "This run did not begin with the cluster of this exercise.";

/** Judges a run while it grows, without replaying it from the beginning each time. */
export class Judge {
  readonly #current: Exercise;
  /** The exercise as it was when the run was made. */
  #exercise: Exercise;
  #start: Run;
  #world: World;
  /** The actions performed so far. */
  #done: Run["actions"] = [];
  #watch: ReturnType<Goal>;
  /** Client operations that were answered or given up. */
  #ended: Operation[] = [];
  #committed: LogEntry[] = [];
  /** The parts of the goal, as they stood at the latest judgement that was "open" or "done". */
  conditions: readonly GoalCondition[] = [];
  readonly #onFact: FactListener = (fact) => {
    if (fact.type === "returned" || fact.type === "given-up") this.#ended.push(fact.operation);
  };
  /** Refuses the run once the autopilot performs an action. Merely switching it on does no harm. */
  readonly #onEvent: FactListener = (fact, world) => {
    this.#onFact(fact, world);
    if (fact.type === "acted") this.#refuse("autopilot");
  };
  #judgement: ExerciseResult | undefined;

  constructor(exercise: Exercise) {
    this.#exercise = exercise;
    this.#current = exercise;
    this.#start = startOf(exercise);
    this.#world = createWorld(exercise.setup);
    this.#watch = exercise.goal();
  }

  /**
   * Judges the run. Returns undefined if `maxSteps` events were not enough; call it again to go on.
   */
  follow(run: Run, maxSteps = NEVER): ExerciseResult | undefined {
    const exercise = underRules(this.#current, run.setup);
    if (exercise !== this.#exercise) {
      this.#exercise = exercise;
      this.#start = startOf(this.#exercise);
      this.#restart();
    }

    if (!this.#beginsLikeExercise(run)) return { type: "refused", reason: OTHER_START };
    if (!this.#continues(run)) this.#restart();
    const last = Math.min(NEVER, this.#world.steps + maxSteps);
    while (!this.#isDecided()) {
      const next = run.actions[this.#done.length];
      const isActionNext = next !== undefined && next.at <= run.until;
      const until = isActionNext ? next.at : run.until;
      const steps = (isActionNext ? next.step : undefined) ?? NEVER;
      this.#advance(until, Math.min(steps, last));
      if (this.#isDecided()) break;
      if (this.#world.steps >= last) return undefined;

      if (!isActionNext) {
        if (this.#judgement === undefined) this.#checkGoal(this.#world);
        break;
      }

      this.#perform(next.action);
      this.#done = run.actions.slice(0, this.#done.length + 1);
    }

    return this.#judgement;
  }

  /**
   * The student's actions in the run just judged, up to its goal, timed from when they took over.
   */
  studentActions({ actions, until }: Run): Run["actions"] {
    const all = this.#judgement?.type === "done" ? this.#done : actions;
    const own = all.slice(this.#start.actions.length).filter(({ at }) => at <= until);
    return own.map(({ at, action }) => ({ at: at - this.#start.until, action }));
  }

  #isDecided(): boolean {
    return this.#judgement !== undefined && this.#judgement.type !== "open";
  }

  /**
   * Whether the run has the exercise's setup and opening actions, and nothing else before their
   * end.
   */
  #beginsLikeExercise({ setup, actions, until }: Run): boolean {
    const { length } = this.#start.actions;
    const first = encodeRun({ setup, actions: actions.slice(0, length), until: 0 });
    const isTooEarly = (actions[length]?.at ?? until) < this.#start.until;
    return first === encodeRun({ ...this.#start, until: 0 }) && !isTooEarly;
  }

  /** Whether the run goes on from the world reached so far. */
  #continues({ actions, until }: Run): boolean {
    const { now, steps } = this.#world;
    const next = actions[this.#done.length];
    const isPast = next !== undefined && (next.at < now || (next.step ?? NEVER) < steps);
    const done = actions.slice(0, this.#done.length);
    return until >= now && !isPast && JSON.stringify(done) === JSON.stringify(this.#done);
  }

  #restart(): void {
    this.#world = createWorld(this.#exercise.setup);
    this.#done = [];
    this.#ended = [];
    this.#committed = [];
    this.#watch = this.#exercise.goal();
    this.#judgement = undefined;
  }

  /** Advances to `until` one event at a time, but stops after event number `lastStep`. */
  #advance(until: Microseconds, lastStep: number): void {
    while (this.#world.steps < lastStep && !this.#isDecided()) {
      const quietUntil = Math.min(nextEventAt(this.#world), until);
      if (quietUntil > this.#world.now) this.#checkGoal({ ...this.#world, now: quietUntil });
      if (this.#isDecided()) return;
      const { world, steps } = advance(this.#world, until, { onFact: this.#onEvent, maxSteps: 1 });
      this.#world = world;
      if (steps === 0 || this.#isDecided()) return;
      this.#checkGoal(world);
    }
  }

  #perform(action: Action): void {
    const isByStudent = this.#done.length >= this.#start.actions.length;
    if (isByStudent && !allows(this.#exercise, action.type)) return this.#refuse(action.type);
    this.#world = worldAfter(this.#world, action, this.#onFact).world;
    this.#checkGoal(this.#world);
  }

  #refuse(type: Action["type"]): void {
    this.#judgement = { type: "refused", reason: refusalOf(type) };
  }

  #checkGoal(world: World): void {
    const committed = this.#committed;
    for (const { disk, raft } of world.hosts) {
      if (raft.commitIndex <= committed.length) continue;
      // Read the entries from disk, because a single voter commits an entry before it has written
      // it.
      const { index } = disk.snapshot;
      committed.push(...disk.entries.slice(committed.length - index, raft.commitIndex - index));
    }

    if (world.now < this.#start.until) return;
    const { conditions, metAt } = this.#watch(world, { ended: this.#ended, committed });
    const missing = conditions.find(({ isMet }) => !isMet)?.missing ?? "";
    this.conditions = conditions;
    this.#judgement = metAt === undefined ? { type: "open", missing } : { type: "done", at: metAt };
  }
}

/** The exercise as links of version 2 had it. Memoized, so that its opening is played only once. */
const inVersion2 = memoizeWeak((exercise: Exercise): Exercise => ({
  ...exercise,
  setup: { ...exercise.setup, rules: "hybrid" },
  alsoAllows: OFFERED_IN_VERSION_2,
}));

const withEtcdLease = memoizeWeak((exercise: Exercise): Exercise => ({
  ...exercise,
  setup: { ...exercise.setup, readOnly: "lease" },
}));

/**
 * The exercise as it was when a link with this setup was made. An older link keeps its kind of
 * lease, and one of version 2 also keeps its rules and allowed actions.
 */
export function underRules(exercise: Exercise, { rules, readOnly }: SimulationSetup): Exercise {
  const hasEarlierLease = readOnly === "lease" && exercise.setup.readOnly === "timed-lease";
  const asMade = hasEarlierLease ? withEtcdLease(exercise) : exercise;
  return rules === "hybrid" ? inVersion2(asMade) : asMade;
}

/** Plays an exercise's opening. Memoized, because that takes some milliseconds. */
export const beginningOf = memoizeWeak(({ id, setup, start }: Exercise): StepEnd =>
  playStep(id, start, { world: createWorld(setup), actions: [] }),
);

export function startOf(exercise: Exercise): Run {
  const { world, actions } = beginningOf(exercise);
  return { setup: exercise.setup, actions, until: world.now };
}

/** Completes a run that was only rewound into the exercise's opening. Other runs stay as they are. */
export function withWholeOpening(exercise: Exercise, run: Run): Run {
  const start = startOf(underRules(exercise, run.setup));
  if (run.until >= start.until) return run;
  return encodeRun(run) === encodeRun(runUntil(start, run.until)) ? start : run;
}

/** Cuts an encoded run off at the time `until`. Invalid text is returned unchanged. */
export function runTextUntil(text: string, until: Microseconds): string {
  const run = decodeRun(text);
  return run.ok && run.value.until > until ? encodeRun(runUntil(run.value, until)) : text;
}
