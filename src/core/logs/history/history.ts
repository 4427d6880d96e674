/** Works out from the facts in logs who led when, and how each leader was elected. */
import { extended, only } from "../../base/index.ts";
import { endsOf } from "../place/members/member-ends.ts";
import { plainFact } from "../read/records/fact-record.ts";
import type { LinePlace, ReadLogs } from "../read/log-reader.ts";
import { findElections } from "./elections.ts";
import { type CutSources, cutsIn } from "./cut-off.ts";
import { linksIn } from "./links.ts";
import { eventsOf } from "./events.ts";
import { FactIndex } from "./fact-index.ts";
import { doubtOfComplaints, hasOnlyComplaints } from "../read/filtered-lines.ts";
import { gapsOf, uncoveredIn } from "./gaps.ts";
import type { LogHistory } from "./log-history.ts";
import { Lives } from "./lives.ts";
import { reignsOf } from "./reigns.ts";
import { Roster } from "./roster.ts";
import { statusesOf } from "./statuses.ts";
import { tidyFacts } from "./tidy-facts.ts";
import { doubtOfHealth } from "./health-doubts.ts";
import { plainSign } from "../read/records/sign-record.ts";
import { type LogEvidence, isOfGroup } from "../place/log-evidence.ts";
import { signsBeside } from "../place/timed-signs.ts";
import { lackIn } from "../read/unread-lines.ts";
import { coverageOf } from "../place/coverage.ts";
import { conditionsIn } from "./conditions/conditions.ts";
import { Lookup } from "./lookup.ts";
import { namedLeadersIn } from "./named-leaders.ts";
import { attemptsOf } from "./attempts.ts";

/** A history whose elections have no reasons yet, and what it takes to cite lines for them. */
export interface IndexedHistory extends Pick<LogEvidence, "members" | "isTimeGuessed"> {
  readonly history: LogHistory;
  readonly lookup: Lookup;
  readonly index: FactIndex;
}

const NO_REASON = { reason: "", confidence: "unknown", evidence: [] } as const;

/** Records lose their getters on the way to another thread. */
export function plainHistory(history: LogHistory): LogHistory {
  const { facts, signs, elections } = history;
  return {
    ...history,
    facts: facts.map(plainFact),
    signs: signs.map(plainSign),
    attempts: history.attempts.map(({ place: { file, line }, ...rest }) => ({
      ...rest,
      place: { file, line },
    })),
    links: history.links.map((link) => ({ ...link, signs: link.signs.map(plainSign) })),
    elections: elections.map((election) => ({
      ...election,
      evidence: election.evidence.map(({ file, line }) => ({ file, line })),
    })),
  };
}

/** `unfetchedFiles`: the files that can't be read at present. */
export function historyIn(
  evidence: LogEvidence,
  logs: ReadLogs,
  now = 0,
  unfetchedFiles: ReadonlySet<string> = new Set(),
): IndexedHistory {
  const { members, clocks, isTimeGuessed, unowned } = evidence;
  const facts = tidyFacts(
    only(evidence.facts, (fact) => isOfGroup(fact, evidence)),
    members,
    evidence.habits,
  );
  const index = new FactIndex(facts, members.named);
  const writers = members.all.filter(({ files }) => files.length > 0);
  const ends = endsOf(evidence.facts, clocks, logs);
  const unfetched = new Set(
    writers.filter(({ files }) => files.some((file) => unfetchedFiles.has(file))),
  );
  const isFiltered = hasOnlyComplaints(evidence.written ?? evidence.facts, writers.length);
  const lack = isFiltered ? "filtered" : logs.isOrderAssumed ? "order" : undefined;
  const covered = coverageOf(evidence, facts, ends, logs, (of) =>
    unfetched.has(of) ? "unfetched" : lack,
  );
  const lives = new Lives({ facts, members, index, ends, unfetched, lacksStarts: isFiltered });
  const coverage = uncoveredIn(writers, covered, lives);
  const sources = { index, lives, ...coverage, system: evidence.habits };
  const last = new Roster(facts, evidence);
  const leaders = reignsOf(facts, members, { ...sources, roster: last });
  const voters = [...last.present].filter((member) => !last.learners.has(member)).length;
  const roster = new Roster(facts, evidence);
  const areAllMembersKnown = roster.isWhole;
  const events = eventsOf(facts, members, index, evidence.habits.renewsIds);
  const elections = findElections(facts, leaders, members.named);
  const signs = signsBeside(facts, evidence);
  const { missing, caveat } = lackIn(logs, unowned, leaders.at(-1)?.from);
  const history: LogHistory = {
    members: members.all,
    areAllMembersKnown,
    ...leftOutOf(logs, evidence, signs, unowned),
    facts,
    signs,
    leaders,
    attempts: attemptsOf({ facts, signs, leaders }, members.named),
    ...statusesOf(facts, leaders, members, { ...sources, roster }),
    elections: elections.map((election) => extended(election, NO_REASON)),
    ...coverage,
    ends,
    gaps: gapsOf({ members: members.all, facts, clocks, ends }, logs),
    events,
    ...asSet(evidence),
    namedLeaders: namedLeadersIn({ facts, signs, leaders, members: members.all }, evidence.facts),
    ...asRead(logs),
    isInconclusive: lack !== undefined,
    missing,
    conditions: [],
    links: [],
    diagnosis: { problems: [], lastSigns: [] },
  };
  const doubt = isFiltered ? doubtOfComplaints(logs.signs) : doubtOfHealth(history, logs);
  const lookup = addFaults({ ...history, caveat: caveat ?? doubt }, now, { index, lives, voters });
  return { history: lookup.history, lookup, index, members, isTimeGuessed };
}

/** How long a fault lasted depends on who led and who ran. */
function addFaults(history: LogHistory, now: number, sources: CutSources): Lookup {
  const lookup = new Lookup(history, now);
  Object.assign(history, { conditions: conditionsIn(lookup), links: linksIn(lookup) });
  const events = [...history.events, ...cutsIn(history, sources)];
  Object.assign(history, { events: events.toSorted((a, b) => a.at - b.at) });
  return lookup;
}

type AsSet = Exclude<keyof LogEvidence & keyof LogHistory, "members" | "facts" | "signs">;

function asSet(evidence: LogEvidence): Pick<LogHistory, AsSet | "otherGroups"> {
  const { clocks, clockJumps, stepsBack, group, groups, unusedHosts, habits, settings } = evidence;
  const otherGroups = groups.map(({ name }) => name).filter((name) => name !== group);
  return {
    clocks,
    clockJumps,
    stepsBack,
    groups,
    otherGroups,
    unusedHosts,
    habits,
    settings,
    ...(group !== undefined && { group }),
  };
}

type AsRead = "objectFiles" | "newestFirst" | "turned" | "warnings";

function asRead(logs: ReadLogs): Pick<LogHistory, AsRead> {
  const { objectFiles, newestFirst, turned, warnings } = logs;
  return { objectFiles, newestFirst, turned, warnings };
}

/** `unowned`: the signs whose writers are not known. */
function leftOutOf(
  logs: ReadLogs,
  { members, usedFiles }: LogEvidence,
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
