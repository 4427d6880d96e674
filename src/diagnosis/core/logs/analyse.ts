/**
 * Builds a diagnosed history from the evidence in logs, both for files and for followed logs. With
 * many Raft groups, the history covers the servers and their metadata group, and lists only the
 * leaders of the other groups.
 */
import { groupBy, mapSome } from "#viewer/core/base/index.ts";
import type { ProblemFinding } from "#workbench/core/problems/index.ts";
import { factRecord } from "./read/records/fact-record.ts";
import { type LogEvidence, clustersIn, isOfGroup, logEvidenceOf } from "./place/log-evidence.ts";
import { withoutUnusedStores } from "./place/unused-stores.ts";
import { type IndexedHistory, historyIn } from "./history/history.ts";
import { untriedWinIn } from "./history/health-doubts.ts";
import { areOfOneLine } from "./read/log-fact.ts";
import type { LogHistory, StatusChanges, TimedFact } from "./history/log-history.ts";
import type { ReadLogs } from "./read/log-reader.ts";
import { findingsIn, withCrashLoops } from "./causes/diagnose.ts";
import { quoted } from "./causes/evidence.ts";
import { systemNamed } from "./read/systems/index.ts";
import { GroupLeaders } from "./causes/groups/group-changes.ts";
import { Replicas, withoutFailedRemovals } from "./causes/groups/replicas.ts";
import { withGroupFindings, silentServers } from "./causes/groups/group-findings.ts";
import { doubtOfLeaderless } from "./causes/leaderless-members.ts";
import { diagnosisFrom, doubtOfContact } from "./causes/log-problems.ts";
import { healthRankOf } from "./causes/status.ts";

/** The most clusters that are compared, because each takes another pass over the logs. */
const CLUSTERS_LIMIT = 32;

/**
 * Builds the history of the Raft group `wanted`. The default is the group with the most elections
 * in the least healthy cluster. `clocksByHand` has the clock offsets that the user entered, by
 * member name.
 */
export function historyOf(
  logs: ReadLogs,
  wanted?: string,
  clocksByHand?: ReadonlyMap<string, number>,
): LogHistory {
  const evidence =
    wanted === undefined
      ? worstClusterIn(logs, clocksByHand).evidence
      : logEvidenceOf(logs, wanted, clocksByHand);
  return diagnosed(historyIn({ ...evidence, facts: withoutFailedRemovals(evidence.facts) }, logs));
}

/**
 * Picks the least healthy cluster in the logs. Rule 11: one cluster's health says nothing about
 * another's. Also returns that cluster's history if the comparison has already built it.
 */
export function worstClusterIn(
  logs: ReadLogs,
  clocksByHand?: ReadonlyMap<string, number>,
): { readonly evidence: LogEvidence; readonly history?: LogHistory } {
  const [first, ...others] = clustersIn(logs, clocksByHand);
  if (others.length === 0) return { evidence: first() };

  const judge = (evidence: LogEvidence) => {
    const history = analyse(evidence, logs);
    return { evidence, history, rank: healthRankOf(history) };
  };

  const worst = others.slice(0, CLUSTERS_LIMIT - 1).reduce((known, next) => {
    const other = judge(next());
    return other.rank < known.rank ? other : known;
  }, judge(first()));
  if (others.length < CLUSTERS_LIMIT) return worst;

  const doubt = `Only ${CLUSTERS_LIMIT} of the ${others.length + 1} clusters in these logs were checked`;
  return { evidence: { ...worst.evidence, doubt } };
}

export function diagnosed(indexed: IndexedHistory, found = findingsIn(indexed)): LogHistory {
  const findings = withCrashLoops(found);
  const caveat = caveatOf(indexed, findings);
  return { ...indexed.history, caveat, diagnosis: diagnosisFrom(findings, indexed.lookup) };
}

function caveatOf({ history, lookup }: IndexedHistory, all: readonly ProblemFinding[]) {
  return history.caveat ?? doubtOfLeaderless(lookup, all) ?? doubtOfContact(lookup, all);
}

/** Diagnoses servers that run no Raft group, and so need neither a leader nor a majority. */
function diagnosedWithoutRaft(indexed: IndexedHistory): LogHistory {
  const found = findingsIn(indexed).filter(({ kind }) => kind !== "no-majority");
  return { ...diagnosed(indexed, found), statuses: withoutRoles(indexed.history.statuses) };
}

/** Like `historyOf`, but covers all Raft groups, in `allGroups`, if the cluster has several. */
export function wholeHistoryOf(
  logs: ReadLogs,
  clocksByHand?: ReadonlyMap<string, number>,
): LogHistory {
  const { evidence, history } = worstClusterIn(logs, clocksByHand);
  return history ?? analyse(evidence, logs);
}

/**
 * Whether the history's members have Raft roles. Servers without a metadata group don't, so the
 * page draws one of their other groups instead.
 */
export function hasRoles({ allGroups }: LogHistory): boolean {
  return allGroups?.hasMetadata !== false;
}

/**
 * Builds and diagnoses the history of all Raft groups in the evidence. For followed logs, `now` is
 * the current time, and `unfetched` names the logs that can't be read at the moment.
 */
export function analyse(
  all: LogEvidence,
  logs: ReadLogs,
  now = 0,
  unfetched?: ReadonlySet<string>,
): LogHistory {
  const naming = systemNamed(all.facts[0]?.system)?.groups;
  const keys = new Set<string>();
  if (naming !== undefined) {
    for (const { group } of all.facts) if (group !== undefined) keys.add(group);
  }

  const used = withoutUnusedStores(all.facts, all.members.named);
  const evidence = { ...all, facts: withoutFailedRemovals(used) };
  if (used !== all.facts && used.every(({ group, fact }) => !group || fact.type === "started")) {
    return diagnosedWithoutRaft(historyIn(evidence, logs, now, unfetched));
  }

  if (naming === undefined || keys.size < 2) {
    return diagnosed(historyIn(evidence, logs, now, unfetched));
  }

  const key = naming.metadata.find((name) => keys.has(name));
  const names = [...keys].filter((name) => name !== key);

  // A group may be logged under two names. Prefer the names that show what kind of group it is.
  const known = names.filter((name) => naming.kindOf(name) !== undefined);
  const kinds = new Map(
    (known.length > 0 ? known : names).map((name) => [name, naming.kindOf(name) ?? "Raft group"]),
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
  const ofAll = findingsIn(indexed);
  const replicas = new Replicas(facts, indexed, ofAll);

  // Without a metadata group, the servers need no majority of their own, unless one asks for it.
  const mayDoWithout =
    !hasMetadata && evidence.habits.stallsSilently && lookup.signs("no-majority").length === 0;
  const stated = ofAll.filter(
    (each) => !(mayDoWithout && each.kind === "no-majority" && replicas.outlast(each)),
  );
  const first = new GroupLeaders(facts, indexed, stated, replicas);
  const found = [...stated, ...silentServers(first, lookup, stated, naming.logsStepDown)];
  const leaders =
    found.length === stated.length ? first : new GroupLeaders(facts, indexed, found, replicas);
  const nouns = [...new Set(kinds.values())].toSorted().toReversed();

  const groups = {
    noun: { one: nouns.join(" or "), many: nouns.map((noun) => `${noun}s`).join(" and ") },
    count: kinds.size,
    hasMetadata,
    changes: leaders.changes,
    handovers: leaders.handovers,
    holders: replicas.holders,
    untriedFrom: untriedWinIn(evidence.facts, lookup.end),
  };

  const kept = groupBy(logs.signs, ({ sign, file, line }) => sign.group && `${line} ${file}`);
  const findings = withGroupFindings(
    found,
    leaders,
    groups,
    ({ file, line, at }) =>
      (kept.get(`${line} ${file}`) ?? []).slice(-1).map((sign) => quoted(sign, at, history)),
    (outage) => (evidence.habits.stallsSilently ? replicas.countLostIn(outage) : 0),
  );

  const caveat = caveatOf(indexed, findings);
  return { ...history, caveat, allGroups: { ...groups, ...diagnosisFrom(findings, lookup) } };
}

/**
 * Reduces the evidence to the servers and their metadata group. A line about any other group is
 * kept only as proof that its server was running.
 */
function ofServers(evidence: LogEvidence): LogEvidence {
  const latest = new Map<TimedFact["owner"], TimedFact>();
  const facts = mapSome(evidence.facts, (timed): TimedFact | undefined => {
    const before = latest.get(timed.owner);
    latest.set(timed.owner, timed);
    if (isOfGroup(timed, evidence)) return timed;
    // One such proof per line is enough.
    if (areOfOneLine(timed, before)) return undefined;
    return factRecord(timed, timed.owner, { type: "named", name: timed.owner.name });
  });

  return { ...evidence, facts, written: evidence.facts };
}

/** Removes roles and terms from the statuses, for servers that have no metadata group. */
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
