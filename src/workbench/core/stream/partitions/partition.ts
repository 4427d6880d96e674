/**
 * Finds the sides of a network partition. Silence is no evidence: each side must be seen to run, or
 * be reported as cut off. So a crashed or frozen node is no side, nor is one that is out of sight.
 *
 * `partitionAt` uses the best evidence that the source offers:
 * 1. its own list of cut links (`reportedPartition`);
 * 2. whom each of the merged exporters reaches (`reachedGroups`);
 * 3. the members that it flags as `isolated` (`reportedGroups`);
 * 4. who still exchanges messages with whom (`observedGroups`), which may also refine 3.
 */
import { type Instant, groupBy, instant } from "#viewer/core/base/index.ts";
import {
  type Cluster,
  type ClusterNode,
  type KnownNodes,
  isIsolated,
  isLearner,
  isTakingPart,
  lastKnownCluster,
  majorityOf,
} from "#viewer/core/cluster/index.ts";
import {
  type Problem,
  type Sides,
  originTraits,
  LATE_REPORT_MS,
  REACTION_MS,
  STAGGER_MS,
  CANDIDATE_INTERVAL_MS,
} from "#viewer/core/protocol/index.ts";
import type { Partition, PartitionSide } from "#viewer/core/picture/overlays/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { type Contacts, readContacts } from "./contacts.ts";
import { cutNetworkOf } from "./cut-network.ts";
import { isReachFinal, sidesByReach } from "./reach.ts";
import {
  APART_MS,
  type MemberGroup,
  SAME_CUT_MS,
  lastContact,
  mayBeChance,
  observedGroups,
  oldestTime,
  pathsAcross,
} from "./observed-groups.ts";

const WINDOW_MS = 2 * CANDIDATE_INTERVAL_MS;
/**
 * Partitions are not detected in larger clusters, because the work grows with the square of the nodes.
 */
export const PARTITION_NODES_LIMIT = 64;

export function canBePartitioned({ nodes }: KnownNodes): boolean {
  return nodes.size > 1 && nodes.size <= PARTITION_NODES_LIMIT;
}

/**
 * Finds the partition at `at`, if there is one. `present` is the cluster at that instant, and later
 * records are ignored. With `needsOnset`, the whole event log is searched for the beginning of a
 * long split.
 */
export function partitionAt(
  eventLog: EventLog,
  present: Cluster,
  at: Instant,
  needsOnset = true,
): Partition | undefined {
  if (!canBePartitioned(present)) return undefined;
  const cluster = lastKnownCluster(present);
  if (cluster.cuts !== undefined) return reportedPartition(cluster);

  const members = [...cluster.nodes.values()].filter(({ isDescribed }) => isDescribed);
  const isFromLocalViews =
    isReachFinal(present) || members.some(({ inferred }) => inferred.view !== undefined);
  if (present.origin?.abridged || isFromLocalViews) {
    // Only the exporters' own word shows a partition. A past has no heartbeats, and one daemon's events
    // don't say whether they arrived.
    const byReach = sidesByReach(present.origin).map((side) =>
      members.filter(({ uuid }) => side.has(uuid)),
    );
    const about = { voters: cluster.counts.voters, since: at, beganUnseen: true };
    return byReach.length < 2
      ? undefined
      : { ...about, evidence: "reach", sides: sidesOf(byReach, cluster) };
  }

  // Exporters that know of a cut, and still find all members connected, outweigh missing replies.
  const isConnected = sidesByReach(present.origin).length === 1;
  // Then only a member that is called cut off could still show a partition.
  if (isConnected && !members.some(runsCutOff)) return undefined;
  if (isClearlyConnected(eventLog, members, at)) return undefined;

  const first = present.abridgedUntil ?? -Infinity;
  const recent = readContacts(eventLog, members, Math.max(first, at - WINDOW_MS), at);
  const reached = reachedGroups(members, present, recent, at);

  // `reach` outranks the other evidence, which then need not be gathered.
  const isByReach = reached.length > 1;
  const observed = isConnected || isByReach ? [] : observedGroups(members, recent.paths, at);
  const reported = isByReach ? [] : reportedGroups(members, recent, at, observed.length > 1);
  const groups = isByReach ? reached : refines(observed, reported) ? observed : reported;
  if (groups.length < 2) return undefined;

  const isReported = groups === reported;
  let onset = onsetOf(groups, members, recent, isReported);
  if (onset.beganUnseen && needsOnset) {
    onset = onsetOf(
      groups,
      members,
      readContacts(eventLog, members, Math.max(first, 0), at),
      isReported,
    );
  }

  const sides = groups.map((group) => group.flatMap((index) => members[index] ?? []));
  const evidence = isByReach ? "reach" : onset.evidence;
  const isSilence = evidence === "no replies" || evidence === "no messages";
  const { knowsCuts, includesPeerReports } = originTraits(present.origin);
  const isDoubtful = (group: MemberGroup): boolean =>
    !includesPeerReports && mayBeChance(group, members, recent.paths, at);
  // After a cut has healed, the members meet again one by one.
  const isHealing = at - (present.reachEndedAt ?? -Infinity) < STAGGER_MS;
  if (isSilence && (knowsCuts || isHealing || groups.some(isDoubtful))) return undefined;

  return { ...onset, evidence, sides: sidesOf(sides, cluster), voters: cluster.counts.voters };
}

/** The partition that the source's own list of cuts makes among the members that run. */
export function reportedPartition(cluster: KnownNodes): Partition | undefined {
  const { sides, last } = cutNetworkOf(cluster);
  const groups = runningGroups(sides, cluster);
  if (last === undefined || groups.length < 2) return undefined;

  return {
    sides: sidesOf(groups, cluster),
    voters: cluster.counts.voters,
    evidence: "losses",
    since: last.at,
    beganUnseen: last.beganUnseen,
  };
}

function runningGroups(sides: Sides, { nodes }: KnownNodes): readonly (readonly ClusterNode[])[] {
  const running = [...nodes.values()].filter(({ isInactive }) => !isInactive);
  const bySide = groupBy(running, ({ uuid }) => sides.find((side) => side.includes(uuid)));
  return [...bySide].flatMap(([side, group]) => (side === undefined ? [] : [group]));
}

/**
 * The cut that the source has just reported, while `partitionAt` still waits for evidence. It is good
 * for the graph, but not for a verdict: the next message may show that it cuts only one way.
 */
export function freshCutAt(
  eventLog: EventLog,
  cluster: Cluster,
  at: Instant,
): Partition | undefined {
  if (cluster.cuts !== undefined) return undefined;
  const members = [...cluster.nodes.values()].filter(({ isDescribed }) => isDescribed);
  const { isBridge, isLogs } = originTraits(cluster.origin);

  // Bridges and logs report late, so the order of their reports and messages proves nothing.
  if (isBridge || isLogs || !members.some(runsCutOff)) return undefined;
  const contacts = readContacts(eventLog, members, at - REACTION_MS - APART_MS, at);
  const since = instant(reportedAt(members, contacts));
  const groups = reportedGroups(members, contacts, at, true);
  if (groups.length < 2 || since === -Infinity) return undefined;
  if (lastContact(pathsAcross(groups, contacts.paths)) > since) return undefined;

  const nodes = groups.map((group) => group.flatMap((index) => members[index] ?? []));
  const { voters } = cluster.counts;

  return {
    sides: sidesOf(nodes, cluster),
    voters,
    evidence: "reported",
    since,
    beganUnseen: false,
  };
}

/** The partition that logs or a bridge report among the problems that last. */
export function partitionAmong(
  ongoing: readonly Pick<Problem, "sides" | "confidence" | "from" | "beganUnseen">[],
  present: Cluster,
): Partition | undefined {
  const problem = ongoing.findLast(({ sides }) => sides !== undefined);
  if (problem?.sides === undefined) return undefined;

  const cluster = lastKnownCluster(present);
  const groups = runningGroups(problem.sides, cluster);
  if (groups.length < 2) return undefined;

  return {
    sides: sidesOf(groups, cluster),
    voters: cluster.counts.voters,
    evidence: "reported",
    ...(problem.confidence !== "proven" && { isInferred: true }),
    since: instant(problem.from),
    beganUnseen: problem.beganUnseen === true,
  };
}

/** The partition in which an election ended at `at`. Its evidence may have come in only afterwards. */
export function partitionDuring(
  eventLog: EventLog,
  cluster: Cluster,
  at: Instant,
): Partition | undefined {
  const laterAt = instant(Math.max(at, Math.min(eventLog.lastAt, at + 2 * APART_MS)));
  const partition = partitionAt(eventLog, cluster, at) ?? partitionAt(eventLog, cluster, laterAt);
  return partition !== undefined && partition.since <= at ? partition : undefined;
}

/**
 * Whether the groups seen in messages should replace the reported ones. They must include every
 * reported member, and must neither join members that the report separates, nor
 * separate those that it calls connected.
 */
function refines(observed: readonly MemberGroup[], reported: readonly MemberGroup[]): boolean {
  const placed = new Set(observed.flat());
  const joinsSides = (group: MemberGroup): boolean =>
    reported.filter((side) => side.some((index) => group.includes(index))).length > 1;
  const [, connected = []] = reported;
  if (observed.filter((group) => group.some((index) => connected.includes(index))).length > 1) {
    return false;
  }
  return reported.flat().every((index) => placed.has(index)) && !observed.some(joinsSides);
}

/**
 * A quick test for the usual case, which reads few records: whether the latest messages connect all
 * running members.
 */
function isClearlyConnected(
  eventLog: EventLog,
  members: readonly ClusterNode[],
  at: Instant,
): boolean {
  return [2, 16].some((each) =>
    connectsAll(
      members,
      readContacts(eventLog, members, at - APART_MS / 2, at, each * members.length),
    ),
  );
}

function connectsAll(members: readonly ClusterNode[], { paths }: Contacts): boolean {
  const reached = new Set([members.findIndex(({ isInactive }) => !isInactive)]);
  for (const member of reached) {
    for (const { from, to, contactAt } of paths) {
      if (contactAt > -Infinity && (from === member || to === member)) reached.add(from).add(to);
    }
  }
  return members.every(({ isInactive }, index) => isInactive || reached.has(index));
}

/** The sides that the exporters see, unless Raft's own messages still pass between them. */
function reachedGroups(
  members: readonly ClusterNode[],
  { origin }: Cluster,
  { paths, from }: Contacts,
  at: Instant,
): readonly MemberGroup[] {
  const groups = sidesByReach(origin)
    .map((side) =>
      members.flatMap((node, index) => (side.has(node.uuid) && !node.isInactive ? index : [])),
    )
    .filter((group) => group.length > 0);
  return at - Math.max(from, lastContact(pathsAcross(groups, paths))) > SAME_CUT_MS ? groups : [];
}

/**
 * Returns two groups: the members that the source calls cut off, and the rest. The result is empty
 * if messages still pass between them, or if it is too early to tell.
 */
function reportedGroups(
  members: readonly ClusterNode[],
  contacts: Contacts,
  at: Instant,
  isObserved: boolean,
): MemberGroup[] {
  const groups = [
    members.flatMap((node, index) => (runsCutOff(node) ? index : [])),
    members.flatMap((node, index) => (isTakingPart(node) === "yes" ? index : [])),
  ];
  if (groups.some((group) => group.length === 0)) return [];

  const since = Math.max(contacts.from, reportedAt(members, contacts));
  const across = pathsAcross(groups, contacts.paths);
  const contactAt = lastContact(across);
  const isApart = contactAt <= since + LATE_REPORT_MS;

  // If only one side loses messages, the cut may be one-way. Wait an election timeout, in which the
  // other side would send something too.
  const losesFrom = (group: MemberGroup): boolean =>
    across.some(({ from, lostAt }) => group.includes(from) && (lostAt[0] ?? -Infinity) >= since);
  const waitMs = groups.filter(losesFrom).length === 1 ? REACTION_MS : APART_MS;
  return isApart && (isObserved || at - Math.max(since, contactAt) >= waitMs) ? groups : [];
}

/**
 * Whether the node is running Raft but is cut off. A node without a role doesn't count: it may have
 * Raft switched off, or belong to another cluster.
 */
function runsCutOff(node: ClusterNode): boolean {
  return isIsolated(node) && !node.isInactive && node.role !== "unknown";
}

function reportedAt(members: readonly ClusterNode[], { cutOffAt }: Contacts): number {
  return Math.max(...members.filter(runsCutOff).map(({ uuid }) => cutOffAt.get(uuid) ?? -Infinity));
}

/**
 * When a member that is down by now was last in contact with two sides. Followers don't talk to
 * each other, so their former leader may be the only sign that the cluster was whole.
 */
function lastJoinedAt(
  groups: readonly MemberGroup[],
  members: readonly ClusterNode[],
  { paths }: Contacts,
): number {
  const times = members.flatMap(({ isInactive }, index) => {
    if (!isInactive) return [];
    const bySide = groups.map((group) => lastContact(pathsAcross([group, [index]], paths)));
    return bySide.toSorted((a, b) => b - a)[1] ?? [];
  });
  return Math.max(...times);
}

/**
 * When the partition began, and what shows it. It is dated by the source's report or the first lost
 * message, or else by the last contact between the sides.
 */
function onsetOf(
  groups: readonly MemberGroup[],
  members: readonly ClusterNode[],
  contacts: Contacts,
  isReported: boolean,
): Pick<Partition, "evidence" | "since" | "beganUnseen"> {
  const across = pathsAcross(groups, contacts.paths);
  const contactAt = Math.max(lastContact(across), lastJoinedAt(groups, members, contacts));
  const firstOf = (key: "sentAt" | "lostAt"): number =>
    oldestTime(across.map((path) => path[key].filter((at) => at > contactAt)));
  const lostAt = firstOf("lostAt");

  // A crash may leave every side without a majority. That gets reported as a cut, but begins none.
  const flagTimes = members
    .filter(runsCutOff)
    .map(({ uuid }) => contacts.cutOffAt.get(uuid) ?? -Infinity);
  const flaggedAt =
    isReported || flagTimes.length === 0 ? Math.max(...flagTimes) : Math.min(...flagTimes);
  const isFlagged = isReported || members.some(runsCutOff);
  const unreported = firstOf("sentAt") < Infinity ? "no replies" : "no messages";
  const evidence = isReported ? "reported" : isFlagged || lostAt < Infinity ? "losses" : unreported;
  const beganAt = Math.max(contactAt, flaggedAt);
  const since =
    lostAt < Infinity && flaggedAt <= contactAt ? lostAt : Math.max(beganAt, contacts.from);

  return { evidence, since: instant(since), beganUnseen: beganAt === -Infinity };
}

/** Counts each group's voters, and says whether they are a majority. */
function sidesOf(
  groups: readonly (readonly ClusterNode[])[],
  { nodes, counts }: KnownNodes,
): PartitionSide[] {
  const votersIn = (some: readonly ClusterNode[]) => some.filter((node) => !isLearner(node)).length;
  const down = [...nodes.values()].filter(({ isInactive }) => isInactive);
  const unplaced = counts.voters - votersIn([...groups.flat(), ...down]);
  const needed = majorityOf(counts);

  const sides = groups.map((group): PartitionSide => {
    const voters = votersIn(group);
    const isShort = voters + unplaced < needed || (voters < needed && group.every(isIsolated));
    const isEnough = voters >= needed && !group.every(isIsolated);
    const share = isEnough ? "majority" : isShort ? "minority" : undefined;
    const members = group.map(({ uuid }) => uuid).toSorted();
    // Without a list of the members, nobody knows what a majority is.
    return { members, voters, share: counts.listed === 0 ? undefined : share };
  });

  return sides.toSorted((a, b) => (`${a.members[0]}` < `${b.members[0]}` ? -1 : 1));
}
