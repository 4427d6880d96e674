/** What the demo does when left alone: slow writes, and one failure at a time, for ever. */
import { majorityOf } from "#viewer/core/cluster/index.ts";
import type { Audience } from "./audience.ts";
import type { DemoNetwork, NetworkStep } from "./demo-network.ts";

/** The one key that the demo's client writes and reads. */
export const DEMO_KEY = "x";

export interface DemoMember {
  readonly id: number;
  readonly uuid: string;
  readonly name: string;
  /** A member that is starting or frozen is neither running nor down. */
  readonly isRunning: boolean;
  readonly isDown: boolean;
  readonly isFrozen: boolean;
  /** Whether the member is running and believes that it is the leader. */
  readonly isLeading: boolean;
  /** The ids of the writes that this member didn't answer, and that can be retried. */
  readonly unanswered: readonly number[];
}

/** What the script and the buttons need to know of a simulated or a real cluster. */
export interface DemoCluster {
  readonly members: readonly DemoMember[];
  /** The leader of the highest term. */
  readonly leader: number | undefined;
  /** The ids of the voters, according to the leader. */
  readonly voters: readonly number[];
  readonly network: DemoNetwork;
  readonly canFreeze: boolean;
  /** The value of the next write. The demo writes 1, 2, 3 and so on. */
  readonly nextValue: number;
}

export type ClientStep =
  | { readonly type: "write"; readonly node: number; readonly key: string; readonly value: string }
  | { readonly type: "read"; readonly node: number; readonly key: string }
  | { readonly type: "local-read"; readonly node: number; readonly key: string }
  | {
      readonly type: "retry";
      readonly node: number;
      readonly request: number;
      readonly keepsSerial: boolean;
    };

/**
 * One thing that the demo does to its cluster. Each step is also a valid action of the simulator.
 */
export type DemoStep =
  | ClientStep
  | NetworkStep
  | { readonly type: "crash"; readonly node: number }
  | { readonly type: "restart"; readonly node: number }
  | { readonly type: "pause"; readonly node: number }
  | { readonly type: "resume"; readonly node: number }
  | { readonly type: "transfer-leadership"; readonly node: number }
  | { readonly type: "resume-all" };

export interface ScriptLine {
  /** When the line is due, in milliseconds since the script began. */
  readonly atMs: number;
  /** The steps depend on the cluster at that time. */
  readonly steps: (cluster: DemoCluster) => readonly DemoStep[];
}

interface ScriptOptions {
  /** Whether anything fails between the writes. */
  readonly chaos: boolean;
  /**
   * Adds a write right after the leader is cut off. A real etcd leader may step down before the
   * next regular write.
   */
  readonly writesIntoSplit?: boolean;
  /** The first failure, and all that follows it, waits until this audience is ready. */
  readonly audience?: Audience | undefined;
}

/** The time of the first write, early enough for it to be committed before the first failure. */
const FIRST_WRITE_AFTER_MS = 500;
const WRITE_EVERY_MS = 8_000;
const WRITE_INTO_SPLIT_AFTER_MS = 1_500;
/** The time of the first failure. Even after a split vote, viewers see a new leader within 15 s. */
const FIRST_FAILURE_AFTER_MS = 3_000;
/**
 * The script waits for its audience in multiples of this time, so that small differences in loading
 * time don't change a seed's run.
 */
const WAIT_STEP_MS = 2_000;
const CALM_MS = 14_000;

interface StagedFailure {
  readonly lastsMs: number;
  readonly cutsOffLeader?: boolean;
  /** The steps that cause the failure. `voters` begins with the leader. */
  steps(voters: readonly number[]): DemoStep[];
}

const crash = (node: number): DemoStep => ({ type: "crash", node });
/** The size of the largest minority, but at least one. */
export const minorityOf = (voters: readonly number[]): number =>
  Math.max(1, voters.length - majorityOf({ voters: voters.length }));

const LEADER_CRASH: StagedFailure = {
  lastsMs: 16_000,
  steps: (voters) => voters.slice(0, 1).map(crash),
};

const HANDOVER: StagedFailure = {
  lastsMs: 3_000,
  steps: (voters) => voters.slice(1, 2).map((node) => ({ type: "transfer-leadership", node })),
};

const MAJORITY_CRASH: StagedFailure = {
  lastsMs: 8_000,
  steps: (voters) => voters.slice(0, majorityOf({ voters: voters.length })).map(crash),
};

/**
 * Cuts off a minority. A minority without the leader rejoins with a newer term and an older log.
 */
function partition(side: "with the leader" | "without it"): StagedFailure {
  const cutsOffLeader = side === "with the leader";
  return {
    lastsMs: 22_000,
    cutsOffLeader,
    steps(voters) {
      const size = minorityOf(voters);
      const minority = cutsOffLeader ? voters.slice(0, size) : voters.slice(-size);
      return [{ type: "partition", groups: [minority] }];
    },
  };
}

/**
 * The cycle of failures. Crashes are over a minute apart, so that no node seems to keep crashing.
 */
const FAILURES = [
  LEADER_CRASH,
  partition("with the leader"),
  HANDOVER,
  LEADER_CRASH,
  partition("without it"),
  MAJORITY_CRASH,
  HANDOVER,
  partition("with the leader"),
];

const REPAIR: readonly DemoStep[] = [{ type: "resume-all" }, { type: "partition", groups: [] }];

/**
 * The endless script. Perform each line before taking the next, whose time may depend on the
 * audience.
 */
export function* demoScript({
  chaos,
  writesIntoSplit = false,
  audience,
}: ScriptOptions): Iterable<ScriptLine> {
  let atMs = FIRST_WRITE_AFTER_MS;
  function* writesUntil(end: number): Iterable<ScriptLine> {
    for (; atMs < end; atMs += WRITE_EVERY_MS) yield { atMs, steps: writeToLeaders };
  }

  if (!chaos) yield* writesUntil(Infinity);
  yield* writesUntil(FIRST_FAILURE_AFTER_MS);
  const waitedMs = audience === undefined ? 0 : yield* waitFor(audience);
  atMs += waitedMs;

  for (const failure of failures(FIRST_FAILURE_AFTER_MS + waitedMs, writesIntoSplit)) {
    yield* writesUntil(failure.atMs);
    yield failure;
  }
}

/** Yields empty lines until the audience is ready, and returns the first failure's delay. */
function* waitFor(audience: Audience): Generator<ScriptLine, number> {
  for (let waitedMs = 0; ; waitedMs += WAIT_STEP_MS) {
    yield { atMs: FIRST_FAILURE_AFTER_MS + waitedMs, steps: () => [] };
    if (audience.isReady()) return waitedMs;
  }
}

/** Yields each failure and its repair, for ever. The victims depend on who leads at that time. */
function* failures(fromMs: number, writesIntoSplit: boolean): Iterable<ScriptLine> {
  let atMs = fromMs;
  for (;;) {
    for (const failure of FAILURES) {
      yield { atMs, steps: (cluster) => stepsOf(failure, cluster) };
      if (writesIntoSplit && failure.cutsOffLeader === true) {
        yield { atMs: atMs + WRITE_INTO_SPLIT_AFTER_MS, steps: writeToLeaders };
      }
      yield { atMs: atMs + failure.lastsMs, steps: () => REPAIR };
      atMs += failure.lastsMs + CALM_MS;
    }
  }
}

function stepsOf(failure: StagedFailure, cluster: DemoCluster): readonly DemoStep[] {
  const voters = votersFromLeader(cluster);
  return voters.length === 0 ? [] : failure.steps(voters);
}

/**
 * The voters in ring order, starting at the leader, so that members who fail together are
 * neighbours.
 */
export function votersFromLeader({ leader, voters }: DemoCluster): readonly number[] {
  if (leader === undefined) return [];
  const first = voters.indexOf(leader);
  return [...voters.slice(first), ...voters.slice(0, first)];
}

/**
 * Sends a write to every member that claims to lead. A leader that is cut off loses its write
 * later.
 */
export function writeToLeaders({ members, nextValue }: DemoCluster): readonly DemoStep[] {
  return members
    .filter(({ isLeading }) => isLeading)
    .map(({ id }, at) => ({ type: "write", node: id, key: DEMO_KEY, value: `${nextValue + at}` }));
}
