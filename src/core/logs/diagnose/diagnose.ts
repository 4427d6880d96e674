/** Finds in a history what is wrong with the cluster, or was. */
import { during, extended, groupBy } from "../../base/index.ts";
import { type Finding, KINDS } from "../../diagnosis/index.ts";
import { NOTICE_MS, RETRY_MS } from "../read/times.ts";
import type { Lookup } from "../history/lookup.ts";
import { findNoMajority } from "./no-majority.ts";
import { findStated } from "./stated.ts";
import { together } from "./together.ts";
import { findUnreachable } from "./unreachable.ts";

/** A member that crashes again within this time is in a loop. */
const LOOP_MS = 900_000;
const ORDER: readonly string[] = Object.keys(KINDS);

export function troublesIn(lookup: Lookup): Record<"causes" | "outages", readonly Finding[]> {
  const found = [...withoutNameless(findStated(lookup)), ...findUnreachable(lookup)];
  const causes = mostSpecific(
    found.map((each) => extended(each, { effect: each.effect ?? KINDS[each.kind].effect })),
  );
  return { causes: together(causes, lookup), outages: findNoMajority(lookup, causes) };
}

/** Lines that don't say whom it happened to are probably about the member that others name. */
function withoutNameless(findings: readonly Finding[]): readonly Finding[] {
  const named = groupBy(
    findings.filter(({ members }) => members.length > 0),
    ({ kind }) => kind,
  );
  const isTold = ({ kind, from, until = Infinity }: Finding): boolean =>
    during(named.get(kind) ?? [], from - NOTICE_MS, until + NOTICE_MS).length > 0;
  return findings.filter((each) => each.members.length > 0 || !isTold(each));
}

/** The same crash again and again is one problem, though the member works in between. */
export function withCrashLoops(findings: readonly Finding[]): readonly Finding[] {
  const isPastCrash = ({ isFatal, until }: Finding): boolean =>
    isFatal === true && until !== undefined;
  const same = groupBy(
    findings.filter(isPastCrash),
    ({ kind, members, detail }) => `${kind} ${members[0]} ${detail?.replaceAll(/\d\w*/g, "")}`,
  );
  const loops = [...same.values()].flatMap((own) => {
    const runs: Finding[] = [];
    for (const crash of own.toSorted((a, b) => a.from - b.from)) {
      const run = runs.at(-1);
      const { until, count, from } = crash;
      if (run === undefined || from > (run.until ?? 0) + LOOP_MS) runs.push(crash);
      else runs[runs.length - 1] = { ...run, until, count: run.count + count, effect: "risk" };
    }
    return runs;
  });
  return [...findings.filter((each) => !isPastCrash(each)), ...loops];
}

/**
 * A crash from a full disk is that, and not also a crash, a member out of reach and a slow link.
 */
function mostSpecific(findings: readonly Finding[]): readonly Finding[] {
  const keepsOut = ({ kind }: Finding): boolean => KINDS[kind].effect === "no-vote";
  const rank = (finding: Finding): number =>
    ORDER.indexOf(finding.kind) + (keepsOut(finding) ? 0 : ORDER.length);
  return [...groupBy(findings, ({ members }) => members.join("\n")).values()].flatMap((own) => {
    const kept: Finding[] = [];
    const causes: Finding[] = [];
    for (const ofKind of groupBy(
      own.toSorted((a, b) => rank(a) - rank(b)),
      rank,
    ).values()) {
      const earlier = causes.map(({ from, until }, index) => ({ from, until, index }));
      for (const finding of ofKind) {
        const { kind, from, until = Infinity } = finding;
        const above = keepsOut(finding) || kind === "slow-network" ? earlier : [];
        let parts: readonly Finding[] = [finding];
        for (const { index } of during(above, from - NOTICE_MS, until + NOTICE_MS))
          parts = parts.flatMap((part) => {
            const cause = causes[index] as Finding;
            if (!overlap(part, cause)) return part;
            causes[index] = withLinksOf(part, cause);
            return outside(part, cause);
          });
        (keepsOut(finding) ? causes : kept).push(...parts);
      }
    }
    return [...causes, ...kept];
  });
}

function overlap(a: Finding, b: Finding): boolean {
  return a.from <= (b.until ?? Infinity) + NOTICE_MS && b.from <= (a.until ?? Infinity) + NOTICE_MS;
}

/** What is left of a symptom well before its cause, or after. */
function outside(symptom: Finding, cause: Finding): readonly Finding[] {
  // A member that has just come back catches up.
  if (!KINDS[symptom.kind].mayBeEffect) return [];
  const { from, until = Infinity } = symptom;
  const end = cause.until ?? Infinity;
  return [
    ...(from < cause.from - RETRY_MS ? [{ ...symptom, until: Math.min(until, cause.from) }] : []),
    ...(until > end + NOTICE_MS
      ? [{ ...symptom, from: Math.max(from, end), began: undefined }]
      : []),
  ];
}

/** The links to a member that has crashed fail too. Those of a rejected one are named already. */
function withLinksOf({ links = [] }: Finding, cause: Finding): Finding {
  return cause.links?.length ? cause : { ...cause, links };
}
