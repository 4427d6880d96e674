/** Real logs beside what really happened, and a judge of what is said of them. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";
import { instant } from "#viewer/core/base/index.ts";
import { type LogHistory, historyEnd, unwrap } from "#diagnosis/core/logs/index.ts";
import { messagesOf } from "#diagnosis/core/logs/recording/to-recording.ts";
import {
  type Cluster,
  EMPTY_CLUSTER,
  assess,
  isTakingPart,
  reduce,
} from "#viewer/core/cluster/index.ts";
import type { LogLines } from "./log-samples.ts";
import { visibleNamesIn } from "./visible-names.ts";

/** Times are ISO 8601. Where one is only known to lie in a range, `…Latest` is its end. */
interface TrueSpan {
  readonly from?: string;
  readonly fromLatest?: string;
  readonly until?: string;
  readonly untilLatest?: string;
}

interface TrueAbsence extends TrueSpan {
  readonly how: string;
  /** It was told to stop then; `from` is its exit. */
  readonly signalled?: string;
  /** Its Raft ran only from then. */
  readonly unsealed?: string;
  /** It was no longer on the member list from then. */
  readonly dropped?: string;
}

export interface Truth {
  readonly system: string;
  /** The folder of its logs, beside that of the truths. */
  readonly folder: string;
  readonly members: Readonly<
    Record<string, { readonly file: string; readonly away: readonly TrueAbsence[] }>
  >;
  readonly leaders: readonly (TrueSpan & { readonly name: string; readonly term?: number })[];
  /** In excerpts, the lists are complete only from then. */
  readonly knownFrom?: string;
  readonly awayKnownFrom?: string;
  /** Kinds of problem, and causes of elections, that are true besides members being away. */
  readonly also?: readonly string[];
  /** Each number of voters that the cluster had, if that changed. */
  readonly voters?: readonly number[];
}

export interface TimedLine {
  readonly file: string;
  readonly text: string;
  readonly at: number;
}

export interface TrueOutage {
  readonly name: string;
  readonly truth: Truth;
  /** Of all members, in the order of time. */
  readonly lines: readonly TimedLine[];
}

const TRUTHS = fileURLToPath(new URL("../../fixtures/logs/truths/", import.meta.url));

export function trueOutages(folder = TRUTHS): readonly TrueOutage[] {
  return visibleNamesIn(folder).map((name) => {
    const truth = JSON.parse(readFileSync(join(folder, name), "utf8")) as Truth;
    const lines = Object.values(truth.members).flatMap(({ file }) => {
      const bytes = readFileSync(join(folder, "..", truth.folder, file));
      return timedLines(file, (file.endsWith(".gz") ? gunzipSync(bytes) : bytes).toString());
    });
    return { name: name.replace(".json", ""), truth, lines: lines.toSorted((a, b) => a.at - b.at) };
  });
}

/** A line without a time was written with the next one that has one. */
function timedLines(file: string, log: string): readonly TimedLine[] {
  const texts = log.trimEnd().split("\n");
  const times = texts.map((text) => unwrap(text, 2026).time?.at);
  let latest = 0;
  return texts.map((text, index) => {
    latest = Math.max(latest, times.slice(index, index + 60).find(Boolean) ?? 0);
    return { file, text, at: latest };
  });
}

export function byFile(lines: readonly TimedLine[]): LogLines {
  const logs: Record<string, string[]> = {};
  for (const { file, text } of lines) {
    logs[file] ??= [];
    logs[file].push(text);
  }
  return logs;
}

/** How long a statement may lag behind the truth: no log tells sooner. */
export const LAG_MS = {
  leads: 15_000,
  leaderless: 10_000,
  down: 5_000,
  up: 15_000,
  pfsdUp: 91_000,
};
/** A leader learns so late that the others have left it. */
const DEPOSED_MS = 100;
const RUNS: ReadonlySet<string> = new Set(["cut off", "without a vote"]);
/** Times in whole seconds are early by up to one. */
export const EARLY_MS = 1_500;

/**
 * What the page says at that instant of the history, and what contradicts the truth.
 * `lagShare`: how much of the usual lag is allowed.
 */
export function falseStatements(
  history: LogHistory,
  { truth }: TrueOutage,
  at = historyEnd(history),
  lagShare = 1,
): readonly string[] {
  if (history.facts.length === 0 || at < timeOf(truth.knownFrom, 0)) return [];
  const cluster = clusterAt(history, at);
  const { leadership, claimants, majority, spare } = assess(cluster);
  const members = Object.keys(truth.members);

  /** Undefined for a member whose log is left out, and that no line calls by its name. */
  const trueName = (name: string): string | undefined => {
    const file = history.members.find((member) => member.name === name)?.files[0];
    return members.find((each) => each === name || truth.members[each]?.file === file);
  };

  const unread = members.filter(
    (each) => !history.members.some((one) => trueName(one.name) === each),
  );

  const mayBe = (name: string): readonly string[] => {
    const known = trueName(name);
    return known === undefined ? (unread.length > 0 ? unread : members) : [known];
  };

  const wasTrue = (lagMs: number, holds: (then: number) => boolean): boolean => {
    for (let then = at + EARLY_MS; then >= at - lagMs * lagShare; then -= 50) {
      if (holds(then)) return true;
    }
    return false;
  };

  const { mayBeAway, mayBeUp, count, mayLead, mustLead } = questionsOf(truth);
  const upLagMs = truth.system.startsWith("pfsd") ? LAG_MS.pfsdUp : LAG_MS.up;

  const statements: (readonly [string, boolean])[] = claimants.map(({ uuid }) => [
    `${uuid} leads`,
    wasTrue(LAG_MS.leads, (then) => mayBe(uuid).some((name) => mayLead(name, then))),
  ]);
  if (leadership === "none") {
    statements.push(["no leader", wasTrue(LAG_MS.leaderless, (then) => !mustLead(then))]);
  }

  if (leadership === "several") {
    statements.push(["two leaders", wasTrue(0, (then) => count(mayLead, then) > 1)]);
  }

  if (at < timeOf(truth.awayKnownFrom, 0)) return falseOf(statements);
  for (const node of cluster.nodes.values()) {
    const takesPart = isTakingPart(node);
    const names = mayBe(node.uuid);
    if (takesPart === "yes") {
      statements.push([
        `${node.uuid} is up`,
        wasTrue(upLagMs, (then) => names.some((name) => mayBeUp(name, then))),
      ]);
    }

    if (takesPart === "no") {
      statements.push([
        `${node.uuid} is down`,
        wasTrue(LAG_MS.down, (then) => names.some((name) => mayBeAway(name, then))),
      ]);
    }
  }

  if (majority === "no") {
    statements.push([
      "no majority",
      wasTrue(LAG_MS.down, (then) => 2 * count(mayBeAway, then) >= members.length),
    ]);
  }

  const tolerates = (then: number): boolean =>
    2 * (count(mayBeUp, then) - (spare ?? 0)) > members.length;
  if (spare !== undefined && spare > 0) {
    statements.push([`tolerates ${spare}`, wasTrue(upLagMs, tolerates)]);
  }

  return falseOf(statements);
}

/** A leadership begins or ends so near that instant that the clocks can't say who leads. */
export function isBetweenLeaders({ truth }: TrueOutage, at: number): boolean {
  return truth.leaders.some(({ from, until }) =>
    [from, until].some((time) => Math.abs(timeOf(time, Infinity) - at) <= EARLY_MS),
  );
}

export function questionsOf({ members, leaders }: Truth) {
  const names = Object.keys(members);
  const away = (name: string): readonly TrueAbsence[] => members[name]?.away ?? [];
  const mayBeAway = (name: string, then: number): boolean =>
    away(name).some((span) => mayHold({ ...span, ...widened(span) }, then));
  const mayBeUp = (name: string, then: number): boolean =>
    !away(name).some((span) => !RUNS.has(span.how) && mustHold(span, then));
  const count = (holds: typeof mayBeUp, then: number): number =>
    names.filter((name) => holds(name, then)).length;

  const mayLead = (name: string, then: number): boolean =>
    leaders.some((leadership) => leadership.name === name && mayHold(leadership, then)) ||
    // A leader that wakes up believes for a moment that it still leads, and says so.
    away(name).some(
      ({ how, from, until }) =>
        how === "frozen" &&
        Math.abs(timeOf(until, 0) - then) < DEPOSED_MS &&
        leaders.some((leadership) => leadership.name === name && leadership.until === from),
    );

  // A leader without a majority only believes that it leads.
  const mustLead = (then: number): boolean =>
    2 * count(mayBeAway, then) < names.length &&
    leaders.some(
      (leadership) =>
        mustHold(leadership, then) &&
        mustHold(leadership, then + DEPOSED_MS) &&
        !mayBeAway(leadership.name, then),
    );

  return { mayBeAway, mayBeUp, count, mayLead, mustLead };
}

export function clusterAt(history: LogHistory, at: number): Cluster {
  let cluster = EMPTY_CLUSTER;
  for (const timed of messagesOf(history, { kind: "logs" })) {
    if (timed.at <= at) cluster = reduce(cluster, timed.message, instant(timed.at));
  }
  return cluster;
}

function falseOf(statements: readonly (readonly [string, boolean])[]): readonly string[] {
  return statements.flatMap(([statement, isTrue]) => (isTrue ? [] : statement));
}

/** A member takes no part from when it is told to stop until its Raft runs again. */
function widened({ signalled, unsealed }: TrueAbsence): TrueSpan {
  return { ...(signalled && { from: signalled }), ...(unsealed && { untilLatest: unsealed }) };
}

function mayHold({ from, until, untilLatest }: TrueSpan, at: number): boolean {
  return timeOf(from, -Infinity) - 50 <= at && at <= timeOf(untilLatest ?? until, Infinity) + 50;
}

function mustHold({ from, fromLatest, until }: TrueSpan, at: number): boolean {
  return timeOf(fromLatest ?? from, -Infinity) < at && at < timeOf(until, Infinity);
}

export function timeOf(text: string | undefined, otherwise: number): number {
  return text === undefined ? otherwise : Date.parse(text);
}
