/** The first line of an answer, which words the final situation: whether the cluster works. */
import { compareNames } from "#viewer/core/base/index.ts";
import type { ClusterState } from "#workbench/core/stream/analysis/index.ts";
import type { ReportedHealth } from "#viewer/core/protocol/index.ts";
import { type FinalSituation, finalSituationOf, lacksOnlyMajority } from "../final-situation.ts";
import type { Report } from "../report.ts";
import { describeGroupsStatus } from "./groups-status.ts";
import { lastHandoverIn } from "./handover.ts";
import { leaderlessText } from "./status-leaderless.ts";
import {
  degradedText,
  healthyText,
  noWritesText,
  splitText,
  unseenMajorityText,
} from "./status-led.ts";
import { begun } from "./status-phrases.ts";
import { stoppedText, unknownText } from "./status-unknown.ts";

export interface AnswerStatus extends Pick<ReportedHealth, "state" | "headline" | "trouble"> {
  readonly leaders: readonly string[];
  /** When the state began, as far as the source shows; absent if it doesn't. */
  readonly since: number | undefined;
  /** The time to which the status applies; absent if no line of the logs could be used. */
  readonly at: number | undefined;
  readonly sentence: string;
  /** The member whose own view this is, if the source is one daemon's exporter. */
  readonly view?: string;
}

export function statusIn(report: Report): AnswerStatus {
  const { situation, groups, cluster, keptStatus, clock } = report;
  const final = finalSituationOf(report);
  const at = report.isOfLogs && report.system === undefined ? undefined : report.end;
  if (report.stoppedBy !== undefined) {
    const sentence = stoppedText(report.stoppedBy, final);
    return { state: "unknown", leaders: [], since: undefined, at, sentence };
  }

  if (groups !== undefined) {
    const { state, since, tally } = groups;
    const leaders = [...tally.led.keys()].toSorted(compareNames);
    const words = describeGroupsStatus(groups, cluster, final.ongoing, clock.time);
    return { state, leaders, since, at, ...words, sentence: withHandover(words.sentence, report) };
  }

  const { leaders } = final;
  const isUnseen = lacksOnlyMajority(report);
  const state = isUnseen ? "unknown" : final.state;
  if (keptStatus?.state === state) {
    const { lastSigns: _, since, ...kept } = keptStatus;
    return { ...kept, leaders: kept.leaders ?? leaders, since, at };
  }

  const since = isUnseen ? undefined : final.since;
  const sentence = isUnseen ? unseenMajorityText(final) : WORDS[state](final);
  if (situation.view === undefined) {
    return { state, leaders, since, at, sentence: withHandover(begun(sentence), report) };
  }

  const view = report.nameOf(situation.view.uuid);
  const isNamed = state === "healthy" && situation.confirmed === situation.working;

  return {
    state,
    leaders,
    since,
    at,
    view,
    sentence: isNamed ? sentence : `Seen from ${view}: ${sentence}`,
  };
}

/** Adds the handover that no known leader has followed. It comes first if nothing else is known. */
function withHandover(sentence: string, report: Report): string {
  const handover = lastHandoverIn(report);
  if (handover === undefined) return sentence;

  const { groups, situation } = report;
  if (groups || situation.state !== "unknown") return `${sentence} ${handover.sentence}`;
  const isAll = handover.isFresh && situation.ongoing.length === 0;
  return `${handover.sentence} ${isAll ? "The lines end too soon to show who leads now." : sentence}`;
}

/** The status as it is stored in a recording of logs, or sent to viewers of followed logs. */
export function statusToKeep(report: Report): ReportedHealth {
  return { ...statusIn(report), lastSigns: report.lastSigns };
}

const WORDS: Readonly<Record<ClusterState, (found: FinalSituation) => string>> = {
  split: splitText,
  "no-leader": leaderlessText,
  "no-writes": noWritesText,
  degraded: degradedText,
  healthy: healthyText,
  unknown: unknownText,
};
