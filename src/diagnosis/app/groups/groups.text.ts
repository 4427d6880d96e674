/** Texts of the view of all Raft groups. */
import type { AllGroups } from "#diagnosis/core/logs/index.ts";
import { formatNumber } from "#workbench/app/store/format.text.ts";

type Noun = AllGroups["noun"];

export const groupsText = {
  title: (count: number, { one, many }: Noun) =>
    `Who leads the ${count === 1 ? one : `${formatNumber(count)} ${many}`}`,
  server: "Server",
  before: (time: string) => `Before, at ${time}`,
  after: (time: string) => `After, at ${time}`,
  at: (time: string) => `At ${time}`,
  noLog: (state: string) => `${state}, no log`,
  none: "No leader",
  unknown: "No known leader",
  moved: (count: number) => `, ${formatNumber(count)} of them taken over`,
  without: (many: string, isKnown: boolean) => `${many} without a ${isKnown ? "" : "known "}leader`,
  led: (name: string, time: string) => `${name} led it until ${time}`,
  neverLed: "no leader was logged",
  complains: (name: string, time: string) => `${name} reports no quorum at ${time}`,
  silent: "no new leader was logged",
  more: (count: number) => `${formatNumber(count)} more. Search for one under All Raft groups.`,
  legend: {
    kept: (one: string) => `a ${one} it leads`,
    moved: (from: string | undefined) => `taken over${from === undefined ? "" : ` from ${from}`}`,
    none: "no leader",
    unknown: "no known leader",
  },
  timeline: {
    label: "groups",
    noneYet: (one: string) => `no ${one} is known yet`,
    leads: (count: number) => [`leads ${formatNumber(count)}`, formatNumber(count)],
    none: (count: number, isKnown: boolean) => [
      `${formatNumber(count)} without a ${isKnown ? "" : "known "}leader`,
      `${formatNumber(count)} leaderless`,
      formatNumber(count),
    ],
    led: (count: number, total: number) => {
      const some = count === total ? "all" : `${formatNumber(count)} of`;
      const part = `${some} ${formatNumber(total)}`;
      return [`${total === 1 ? "1" : part} with a leader`, part];
    },
  },
};
