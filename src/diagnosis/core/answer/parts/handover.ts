/** Words the handover that explains why no leader is known when the logs end. */
import { displayText, groupBy, listOf } from "#viewer/core/base/index.ts";
import { type Handover, NOTICE_MS, between, isUndated } from "../../logs/index.ts";
import type { Report } from "../report.ts";
import { partText } from "./groups-status.ts";
import { begun } from "./status-phrases.ts";

export interface LastHandover {
  readonly sentence: string;
  /** The logs end too soon after it for the lack of a leader to be a fault. */
  readonly isFresh: boolean;
}

export function lastHandoverIn(report: Report): LastHandover | undefined {
  const { groups, end } = report;
  const all = groups ? handoversOfGroups(groups) : handoversOfGroup(report);
  if (all.length === 0) return undefined;

  const sentences = [...groupBy(all, ({ from }) => from).values()].map((own) =>
    describeHandovers(own, report),
  );
  return {
    sentence: sentences.join(" "),
    isFresh: all.every(({ at }) => end - at < NOTICE_MS / 3),
  };
}

function handoversOfGroup({ logs, situation }: Report): readonly Handover[] {
  if (logs?.handover === undefined || situation.leaders.length > 0) return [];
  const news = between(logs.namedLeaders, logs.handover.at, Infinity);
  return news.some(({ how }) => how === "announced") ? [] : [logs.handover];
}

function handoversOfGroups({ groups, tally }: NonNullable<Report["groups"]>): readonly Handover[] {
  return [...tally.none, ...tally.unknown].flatMap(
    ({ group }) => groups.handovers.get(group) ?? [],
  );
}

/** One member's handovers, such as “a handed the lead to b at 09:00:00.” */
function describeHandovers(own: readonly [Handover, ...Handover[]], report: Report): string {
  const { groups, clock, logs } = report;
  const [{ from }] = own;
  const times = own.map(({ at }) => at).toSorted((a, b) => a - b);
  const [first = 0, last = 0] = [times[0], times.at(-1)];

  const isDrained = between(logs?.facts ?? [], last, last + NOTICE_MS).some(
    ({ fact, owner }) => fact.isDrained && owner.name === from,
  );
  const drained = isDrained ? "was drained, and " : "";
  const probably = own.some(({ isLikely }) => isLikely) ? "probably " : "";
  const handed = own.every(({ isDone }) => isDone) ? "handed" : "began to hand";

  const which = groups ? ` of ${partText(own.length, groups.tally.total, groups.groups)}` : "";
  const takers = [...new Set(own.map(({ to }) => displayText(to ?? "", 100)))];
  // A replica's id in one group says nothing about its server.
  const what = takers.some((name) => name === "" || name.startsWith("peer:"))
    ? `over the lead${which}`
    : `the lead${which} to ${listOf(takers)}`;

  const isOneTime = clock.time(first) === clock.time(last);
  const span = isOneTime ? "at" : `from ${clock.time(first)} to`;
  const when = isUndated(last) ? "" : ` ${span} ${clock.time(last)}`;
  return `${begun(displayText(from, 100))} ${drained}${probably}${handed} ${what}${when}.`;
}
