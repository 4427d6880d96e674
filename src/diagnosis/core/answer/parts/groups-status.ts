/** The status of a cluster with many Raft groups, in words. */
import { capital, displayText, listOf, plural } from "../../../../core/base/index.ts";
import { type AllGroups, type GroupsStanding, ENDS_TOO_SOON } from "../../logs/index.ts";
import {
  type ClusterState,
  clausesOf,
  briefsOf,
  causesOf,
} from "../../../../core/stream/analysis/index.ts";
import type { Cluster } from "../../../../core/stream/cluster/index.ts";
import type { Problem } from "../../../../core/stream/protocol/index.ts";

const METADATA_TROUBLES: Partial<Record<ClusterState, string>> = {
  split: "the metadata group has two leaders",
  "no-leader": "the metadata group has no leader",
  "no-writes": "writes fail",
  unknown: "the metadata group's leader is not known",
};

const DOUBTS = { "ends soon": ENDS_TOO_SOON, "one server": "these lines are from only one server" };

/** Words the status of all groups. `lasting` has the ongoing problems, causes first. */
export function groupsStatusOf(
  standing: GroupsStanding,
  cluster: Cluster,
  lasting: readonly Problem[],
  time: (at: number) => string,
): Record<"headline" | "sentence" | "trouble", string> {
  const { groups, tally, state, since = 0, metadata, doubt, stranded } = standing;
  const warning = displayText(cluster.origin?.warning ?? "", 400);
  if (cluster.origin?.inconclusive) {
    const sentence = `${knownFirst(cluster, lasting)}Leaders not known. ${warning}`;
    return { headline: "Leaders not known", sentence, trouble: "" };
  }

  const { total, none, unknown } = tally;
  const led = total - none.length - unknown.length;
  const caveat = warning.replace(/^./, (first) => first.toLowerCase()).replace(/\.$/, "");

  const ofMetadata =
    metadata?.state === "unknown" && metadata.leaders.length > 0
      ? caveat || "it is not known if the metadata group has a majority"
      : metadata && METADATA_TROUBLES[metadata.state];

  // Leave out a lost majority if the status already reports it for some group.
  const told = lasting.filter(
    ({ kind }) => kind !== "no-majority" || (none.length === 0 && ofMetadata === undefined),
  );
  const clauses = [...clausesOf(told, cluster).slice(0, 2), ofMetadata ?? []].flat();

  // With one server's lines, a caveat says more exactly what they leave open.
  const doubts = { ...DOUBTS, ...(caveat && { "one server": caveat }) };
  const trouble = listOf(clauses) || (doubt ? doubts[doubt] : "");
  if (none.length === 0 && stranded.length > 0) return { ...strandedWords(standing), trouble };

  const worst = none.length > 0 ? none : unknown;
  const leader = none.length > 0 ? "leader" : "known leader";
  const subject = partText(worst.length || total, total, groups);
  const have = plural(worst.length || total, "has", "have");
  if (worst.length === 0) {
    const all = total === 0 ? `no ${groups.noun.one} is known yet` : `${subject} ${have} a leader`;
    const but = trouble === "" ? "" : `, but ${trouble}`;
    const sentence = state === "healthy" ? `Healthy: ${all}.` : `${capital(all)}${but}.`;
    return { headline: capital(all), sentence, trouble };
  }

  const { one, many } = groups.noun;
  const noneOf =
    total === 2 ? `Neither ${one}` : `None of the ${total.toLocaleString("en")} ${many}`;

  const lack = (had: string): string =>
    worst.length === total && total > 1
      ? `${noneOf} has ${had}a ${leader}`
      : capital(`${subject} ${have} ${had}no ${leader}`);

  const headline = lack("");
  const isSeen = worst.some(({ at, former }) => at === since && former?.until === at);
  const when = `since ${time(since)}${isSeen ? "" : " or earlier"}`;
  const more = none.length > 0 ? unknown.length : 0;

  const sentences = [
    none.length > 0 ? `${lack("had ")} ${when}` : headline,
    more > 0 && `${more} more ${plural(more, "has", "have")} no known leader`,
    led > 0 &&
      (led === 1 ? "The other one has a leader" : `The other ${led.toLocaleString("en")} have one`),
    capital(ofMetadata ?? told.find(({ kind }) => kind === "no-majority")?.brief ?? ""),
  ];

  return { headline, sentence: `${sentences.filter(Boolean).join(". ")}.`, trouble };
}

/** Words the case in which no group has logged a lost majority, but too many servers are down. */
function strandedWords(standing: GroupsStanding): Record<"headline" | "sentence", string> {
  const { groups, tally, metadata, stranded } = standing;
  const { length } = stranded;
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
export function knownFirst(cluster: Cluster, lasting: readonly Problem[]): string {
  const cause = briefsOf(causesOf("unknown", cluster, lasting), cluster);
  // Filtered logs may not show that the problem has ended.
  return cause && `${cluster.origin?.inconclusive ? "Last reported: " : ""}${cause}. `;
}
