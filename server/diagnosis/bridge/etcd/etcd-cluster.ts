/** Polls an etcd cluster: its members, and whatever shows why some of them fail. */
import { type MemberFacts, byMemberName } from "../cluster-facts.ts";
import type { PolledCluster } from "../polled-cluster.ts";
import { isMissed, memberFactsOf, peerLinksOf } from "./member-facts.ts";
import { isAnswering } from "./member-report.ts";
import type { OnMemberAnswer } from "./member.ts";
import { areMetricsDue } from "./metrics-reader.ts";
import { createAlarmReader } from "./problems/alarms.ts";
import { createOutsiderWatch, withOutsiders } from "./problems/outsiders.ts";
import { createShutOutWatch } from "./problems/shut-out.ts";
import { createDiskWatch } from "./problems/slow-disks.ts";
import { EtcdRoster, type RosterOptions } from "./roster.ts";
import { bestInformed } from "./member-listing.ts";

export function createEtcdCluster(options: RosterOptions, isShortLook = false): PolledCluster {
  const { session, clock, wallClock, tls } = options;
  const roster = new EtcdRoster(options);
  const alarms = createAlarmReader(session, clock);
  const outsiders = createOutsiderWatch(tls, clock);
  const shutOut = createShutOutWatch(clock);
  const slowDisks = createDiskWatch();
  let lost: ReadonlySet<string> = new Set();

  const onAnswer: OnMemberAnswer = async (member, client) => {
    await roster.answered(member.report(), client);
    const report = member.report();
    const all = roster.reports();
    if (bestInformed(all)?.listed.id === report.listed.id) await alarms.read(report, client);
    if (areMetricsDue(report, all, clock.now(), isShortLook)) await member.readMetrics(client);
  };

  return {
    poll() {
      outsiders.poll(roster.otherAddresses());
      for (const outsider of outsiders.settled()) roster.meet(outsider);
      const all = roster.reports();
      const missed = all.filter((report) => lost.has(report.listed.id) || isMissed(report, all));
      const best = bestInformed(all);
      shutOut.poll(missed, best?.status?.role === "leader" ? best : undefined);
      return roster.members().flatMap((member) => member.poll(onAnswer) ?? []);
    },
    facts() {
      const at = wallClock();
      const reports = roster.reports();

      // If no member answers, another cluster at their addresses may be a restored one, not a
      // fault.
      const refused = reports.some(isAnswering) ? shutOut.symptoms(roster.clusterId, at) : [];
      const runsSince = (id: string): number | undefined =>
        refused.some(({ members }) => members.includes(id)) ? -Infinity : shutOut.runsSince(id);
      const all = reports.map((each) => ({ ...each, runsSince: runsSince(each.listed.id) }));
      const listed = all.map((report) =>
        Object.assign(memberFactsOf(report, all, clock.now()), peerLinksOf(report, all)),
      );

      // A silent member stays in `lost` until it is known to run, even if the others answer slowly.
      const isLost = (member: MemberFacts): boolean =>
        member.silent === undefined
          ? mayBeCutOff(member)
          : member.condition !== "running" &&
            (member.condition !== undefined || lost.has(member.id));

      lost = new Set(listed.filter(isLost).map(({ id }) => id));
      const both = withOutsiders(listed, outsiders.settled(), roster);

      const symptoms = [
        ...roster.symptoms(),
        ...alarms.symptoms(),
        ...refused,
        ...slowDisks(all, at),
        ...both.symptoms,
      ];

      return {
        ...both,
        at,
        program: "etcd",
        name: roster.clusterId,
        members: both.members.toSorted(byMemberName),
        symptoms,
      };
    },
    close() {
      for (const each of [roster, outsiders, shutOut]) each.close();
    },
  };
}

function mayBeCutOff({ condition }: MemberFacts): boolean {
  return condition === "isolated" || condition === "unclear";
}
