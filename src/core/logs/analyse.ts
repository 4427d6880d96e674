/**
 * The one way from evidence to history, for files and followed logs. With many Raft groups, that is
 * the history of the servers and their metadata group, and beside it the leaders of the others.
 */
import { mapSome } from "../base/index.ts";
import type { Finding, GroupNoun } from "../diagnosis/index.ts";
import type { Evidence } from "../stream/protocol/index.ts";
import { factRecord } from "./read/records/fact-record.ts";
import { type LogEvidence, isOfGroup, logEvidenceOf } from "./place/log-evidence.ts";
import { addReasons } from "./diagnose/elections/reasons.ts";
import { type IndexedHistory, historyIn } from "./history/history.ts";
import { untriedWinIn } from "./history/health-doubts.ts";
import { type GroupNaming, areOfOneLine } from "./read/log-fact.ts";
import type { LogHistory, StatusChanges, TimedFact } from "./history/log-history.ts";
import type { ReadLogs } from "./read/log-reader.ts";
import { troublesIn, withCrashLoops } from "./diagnose/diagnose.ts";
import { quotationOf } from "./diagnose/evidence.ts";
import { systemNamed } from "./read/systems/index.ts";
import type { GroupChange, GroupComplaint } from "./history/all-groups.ts";
import { groupChangesOf } from "./diagnose/groups/group-changes.ts";
import { withGroupFindings } from "./diagnose/groups/group-findings.ts";
import { silentServers } from "./diagnose/groups/lost-leads.ts";
import { findInReigns } from "./diagnose/leadership.ts";
import { diagnosisFrom, faultsAmong } from "./log-problems.ts";

/**
 * `wanted`: the Raft group to read; by default the one with the most elections. `clocksByHand`:
 * clock offsets that the user entered, by member name.
 */
export function historyOf(
  logs: ReadLogs,
  wanted?: string,
  clocksByHand?: ReadonlyMap<string, number>,
): LogHistory {
  return diagnosed(historyIn(logEvidenceOf(logs, wanted, clocksByHand), logs));
}

export function diagnosed(indexed: IndexedHistory): LogHistory {
  const findings = withCrashLoops(findingsIn(indexed));
  return { ...indexed.history, diagnosis: diagnosisFrom(findings, indexed.lookup) };
}

/** Faults explain elections, and the elections' causes tell churn from handovers. */
function findingsIn(indexed: IndexedHistory): readonly Finding[] {
  const { lookup } = indexed;
  const { causes, outages } = troublesIn(lookup);
  addReasons(indexed, faultsAmong(causes, lookup));
  return [...causes, ...outages, ...findInReigns(lookup, causes)];
}

/** It has `allGroups` if the cluster has several groups; otherwise it is that of `historyOf`. */
export function wholeHistoryOf(
  logs: ReadLogs,
  clocksByHand?: ReadonlyMap<string, number>,
): LogHistory {
  return analyse(logEvidenceOf(logs, undefined, clocksByHand), logs);
}

/** Servers without a metadata group have none, so one of their groups is drawn instead. */
export function hasRoles({ allGroups }: LogHistory): boolean {
  return allGroups?.hasMetadata !== false;
}

/** For followed logs, `now` is the time up to which they are quiet; `unfetched` can't be read. */
export function analyse(
  evidence: LogEvidence,
  logs: ReadLogs,
  now = 0,
  unfetched?: ReadonlySet<string>,
): LogHistory {
  const naming = systemNamed(evidence.facts[0]?.system)?.groups;
  const keys = new Set<string>();
  if (naming !== undefined)
    for (const { group } of evidence.facts) if (group !== undefined) keys.add(group);
  if (naming === undefined || keys.size < 2)
    return diagnosed(historyIn(evidence, logs, now, unfetched));
  const key = naming.metadata.find((name) => keys.has(name));
  const kinds = kindsOf(
    [...keys].filter((name) => name !== key),
    naming,
  );
  const indexed = historyIn(ofServers({ ...evidence, key }), logs, now, unfetched);
  const { history: servers, lookup } = indexed;
  const hasMetadata = servers.facts.some(({ fact }) => ["role", "follows"].includes(fact.type));
  const { group: _, ...history }: LogHistory = {
    ...servers,
    statuses: hasMetadata ? servers.statuses : withoutRoles(servers.statuses),
    otherGroups: evidence.groups.flatMap(({ name }) => (keys.has(name) ? [] : name)),
  };
  const facts = evidence.facts.filter(({ group }) => group !== undefined && kinds.has(group));
  const changesWith = (findings: readonly Finding[]): readonly GroupChange[] =>
    groupChangesOf(facts, evidence.members.named, lookup, findings);
  const stated = findingsIn(indexed);
  const changes = changesWith(stated);
  const silent = silentServers(changes, lookup, stated, naming.logsStepDown);
  const found = [...stated, ...silent];
  const groups = {
    noun: nounOf([...new Set(kinds.values())]),
    count: kinds.size,
    hasMetadata,
    changes: silent.length === 0 ? changes : changesWith(found),
    untriedFrom: untriedWinIn(evidence.facts, lookup.end),
  };
  const findings = withGroupFindings(found, groups, quoter(logs));
  return { ...history, allGroups: { ...groups, ...diagnosisFrom(findings, lookup) } };
}

/** What each group is. A second name of a group counts only where the logs have no other. */
function kindsOf(names: readonly string[], { kindOf }: GroupNaming): ReadonlyMap<string, string> {
  const known = names.flatMap((name) => {
    const kind = kindOf(name);
    return kind === undefined ? [] : [[name, kind] as const];
  });
  return new Map(known.length > 0 ? known : names.map((name) => [name, "Raft group"]));
}

function nounOf(kinds: readonly string[]): GroupNoun {
  const sorted = kinds.toSorted().toReversed();
  return { one: sorted.join(" or "), many: sorted.map((kind) => `${kind}s`).join(" and ") };
}

/** A line about another group shows only that its server runs. */
function ofServers(evidence: LogEvidence): LogEvidence {
  const latest = new Map<TimedFact["owner"], TimedFact>();
  const facts = mapSome(evidence.facts, (timed): TimedFact | undefined => {
    const before = latest.get(timed.owner);
    latest.set(timed.owner, timed);
    if (isOfGroup(timed, evidence)) return timed;
    // Another fact of its line has shown that.
    if (areOfOneLine(timed, before)) return undefined;
    return factRecord(timed, timed.owner, { type: "named", name: timed.owner.name });
  });
  return { ...evidence, facts, written: evidence.facts };
}

/** A server has no role of its own. */
function withoutRoles({ times, kinds, terms }: StatusChanges): StatusChanges {
  return {
    times,
    kinds: kinds.map(({ member, status: { life, why } }) => ({
      member,
      status: { life, ...(why && { why }) },
    })),
    terms: terms.map(() => Number.NaN),
  };
}

function quoter({ signs, objectFiles }: ReadLogs): (said: GroupComplaint) => readonly Evidence[] {
  const kept = new Map(
    signs.flatMap((each) =>
      each.sign.group ? [[`${each.line} ${each.file}`, each] as const] : [],
    ),
  );
  return ({ file, line, at }) => {
    const sign = kept.get(`${line} ${file}`);
    if (sign === undefined) return [];
    const isObject = objectFiles.has(file) && { isObject: true as const };
    return [{ file, line, ...isObject, ...quotationOf(sign), at }];
  };
}
