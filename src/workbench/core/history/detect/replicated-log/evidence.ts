/** What single facts of the tape show of their members. A refusal or a request shows nothing. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { LogTape, ReplicationFact } from "../../../stream/journal/index.ts";
import type { Evidence } from "../../../stream/replicated-log/index.ts";
import { factsUntil } from "./tape-reader.ts";

export function evidenceBetween(tape: LogTape, from: Instant, to: Instant): readonly Evidence[] {
  const [begin, end] = [factsUntil(tape, from), factsUntil(tape, to)];
  return tape.chunks.flatMap(({ first, facts }) => {
    const skipped = Math.max(0, begin - first);
    return facts
      .slice(skipped, Math.max(0, end - first))
      .flatMap((fact, n) => evidenceOf(fact, first + skipped + n) ?? []);
  });
}

function evidenceOf(fact: ReplicationFact, order: number): Evidence | undefined {
  const moment = { at: fact.at, ts: fact.ts, order };
  if (fact.type === "report") {
    const { term = 0, lastLogIndex: lastIndex = 0, lastLogTerm: lastTerm = term } = fact.raft;
    return { ...moment, member: fact.member, term, lastIndex, lastTerm };
  }

  // A loss may be reported long after the call was sent.
  if (fact.type === "call" && !fact.withdraws) {
    const { leader: member, term, last: lastIndex } = fact;
    return { ...moment, member, role: "leader", term, lastIndex, lastTerm: term };
  }

  if (fact.type !== "reply" || fact.matched === undefined) return undefined;
  const { member, term, matched: lastIndex } = fact;
  return { ...moment, member, role: "follower", term, lastIndex, lastTerm: term };
}
