/** A simulated run of own views, with its truth taken from the simulator and not from any stream. */
import type { Host } from "#classroom/core/simulation/index.ts";
import { EPOCH, nameOf } from "../simulated-cluster.ts";
import { type Habits, drawHabits } from "./habits.ts";
import { ownViewOf } from "./own-view.ts";
import { type Step, type Trace, traceOf } from "./trace.ts";
import { type Second, type ViewRun, faultAt, victimsOf } from "./view-run.ts";

/** Nothing is judged for so long after a fault or repair, and after any other change. */
const AFTER_SCHEDULED_S = 7;
const AFTER_OTHER_S = 3;
const WRITE_MS = 2_500;

export function simulatedViews(
  seed: number,
  fixed: Partial<Habits> = {},
  trace = traceOf(seed),
): ViewRun {
  const truth = { schedule: trace.schedule, reigns: trace.reigns, seconds: secondsIn(trace) };

  const withHabits = (habits: Habits): ViewRun => {
    const hosts = trace.steps[0]!.hosts.map(({ id }) => ({
      name: nameOf(id),
      stream: ownViewOf(id, trace, habits),
    }));
    return { ...truth, name: `seed-${seed}`, seed, start: EPOCH, hosts, habits, withHabits };
  };

  return withHabits({ ...drawHabits(seed), ...fixed });
}

function claimantsIn({ hosts }: Step): readonly Host[] {
  return hosts.filter(({ status, raft }) => status === "running" && raft.role === "leader");
}

function secondsIn(trace: Trace): readonly Second[] {
  const steps = trace.steps.filter(({ at }) => at % 1_000 === 0);
  const seconds = steps.map((step) => secondOf(step, trace));

  const gists = seconds.map(({ kind, takePart }, index) => {
    const terms = claimantsIn(steps[index]!).map(({ raft }) => raft.term);
    return JSON.stringify([kind, takePart, terms]);
  });

  const scheduled = [0, ...trace.schedule.flatMap(({ from, until }) => [from, until])];
  return seconds.map((second) => {
    const { at } = second;
    const isNear = scheduled.some((change) => at >= change - 1 && at <= change + AFTER_SCHEDULED_S);
    const isSteady = gists.slice(at - AFTER_OTHER_S, at + 2).every((gist) => gist === gists[at]);
    return isNear || !isSteady ? { ...second, kind: "unjudged" } : second;
  });
}

function secondOf(step: Step, { schedule, writtenAt }: Trace): Second {
  const at = step.at / 1_000;
  const namesOf = (hosts: readonly Host[]): string[] => hosts.map(({ id }) => nameOf(id));
  const sideOf = (id: Host["id"]): boolean => victimsOf("cut", schedule, at).includes(nameOf(id));
  const running = step.hosts.filter(({ status }) => status === "running");
  const claimants = claimantsIn(step);
  const [leader] = claimants.toSorted((a, b) => b.raft.term - a.raft.term);

  const takePart = running.filter(
    ({ id, raft }) =>
      raft.term === leader?.raft.term &&
      raft.leader === leader.id &&
      sideOf(id) === sideOf(leader.id),
  );

  const hasWritten = writtenAt.some((each) => Math.abs(each - step.at) <= WRITE_MS / 2);
  const writes = step.conditions.writesPerSecond === 0 ? null : hasWritten;

  return {
    at,
    kind: takePart.length === step.hosts.length && writes !== false ? "sound" : "faulty",
    fault: faultAt(schedule, at)?.fault ?? null,
    leader: leader === undefined ? null : nameOf(leader.id),
    claimToLead: namesOf(claimants),
    takePart: namesOf(takePart),
    running: namesOf(running),
    writes,
  };
}
