/** Texts of the panel of log lines. */
import { listOf } from "../../core/base/index.ts";
import { formatCount, formatNumber } from "../parts/format.text.ts";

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
    `${formatCount(count, "line")}${isCut ? "; only the first of each log" : ""}`,
  searching: (lines: number) => `Searching… ${formatCount(lines, "line")} so far`,
  none: "No such line.",
  /** `isObject`: its lines are JSON objects that follow each other without line ends. */
  place: (file: string, line: number, isObject = false) =>
    `${file}, ${isObject ? "object" : "line"} ${formatNumber(line)}`,
  copy: "Copy the line",
  around: "The lines around it",
  close: "Close the lines around it",
  earlier: "Earlier lines",
  later: "Later lines",
  openInTab: "Show this line in the log so far, in a new tab",
  evidence: {
    proof: (count: number) => `${count === 1 ? "The line that says" : "The lines that say"} so`,
    hints: (count: number) =>
      `${count === 1 ? "The line that points" : "The lines that point"} to it`,
  },
  members: {
    title: "Logs and clocks",
    corrected: (count: number, unchecked: number) => {
      if (count > 0) return `${formatCount(count, "clock")} corrected`;
      return unchecked > 0 ? `${formatCount(unchecked, "clock")} not checked` : "all clocks agree";
    },
    noLog: "no log",
    clock: (name: string) => `${name}: its clock was ahead by, in seconds`,
    ahead: "Clock ahead by",
    error: (ms: number) => `± ${(ms / 1_000).toFixed(3)} s`,
    isFirst: "the reference",
    unknownError: "error not known",
    byHand: "set by hand",
    jump: (name: string, backMs: number, time: string) => {
      const by = `${(Math.abs(backMs) / 1_000).toFixed(1)} s`;
      return `${time}: the clock of ${name} was set ${backMs > 0 ? "back" : "ahead"} by ${by}.`;
    },
    reset: "Use the worked out clocks",
    unread: (count: number) =>
      `${formatCount(count, "line")} may be about Raft, but of a form that is not known.`,
  },
  gap: ({ member, why, others }: Gap, begin: string, end: string) => {
    const source =
      others.length === 0
        ? "no other log tells of it"
        : `what is shown of it comes from ${listOf(others)}`;
    if (why === "no log") return `No log of ${member}: ${source}.`;
    if (why === "begins late")
      return `The log of ${member} begins at ${end}; before that, ${source}.`;
    if (why === "ends early")
      return `The log of ${member} ends at ${begin}; after that, ${source}.`;
    return `Logged in whole seconds: ${member}. Their changes may be up to 1 s later.`;
  },
  groups: {
    title: "Raft group",
    list: "Raft groups, most elections first",
    count: (count: number) => `1 of ${formatNumber(count)}`,
    search: "Search the groups",
    elections: (count: number) => formatCount(count, "election"),
    more: (count: number) => `${formatCount(count, "more group")}: search for it.`,
  },
};
