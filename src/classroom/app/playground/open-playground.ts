/** Opens the playground: a cluster that already has a leader, or a run to continue by hand. */
import {
  EXERCISES,
  briskCluster,
  runTextUntil,
  startOf,
  underRules,
} from "#classroom/core/exercises/index.ts";
import type { NodeId } from "#classroom/core/raft/index.ts";
import {
  type Microseconds,
  type Run,
  type TimedAction,
  decodeRun,
  encodeRun,
  milliseconds,
  runUntil,
} from "#classroom/core/simulation/index.ts";
import { forgetOperatorView, readAddress } from "#workbench/app/browser/index.ts";
import type { PlaygroundStart } from "#workbench/app/store/index.ts";
import { type SimulationHost, showSimulation, simulatedTimeOf } from "../simulation/index.ts";
import { isSameRun } from "./is-same-run.ts";
import { continueStep, startPlayground } from "./playground-state.ts";

/**
 * The time at which a new playground opens. By then every server knows that the first three entries
 * are committed.
 */
const READY_AT = milliseconds(3_000);

export function openPlayground(host: SimulationHost, start: PlaygroundStart): void {
  const { at } = start;
  const whole = start.run ?? encodeRun(firstRun(1));
  const run = at === undefined ? whole : runTextUntil(whole, simulatedTimeOf(at));
  const step = readAddress().lesson;
  forgetOperatorView();
  host.store.getState().setLesson(undefined);
  startPlayground();

  const isNew = start.run === undefined;
  const runText = isNew ? run : withTimersHeld(run);
  showSimulation(host, { run: runText, ...(isNew && { isPlaying: true }) });

  const name = host.store.getState().session?.name;
  continueStep(step && name && { step, name, runText });
}

/**
 * Holds the election timers at the end of a run, so that no election starts until the teacher acts.
 */
function withTimersHeld(text: string): string {
  const run = decodeRun(text);
  if (!run.ok) return text;
  const { until } = run.value;
  const hold: TimedAction = { at: until, action: { type: "hold-timers", on: true } };
  return encodeRun({ ...run.value, actions: [...runUntil(run.value, until).actions, hold] });
}

/**
 * The time at which the run's scripted opening ends, or 0 if it has none. The opening sets up an
 * exercise, or elects the playground's first leader.
 */
export function endOfSetup(
  runText: string | undefined,
  exercise: string | undefined,
): Microseconds {
  const task = EXERCISES.find(({ id }) => id === exercise);
  const open = decodeRun(runText ?? "");
  if (!open.ok) return 0;

  // Links from older releases have the same opening but other rules, so compare under their rules.
  const { rules } = open.value.setup;
  const setup = { ...briskCluster(1), rules };
  const starts = task
    ? [startOf(underRules(task, open.value.setup))]
    : [1, 2, 3, 4, 5].map((leader) => ({ ...firstRun(leader), setup }));
  const own = starts.find((run) => isSameRun({ ...run, until: run.until - 1 }, runText));

  return own?.until ?? 0;
}

/**
 * The playground's opening: `node` is elected and gets two writes. New playgrounds elect node 1,
 * but links from earlier releases may elect any of the five.
 */
export function firstRun(node: NodeId): Run {
  const setup = briskCluster(1);
  const actions: TimedAction[] = [
    { at: 0, action: { type: "time-out-now", node } },
    { at: milliseconds(900), action: { type: "write", node, key: "x", value: "A" } },
    { at: milliseconds(1_000), action: { type: "write", node, key: "x", value: "B" } },
  ];
  return { setup, actions, until: READY_AT };
}
