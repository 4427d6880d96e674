/** The status of a cluster with many Raft groups, in words. */
import { capital, displayText, listOf, plural } from "#viewer/core/base/index.ts";
import { type AllGroups, type GroupsHealth, ENDS_TOO_SOON } from "../../logs/index.ts";
import {
  type ClusterState,
  clausesOf,
  briefsOf,
  causesOf,
} from "#workbench/core/stream/analysis/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";

const METADATA_TROUBLES: Partial<Record<ClusterState, string>> = {
  split: "the metadata group has two leaders",
  "no-leader": "the metadata group has no leader",
  "no-writes": "writes fail",
  unknown: "the metadata group's leader is not known",
};

const DOUBTS = { "ends soon": ENDS_TOO_SOON, "one server": "these lines are from only one server" };

type Words = Record<"headline" | "sentence", string>;

/** Words the status of all groups. The `ongoing` problems have their causes first. */
export function describeGroupsStatus(
  health: GroupsHealth,
  cluster: Cluster,
  ongoing: readonly Problem[],
  time: (at: number) => string,
): Record<"headline" | "sentence" | "trouble", string> {
  const warning = displayText(cluster.origin?.warning ?? "", 400);
  if (cluster.origin?.inconclusive) {
    const sentence = `${knownFirst(cluster, ongoing)}Leaders not known. ${warning}`;
    return { headline: "Leaders not known", sentence, trouble: "" };
  }

  const { none, unknown } = health.tally;
  const { trouble, sharedTrouble } = describeTroubles(health, cluster, ongoing, warning);
  if (none.length === 0 && health.withoutMajority.length > 0) {
    return { ...describeLostMajorities(health), trouble };
  }
  if (none.length === 0 && unknown.length === 0) {
    return { ...describeAllLed(health, trouble), trouble };
  }

  return { ...describeLeaderless(health, sharedTrouble, time), trouble };
}

/** What is wrong, apart from groups without a leader. Each is a clause, and may be empty. */
interface Troubles {
  /** The first two problems and the metadata group's trouble, or else why health is in doubt. */
  readonly trouble: string;
  /** What affects all groups: the metadata group's trouble, or else a lost majority. */
  readonly sharedTrouble: string;
}

function describeTroubles(
  { tally, metadata, doubt, state }: GroupsHealth,
  cluster: Cluster,
  ongoing: readonly Problem[],
  warning: string,
): Troubles {
  const caveat = warning.replace(/^./, (first) => first.toLowerCase()).replace(/\.$/, "");
  const failingWrites = state === "no-writes" ? METADATA_TROUBLES[state] : undefined;
  const ofMetadata = metadata ? describeMetadataTrouble(metadata, caveat) : failingWrites;

  // Leave out a lost majority if the status already reports it for some group.
  const isMajorityNews = tally.none.length === 0 && ofMetadata === undefined;
  const problems = ongoing.filter(({ kind }) => kind !== "no-majority" || isMajorityNews);
  const clauses = [...clausesOf(problems, cluster).slice(0, 2), ofMetadata ?? []].flat();

  // With one server's lines, a caveat says more exactly what they leave open.
  const doubts = { ...DOUBTS, ...(caveat && { "one server": caveat }) };

  return {
    trouble: listOf(clauses) || (doubt ? doubts[doubt] : ""),
    sharedTrouble: ofMetadata ?? problems.find(({ kind }) => kind === "no-majority")?.brief ?? "",
  };
}

function describeMetadataTrouble(
  { state, leaders }: NonNullable<GroupsHealth["metadata"]>,
  caveat: string,
): string | undefined {
  if (state === "unknown" && leaders.length > 0) {
    return caveat || "it is not known if the metadata group has a majority";
  }
  return METADATA_TROUBLES[state];
}

/** Words the case in which every group has a leader, or no group is known. */
function describeAllLed({ groups, tally, state }: GroupsHealth, trouble: string): Words {
  const { total } = tally;
  const all =
    total === 0
      ? `no ${groups.noun.one} is known yet`
      : `${partText(total, total, groups)} ${plural(total, "has", "have")} a leader`;

  const but = trouble === "" ? "" : `, but ${trouble}`;
  const sentence = state === "healthy" ? `Healthy: ${all}.` : `${capital(all)}${but}.`;
  return { headline: capital(all), sentence };
}

/**
 * Words the case in which some groups have no leader, or no known one. For example: “2 of 60
 * streams have had no leader since 10:00:05. 1 more has no known leader. The other 57 have one.”
 */
function describeLeaderless(
  health: GroupsHealth,
  sharedTrouble: string,
  time: (at: number) => string,
): Words {
  const { since = 0, tally } = health;
  const { total, none, unknown } = tally;
  const isCertain = none.length > 0;
  const worst = isCertain ? none : unknown;
  const headline = describeLack(health, worst.length, isCertain ? "leader" : "known leader");

  const isSeen = worst.some(({ at, former }) => at === since && former?.until === at);
  const when = `since ${time(since)}${isSeen ? "" : " or earlier"}`;
  const more = isCertain ? unknown.length : 0;
  const led = total - none.length - unknown.length;

  const sentences = [
    isCertain ? `${describeLack(health, none.length, "leader", "had ")} ${when}` : headline,
    more > 0 && `${more} more ${plural(more, "has", "have")} no known leader`,
    led > 0 &&
      (led === 1 ? "The other one has a leader" : `The other ${led.toLocaleString("en")} have one`),
    capital(sharedTrouble),
  ];

  return { headline, sentence: `${sentences.filter(Boolean).join(". ")}.` };
}

/** “2 of 60 streams have no leader”, or “None of the 60 streams has had a leader”. */
function describeLack(
  { groups, tally: { total } }: GroupsHealth,
  count: number,
  leader: "leader" | "known leader",
  had: "had " | "" = "",
): string {
  const isAllOfSeveral = count === total && total > 1;
  if (!isAllOfSeveral) {
    const have = plural(count, "has", "have");
    return capital(`${partText(count, total, groups)} ${have} ${had}no ${leader}`);
  }

  const { one, many } = groups.noun;
  const subject =
    total === 2 ? `Neither ${one}` : `None of the ${total.toLocaleString("en")} ${many}`;
  return `${subject} has ${had}a ${leader}`;
}

/** Words the case in which no group has logged a lost majority, but too many servers are down. */
function describeLostMajorities(health: GroupsHealth): Words {
  const { groups, tally, metadata, withoutMajority } = health;
  const { length } = withoutMajority;
  const lost = `${plural(length, "has", "have")} probably lost ${plural(length, "its", "their")}`;
  const part = partText(length, tally.total, groups);

  // The page's header has no room for the long name of a single group.
  const headline = capital(
    `${tally.total === 1 ? `one ${groups.noun.one}` : part} ${lost} majority`,
  );
  const isStalled = metadata?.state === "no-leader" || metadata?.state === "no-writes";
  const also = isStalled ? ", and so has the metadata group" : "";
  const more = tally.unknown.length - length;
  const led = tally.total - tally.unknown.length;

  const sentences = [
    `${capital(part)} ${lost} majority${also}`,
    "Nothing can be written without a majority",
    more > 0 && `${more.toLocaleString("en")} more ${plural(more, "has", "have")} no known leader`,
    led > 0 && `${led.toLocaleString("en")} ${plural(led, "has", "have")} a leader`,
  ];

  return { headline, sentence: `${sentences.filter(Boolean).join(". ")}.` };
}

/** Words a share of the groups, such as “2 of 60 streams” or “all 60 streams”. */
export function partText(count: number, total: number, { noun }: AllGroups): string {
  if (total === 1) return `the one ${noun.one} that Raftglass found`;
  if (total === 2 && count === 2) return `both ${noun.many}`;
  const part = count === total ? "all" : `${count.toLocaleString("en")} of`;
  return `${part} ${total.toLocaleString("en")} ${noun.many}`;
}

/** A sentence about the known problems, to go before “Leader not known”. May be empty. */
export function knownFirst(cluster: Cluster, ongoing: readonly Problem[]): string {
  const cause = briefsOf(causesOf("unknown", cluster, ongoing), cluster);
  // Filtered logs may not show that the problem has ended.
  return cause && `${cluster.origin?.inconclusive ? "Last reported: " : ""}${cause}. `;
}
