/** Tells which members reach each other. One without a leader keeps asking all others for votes. */
import type { MemberFacts } from "../cluster-facts.ts";
import { type MemberReport, isAnswering } from "./member-report.ts";

export function peerLinksOf(
  report: MemberReport,
  reports: readonly MemberReport[],
): Pick<MemberFacts, "hears" | "lost"> {
  const leaderless = reports.filter((each) => isAnswering(each) && each.status?.leader === "");
  const others = leaderless.filter((other) => other !== report);
  const { metrics, troubledSince = Infinity } = report;
  if (others.length === 0 || metrics === undefined || !isAnswering(report)) return {};
  const isFresh = metrics.at >= troubledSince && metrics.isOutdated !== true;
  const talks = (one: MemberReport): boolean => leaderless.some((other) => hears(one, other));
  // From 3.5 on, connections stay open when their packets are dropped.
  const isLost = (other: MemberReport): boolean =>
    !hears(report, other) &&
    !hears(other, report) &&
    (!metrics.contacts.has(other.listed.id) || (talks(report) && talks(other)));
  return {
    hears: others.filter((other) => hears(report, other)).map(({ listed }) => listed.id),
    lost: isFresh ? others.filter(isLost).map(({ listed }) => listed.id) : [],
  };
}

/** A message has arrived since its sender lost the leader. */
function hears({ metrics }: MemberReport, sender: MemberReport): boolean {
  const { listed, troubledSince = Infinity } = sender;
  return (metrics?.heardAfter?.get(listed.id) ?? -Infinity) >= troubledSince;
}
