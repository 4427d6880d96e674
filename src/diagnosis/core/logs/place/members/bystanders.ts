/** Drops the lines of processes that have never taken part in the cluster. */
import { groupBy } from "#viewer/core/base/index.ts";
import type { LoggedFact } from "../../read/log-fact.ts";
import { besideElections } from "../../read/records/fact-kinds.ts";
import { CLOCK_ERROR_MS } from "../../read/times.ts";

export function withoutBystanders(facts: readonly LoggedFact[]): readonly LoggedFact[] {
  return withoutFailedStarts(withoutClients(facts));
}

/**
 * Drops the lines of clients, which may follow a server's in a paste, unless nothing else is left.
 */
function withoutClients(facts: readonly LoggedFact[]): readonly LoggedFact[] {
  if (!besideElections(facts).some(({ fact }) => fact.type === "client")) return facts;
  // Keep Kafka logs without Raft, since the brokers' starts and crashes are all that we can report.
  if (facts.every(({ system, fact }) => system === "Kafka" && fact.type !== "role")) return facts;

  const dropped = new Set<LoggedFact>();
  for (const own of groupBy(facts, ({ source }) => source).values()) {
    if (own[0].system === "OVSDB") {
      if (isOfOvnClient(own)) for (const each of own) dropped.add(each);
      continue;
    }

    /** The current process's facts so far, which are dropped if it turns out to be a client. */
    let process: LoggedFact[] = [];
    let isClient = false;
    for (const logged of own) {
      const { type } = logged.fact;
      const isShutdown = logged.fact.trouble === "shutdown";
      const isOfAny = isShutdown || ["started", "named", "mentions", "client"].includes(type);
      if (type === "started" || !isOfAny) {
        process = [];
        isClient = false;
      }

      if (isOfAny) process.push(logged);
      isClient ||= type === "client";
      if (isClient) for (const each of process.splice(0)) dropped.add(each);
    }
  }

  return dropped.size < facts.length ? facts.filter((each) => !dropped.has(each)) : facts;
}

/** Whether a log is an OVN client's. It must have no Raft lines, as a server may share the file. */
function isOfOvnClient(facts: readonly LoggedFact[]): boolean {
  const types = new Set(facts.map(({ fact }) => fact.type));
  const ofAny = new Set(["client", "trouble", "reconnected", "mentions"]);
  return types.has("client") && [...types].every((type) => ofAny.has(type));
}

/** Drops the lines of a duplicate process that exited because the running member held its port. */
function withoutFailedStarts(facts: readonly LoggedFact[]): readonly LoggedFact[] {
  const failures = besideElections(facts).filter(({ fact }) => fact.type === "port-taken");
  if (failures.length === 0) return facts;

  const bySource = groupBy(failures, ({ source }) => source);
  /** The sources in which a duplicate process has started, but has not logged its failure yet. */
  const failing = new Set<string>();

  /**
   * The failures already passed. With whole seconds, the next start may have the same timestamp.
   */
  const past = new Set<LoggedFact>();
  const kept = facts.filter((logged) => {
    const { fact, source, time } = logged;
    const endsIt = (failure: LoggedFact): boolean =>
      !past.has(failure) &&
      failure.time.at >= time.at &&
      failure.time.at - time.at <= CLOCK_ERROR_MS;
    if (fact.type === "port-taken") failing.delete(source);

    // Drop only the duplicate's shutdown. One from before its start belongs to the real member.
    if (fact.type === "trouble") return fact.trouble !== "shutdown" || !failing.has(source);
    if (!["started", "named", "port-taken"].includes(fact.type)) return true;

    const fails = bySource.get(source)?.some(endsIt) === true;
    if (fact.type === "port-taken") past.add(logged);
    if (fails && fact.type === "started") failing.add(source);
    return !fails;
  });

  return kept.length > 0 ? kept : facts;
}
