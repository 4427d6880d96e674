/**
 * Finds out from RabbitMQ's logs that an operator has removed a node from the cluster, with the
 * command `forget_cluster_node`. No single line says so. The command logs up to three *steps*:
 *
 * 1. `cluster`: "Removing node c from cluster"
 * 2. `queues`: "Asked to remove all quorum queue replicas from node c"
 * 3. `streams`: "Asked to remove all stream replicas from node c"
 *
 * Each alone proves nothing: the first is only an attempt, and `rabbitmq-queues shrink` and
 * `rabbitmq-streams shrink` log the other two. Two in a row do. For example, if c is down, and a logs
 * the first line and within a second the next, then c was removed.
 */
import { entryOf } from "#viewer/core/base/index.ts";
import type { LoggedFact, RemovalStep } from "../../read/log-fact.ts";
import { besideElections } from "../../read/records/fact-kinds.ts";
import { factRecord } from "../../read/records/fact-record.ts";
import { QUIET_MS } from "../../read/times.ts";

/** For each step, the one that it follows, and how soon. */
const STEP_BEFORE: Partial<Record<RemovalStep, { step: RemovalStep; withinMs: number }>> = {
  // This follows a success at once. After a pause, somebody has shrunk the queues by hand.
  queues: { step: "cluster", withinMs: 1_000 },
  // The last queue may take 15 s to drop its replica.
  streams: { step: "queues", withinMs: 30_000 },
};

/**
 * Adds a removal where one log has two successive steps for a node that isn't running, unless that
 * attempt then fails.
 */
export function withForgottenNodes(facts: readonly LoggedFact[]): readonly LoggedFact[] {
  const events = besideElections(facts);
  if (!events.some(({ fact }) => fact.leaving !== undefined)) return facts;

  /** An attempt is the steps that a log has shown so far. The key is the log and the node. */
  const attempts = new Map<string, LoggedFact[]>();
  const runningPeers = new Map<LoggedFact["source"], Set<string>>();
  const removals = new Map<LoggedFact, LoggedFact>();
  for (const logged of events) {
    const { fact, source } = logged;
    // A node that starts knows nothing of its peers, and announces those that run once more.
    if (fact.type === "started") runningPeers.delete(source);

    const node = fact.leaving ?? fact.other;
    if (node === undefined) continue;

    const running = entryOf(runningPeers, source, () => new Set());
    if (fact.isClustered) running.add(node);
    if (fact.type === "peer-down" || fact.trouble === "lost-connection") running.delete(node);

    const key = `${source}\n${node}`;
    const earlier = attempts.get(key) ?? [];
    if (fact.type === "not-removed") {
      const undone = earlier.filter(({ time }) => logged.time.at - time.at <= QUIET_MS);
      for (const step of undone) removals.delete(step);
      attempts.delete(key);
    }

    if (stepIn(logged) === undefined) continue;

    const before = earlier.at(-1);
    const attempt = repeatsStep(logged, earlier) ? [] : earlier;
    attempt.push(logged);
    attempts.set(key, attempt);
    if (before === undefined || running.has(node) || !continues(logged, before)) continue;

    // A queue's own line is still needed, to tell which replicas are left.
    const proof = fact.leaving === undefined ? before : logged;
    removals.set(proof, factRecord(proof, undefined, { type: "removed", other: node }));
  }

  return removals.size === 0 ? facts : facts.map((logged) => removals.get(logged) ?? logged);
}

/** Whether a new attempt begins. Versions differ in the order of the steps, but log each once. */
function repeatsStep({ fact }: LoggedFact, attempt: readonly LoggedFact[]): boolean {
  return fact.step !== undefined && attempt.some((earlier) => earlier.fact.step === fact.step);
}

/** Older versions log the second step only queue by queue. */
function stepIn({ fact }: LoggedFact): RemovalStep | undefined {
  return fact.replica === undefined ? fact.step : "queues";
}

function continues(logged: LoggedFact, before: LoggedFact): boolean {
  const step = stepIn(logged);
  const expected = step && STEP_BEFORE[step];
  if (expected === undefined || expected.step !== stepIn(before)) return false;
  return logged.time.at - before.time.at <= expected.withinMs;
}
