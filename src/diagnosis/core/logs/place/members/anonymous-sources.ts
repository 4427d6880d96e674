/** Finds files that mix the lines of several members without saying who wrote them. */
import { groupSegments } from "../../read/records/segments.ts";
import { type LoggedFact, areOfOneLine } from "../../read/log-fact.ts";
import { breaksItsCourse, changesPeers, hasThreeLogs, runsOf } from "./one-course.ts";
import { isUndated } from "../../read/log-time.ts";
import { fileName } from "../../read/unread-lines.ts";
import { countOf, mapSome, plural } from "#viewer/core/base/index.ts";
import {
  CLOCK_ERROR_MS,
  JUMP_MS,
  NOTICE_MS,
  ONE_EVENT_MS,
  PING_ROUND_MS,
} from "../../read/times.ts";
import { systemNamed } from "../../read/systems/index.ts";

/** How many earlier processes each process is checked against for an overlap. */
const MEMBERS_LIMIT = 20;

/** Each check for several writers, with what it has seen if it finds them. */
const CHECKS: readonly (readonly [(facts: readonly LoggedFact[]) => boolean, string])[] = [
  [hasTwoProcesses, "two process ids log at the same time"],
  [hasTwoNames, "the writer has two names"],
  [followsItself, "the writer is also named as another server's leader"],
  [hasTwoViews, "one election is logged from two sides"],
  [hasEchoes, "regular lines come in pairs"],
  [breaksItsCourse, "roles or terms follow each other as they can't in one process"],
  [changesPeers, "the time goes back, and the peers change"],
  [hasThreeLogs, "three runs of lines cover the same time"],
];

/** Says what was seen in a file, and how many lines were left out. `facts` are from those lines. */
export function mixedLinesNote(file: string, facts: readonly LoggedFact[], lines: number): string {
  const seen = CHECKS.find(([check]) => check(facts))?.[1] ?? "lines name different writers";
  return (
    `In ${fileName(file)}, ${seen}, so ${countOf(lines, "line")} without a writer's name ` +
    `${plural(lines, "was", "were")} not read. If it mixes lines of several members, pass each ` +
    "member's log as a separate file, or use --follow. From a log store, export the host or the stream too."
  );
}

/**
 * The sources with lines that a single member can't have written, even allowing for repeated lines
 * or a clock that jumped back.
 */
export function anonymousSources(facts: readonly LoggedFact[]): ReadonlySet<string> {
  const sources = [...groupSegments(facts, ({ source }) => source)];
  return new Set(
    sources.flatMap(([source, own]) =>
      !namesWriters(own) && CHECKS.some(([check]) => check(own)) ? source : [],
    ),
  );
}

/** Whether the lines that log a role change name their writer. */
function namesWriters(facts: readonly LoggedFact[]): boolean {
  return facts.some((logged, index) => {
    const { fact, member } = logged;
    const before = facts[index - 1];
    const isNamed = before?.fact.type === "named" && areOfOneLine(logged, before);
    return member !== undefined || (fact.type === "role" && isNamed);
  });
}

interface Process {
  readonly pid: number;
  /** True if the log shows the start of this process. */
  readonly isNew: boolean;
  readonly from: number;
  until: number;
  readonly firstLine: number;
  lastLine: number;
}

/** Whether two processes were active at the same time, without one being a restart of the other. */
function hasTwoProcesses(facts: readonly LoggedFact[]): boolean {
  const latest = new Map<number, Process>();
  const all: Process[] = [];
  const starting = new Set<number>();
  for (const { fact, pid, line, time } of facts) {
    if (pid === undefined) continue;
    if (fact.type === "started") starting.add(pid);

    // Ignore these facts, because a duplicate process that fails to start logs them too.
    if (fact.type === "started" || fact.type === "named" || fact.trouble === "shutdown") continue;
    const { at } = time;
    const known = latest.get(pid);
    const isStart = starting.delete(pid);
    if (known !== undefined && !isStart && at >= known.until - JUMP_MS) {
      known.until = Math.max(at, known.until);
      known.lastLine = line;
      continue;
    }

    const isNew = isStart || known?.isNew === true;
    const process = { pid, isNew, from: at, until: at, firstLine: line, lastLine: line };
    latest.set(pid, process);
    all.push(process);
  }

  return all.some((later, index) =>
    all
      .slice(Math.max(0, index - MEMBERS_LIMIT), index)
      .some(
        ({ pid, from, until, lastLine }) =>
          pid !== later.pid &&
          from < later.until &&
          later.from < until &&
          !(later.isNew && lastLine < later.firstLine),
      ),
  );
}

/** Whether a NATS log names its own writer as the new leader, which only other servers do. */
function followsItself(facts: readonly LoggedFact[]): boolean {
  const named = facts.flatMap(({ fact, system }) =>
    systemNamed(system)?.knowsMembersBy === "names" && fact.type === "named" ? fact : [],
  );
  const names = new Set(named.map(({ name }) => name));
  return (
    new Set(named.flatMap(({ name, isSole }) => (isSole ? name : []))).size === 1 &&
    facts.some(({ fact }) => fact.type === "follows" && names.has(fact.leader ?? ""))
  );
}

/**
 * Whether one election is logged from two members' views. Equal lines with equal times are copies.
 */
function hasTwoViews(facts: readonly LoggedFact[]): boolean {
  const latest = new Map<string, number>();
  const views = mapSome(facts, (logged) => {
    // Lines without times can't show that two views are of one moment.
    const view = isUndated(logged.time.at) && !logged.time.lacks ? undefined : viewOf(logged);
    return view && { view, group: logged.group, at: logged.time.at };
  });

  return views
    .toSorted((a, b) => a.at - b.at)
    .some(({ view: { key, excludes, withinMs }, group, at }) => {
      // A member that joins a cluster gives up its own terms, and may meet the same numbers again.
      if (key === "joined") latest.clear();
      const isSecond = excludes.some((other) => {
        const apart = at - (latest.get(`${group} ${other}`) ?? -Infinity);
        return apart <= withinMs && (apart > 0 || other !== key);
      });
      latest.set(`${group} ${key}`, at);
      return isSecond;
    });
}

interface View {
  readonly key: string;
  readonly excludes: readonly string[];
  readonly withinMs: number;
}

function viewOf({ fact, term, system }: LoggedFact): View | undefined {
  if (fact.type === "joined") return { key: "joined", excludes: [], withinMs: 0 };
  const isWin = fact.role === "leader";
  const follows = fact.type === "follows" && fact.leader !== undefined;
  if (systemNamed(system)?.knowsMembersBy === "names") {
    if (isWin) return { key: "won", excludes: ["follows"], withinMs: ONE_EVENT_MS };
    if (follows) return { key: "follows", excludes: ["follows", "won"], withinMs: ONE_EVENT_MS };
  }

  const once = (key: string): View => ({ key, excludes: [key], withinMs: ONE_EVENT_MS });
  if (follows) return once(`follows ${fact.leader} ${term}`);
  if (term === undefined) return undefined;
  if (fact.role === "candidate") return once(`candidate ${term}`);

  // The winner of a term has voted for nobody else.
  const won = `won ${term}`;
  const voted = `voted ${term}`;
  if (isWin) return { key: won, excludes: [voted], withinMs: NOTICE_MS };

  return fact.type === "voted" && fact.granted
    ? { key: voted, excludes: [won], withinMs: NOTICE_MS }
    : undefined;
}

/**
 * Whether periodic lines, such as pings, keep appearing in pairs. One pair isn't enough: it may be
 * a restarted peer, a repeated line or a clock jump.
 */
function hasEchoes(facts: readonly LoggedFact[]): boolean {
  const latest = new Map<string, { readonly at: number; readonly isFirst: boolean }>();
  let before = -Infinity;
  let echo = -Infinity;

  return facts.some(({ fact, term, group, time: { at, precisionMs } }) => {
    // Start afresh where time goes back, because another log or a repeated part begins there.
    if (at < before - JUMP_MS) latest.clear();
    before = at;
    const isCandidacy = fact.role === "candidate" && precisionMs >= 1_000;
    if (fact.type !== "pinged" && !isCandidacy) return false;

    const key = `${group} ${term} ${JSON.stringify(fact)}`;
    const last = latest.get(key);
    const apart = Math.abs(at - (last?.at ?? -Infinity));

    // Count only a pair that follows a pause, because a peer in a crash loop pings constantly.
    latest.set(key, { at, isFirst: apart > (isCandidacy ? CLOCK_ERROR_MS : NOTICE_MS) });
    if (apart > CLOCK_ERROR_MS || last?.isFirst !== true) return false;

    const since = at - echo;
    echo = at;
    return since > JUMP_MS && since <= PING_ROUND_MS;
  });
}

/**
 * Whether the lines identify their writer as two different members. That is harmless if whole logs
 * were concatenated, which shows as time going back at each start.
 */
function hasTwoNames(facts: readonly LoggedFact[]): boolean {
  const runs = runsOf(facts, Infinity);
  return (
    runs.some(namesTwoMembers) ||
    (runs.some(([first]) => first?.fact.type !== "started") && namesTwoMembers(facts))
  );
}

/**
 * Whether the writer's names belong to two members, rather than to one that restarted under a new
 * name.
 */
function namesTwoMembers(facts: readonly LoggedFact[]): boolean {
  const namedAt = new Map<string, number>();
  const pingedAt = new Map<string, number>();
  let own: string | undefined;
  const isNear = (at: number, other = Infinity, ms = PING_ROUND_MS): boolean =>
    Math.abs(at - other) <= ms;

  return facts.some(({ fact, system, time: { at } }) => {
    if (fact.type === "members") return fact.names.filter((name) => namedAt.has(name)).length > 1;
    if (fact.type === "pinged" && own !== undefined && fact.other !== own) {
      pingedAt.set(fact.other, at);
      return isNear(at, namedAt.get(fact.other));
    }

    if (fact.type !== "named" || !fact.isSole) return false;
    const before = own ?? fact.name;
    const isRenamed = before !== fact.name && isNear(at, namedAt.get(before), NOTICE_MS);
    own = fact.name;
    namedAt.set(own, at);

    // A NATS server's name is configured, so a quick change of name means a second server.
    return systemNamed(system)?.knowsMembersBy === "names"
      ? isRenamed
      : isNear(at, pingedAt.get(own));
  });
}
