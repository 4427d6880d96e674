/**
 * Says what is wrong with a cluster, or was, from the history and the telling lines of its logs.
 */
import { displayText, during, entryOf, extended, groupBy } from "../../base/index.ts";
import {
  type Finding,
  KINDS,
  type Setup,
  inAnswerOrder,
  problemOf,
  withReach,
} from "../../diagnosis/index.ts";
import type { LastSign, Problem } from "../../stream/protocol/index.ts";
import type { LogHistory } from "../history/log-history.ts";
import { isUndated, writeLogTime } from "../read/log-time.ts";
import { possibleWriters } from "../place/members/possible-writers.ts";
import { productBehind } from "../read/products.ts";
import { Course } from "./course.ts";
import { NOTICE_MS } from "../read/times.ts";
import { lastSignOf } from "../history/last-sign.ts";
import { findInReigns } from "./leadership.ts";
import { findNoMajority } from "./no-majority.ts";
import { findStated } from "./stated.ts";
import { together } from "./together.ts";
import { findUnreachable } from "./unreachable.ts";
import { votersAt } from "../history/majority.ts";

export interface LogDiagnosis {
  /** In the order of an answer. Members go by their names. */
  readonly problems: readonly Problem[];
  /** Of every member that has given one. */
  readonly lastSigns: readonly LastSign[];
}

const DAY_MS = 86_400_000;
/** A member that crashes again within this time is in a loop. */
const LOOP_MS = 900_000;
/** An address with a port, other than "any address". */
const DIALLABLE = /^(?!0\.|\[::\])(?:[\w.-]+|\[[\da-f:]+\]):\d{2,}$/;
const ORDER: readonly string[] = Object.keys(KINDS);

/** `present`: where logs are followed, the time up to which they are known to be quiet. */
export function diagnosisOf(history: LogHistory, present = 0): LogDiagnosis {
  if (history.allGroups !== undefined) return history.allGroups;
  const course = new Course(history, present);
  return diagnosisFrom(withCrashLoops(findingsIn(course)), course);
}

/** The same crash again and again is one problem, though the member works in between. */
function withCrashLoops(findings: readonly Finding[]): readonly Finding[] {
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

type Troubles = Readonly<Record<"causes" | "outages", readonly Finding[]>>;

/** They are asked for to explain elections, for the answer, and for a recording. */
const troubles = new WeakMap<LogHistory, Troubles>();

export function findingsIn(course: Course): readonly Finding[] {
  const isUsual = course.now === course.end;
  const find = (): Troubles => troublesIn(course);
  const { causes, outages } = isUsual ? entryOf(troubles, course.history, find) : find();
  return [...causes, ...outages, ...findInReigns(course, causes)];
}

function troublesIn(course: Course): Troubles {
  const found = [...withoutNameless(findStated(course)), ...findUnreachable(course)];
  const causes = mostSpecific(
    found.map((each) => extended(each, { effect: each.effect ?? KINDS[each.kind].effect })),
  );
  return { causes: together(causes, course), outages: findNoMajority(course, causes) };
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

export function diagnosisFrom(all: readonly Finding[], course: Course): LogDiagnosis {
  const setup = { ...setupOf(course), ...whomToAsk(all, course) };
  const problems = withReach(all, setup.members.length).map((finding) => {
    // A member that is added again is a learner at first.
    const isOut = finding.kind === "removed" || finding.kind === "not-a-member";
    const at = isOut ? finding.from : Math.min(finding.until ?? Infinity, course.end);
    const silent =
      finding.effect === "no-vote" && finding.until === undefined ? finding.members : [];
    const lastSigns = silent.flatMap((name) => lastSignOf(name, course));
    const voters = votersAt(course.history, finding.from);
    return problemOf(
      extended(finding, { lastSigns }),
      extended(setup, {
        isUndated: isUndated(finding.from),
        voters: voters.isWhole ? voters.count : undefined,
        isLearner: (name: string) => course.statusAt(name, at)?.isLearner === true,
      }),
    );
  });
  const lastSigns = course.history.members.flatMap(({ name }) => lastSignOf(name, course));
  return { problems: inAnswerOrder(problems), lastSigns };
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
    ...(from < cause.from - 3 * NOTICE_MS
      ? [{ ...symptom, until: Math.min(until, cause.from) }]
      : []),
    ...(until > end + NOTICE_MS
      ? [{ ...symptom, from: Math.max(from, end), began: undefined }]
      : []),
  ];
}

/** The links to a member that has crashed fail too. Those of a rejected one are named already. */
function withLinksOf({ links = [] }: Finding, cause: Finding): Finding {
  return cause.links?.length ? cause : { ...cause, links };
}

/** A server that dials its own route too can't tell, unless the name resolves. */
function mayBeOwnRoute(name: string, course: Course): boolean {
  if (!course.system?.dialsItself || course.isMember(name)) return false;
  return course.complaintsOf(name).some(({ sign }) => sign.fault === "unknown host");
}

function whomToAsk(all: readonly Finding[], course: Course): Pick<Setup, "leaders" | "isOut"> {
  const lasting = all.filter(({ until, kind }) => until === undefined && kind !== "behind");
  const out = lasting.flatMap(({ effect, members, sides }) =>
    effect === "no-vote" && !sides ? members : [],
  );
  const isOut = (name: string): boolean =>
    out.includes(name) ||
    ["down", "absent"].includes(course.statusAt(name, course.end)?.life ?? "");
  const isLed = lasting.every(({ kind }) => kind !== "no-majority");
  const leaders = course.reignsAt(course.end).map(({ leader }) => leader.name);
  return { isOut, leaders: leaders.filter((name) => isLed && !isOut(name)) };
}

function setupOf(course: Course): Omit<Setup, "voters" | "isLearner"> {
  const { members, settings, signs, facts } = course.history;
  const isOneDay = Math.floor(course.begin / DAY_MS) === Math.floor(course.end / DAY_MS);
  return {
    ...productBehind(signs, facts, settings.values()),
    members: members.map(({ name }) => name),
    nameOf: (name) => displayText(name, 100),
    lacksLog: (name) =>
      course.endOf(name) === -Infinity &&
      !possibleWriters(course.history).has(name) &&
      !mayBeOwnRoute(name, course),
    settingsOf(name) {
      const { names = [] } = members.find((each) => each.name === name) ?? {};
      const peerAddress = names.findLast((each) => DIALLABLE.test(each));
      return { ...(peerAddress && { peerAddress }), ...settings.get(name) };
    },
    time: (at) => writeLogTime(at).slice(isOneDay ? "2026-12-26 ".length : 0),
  };
}
