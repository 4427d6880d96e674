/** Injects failures into a simulated cluster, and repairs them. */
import { type NodeId, quorumSize } from "../../raft/index.ts";
import type { WorldDraft } from "../world/draft.ts";
import type { Host } from "../world/host.ts";
import { isCut } from "../world/network.ts";
import { RandomGenerator } from "../world/random-generator.ts";
import type { Microseconds } from "../inputs/time.ts";
import { type Autopilot, type InjectedFailure, leaderOf, randomPause } from "../world/world.ts";
import type { Action } from "../inputs/action.ts";
import { perform } from "./perform.ts";

export function runAutopilot(draft: WorldDraft, autopilot: Autopilot): void {
  const random = new RandomGenerator(autopilot.randomState);
  let { nextFailureAt } = autopilot;
  const failures = [...autopilot.failures];
  const over = failures.findIndex(({ repairAt }) => repairAt <= draft.now);
  if (over === -1) {
    nextFailureAt = draft.now + randomPause(random, autopilot.setup.every);
    const failure = injectFailure(draft, autopilot, random);
    if (failure !== undefined) failures.push(failure);
  } else {
    const [failure] = failures.splice(over, 1);
    for (const action of failure?.repair ?? []) perform(draft, action);
  }

  const dueAt = Math.min(nextFailureAt, ...failures.map(({ repairAt }) => repairAt));
  draft.autopilot = { ...autopilot, randomState: random.state, dueAt, nextFailureAt, failures };
}

/** Tries the failures in order from a random one, and injects the first that is possible now. */
function injectFailure(
  draft: WorldDraft,
  { setup, failures }: Autopilot,
  random: RandomGenerator,
): InjectedFailure | undefined {
  const first = random.below(FAILURE_PLANNERS.length);
  for (let index = 0; index < FAILURE_PLANNERS.length; index++) {
    const planner = FAILURE_PLANNERS[(first + index) % FAILURE_PLANNERS.length];
    const plan = planner?.({ draft, random, setup, failures });
    if (plan === undefined) continue;
    const isDone = plan.actions.map((action) => perform(draft, action) === undefined);
    if (!isDone.includes(true)) continue;
    return { kind: plan.kind, repair: plan.repair, repairAt: draft.now + plan.duration };
  }

  return undefined;
}

interface AutopilotContext extends Pick<Autopilot, "setup" | "failures"> {
  readonly draft: WorldDraft;
  readonly random: RandomGenerator;
}

interface FailurePlan extends Omit<InjectedFailure, "repairAt"> {
  readonly actions: readonly Action[];
  readonly duration: Microseconds;
}

/** Returns undefined when the failure is impossible now, or would cost too many nodes. */
type FailurePlanner = (context: AutopilotContext) => FailurePlan | undefined;

/** Failures listed twice happen twice as often. */
const FAILURE_PLANNERS: readonly FailurePlanner[] = [
  crashLeader,
  crashLeader,
  crashOther,
  (context) => failureOf(context, leaderOf(context.draft), "pause"),
  (context) =>
    failureOf(context, isSplit(context) ? undefined : leaderOf(context.draft), "isolate"),
  splitNetwork,
  splitNetwork,
  slowDown,
  loseMessages,
  handOver,
  loseQuorum,
];

function crashLeader(context: AutopilotContext): FailurePlan | undefined {
  return failureOf(context, leaderOf(context.draft), "crash");
}

function crashOther(context: AutopilotContext): FailurePlan | undefined {
  const leader = leaderOf(context.draft);
  const others = healthy(context).filter(({ id }) => id !== leader?.id);
  return failureOf(context, context.random.oneOf(others), "crash");
}

const REPAIRS = { crash: "restart", pause: "resume", isolate: "reconnect" } as const;

/** Plans the failure of one host, if the quorum can spare it. */
function failureOf(
  context: AutopilotContext,
  host: Host | undefined,
  type: keyof typeof REPAIRS,
): FailurePlan | undefined {
  if (!host || !healthy(context).includes(host) || spareVoters(context) < 1) return undefined;
  const node = host.id;
  const kind = type === "isolate" ? "split" : type;
  return forAWhile(context, kind, [{ type, node }], [{ type: REPAIRS[type], node }]);
}

/** Plans a partition in which the larger side keeps its quorum. */
function splitNetwork(context: AutopilotContext): FailurePlan | undefined {
  const { draft, random } = context;
  const spare = spareVoters(context);
  if (isSplit(context) || spare < 1) return undefined;

  const order = shuffled(random, healthy(context));
  const smaller = order.slice(0, random.between(1, spare)).map(({ id }) => id);
  const larger = draft.hosts.map(({ id }) => id).filter((id) => !smaller.includes(id));
  if (larger.length === 0) return undefined;

  const groups = [smaller.toSorted((a, b) => a - b), larger];
  const repair = { type: "partition", groups: [] } as const;
  return forAWhile(context, "split", [{ type: "partition", groups }], [repair]);
}

function slowDown(context: AutopilotContext): FailurePlan | undefined {
  const { draft, random, failures } = context;
  if (failures.some(({ kind }) => kind === "slow")) return undefined;

  const host = random.oneOf(healthy(context));
  const { latency, jitter } = draft.network;
  if (host === undefined || draft.network.slow.length > 0) return undefined;

  const others = draft.hosts.filter(({ id }) => id !== host.id);
  const both = others.flatMap(({ id }) => [
    { from: host.id, to: id },
    { from: id, to: host.id },
  ]);

  const withSpeed = (factor: number): readonly Action[] =>
    both.map((path) => {
      return { type: "slow-path", ...path, latency: latency * factor, jitter: jitter * factor };
    });

  return forAWhile(context, "slow", withSpeed(4), withSpeed(1));
}

function loseMessages(context: AutopilotContext): FailurePlan | undefined {
  const { draft, random, failures } = context;
  const permille = random.between(50, 250);
  if (failures.some(({ kind }) => kind === "loss") || draft.network.loss > 0) return undefined;
  const repair = { type: "loss", permille: 0 } as const;
  return forAWhile(context, "loss", [{ type: "loss", permille }], [repair]);
}

function handOver({ draft, random }: AutopilotContext): FailurePlan | undefined {
  const leader = leaderOf(draft);
  const others = draft.hosts.filter(
    ({ id, status }) => id !== leader?.id && status === "running" && votersOf(draft).includes(id),
  );
  const heir = random.oneOf(others);
  if (leader === undefined || heir === undefined) return undefined;
  const actions: readonly Action[] = [{ type: "transfer-leadership", node: heir.id }];
  return { kind: "transfer", actions, repair: [], duration: draft.setup.pace.election };
}

/** Crashes enough voters to lose the quorum, for less than the longest allowed outage. */
function loseQuorum(context: AutopilotContext): FailurePlan | undefined {
  const { random, setup } = context;
  // Use only half of the allowed outage, because an election must still follow the repair.
  const duration = Math.floor(setup.longestOutage / 2);
  if (isSplit(context) || spareVoters(context) < 1 || duration < 1) return undefined;

  const count = spareVoters(context) + 1;
  const nodes = shuffled(random, healthy(context)).slice(0, count);

  return {
    kind: "outage",
    actions: nodes.map(({ id }) => ({ type: "crash", node: id })),
    repair: nodes.map(({ id }) => ({ type: "restart", node: id })),
    duration,
  };
}

/** A failure that lasts long enough for an election, so that it has an effect. */
function forAWhile(
  { draft, random }: AutopilotContext,
  kind: string,
  actions: readonly Action[],
  repair: readonly Action[],
): FailurePlan {
  const { election } = draft.setup.pace;
  return { kind, actions, repair, duration: election * 2 + random.below(election * 3) };
}

/** How many voters can still fail without losing the quorum. */
function spareVoters(context: AutopilotContext): number {
  const voters = votersOf(context.draft);
  return healthy(context).length - quorumSize(voters.length);
}

/** The running voters, without those that are cut off from half of them or more. */
function healthy({ draft }: AutopilotContext): readonly Host[] {
  const voters = votersOf(draft);
  const running = draft.hosts.filter(
    ({ id, status }) => status === "running" && voters.includes(id),
  );
  return running.filter(({ id }) => {
    const cut = running.filter((other) => isCut(draft.network, id, other.id)).length;
    return cut * 2 < running.length;
  });
}

/** The voters according to the leader, or else to the host that has applied the most entries. */
function votersOf(draft: WorldDraft): readonly NodeId[] {
  let newest = leaderOf(draft);
  for (const host of newest === undefined ? draft.hosts : []) {
    if (newest === undefined || host.machine.applied > newest.machine.applied) newest = host;
  }
  return newest?.raft.membership.voters ?? [];
}

function isSplit({ draft, failures }: AutopilotContext): boolean {
  const { groups, isolated } = draft.network;
  return groups.length + isolated.length > 0 || failures.some(({ kind }) => kind === "split");
}

function shuffled<T>(random: RandomGenerator, items: readonly T[]): readonly T[] {
  const left = [...items];
  return items.map((item) => left.splice(random.below(left.length), 1)[0] ?? item);
}
