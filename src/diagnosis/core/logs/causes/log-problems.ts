/** Turns the findings from logs into worded problems, for both answers and recordings. */
import { displayText, extended, listOf } from "#viewer/core/base/index.ts";
import {
  type ProblemFinding,
  type Setup,
  complaintsText,
  inAnswerOrder,
  problemOf,
  withQuotaEffects,
} from "#workbench/core/problems/index.ts";
import type { Lookup } from "../history/lookup.ts";
import { lastSignOf } from "../history/last-sign.ts";
import type { LogDiagnosis, LogHistory } from "../history/log-history.ts";
import { votersAt } from "../history/majority.ts";
import { possibleWriters } from "../place/members/possible-writers.ts";
import { isUndated, withoutYear, writeLogTime } from "../read/log-time.ts";
import { productBehind } from "../read/products.ts";

const DATE = "2026-12-26 ".length;
/** Matches an address with a port, except wildcard addresses such as `0.0.0.0`. */
const DIALLABLE = /^(?!0\.|\[::\])(?:[\w.-]+|\[[\da-f:]+\]):\d{2,}$/;

export function diagnosisOf({ allGroups, diagnosis }: LogHistory): LogDiagnosis {
  return allGroups ?? diagnosis;
}

export function diagnosisFrom(all: readonly ProblemFinding[], lookup: Lookup): LogDiagnosis {
  const setup = { ...setupOf(lookup), ...whomToAsk(all, lookup) };
  const problems = withQuotaEffects(all, setup.members.length).map((finding) => {
    // For a removed member, use its role at the removal: if it is added again, it is a learner.
    const isOut = finding.kind === "removed" || finding.kind === "not-a-member";
    const at = isOut ? finding.from : Math.min(finding.until ?? Infinity, lookup.end);
    const silent =
      finding.effect === "no-vote" && finding.until === undefined ? finding.members : [];
    const lastSigns = silent.flatMap((name) => lastSignOf(name, lookup));
    const voters = votersAt(lookup.history, finding.from);

    // An ongoing outage is worded in the present tense, so omit a voter count that has changed.
    const isOutdated =
      finding.kind === "no-majority" &&
      finding.until === undefined &&
      votersAt(lookup.history, lookup.now).count !== voters.count;

    return problemOf(
      extended(finding, { lastSigns }),
      extended(setup, {
        isUndated: isUndated(finding.from),
        voters: voters.isWhole && !isOutdated ? voters.count : undefined,
        isLearner: (name: string) => lookup.statusAt(name, at)?.isLearner === true,
      }),
    );
  });

  const lastSigns = lookup.history.members.flatMap(({ name }) => lastSignOf(name, lookup));
  return { problems: inAnswerOrder(problems), lastSigns };
}

/**
 * Rule 11: the caveat for complaints about a member that no contact follows. They are too few or too
 * old for an ongoing problem, and still rule out "Healthy".
 */
export function doubtOfContact(lookup: Lookup, all: readonly ProblemFinding[]): string | undefined {
  if (all.some(({ until }) => until === undefined)) return undefined;
  const open = all.findLast(
    ({ kind, ended }) => kind === "unreachable" && ended?.latest === Infinity,
  );
  if (open === undefined) return undefined;

  const setup = { ...setupOf(lookup), isUndated: isUndated(open.from) };
  const lines = open.complaints ? complaintsText(open.complaints, setup) : "its last trouble";
  return `No line shows a contact with ${listOf(open.members.map(setup.nameOf))} after ${lines}`;
}

/**
 * Whether an unknown peer may be the server itself. Some servers dial their own route too, and
 * can't notice that if the host name doesn't resolve.
 */
function mayBeOwnRoute(name: string, lookup: Lookup): boolean {
  if (!lookup.history.habits.dialsItself || lookup.isMember(name)) return false;
  return lookup.complaintsOf(name).some(({ sign }) => sign.fault === "unknown host");
}

function whomToAsk(
  all: readonly ProblemFinding[],
  lookup: Lookup,
): Pick<Setup, "leaders" | "lastLeader" | "isOut"> {
  const ongoing = all.filter(({ until, kind }) => until === undefined && kind !== "behind");
  const out = new Set(
    ongoing.flatMap(({ effect, members, sides }) =>
      effect === "no-vote" && !sides ? members : [],
    ),
  );

  const isOut = (name: string): boolean =>
    out.has(name) || ["down", "absent"].includes(lookup.statusAt(name, lookup.end)?.life ?? "");
  const isLed = ongoing.every(({ kind }) => kind !== "no-majority");
  const leaders = lookup.leadershipsAt(lookup.end).map(({ leader }) => leader.name);
  const lastLeader = lookup.history.leaders.at(-1)?.leader.name;

  return { isOut, lastLeader, leaders: leaders.filter((name) => isLed && !isOut(name)) };
}

function setupOf(lookup: Lookup): Omit<Setup, "voters" | "isLearner"> {
  const { members, settings, signs, facts } = lookup.history;
  const isOneDay =
    writeLogTime(Math.min(lookup.begin, lookup.end)).slice(0, DATE) ===
    writeLogTime(lookup.end).slice(0, DATE);

  return {
    ...productBehind(signs, facts, settings.values()),
    members: members.map(({ name }) => name),
    nameOf: (name) => displayText(name, 100),
    lacksLog: (name) =>
      lookup.endOf(name) === -Infinity &&
      !possibleWriters(lookup.history).has(name) &&
      !mayBeOwnRoute(name, lookup),
    settingsOf(name) {
      const { names = [] } = members.find((each) => each.name === name) ?? {};
      const peerAddress = names.findLast((each) => DIALLABLE.test(each));
      return { ...(peerAddress && { peerAddress }), ...settings.get(name) };
    },
    time(at) {
      const written = writeLogTime(at).slice(isOneDay ? DATE : 0);
      return lookup.history.isYearAssumed ? withoutYear(written) : written;
    },
  };
}
