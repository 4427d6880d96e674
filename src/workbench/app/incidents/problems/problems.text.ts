/** Headings and labels of the problem cards. The problems' own sentences come from the source. */
import { formatCount } from "../../store/format.text.ts";

export const problemsText = {
  name: "What is wrong",
  atEnd: "Where the logs end",
  noCause: "No cause recognised",
  warnings: "Warnings and errors",
  lastKnown: "last known",
  orEarlier: " or earlier",
  members: "Members",
  lastSign: "last sign of life",
  seenBy: (name: string) => `Seen by ${name}`,
  noLog: (state: string) => `${state}, no log`,
  allUp: (count: number) => `All ${count} are up`,
  othersUp: (count: number) => (count === 1 ? "1 other is up" : `${count} others are up`),
  moreAffected: (count: number) => `${count} more in Nodes`,
  link: (from: string, to: string, fault: string | undefined) =>
    `${from} can't reach ${to}${fault === undefined ? "" : `: ${fault}`}.`,
  check: "Check next",
  guide: (host: string) => `Guide on ${host}`,
  copy: "Copy the command",
  moreSteps: (count: number) => formatCount(count, "more step"),
  fewerSteps: "Fewer steps",
  /** The label of the button that unfolds the further steps and the quoted lines on a phone. */
  unfold: (steps: number, quotes: "log lines" | "API fields" | undefined) => {
    const more = formatCount(steps, "more step");
    if (quotes === undefined) return more;
    return steps === 0 ? `The ${quotes}` : `${more}, and the ${quotes}`;
  },
  fromLogs: "From the logs",
  fromApi: "From the API",
  fromExporter: "From the exporter",
  allLines: "All lines",
  openInTab: "Open the log at this line in a new tab",
};
