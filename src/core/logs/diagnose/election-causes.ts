/**
 * Gives an election the problem of the member that it concerns, if nothing else explains it, or if
 * the history only knows that the leader stopped.
 */
import type { Finding } from "../../diagnosis/index.ts";
import type { Problem } from "../../stream/protocol/index.ts";
import type { LogElection, LogHistory } from "../history/log-history.ts";
import { Course } from "./course.ts";
import { diagnosisFrom, findingsIn } from "./diagnose.ts";
import { during } from "../../base/index.ts";
import { firstReignFrom } from "../history/fact-index.ts";
import { isHint } from "../read/signs/sign.ts";

/** These are only effects, or the history has a cause of its own for them. */
const NO_CAUSES: ReadonlySet<string> = new Set(["unreachable", "no-majority", "leads", "added"]);

/** Changes the history in place, so that the diagnosis finds what is known of it already. */
export function withProblemsAsCauses(history: LogHistory): LogHistory {
  const { elections, signs, leaders } = history;
  const hasCrash = signs.some(({ sign }) => sign.isFatal);
  const isOpen = ({ confidence, cause }: LogElection, index: number): boolean =>
    cause === "stopped" ? hasCrash : confidence === "unknown" && index > 0;
  const mayExplain = signs.some(
    ({ sign }) => !NO_CAUSES.has(sign.kind) && sign.basis !== "supporting" && !isHint(sign),
  );
  if (!mayExplain || !elections.some(isOpen)) return history;
  const course = new Course(history, 0);
  const findings = findingsIn(course);
  const causesAmong = (some: readonly Finding[]): readonly Problem[] =>
    diagnosisFrom(
      some.filter(({ kind }) => !NO_CAUSES.has(kind)),
      course,
    ).problems.filter(({ effect }) => effect === "no-vote");
  const causes = causesAmong(findings);
  // Later crashes have not caused the election.
  const crashes = causesAmong(
    findings.flatMap((finding) => (finding.isFatal ? { ...finding, count: 1 } : [])),
  );
  const explained = elections.map((election, index): LogElection => {
    const { at, winner, candidates, culprit } = election;
    const hasStopped = election.cause === "stopped";
    const lasting = isOpen(election, index)
      ? during(hasStopped ? crashes : causes, at).filter(({ until }) => until !== at)
      : [];
    if (lasting.length === 0) return election;
    // A member with a problem asks in vain; a leader with one is replaced.
    const before = leaders[firstReignFrom(leaders, at) - 1];
    const concerned = winner === undefined ? candidates : before ? [before.leader] : [];
    const names = culprit === undefined ? concerned.map(({ name }) => name) : [culprit];
    const cause = lasting.find(({ members }) => names.some((name) => members.includes(name)));
    if (cause === undefined) return election;
    const evidence = cause.evidence.flatMap(({ file, line }) =>
      file && line ? { file, line } : [],
    );
    const confidence = hasStopped ? election.confidence : "probable";
    const brief = hasStopped ? `${culprit} ${cause.label}` : cause.title;
    return { ...election, reason: cause.sentence, brief, confidence, evidence };
  });
  return Object.assign(history, { elections: explained });
}
