/** Finds members that last logged having no leader. Rules 2 and 11: they rule out "Healthy". */
import { countIn } from "../history/links.ts";
import { displayText } from "#viewer/core/base/index.ts";
import { type ProblemFinding, changeBy } from "#workbench/core/problems/index.ts";
import { between } from "../history/fact-index.ts";
import type { LeaderlessView } from "../history/log-history.ts";
import type { Lookup } from "../history/lookup.ts";
import { reachedBy } from "../history/requests.ts";
import { viewsAt } from "../history/views.ts";
import { CLOCK_ERROR_MS, RETRY_MS } from "../read/times.ts";
import { evidenceOf } from "./evidence.ts";

/** Finds members that keep asking for votes although there is a leader, unless `known` says why. */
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

    // If the leader logs even the member's last requests, only the way back can be blocked.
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

/**
 * A caveat, without a full stop, for a member that last logged having no leader. That can be too
 * little evidence for a problem, and still rule out "Healthy".
 */
export function doubtOfLeaderless(
  lookup: Lookup,
  findings: readonly ProblemFinding[],
): string | undefined {
  if (findings.some(({ until }) => until === undefined)) return undefined;
  const [view] = leaderlessAtEnd(lookup);
  return view && `The log of ${displayText(view.member.name)} last says that it has no leader`;
}

/**
 * Whether only the winner logs an election, as in a NATS stream. Followers then never name their
 * leader, so any later win ends their time without one.
 */
function onlyWinnerLogs({ habits, facts }: Lookup["history"]): boolean {
  return habits.rejoinsSilently === true && facts.every(({ fact }) => fact.leader === undefined);
}

/** The running members that have no leader when the logs end, although another member leads. */
function leaderlessAtEnd(lookup: Lookup): readonly LeaderlessView[] {
  const { history, end } = lookup;
  const leader = lookup.leadershipAt(end)?.leader.name;
  if (leader === undefined) return [];

  return viewsAt(history, end).filter(({ member: { name }, lastAt, hasSteppedDown }) => {
    const { life, role } = lookup.statusAt(name, end) ?? {};
    if (life === "down" || life === "absent" || lookup.leads(name, end)) return false;
    if (lookup.nextWin(lastAt) < Infinity && onlyWinnerLogs(history)) return false;
    if (history.habits.namesLeader || role === "candidate" || role === "pre-candidate") return true;
    // Followers of this system don't log finding a leader. A former leader that doesn't campaign
    // again has probably found one.
    const staysCalm =
      hasSteppedDown && role === "follower" && lookup.endOf(name) > lastAt + RETRY_MS;
    return !staysCalm && lookup.next(`hears ${leader} ${name}`, lastAt) === Infinity;
  });
}
