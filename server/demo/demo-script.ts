/** What the demo does when left alone: slow writes, and one failure at a time, for ever. */
import type { Audience } from "./audience.ts";
import type { DemoNetwork, NetworkStep } from "./demo-network.ts";

/** The one key that the demo's client writes and reads. */
export const DEMO_KEY = "x";

export interface DemoMember {
  readonly id: number;
  readonly uuid: string;
  readonly name: string;
  /** A member that starts or is frozen is neither running nor down. */
  readonly isRunning: boolean;
  readonly isDown: boolean;
  readonly isFrozen: boolean;
  /** It runs and believes that it leads. */
  readonly isLeading: boolean;
  /** The ids of the writes that were asked of it, got no answer, and can be retried. */
  readonly unanswered: readonly number[];
}

/** What the script and the buttons need to know of a simulated or a real cluster. */
export interface DemoCluster {
  readonly members: readonly DemoMember[];
  /** The leader of the highest term. */
  readonly leader: number | undefined;
  /** As that leader knows them. */
  readonly voters: readonly number[];
  readonly network: DemoNetwork;
  readonly canFreeze: boolean;
  /** The values count the writes from 1. */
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

/** These are actions of the simulator too. */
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
  /** From the script's beginning. */
  readonly atMs: number;
  /** The steps depend on the cluster at that time. */
  readonly steps: (cluster: DemoCluster) => readonly DemoStep[];
}

interface ScriptOptions {
  /** Whether anything fails between the writes. */
  readonly chaos: boolean;
  /** Writes right after the leader is cut off, for a leader that steps down before the next write. */
  readonly writesIntoSplit?: boolean;
  /** The first failure, and all that follows it, waits until this audience is ready. */
  readonly audience?: Audience | undefined;
}

/** The first write is committed before the first failure. */
const FIRST_WRITE_AFTER_MS = 500;
const WRITE_EVERY_MS = 8_000;
const WRITE_INTO_SPLIT_AFTER_MS = 1_500;
/** Leaves time for a split vote within a viewer's first 15 s. */
const FIRST_AFTER_MS = 3_000;
/** The script waits in whole steps, so that a seed gives the same run on any quick machine. */
const WAIT_STEP_MS = 2_000;
const CALM_MS = 14_000;

interface StagedFailure {
  readonly lastsMs: number;
  readonly cutsOffLeader?: boolean;
  /** `voters`: the leader first. */
  steps(voters: readonly number[]): DemoStep[];
}

const crash = (node: number): DemoStep => ({ type: "crash", node });
export const majorityOf = ({ length }: readonly number[]): number => Math.floor(length / 2) + 1;
/** The largest minority; of two voters, one. */
export const minorityOf = (voters: readonly number[]): number =>
  Math.max(1, voters.length - majorityOf(voters));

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
  steps: (voters) => voters.slice(0, majorityOf(voters)).map(crash),
};

/** Cuts off a minority. Without the leader, it returns with a newer term and an older log. */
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

/** Crashes are more than a minute apart, so that no node seems to keep going down. */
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

/** Take each line only after performing the one before: its time may depend on the audience. */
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
  yield* writesUntil(FIRST_AFTER_MS);
  const waitedMs = audience === undefined ? 0 : yield* waitFor(audience);
  atMs += waitedMs;
  for (const failure of failures(FIRST_AFTER_MS + waitedMs, writesIntoSplit)) {
    yield* writesUntil(failure.atMs);
    yield failure;
  }
}

/** Yields empty lines until the audience is ready, and returns the first failure's delay. */
function* waitFor(audience: Audience): Generator<ScriptLine, number> {
  for (let waitedMs = 0; ; waitedMs += WAIT_STEP_MS) {
    yield { atMs: FIRST_AFTER_MS + waitedMs, steps: () => [] };
    if (audience.isReady()) return waitedMs;
  }
}

/** Who wins each election decides whom the next failure hits. */
function* failures(fromMs: number, writesIntoSplit: boolean): Iterable<ScriptLine> {
  let atMs = fromMs;
  for (;;) {
    for (const failure of FAILURES) {
      yield { atMs, steps: (cluster) => stepsOf(failure, cluster) };
      if (writesIntoSplit && failure.cutsOffLeader === true)
        yield { atMs: atMs + WRITE_INTO_SPLIT_AFTER_MS, steps: writeToLeaders };
      yield { atMs: atMs + failure.lastsMs, steps: () => REPAIR };
      atMs += failure.lastsMs + CALM_MS;
    }
  }
}

function stepsOf(failure: StagedFailure, cluster: DemoCluster): readonly DemoStep[] {
  const voters = votersFromLeader(cluster);
  return voters.length === 0 ? [] : failure.steps(voters);
}

/** Neighbours on the ring fail together, so the voters are listed from the leader onwards. */
export function votersFromLeader({ leader, voters }: DemoCluster): readonly number[] {
  if (leader === undefined) return [];
  const first = voters.indexOf(leader);
  return [...voters.slice(first), ...voters.slice(0, first)];
}

/** A leader that is cut off accepts a write too, which is how one gets lost. */
export function writeToLeaders({ members, nextValue }: DemoCluster): readonly DemoStep[] {
  return members
    .filter(({ isLeading }) => isLeading)
    .map(({ id }, at) => ({ type: "write", node: id, key: DEMO_KEY, value: `${nextValue + at}` }));
}
