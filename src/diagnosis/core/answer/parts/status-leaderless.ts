/** Words the status of a cluster that is known to have no leader. */
import { countOf, listOf, plural } from "#viewer/core/base/index.ts";
import { type Situation, candidatesText } from "#workbench/core/stream/analysis/index.ts";
import {
  isCutOff,
  majorityOf,
  mayHaveUnseenMajority,
  needsEveryMember,
  seesOnlyMinority,
} from "#viewer/core/cluster/index.ts";
import { originTraits } from "#viewer/core/protocol/index.ts";
import type { FinalSituation } from "../final-situation.ts";
import type { Report } from "../report.ts";
import { begun, sinceText } from "./status-phrases.ts";

export function leaderlessText(found: FinalSituation): string {
  const { report, ongoing, view, majority, since, isSeen = false } = found;
  if (report.isStarting) return `No leader yet. ${startText(report)}`;

  const when = sinceText(since, isSeen, report);
  // If this is one of many Raft groups, the others may still accept writes.
  const isOfGroup =
    report.cluster.origin?.kind === "nats" || report.logs?.habits.groups !== undefined;

  // Members without a log that belong to another cluster may have a leader there.
  const isOfTwo = ongoing.some(({ kind }) => kind === "other-cluster") && report.missing.length > 0;
  const isGuessed = report.logs?.areAllMembersKnown === false && report.leaders.length === 0;
  const rest = isGuessed ? ", unless there are more members than these lines show" : "";
  const other = isOfTwo ? " to this cluster; the other one may work" : "";
  const where = isOfGroup ? ` to this Raft group${rest}` : other || rest;
  const why = whyNoLeader(report.situation);
  const { counts } = report.cluster;
  if (view && majority === "no") {
    const others = mayHaveUnseenMajority(counts) ? " The others may have a leader." : "";
    return `it reaches no majority, and may be cut off itself.${others}`;
  }

  if (view) {
    const others = needsEveryMember(counts) ? "" : " The others may have one.";
    return `no leader${when}.${why}${others}`;
  }

  return `No leader${when}. Nothing can be written${where}.${why}`;
}

function startText({ logs, begin, clock }: Report): string {
  const who = begun(listOf([...(logs?.coverage.keys() ?? [])]));
  return `${who} started at ${clock.time(begin)}, and the logs end before an election is due.`;
}

/** A sentence on why there is no leader, for exporters only. Logs and bridges report a problem. */
function whyNoLeader({ cluster, majority, out, candidates }: Situation): string {
  if (!originTraits(cluster.origin).showsRealCalls) return "";
  const { counts } = cluster;
  if (majority === "no") {
    const down = `${counts.down} of ${countOf(counts.voters, "voter")}`;
    const how = out.some(isCutOff) ? "down or cut off" : "down";
    return ` ${down} ${plural(counts.down, "is", "are")} ${how}, and a leader needs ${majorityOf(counts)}.`;
  }

  if (seesOnlyMinority(counts)) {
    const up = `${counts.up} of ${countOf(counts.voters, "voter")}`;
    return ` Only ${up} can be reached, and a leader needs ${majorityOf(counts)}.`;
  }

  return candidates.length === 0 ? "" : ` ${candidatesText(candidates)}.`;
}
