/** Texts of the panel of log lines. */
import { listOf } from "#viewer/core/base/index.ts";
import type { AllGroups } from "#diagnosis/core/logs/index.ts";
import { formatCount, formatNumber } from "#workbench/app/store/format.text.ts";

interface Gap {
  readonly member: string;
  readonly why: "no log" | "begins late" | "ends early" | "seconds";
  readonly others: readonly string[];
}

export const logsText = {
  search: "Search all lines",
  member: "Member",
  allMembers: "All members",
  region: "Log lines, oldest first",
  list: "Log lines",
  about: (count: number) => `${formatCount(count, "line")} about Raft`,
  found: (count: number, isCut: boolean) =>
    `${formatCount(count, "line")}${isCut ? "; only the first matches in each log" : ""}`,
  searching: (lines: number) => `Searching… ${formatCount(lines, "line")} so far`,
  none: "No matching lines.",
  /**
   * `isObject`: the file is a sequence of JSON objects without line ends, so objects are counted.
   */
  place: (file: string, line: number, isObject = false) =>
    `${file}, ${isObject ? "object" : "line"} ${formatNumber(line)}`,
  copy: "Copy the line",
  around: "Surrounding lines",
  close: "Close the surrounding lines",
  earlier: "Earlier lines",
  later: "Later lines",
  openInTab: "Open the log at this line in a new tab",
  evidence: {
    warnings: "Most frequent warnings and errors near it",
    times: (count: number) => formatCount(count, "time"),
    proof: (count: number) => (count === 1 ? "Log line that proves it" : "Log lines that prove it"),
    hints: (count: number) =>
      count === 1 ? "Log line that suggests it" : "Log lines that suggest it",
  },
  members: {
    title: "Logs and clocks",
    corrected: (count: number, unchecked: number) => {
      if (count > 0) return `${formatCount(count, "clock")} corrected`;
      return unchecked > 0 ? `${formatCount(unchecked, "clock")} not checked` : "all clocks agree";
    },
    noLog: "no log under this name",
    clock: (name: string) => `${name}: seconds its clock was ahead`,
    error: (ms: number) => `± ${(ms / 1_000).toFixed(3)} s`,
    isFirst: "the reference",
    unknownError: "accuracy unknown",
    byHand: "set by hand",
    jump: (name: string, backMs: number, time: string) => {
      const by = `${(Math.abs(backMs) / 1_000).toFixed(1)} s`;
      return `${time}: the clock on ${name} jumped ${backMs > 0 ? "back" : "forward"} by ${by}.`;
    },
    reset: "Use the estimated offsets",
    unread: (count: number) => `${formatCount(count, "line")} about Raft could not be read:`,
  },
  mayBe: (member: string, writers: readonly string[]) =>
    `${member} may be ${writers.join(" or ")}, so one member may be shown under two names.`,
  gap: ({ member, why, others }: Gap, begin: string, end: string) => {
    const source =
      others.length === 0
        ? "no other log mentions it"
        : `its state is based on what ${listOf(others)} logged`;
    if (why === "no log") return `No log from ${member}: ${source}.`;

    if (why === "begins late") {
      return `The log of ${member} begins at ${end}; before that, ${source}.`;
    }

    if (why === "ends early") {
      return `The log of ${member} ends at ${begin}; after that, ${source}.`;
    }

    return `Logged in whole seconds: ${member}. Changes may be up to 1 s later than shown.`;
  },
  groups: {
    title: "Raft group",
    all: "All Raft groups",
    counts: ({ count, noun, hasMetadata }: AllGroups) => {
      const { one, many } = noun.many.includes(" ") ? { one: "group", many: "groups" } : noun;
      return `${formatNumber(count)} ${count === 1 ? one : many}${hasMetadata ? ", metadata" : ""}`;
    },
    ofMetadata: "Elections and roles are those of the metadata group.",
    list: "Raft groups, most elections first",
    count: (count: number) => `1 of ${formatNumber(count)}`,
    search: "Search the groups",
    elections: (count: number) => formatCount(count, "election"),
    more: (count: number) => `${formatCount(count, "more group")}. Search to narrow the list.`,
  },
};
