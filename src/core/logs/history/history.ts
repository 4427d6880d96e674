/** Works out from the facts in logs who led when, and how each leader was elected. */
import { only } from "../../base/index.ts";
import { clockRunsOf, withoutRepeatedLines } from "../place/clocks/clock-runs.ts";
import { timed } from "../place/clocks/one-clock.ts";
import { splitAtLeaps } from "../place/clocks/clock-leaps.ts";
import { type Clocks, type RunClocks, alignClocks } from "../place/clocks/clocks.ts";
import { type StepBack, outerStepsOf } from "../place/clocks/steps-back.ts";
import { doubtOfFailedStart } from "./failed-start.ts";
import { quietHostsIn } from "../place/members/quiet-hosts.ts";
import { type Members, findMembers } from "../place/members/members.ts";
import { endsOf } from "../place/members/member-ends.ts";
import { plainFact } from "../read/records/fact-record.ts";
import type { LinePlace, LoggedFact, ReadLogs } from "../read/log-reader.ts";
import { exchangesOf } from "../place/clocks/exchanges.ts";
import { findElections } from "./elections.ts";
import { eventsOf } from "./events.ts";
import { FactIndex } from "./fact-index.ts";
import { doubtOfComplaints, doubtOfSearch, hasOnlyComplaints } from "../read/filtered-lines.ts";
import { coverageOf, gapsOf } from "./gaps.ts";
import { type LogHistory, type TimedFact, historyEnd } from "./log-history.ts";
import { withProblemsAsCauses } from "../diagnose/election-causes.ts";
import { raftGroupsOf } from "../place/raft-groups.ts";
import { withReasons } from "../diagnose/elections/reasons.ts";
import { Lives } from "./lives.ts";
import { reignsOf } from "./reigns.ts";
import { Roster } from "./roster.ts";
import { statusesOf } from "./statuses.ts";
import { tidyFacts } from "./tidy-facts.ts";
import { doubtOfEnd } from "./groups/untried-win.ts";
import { plainSign } from "../read/records/sign-record.ts";
import { signsOf } from "../place/timed-signs.ts";
import { systemNamed } from "../read/systems/index.ts";
import { lackIn } from "../read/unread-lines.ts";

/**
 * `wanted`: the Raft group to read; by default the one with the most elections. `clocksByHand`:
 * clock offsets that the user entered, by member name.
 */
export function historyOf(
  read: ReadLogs,
  wanted?: string,
  clocksByHand?: ReadonlyMap<string, number>,
): LogHistory {
  return historyIn(settingOf(read, wanted, clocksByHand), read);
}

/** Records lose their getters on the way to another thread. */
export function plainHistory(history: LogHistory): LogHistory {
  const { facts, signs, elections } = history;
  return {
    ...history,
    facts: facts.map(plainFact),
    signs: signs.map(plainSign),
    elections: elections.map((election) => ({
      ...election,
      evidence: election.evidence.map(({ file, line }) => ({ file, line })),
    })),
  };
}

/** What must be known before the history can be built: who wrote each line, and when. */
export interface Setting extends Pick<
  LogHistory,
  "clocks" | "clockJumps" | "stepsBack" | "group" | "groups" | "unusedHosts"
> {
  readonly members: Members;
  /** Of the members of any cluster in the logs. */
  readonly usedFiles: ReadonlySet<string>;
  /** The group's name as it appears in the facts. */
  readonly key: string | undefined;
  /** The facts of all groups of these members, sorted by time. */
  readonly facts: readonly TimedFact[];
  /** The same as they were read, if some of `facts` stand in for them. */
  readonly written?: readonly TimedFact[];
  /** The order of events is not certain. */
  readonly isTimeGuessed: boolean;
}

export function settingOf(
  read: ReadLogs,
  wanted?: string,
  clocksByHand?: ReadonlyMap<string, number>,
): Setting {
  const logs = withoutRepeatedLines(read);
  const groups = raftGroupsOf(logs);
  const chosen = groups.find(({ name }) => name === wanted) ?? groups[0];
  const members = chosen?.members ?? findMembers(logs.facts);
  const exchanges = exchangesOf(members);
  const stepsBack: StepBack[] = [];
  const written = clockRunsOf(members.facts, logs, (step) => stepsBack.push(step));
  stepsBack.push(...outerStepsOf(members.facts, logs));
  const runs = splitAtLeaps(members, exchanges, written);
  const runClocks = alignClocks(members, exchanges, runs, clocksByHand);
  const clocks = firstClocks(runClocks);
  const isAnyOff = [...runClocks.values()].some(({ offsetMs }) => offsetMs !== 0);
  const facts = timed(members, (_, index) => {
    const run = isAnyOff ? runs[index] : undefined;
    return (run && runClocks.get(run)?.offsetMs) ?? 0;
  });
  const clusters = new Set([members.all, ...groups.map(({ cluster }) => cluster)]);
  const usedFiles = new Set([...clusters].flat().flatMap(({ files }) => files));
  return {
    // One list of them is enough.
    members: { ...members, facts },
    key: chosen?.key,
    facts,
    clocks,
    clockJumps: jumpsIn(runClocks, facts),
    stepsBack,
    usedFiles,
    unusedHosts: quietHostsIn(logs, usedFiles),
    isTimeGuessed: [...clocks].some(
      ([{ name }, { offsetMs, errorMs }]) =>
        offsetMs !== 0 && errorMs === undefined && clocksByHand?.has(name) !== true,
    ),
    ...(chosen?.name !== undefined && { group: chosen.name }),
    groups: groups.flatMap(({ name, elections }) =>
      name === undefined ? [] : { name, elections },
    ),
  };
}

/**
 * `unfetchedFiles`: the files that can't be read at present. `signsSince`: older signs of problems
 * are left out.
 */
export function historyIn(
  setting: Setting,
  logs: ReadLogs,
  unfetchedFiles: ReadonlySet<string> = new Set(),
  signsSince?: number,
): LogHistory {
  const { members, clocks, clockJumps, isTimeGuessed } = setting;
  const facts = tidyFacts(
    only(setting.facts, (fact) => isOfGroup(fact, setting)),
    members,
  );
  const index = new FactIndex(facts, members.named);
  const writers = members.all.filter(({ files }) => files.length > 0);
  const ends = endsOf(setting.facts, clocks, logs);
  const unfetched = new Set(
    writers.filter(({ files }) => files.some((file) => unfetchedFiles.has(file))),
  );
  const isFiltered = hasOnlyComplaints(setting.written ?? setting.facts, writers.length);
  const lives = new Lives({ facts, members, index, ends, unfetched, lacksStarts: isFiltered });
  const coverage = coverageOf(writers, setting, logs, lives);
  const sources = { index, lives, ...coverage, system: systemNamed(facts[0]?.system) ?? {} };
  const last = new Roster(facts, members);
  const leaders = reignsOf(facts, members, { ...sources, roster: last });
  const voters = [...last.present].filter((member) => !last.learners.has(member)).length;
  const roster = new Roster(facts, members);
  const areAllMembersKnown = roster.isWhole;
  const events = eventsOf(facts, members, { index, leaders, voters, areAllMembersKnown });
  const elections = findElections(facts, leaders, members.named);
  const { unowned, ...signs } = signsOf(logs, setting, facts, signsSince);
  const end = historyEnd({ facts, ends });
  const filter = isFiltered
    ? doubtOfComplaints(logs.signs)
    : leaders[0] && (doubtOfSearch(logs.subjects, facts) ?? doubtOfFailedStart(signs.signs, end));
  const doubt = doubtOfEnd(facts, leaders, roster.isWhole, end) ?? filter;
  const { missing, caveat = doubt } = lackIn(logs, unowned, leaders.at(-1)?.from);
  return withProblemsAsCauses({
    members: members.all,
    areAllMembersKnown,
    ...leftOutOf(logs, setting, signs.signs, unowned),
    facts,
    ...signs,
    leaders,
    statuses: statusesOf(facts, leaders, members, { ...sources, roster }),
    elections: withReasons(elections, {
      ...sources,
      facts,
      leaders,
      writers,
      members,
      events,
      ends,
      unfetched,
      clockJumps,
      isTimeGuessed,
      missing,
    }),
    ...coverage,
    ends,
    gaps: gapsOf({ members: members.all, facts, clocks, ends }, logs),
    events,
    ...asSet(setting),
    ...earlyStepDownIn(setting.facts, leaders[0]?.from),
    ...asRead(logs),
    isInconclusive: isFiltered || logs.isOrderAssumed,
    missing,
    ...(caveat !== undefined && { caveat }),
  });
}

type AsSet = Exclude<keyof Setting & keyof LogHistory, "members" | "facts">;

function asSet(setting: Setting): Pick<LogHistory, AsSet | "otherGroups"> {
  const { clocks, clockJumps, stepsBack, group, groups, unusedHosts } = setting;
  const otherGroups = groups.map(({ name }) => name).filter((name) => name !== group);
  return {
    clocks,
    clockJumps,
    stepsBack,
    groups,
    otherGroups,
    unusedHosts,
    ...(group !== undefined && { group }),
  };
}

function earlyStepDownIn(
  facts: readonly TimedFact[],
  firstWin = Infinity,
): Pick<LogHistory, "earlyStepDown"> {
  const first = facts.find(({ fact, at }) => at >= firstWin || fact.type === "noticed");
  const isEarly = first?.fact.type === "noticed" && !first.fact.leads && first.at < firstWin;
  return isEarly ? { earlyStepDown: plainFact(first) } : {};
}

type AsRead = "objectFiles" | "newestFirst" | "turned" | "warnings";

function asRead(logs: ReadLogs): Pick<LogHistory, AsRead> {
  const { objectFiles, newestFirst, turned, warnings } = logs;
  return { objectFiles, newestFirst, turned, warnings };
}

/** `unowned`: the signs whose writers are not known. */
function leftOutOf(
  logs: ReadLogs,
  { members, usedFiles }: Setting,
  signs: readonly LinePlace[],
  unowned: readonly LinePlace[],
): Pick<LogHistory, "mixedFiles" | "unusedFiles"> {
  const facts = members.unowned.filter(
    ({ fact }) => fact.type === "role" || members.all.length === 0,
  );
  const mixedFiles = [...new Set([...facts, ...unowned].map(({ file }) => file))];
  const used = new Set([...usedFiles, ...signs.map(({ file }) => file), ...mixedFiles]);
  const unusedFiles = logs.files.filter((file) => !used.has(file));
  return { mixedFiles, unusedFiles };
}

/** Each member's clock before its first jump. */
function firstClocks(clocks: RunClocks): Clocks {
  const first = [...clocks].filter(([{ jump }]) => jump === undefined);
  return new Map(first.map(([{ member }, clock]) => [member, clock]));
}

function jumpsIn(clocks: RunClocks, facts: readonly TimedFact[]): LogHistory["clockJumps"] {
  return [...clocks].flatMap(([{ member, jump }, { offsetMs }]) => {
    if (jump === undefined) return [];
    const { file, line } = jump.first;
    const at = facts.find((fact) => fact.file === file && fact.line === line)?.at ?? 0;
    const byMs = (clocks.get(jump.before)?.offsetMs ?? 0) - offsetMs;
    return [{ member, at, byMs, place: jump.place }];
  });
}

/** A start, a name, a signal or a connection concerns every group of the process. */
export function isOfGroup({ fact, group }: LoggedFact, { key }: Pick<Setting, "key">): boolean {
  if (group === undefined || group === key) return true;
  const isShutdown = fact.type === "trouble" && fact.trouble === "shutdown";
  return fact.type === "started" || fact.type === "named" || isShutdown || fact.isAddress === true;
}
