/** A seeded run of a student who presses buttons at random, with or without the model solution. */
import {
  RandomGenerator,
  randomStateFor,
} from "#classroom/core/simulation/world/random-generator.ts";
import { type Exercise, startOf } from "#classroom/core/exercises/index.ts";
import { solve } from "../../support/core/exercise-solutions.ts";
import {
  encodeRun,
  type Action,
  type WorldFact,
  type Run,
  type TimedAction,
  type World,
  worldAfter,
  advance,
  clientRequestsOf,
  decodeRun,
  leaderOf,
  replay,
  seconds,
  timedAction,
} from "#classroom/core/simulation/index.ts";

/** Every action that a link can hold, whether an exercise allows it or not. */
type Button = Action["type"];

/** How often each button is pressed. The type makes sure that a new one is not forgotten. */
export const WEIGHTS: Readonly<Record<Button, number>> = {
  crash: 6,
  restart: 6,
  pause: 2,
  resume: 2,
  "time-out-now": 10,
  isolate: 4,
  reconnect: 4,
  compact: 8,
  "transfer-leadership": 1,
  "remove-node": 3,
  write: 10,
  read: 5,
  "clock-speed": 2,
  partition: 3,
  cut: 2,
  "cut-link": 1,
  "heal-link": 1,
  "slow-path": 1,
  latency: 1,
  loss: 1,
  duplication: 1,
  reordering: 1,
  heal: 4,
  "drop-message": 4,
  "delay-message": 2,
  "add-voter": 3,
  "add-learner": 1,
  "change-members": 2,
  "leave-joint": 1,
  "pre-vote": 1,
  "check-quorum": 1,
  autopilot: 1,
  "spread-timers": 1,
  "align-timers": 2,
  "hold-timers": 1,
  "election-timeout": 1,
  "resume-all": 2,
  "big-outage": 1,
  "wipe-disk": 1,
  "break-rules": 1,
  "local-read": 1,
  retry: 3,
};

function randomGroups({ hosts }: World, random: RandomGenerator): number[][] {
  const sides = hosts.map(() => random.below(3));
  return [0, 1].map((side) => hosts.filter((_, at) => sides[at] === side).map(({ id }) => id));
}

function press(type: Button, world: World, random: RandomGenerator): Action {
  const { hosts, network, setup } = world;
  const anyone = (): number => random.oneOf(hosts)?.id ?? 1;
  const node = (random.happens(300) ? leaderOf(world)?.id : undefined) ?? anyone();
  const key = random.happens(800) ? "x" : "y";
  const id = random.oneOf(network.inFlight)?.id ?? 1;
  const latency = random.between(setup.pace.latency / 2, setup.pace.latency * 6);
  switch (type) {
    case "write":
      return { type, node, key, value: String(random.below(6)) };
    case "read":
    case "local-read":
      return { type, node, key };
    case "retry": {
      const request = random.oneOf(clientRequestsOf(world))?.request.id ?? 1;
      return { type, node, request, keepsSerial: random.happens(500) };
    }
    case "clock-speed":
      return { type, node, speed: random.oneOf([100, 500, 1_000, 3_000]) ?? 1_000 };
    case "partition":
      return { type, groups: randomGroups(world, random) };
    case "heal-link":
      return { type, from: node, to: anyone(), both: random.happens(500) };
    case "cut-link":
    case "cut":
      return { type, from: node, to: anyone() };
    case "slow-path":
      return { type, from: node, to: anyone(), latency, jitter: 0 };
    case "latency":
      return { type, latency, jitter: latency };
    case "loss":
    case "duplication":
    case "reordering":
      return { type, permille: random.below(400) };
    case "drop-message":
      return { type, id };
    case "delay-message":
      return { type, id, by: 5 * latency };
    case "change-members": {
      const changes = [
        { type: random.happens(500) ? "remove" : "add-learner", node },
        { type: "add-voter", node: hosts.length + 1 },
      ] as const;
      return { type, change: { transition: random.happens(500) ? "auto" : "explicit", changes } };
    }
    case "break-rules":
      return { type, faults: ["votes-twice"] };
    case "election-timeout":
      return { type, timeout: setup.pace.election * 2 };
    case "hold-timers":
    case "pre-vote":
    case "check-quorum":
    case "autopilot":
      return { type, on: random.happens(600) };
    case "add-voter":
    case "add-learner":
    case "leave-joint":
    case "heal":
    case "spread-timers":
    case "align-timers":
    case "resume-all":
    case "big-outage":
      return { type };
    case "crash":
    case "restart":
    case "pause":
    case "resume":
    case "time-out-now":
    case "isolate":
    case "reconnect":
    case "compact":
    case "wipe-disk":
    case "transfer-leadership":
    case "remove-node":
      break;
  }

  return { type, node };
}

export interface PlayedRun {
  readonly run: Run;
  /** All that happened, from the first event on. */
  readonly facts: readonly WorldFact[];
}

/** Plays the run of each seed. */
export function studentsOf(exercise: Exercise): (seed: number) => PlayedRun {
  const decoded = decodeRun(encodeRun(startOf(exercise)));
  if (!decoded.ok) throw new Error(decoded.error);

  const start = decoded.value;
  const startFacts: WorldFact[] = [];
  const startWorld = replay(start, { onFact: (fact) => startFacts.push(fact) }).world;
  const solved = solve(exercise);
  const solution = solved.actions.slice(start.actions.length);

  return (seed) => {
    const random = new RandomGenerator(randomStateFor(seed, 0));
    // Each run leaves out half of the buttons, so that those that undo each other also occur alone.
    const buttons = (Object.keys(WEIGHTS) as Button[])
      .filter(() => random.happens(500))
      .flatMap((button) => Array.from({ length: WEIGHTS[button] }, () => button));

    // In turn: only random presses; a part of the solution first; the solution, disturbed.
    const kind = seed % 3;
    const kept = solution.slice(0, [0, random.between(1, solution.length), Infinity][kind]);
    const from = kind === 1 ? (kept.at(-1)?.at ?? 0) : start.until;
    const to = kind === 2 ? solved.until : from + seconds(random.between(3, 40));

    const presses = Array.from({ length: random.between(1, kind === 2 ? 6 : 40) }, () => ({
      at: random.between(from, to),
      action: undefined,
    }));

    const facts: WorldFact[] = [...startFacts];
    const actions: TimedAction[] = [...start.actions];
    const onFact = (fact: WorldFact): void => void facts.push(fact);
    let world = startWorld;
    for (const planned of [...kept, ...presses].toSorted((a, b) => a.at - b.at)) {
      world = advance(world, planned.at, { onFact }).world;
      const action = planned.action ?? press(random.oneOf(buttons) ?? "heal", world, random);
      actions.push(timedAction(world, action));
      world = worldAfter(world, action, onFact).world;
    }

    const until = to + random.below(seconds(12));
    advance(world, until, { onFact });
    return { run: { setup: start.setup, actions, until }, facts };
  };
}
