/** Rules 2 and 11: a cluster is not healthy while a member's last word is that it has no leader. */
import { displayText } from "../../../../core/base/index.ts";
import { type ProblemFinding, changeBy } from "../../../../core/problems/index.ts";
import { between } from "../history/fact-index.ts";
import type { LeaderlessView } from "../history/log-history.ts";
import type { Lookup } from "../history/lookup.ts";
import { reachedBy } from "../history/requests.ts";
import { viewsAt } from "../history/views.ts";
import { CLOCK_ERROR_MS, RETRY_MS } from "../read/times.ts";
import { countIn, evidenceOf } from "./evidence.ts";

/** The members that keep asking for votes beside a leader, and that `known` doesn't explain. */
export function findLeaderless(
  lookup: Lookup,
  known: readonly ProblemFinding[],
): readonly ProblemFinding[] {
  const led = lookup.leadershipAt(lookup.end);
  if (led === undefined) return [];
  const explained = new Set(
    known.flatMap(({ kind, effect, members, until }) =>
      until === undefined && (effect === "no-vote" || kind === "unreachable") ? members : [],
    ),
  );
  return leaderlessAtEnd(lookup).flatMap((view): ProblemFinding | [] => {
    const { name } = view.member;
    const from = Math.max(view.from, led.from);
    if (explained.has(name) || view.lastAt - from <= CLOCK_ERROR_MS) return [];
    const signs = between(lookup.signs("no-majority"), view.from, Infinity).filter(
      ({ by, sign, lastAt }) => by === name && sign.detail === "votes" && lastAt >= from,
    );
    if (signs.length === 0) return [];
    // If the leader logs its requests to the last, at most the way back is blocked.
    const lastAsked = (signs.at(-1)?.lastAt ?? from) - CLOCK_ERROR_MS;
    const arrives = reachedBy(view.member, lookup.history, lastAsked, Infinity).has(led.leader);
    return {
      kind: "unreachable",
      detail: arrives ? "disrupts" : "cut off",
      members: [name],
      others: [led.leader.name],
      from,
      until: undefined,
      began: changeBy(from, false),
      count: countIn(signs),
      confidence: "probable",
      effect: "no-vote",
      evidence: evidenceOf(signs, lookup),
    };
  });
}

/** A last word that is too little for a problem still rules out "Healthy". Without a full stop. */
export function doubtOfLeaderless(
  lookup: Lookup,
  findings: readonly ProblemFinding[],
): string | undefined {
  if (findings.some(({ until }) => until === undefined)) return undefined;
  const [view] = leaderlessAtEnd(lookup);
  return view && `The log of ${displayText(view.member.name)} last says that it has no leader`;
}

/** The followers of a NATS stream never name their leader, so a later win is the last word. */
function onlyWinnerLogs({ habits, facts }: Lookup["history"]): boolean {
  return habits.rejoinsSilently === true && facts.every(({ fact }) => fact.leader === undefined);
}

/** Empty unless another member leads. */
function leaderlessAtEnd(lookup: Lookup): readonly LeaderlessView[] {
  const { history, end } = lookup;
  const leader = lookup.leadershipAt(end)?.leader.name;
  if (leader === undefined) return [];
  return viewsAt(history, end).filter(({ member: { name }, lastAt, hasSteppedDown }) => {
    const { life, role } = lookup.statusAt(name, end) ?? {};
    if (life === "down" || life === "absent" || lookup.leads(name, end)) return false;
    if (lookup.nextWin(lastAt) < Infinity && onlyWinnerLogs(history)) return false;
    if (history.habits.namesLeader || role === "candidate" || role === "pre-candidate") return true;
    // This follower would not log that it has found the leader, but a former leader would campaign.
    const staysCalm =
      hasSteppedDown && role === "follower" && lookup.endOf(name) > lastAt + RETRY_MS;
    return !staysCalm && lookup.next(`hears ${leader} ${name}`, lastAt) === Infinity;
  });
}
