/**
 * Finds out why a step did not end as Figure 2 says. The step is taken again with one option after
 * the other switched off, and an option that changes a difference is its cause. What remains must
 * be one of the simulator's known additions to the figure.
 */
import { FAULTS, type RaftOptions, isMember, isVoter, step as takeStep } from "../raft/index.ts";
import {
  type Difference,
  type NameOf,
  type Outcome,
  type Step,
  differencesOf,
  outcomeOf,
} from "./outcome.ts";
import { CAUSES } from "./rules.text.ts";

export interface Departure {
  /**
   * `allowed`: a sound variation of Raft. `unexplained`: a bug here or in the simulator, or a state
   * that only a broken rule leads to, such as a leader of term 0. One step can't tell which.
   */
  readonly kind: "allowed" | "broken" | "unexplained";
  readonly causes: readonly string[];
  readonly differences: readonly Difference[];
}

interface Cause {
  readonly text: string;
  readonly isBroken?: boolean;
}

export function departureOf(step: Step, expected: Outcome, name: NameOf): Departure | undefined {
  const differences = differencesOf(expected, outcomeOf(step), name);
  if (differences.length === 0) return undefined;

  const causes: (Cause | undefined)[] = [];
  let plainer = step;
  let left = differences;
  for (const [cause, change] of switchesOf(step.before.options)) {
    plainer = withOptions(plainer, change);
    const now = differencesOf(expected, outcomeOf(plainer), name);
    const stays = (old: Difference): boolean =>
      now.some(({ label, actual }) => label === old.label && actual === old.actual);
    if (!left.every(stays)) causes.push(cause);
    left = left.filter(stays);
  }

  causes.push(...left.map((difference) => additionBehind(difference, step)));
  const kind = causes.some((cause) => cause?.isBroken) ? "broken" : "allowed";

  return {
    kind: causes.includes(undefined) ? "unexplained" : kind,
    causes: [...new Set(causes.flatMap((cause) => cause?.text ?? []))],
    differences,
  };
}

/** The same step, had the server had other options. */
export function withOptions({ before, input }: Step, change: Partial<RaftOptions>): Step {
  const node = { ...before, options: { ...before.options, ...change } };
  return { before: node, input, output: takeStep(node, input) };
}

type Switch = readonly [Cause, Partial<RaftOptions>];

/** The changes that lead, one after the other, from these options to the paper's. */
function switchesOf({ broken, checkQuorum, rules }: RaftOptions): readonly Switch[] {
  const faults = FAULTS.filter(({ id }) => broken.includes(id));
  const switches = faults.map(({ title }, place): Switch => [
    { text: CAUSES.broken(title), isBroken: true },
    { broken: faults.slice(place + 1).map(({ id }) => id) },
  ]);
  if (checkQuorum) switches.push([{ text: CAUSES.checkQuorum }, { checkQuorum: false }]);
  if (rules !== "paper") switches.push([{ text: CAUSES[rules] }, { rules: "paper" }]);
  return switches;
}

/** Explains a difference that no option makes. Each cause covers only what it can change. */
function additionBehind(difference: Difference, step: Step): Cause | undefined {
  const { before, input, output } = step;
  const { field } = difference;
  const message = input.type === "message" ? input.message : undefined;
  const isRefused = output.refusal !== undefined;
  if (isRefused && message?.type.endsWith("-reply") && !isMember(before.membership, message.from)) {
    return { text: CAUSES.stranger };
  }

  const isWrite = input.type === "propose" || message?.type === "write-request";
  if (isRefused && isWrite && isMember(before.membership, before.transferee)) {
    return { text: CAUSES.transfer };
  }

  const isFromLeader = message !== undefined && ("entries" in message || "snapshot" in message);
  if (isFromLeader && before.role === "leader" && message.term === before.term) {
    return { text: CAUSES.twoLeaders, isBroken: true };
  }

  if (field === "nextIndex") return causeOfNextIndex(difference, step);
  // Once a change is committed, a leader may append the end of a joint membership, or step down.
  const isChanging =
    before.membership.autoLeave ||
    !isVoter(before.membership, before.id) ||
    output.committed.some(({ data }) => data.type === "change-members");

  const leads = before.role === "leader" || output.node.role === "leader";
  if (
    leads &&
    isChanging &&
    output.committed.length > 0 &&
    ["role", "lastEntry", "commitIndex"].includes(field)
  ) {
    return { text: CAUSES.members };
  }

  return undefined;
}

function causeOfNextIndex({ actual }: Difference, { before, input }: Step): Cause | undefined {
  if (input.type !== "message" || !("success" in input.message)) return undefined;
  const { from, success, index, lastLogIndex } = input.message;
  const old = before.progress.find(({ node }) => node === from)?.nextIndex ?? 0;
  const now = Number(actual);
  const { rules } = before.options;

  // etcd had moved nextIndex ahead in an earlier step, when it sent further entries.
  if (success) {
    return rules !== "paper" && now === old && old > index ? { text: CAUSES[rules] } : undefined;
  }

  if (index !== old - 1) return now === old ? { text: CAUSES.outdated } : undefined;
  return now === lastLogIndex + 1 ? { text: CAUSES.skipsBack } : undefined;
}
