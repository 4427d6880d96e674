/** Texts of the comparison with other exporters. */
import { type Duration, formatDuration } from "#viewer/core/base/index.ts";
import { formatCount } from "../../store/format.text.ts";

export const exportersText = {
  title: "Compare with other exporters",
  introduction: "Other nodes may see the cluster differently. Add their exporters to compare.",
  onlyLive: "You are looking at the past. Go back to live to compare.",
  link: {
    name: "The link",
    question: (hosts: readonly string[]) => `The link asks to compare with ${hosts.join(", ")}.`,
    accept: "Connect",
    decline: "Not now",
  },
  form: { label: "Another exporter", example: "host:10100", add: "Compare" },
  table: {
    name: "Comparison",
    caption: "What each exporter reports",
    observed: "Inferred by Raftglass from what each exporter reports",
    exporters: "According to",
    leader: "leads",
    noLeader: "nobody",
    omitted: (nodes: number) => `${formatCount(nodes, "more node")} not listed.`,
    remove: (host: string) => `Stop comparing with ${host}`,
    shown: "shown, ",
    otherCluster: "another cluster: no node is in both",
    lastFrame: (age: Duration) => ` · last message ${formatDuration(age)} ago`,
    noReport: "Not reported",
    noNode: "no such node",
    term: (term: number) => `term ${term}`,
    settling: "settling",
    differs: (lasted: Duration) => `differs for ${formatDuration(lasted)}`,
  },
  summary: {
    noneLive: "No exporter reports this cluster now: there is nothing to compare.",
    oneLive: "Only one exporter reports this cluster now: there is nothing to compare.",
    disagree: (exporters: number, lines: number) =>
      `${exporters} exporters disagree on ${formatCount(lines, "item")}.`,
    settling: (exporters: number) => `${exporters} exporters: their differences are settling.`,
    agree: (exporters: number) => `${exporters} exporters agree.`,
  },
};
