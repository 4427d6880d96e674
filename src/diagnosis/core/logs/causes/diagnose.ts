/** Finds the cluster's current and past problems in a history. */
import { during, extended, groupBy } from "#viewer/core/base/index.ts";
import { type ProblemFinding, KINDS } from "#workbench/core/problems/index.ts";
import { LOOP_MS, NOTICE_MS, RETRY_MS } from "../read/times.ts";
import type { IndexedHistory } from "../history/history.ts";
import { addReasons } from "./elections/reasons.ts";
import { findInLeaderships } from "./leadership.ts";
import { findLeaderless } from "./leaderless-members.ts";
import { withLostTerms } from "./lost-terms.ts";
import { findNoMajority } from "./no-majority.ts";
import { findStated } from "./stated.ts";
import { countIn, overlapping } from "../history/links.ts";
import { together } from "./together.ts";
import { findUnreachable } from "./unreachable.ts";

const ORDER: readonly string[] = Object.keys(KINDS);

/**
 * Collects all findings. The order matters: members' faults explain elections, and the elections'
 * causes are needed to tell leader churn from planned handovers.
 */
export function findingsIn(indexed: IndexedHistory): readonly ProblemFinding[] {
  const { lookup } = indexed;
  const found = [...withoutNameless(findStated(lookup)), ...findUnreachable(lookup)];
  const single = mostSpecific(
    found.map((each) => extended(each, { effect: each.effect ?? KINDS[each.kind].effect })),
  );
  const causes = together(single, lookup);
  addReasons(indexed, causes);
  const outages = findNoMajority(lookup, single);

  return [
    ...withLostTerms(causes, lookup),
    ...findLeaderless(lookup, single),
    ...outages,
    ...findInLeaderships(lookup, causes, outages),
  ];
}

/**
 * Drops a finding that names no member if another of the same kind, at about the same time, does
 * name one. Both are probably about that member.
 */
function withoutNameless(findings: readonly ProblemFinding[]): readonly ProblemFinding[] {
  const named = groupBy(findings, ({ kind, members }) => members.length > 0 && kind);
  return findings.filter((each) => each.members[0] ?? !near(named.get(each.kind) ?? [], each)[0]);
}

/** Merges repeats of the same crash into one problem, even if the member worked in between. */
export function withCrashLoops(findings: readonly ProblemFinding[]): readonly ProblemFinding[] {
  const isPastCrash = ({ isFatal, until }: ProblemFinding): boolean =>
    isFatal === true && until !== undefined;

  const same = groupBy(
    findings.filter(isPastCrash),
    ({ kind, members, detail }) => `${kind} ${members[0]} ${detail?.replaceAll(/\d\w*/g, "")}`,
  );

  const loops = [...same.values()]
    .flatMap((own) => overlapping(own, ({ until = 0 }) => until + LOOP_MS))
    .map((run): ProblemFinding => {
      if (run.length === 1) return run[0];
      const isLowerBound = run.some((each) => each.isLowerBound);
      return {
        ...run[0],
        until: run.at(-1)?.until,
        count: countIn(run),
        isLowerBound,
        effect: "risk",
      };
    });

  return [...findings.filter((each) => !isPastCrash(each)), ...loops];
}

/**
 * Keeps only the most specific of a member's overlapping findings. For example, a crash from a full
 * disk is not also reported as a crash, an unreachable member and a slow link.
 */
function mostSpecific(findings: readonly ProblemFinding[]): readonly ProblemFinding[] {
  const keepsOut = ({ kind }: ProblemFinding): boolean => KINDS[kind].effect === "no-vote";
  const rank = (finding: ProblemFinding): number =>
    ORDER.indexOf(finding.kind) + (keepsOut(finding) ? 0 : ORDER.length);

  return [...groupBy(findings, ({ members }) => members.join("\n")).values()].flatMap((own) => {
    const kinds = [...groupBy(own, rank)].toSorted(([a], [b]) => a - b);
    return kinds.reduce((kept: readonly ProblemFinding[], [, ofKind]) => {
      const mayFollow = keepsOut(ofKind[0]) || ofKind[0].kind === "slow-network";
      const causes = mayFollow ? kept.filter(keepsOut) : [];
      const rest = ofKind.flatMap((finding) =>
        near(causes, finding).reduce(
          (parts, cause) => parts.flatMap((part) => outside(part, cause)),
          [finding],
        ),
      );
      return kept.concat(rest);
    }, []);
  });
}

function near(
  all: readonly ProblemFinding[],
  { from, until = Infinity }: ProblemFinding,
): readonly ProblemFinding[] {
  return during(all, from - NOTICE_MS, until + NOTICE_MS);
}

/**
 * Returns the parts of a symptom that lie well before or after its cause. If the cause has no
 * failing links, it is given the symptom's.
 */
function outside(symptom: ProblemFinding, cause: ProblemFinding): readonly ProblemFinding[] {
  if (near([cause], symptom).length === 0) return [symptom];
  // A crash finding has no links yet, but a finding about a rejected member already has its own.
  if (!cause.links?.length) Object.assign(cause, { links: symptom.links ?? [] });

  // Drop other symptoms entirely. For example, a member that has just come back is bound to lag.
  if (!KINDS[symptom.kind].mayBeEffect) return [];
  const { from, until = Infinity } = symptom;
  const end = cause.until ?? Infinity;
  const rest = { ...symptom, complaints: undefined };

  return [
    ...(from < cause.from - RETRY_MS ? [{ ...rest, until: Math.min(until, cause.from) }] : []),
    ...(until > end + NOTICE_MS ? [{ ...rest, from: Math.max(from, end), began: undefined }] : []),
  ];
}
