/** Tells whether logs have Raft's own lines about leaders, or only those of the application. */
import type { LoggedFact } from "./log-fact.ts";

/**
 * The best lines that logs have about leaders:
 * - `raft`: Raft's own.
 * - `announcements`: the application names each leader, but no reason for a change.
 * - `own wins`: the application says at most when it leads, so others may have led in between.
 */
export type LeaderSource = "raft" | "announcements" | "own wins";

export function findLeaderSource(facts: readonly LoggedFact[]): LeaderSource {
  if (facts.some(({ fact }) => fact.type === "role" || fact.type === "follows")) return "raft";
  return facts.some(({ fact }) => fact.type === "announced") ? "announcements" : "own wins";
}

/** Asks for more logs if there is only Kafka's `controller.log`, which lacks Raft's lines. */
export function doubtOfControllerLog(facts: readonly LoggedFact[]): string | undefined {
  if (facts[0]?.system !== "Kafka" || findLeaderSource(facts) === "raft") return undefined;
  if (!facts.some(isOfController)) return undefined;
  return "Raft's own lines are missing: add each controller's server.log";
}

/**
 * Both types of fact come from the application above Raft, which in Kafka is the controller:
 * - `noticed`: it gains or loses the lead, as in "Becoming the active controller at epoch 4".
 * - `announced`: it names the leader, as in "In the new epoch 4, the leader is 2."
 */
function isOfController({ fact }: LoggedFact): boolean {
  return fact.type === "noticed" || fact.type === "announced";
}
