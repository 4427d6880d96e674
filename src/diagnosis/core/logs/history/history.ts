/** Works out from the facts in logs who led when, and how each leader was elected. */
import { extended, only } from "#viewer/core/base/index.ts";
import { coverageOf } from "../place/coverage.ts";
import { type LogEvidence, isOfGroup } from "../place/log-evidence.ts";
import { endsOf } from "../place/member-ends.ts";
import { mixedLinesNote } from "../place/members/anonymous-sources.ts";
import { signsOfGroup } from "../place/timed-signs.ts";
import { doubtOfComplaints, hasOnlyComplaints } from "../read/filtered-lines.ts";
import { doubtOfControllerLog, findLeaderSource } from "../read/leader-source.ts";
import type { LinePlace, ReadLogs } from "../read/log-reader.ts";
import { plainFact } from "../read/records/fact-record.ts";
import { plainSign } from "../read/records/sign-record.ts";
import { lackIn } from "../read/unread-lines.ts";
import { attemptsOf } from "./attempts.ts";
import { conditionsIn } from "./conditions/conditions.ts";
import { findElections } from "./elections.ts";
import { cutsIn, eventsOf, placeOf } from "./events.ts";
import { FactIndex } from "./fact-index.ts";
import { gapsOf, uncoveredIn } from "./gaps.ts";
import { openHandoverIn } from "./handovers.ts";
import { doubtOfHealth, doubtOfStoppedPeer } from "./health-doubts.ts";
import { linksIn } from "./links.ts";
import { Lives } from "./lives.ts";
import type { LogHistory, Reason } from "./log-history.ts";
import { Lookup } from "./lookup.ts";
import { namedLeadersIn } from "./named-leaders.ts";
import { leadershipsOf } from "./leaderships.ts";
import { Roster } from "./roster.ts";
import { traceStatuses } from "./statuses.ts";
import { termDropsIn } from "./term-drops.ts";
import { tidyFacts } from "./tidy-facts.ts";

/** A history whose elections have no reasons yet, with the indexes needed to find those reasons. */
export interface IndexedHistory extends Pick<LogEvidence, "members" | "isTimeGuessed"> {
  readonly history: LogHistory;
  readonly lookup: Lookup;
  readonly index: FactIndex;
}

const NO_REASON = { reason: "", confidence: "unknown", evidence: [] } as const;

/** Copies a history's records into plain objects, since getters can't be sent to another thread. */
export function plainHistory(history: LogHistory): LogHistory {
  const { facts, signs, elections } = history;
  return {
    ...history,
    facts: facts.map(plainFact),
    signs: signs.map(plainSign),
    attempts: history.attempts.map((each) => ({ ...each, place: placeOf(each.place) })),
    links: history.links.map((link) => ({ ...link, signs: link.signs.map(plainSign) })),
    elections: elections.map((each) => ({
      ...plainReason(each),
      ...(each.earlierLoss && { earlierLoss: plainReason(each.earlierLoss) }),
    })),
  };
}

function plainReason<Told extends Reason>(told: Told): Told {
  return { ...told, evidence: told.evidence.map(placeOf) };
}

/** Builds the history of one Raft group. `unfetchedFiles` can't be read at the moment. */
export function historyIn(
  evidence: LogEvidence,
  logs: ReadLogs,
  now = 0,
  unfetchedFiles: ReadonlySet<string> = new Set(),
): IndexedHistory {
  const { members, clocks, habits, group, groups, isTimeGuessed, unowned } = evidence;
  const ofGroup = only(evidence.facts, (fact) => isOfGroup(fact, evidence));
  const ends = endsOf(evidence.facts, clocks, logs);
  const facts = tidyFacts(ofGroup, members, habits, ends);
  const index = new FactIndex(facts, members.named);
  const writers = members.all.filter(({ files }) => files.length > 0);
  const unfetched = new Set(
    writers.filter(({ files }) => files.some((file) => unfetchedFiles.has(file))),
  );

  const endUndated = new Set(
    [...ends.keys()].filter((member) =>
      logs.undatedEnds.includes(index.last(member, Infinity)?.file ?? ""),
    ),
  );

  const isFiltered = hasOnlyComplaints(evidence.written ?? evidence.facts, writers.length);
  const lack = isFiltered ? "filtered" : logs.isOrderAssumed ? "order" : undefined;
  const coverage = coverageOf(evidence, facts, ends, logs, (of) =>
    unfetched.has(of) ? "unfetched" : lack,
  );
  const begins = new Map(
    writers.map((member) => [member, coverage.get(member.name)?.timeRanges[0]?.from ?? Infinity]),
  );

  const lines = {
    facts,
    members,
    habits,
    index,
    ends,
    endUndated,
    unfetched,
    lacksStarts: isFiltered,
  };

  const lives = new Lives(lines);
  const covered = { coverage, begins, ends, uncovered: uncoveredIn(begins, lives) };
  const signs = signsOfGroup(facts, evidence);
  const sources = { ...lines, ...covered, signs, lives, roster: new Roster(facts, evidence, ends) };
  const leaders = leadershipsOf(sources);
  const { missing, caveat } = lackIn(logs, unowned, leaders.at(-1)?.from);

  // Finding the elections takes the most memory, so do it before the other lists exist.
  const elections = findElections(leaders, sources).map((each) => extended(each, NO_REASON));

  const history: LogHistory = {
    members: members.all,
    areAllMembersKnown: sources.roster.isWhole,
    ...leftOutOf(logs, evidence, signs),
    facts,
    signs,
    leaders,
    attempts: attemptsOf({ facts, signs, leaders }, members.named),
    ...traceStatuses(leaders, { ...sources, roster: new Roster(facts, evidence, ends) }),
    elections,
    ...covered,
    endUndated,
    gaps: gapsOf(sources),
    events: eventsOf(sources),
    ...pick(evidence, "habits", "clocks", "clockJumps", "stepsBack", "settings", "unusedHosts"),
    ...pick(evidence, "group", "groups"),
    otherGroups: groups.map(({ name }) => name).filter((name) => name !== group),
    namedLeaders: namedLeadersIn({ facts, signs, leaders, members: members.all }, evidence.facts),
    handover: openHandoverIn(facts, members.named, lives.end),
    ...pick(logs, "objectFiles", "newestFirst", "turned", "warnings", "isYearAssumed"),
    isInconclusive: lack !== undefined,
    leadersFrom: findLeaderSource(ofGroup),
    missing,
    conditions: [],
    links: [],
    termDrops: [],
    diagnosis: { problems: [], lastSigns: [] },
  };

  const doubt =
    doubtOfControllerLog(evidence.facts) ??
    doubtOfStoppedPeer(history) ??
    (isFiltered ? doubtOfComplaints(logs.signs, evidence.facts) : doubtOfHealth(history, logs));

  const lookup = new Lookup(
    Object.assign(history, { caveat: caveat ?? doubt ?? evidence.doubt }),
    now,
    index,
  );

  // Conditions and links come last, because their durations depend on who led and who was running.
  Object.assign(history, { conditions: conditionsIn(lookup), links: linksIn(lookup) });
  const { key, written } = evidence;
  const termed = written ?? only(ofGroup, ({ fact }) => !key || (fact.storedFor ?? key) === key);
  Object.assign(history, { termDrops: termDropsIn(termed, { lookup, index, logs }) });
  const events = [...history.events, ...cutsIn(history, sources)].toSorted((a, b) => a.at - b.at);
  return { history: Object.assign(history, { events }), lookup, index, members, isTimeGuessed };
}

function pick<Whole, Key extends keyof Whole>(whole: Whole, ...keys: Key[]): Pick<Whole, Key> {
  return Object.fromEntries(keys.map((key) => [key, whole[key]])) as Pick<Whole, Key>;
}

function leftOutOf(
  logs: ReadLogs,
  { members, usedFiles, unowned }: LogEvidence,
  signs: readonly LinePlace[],
): Pick<LogHistory, "mixedFiles" | "mixedNotes" | "unusedFiles"> {
  const facts = members.unowned.filter(
    ({ fact }) => fact.type === "role" || members.all.length === 0,
  );
  const mixedFiles = [...new Set([...facts, ...unowned].map(({ file }) => file))];
  const used = new Set([
    ...usedFiles,
    ...logs.laterFiles,
    ...signs.map(({ file }) => file),
    ...mixedFiles,
  ]);
  const unusedFiles = logs.files.filter((file) => !used.has(file));
  const mixedNotes = mixedFiles.map((file) => {
    const own = members.unowned.filter((each) => each.file === file);
    const lines = [...own, ...unowned.filter((each) => each.file === file)].map(({ line }) => line);
    return mixedLinesNote(file, own, new Set(lines).size);
  });

  return { mixedFiles, mixedNotes, unusedFiles };
}
