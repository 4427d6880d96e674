/** Texts of the screen that shows a student's test. */
import { countOf, displayText, listOf } from "#viewer/core/base/index.ts";
import type {
  NodeGroups,
  NodeNews,
  SentMessage,
  TestRun,
  TestStep,
} from "#classroom/core/own-raft/index.ts";
import { isReply, requestKindOf } from "#viewer/core/protocol/index.ts";

const time = (at: number, decimals = 1): string => `${(at / 1_000).toFixed(decimals)} s`;

export const ownRaftText = {
  title: "Your Raft",
  reading: "Reading the file and checking the rules…",
  chooseTest: "Test",
  testName: ({ name }: TestRun, index: number) => displayText(name || `Cluster ${index + 1}`, 80),
  failedAt: (at: number) => `✗ failed at ${time(at)}`,
  passed: "✓ passed",
  findings: (isWrong: boolean, count: number) => countOf(count, isWrong ? "finding" : "note"),
  operatorView: "Operator’s view",
  sequence: "Sequence",
  open: "Open…",
  close: "Close the file",

  time,
  cut: "cut by the test",
  byTest: "by the test",
  logs: "Logs",
  entries: (first: number, last: number) => (first === last ? `${last}` : `${first}–\u200B${last}`),
  range: (first: number, last: number, term: number | string = "unknown") =>
    `${first === last ? `entry ${last}` : `entries ${first} to ${last}`}: term ${term}`,
  key: {
    proof: "proof",
    committed: "committed",
    unknown: "term not reported",
    open: "end not reported",
    commit: "commit index",
    applied: "applied",
  },

  verdict: "Findings",
  place: (isWrong: boolean, at: number, count: number) =>
    `${isWrong ? "Finding" : "Note"} ${at} of ${count}`,
  paper: (section: string) => `Raft paper, ${section}`,
  next: "Next",
  show: "Show",
  proof: "Proof",
  renumbered: "These lines keep the program's own indexes. The picture counts from 1.",
  reports: (name: string) => `${name} reports its state`,
  applies: (name: string) => `${name} applies`,
  testSays: "The test reports",
  noFinding: "No checked rule was broken",
  noRule: "No rule could be checked",
  failure: (after: number | undefined) =>
    after === undefined || after < 50 ? "The test failed" : `${time(after)} later, the test failed`,
  checked: "Checked:",
  notChecked: "Not checked:",
  share: (count: number, all: number) => `${count} of ${countOf(all, "rule")}.`,
  some: (names: readonly string[]) =>
    `${listOf(names.length > 3 ? [...names.slice(0, 2), `${names.length - 2} more`] : names)}.`,
  allRules: "All rules",

  strip: "Time: the test’s steps, and who led when",
  lanes: ["test", "leader"],
} as const;

const PAPER_NAMES: ReadonlyMap<string, string> = new Map([
  ["request-vote", "RequestVote"],
  ["pre-vote", "PreVote"],
  ["append-entries", "AppendEntries"],
  ["install-snapshot", "InstallSnapshot"],
]);

export function paperNameOf(kind: string): string {
  const request = requestKindOf(kind);
  return `${PAPER_NAMES.get(request) ?? displayText(request, 24)}${isReply(kind) ? " reply" : ""}`;
}

export type NameOfNode = (uuid: string) => string;
type SentenceParts = readonly [what: string, more: string];

export function namesIn({ nodes }: TestRun): NameOfNode {
  return (uuid) => nodes.get(uuid)?.name ?? displayText(uuid, 20);
}

/** A step in a few words, for the timeline. */
export function stepLabel(step: TestStep, nameOf: NameOfNode): string {
  if (step.type === "step") {
    const sign = step.passed === undefined ? "" : step.passed ? "✓ " : "✗ ";
    return sign + displayText(step.text, 32);
  }
  if (step.type === "failed") return `✗ ${displayText(step.text, 32) || "failed"}`;
  if (step.type !== "faults") return step.type === "start" ? "start" : ownRaftText.passed;
  return faultWords(step, nameOf, ["crash", "restart", "heal", "cut off", "split"]).join(", ");
}

function faultWords(
  { crashed, restarted, groups }: Extract<TestStep, { type: "faults" }>,
  nameOf: NameOfNode,
  [crash, restart, heal, cut, split]: readonly [string, string, string, string, string],
): readonly string[] {
  const names = (uuids: readonly string[]): string => uuids.slice(0, 9).map(nameOf).join(", ");
  const network = ([largest = [], ...others]: NodeGroups): string => {
    if (others.length === 0) return heal;
    if (largest.length === 1 && others.length > 1) return `${cut} all`;
    return largest.length > (others[0]?.length ?? 0)
      ? `${cut} ${names(others.flat().toSorted())}`
      : `${split} ${[largest, ...others].slice(0, 9).map(names).join(" | ")}`;
  };

  return [
    ...(crashed.length > 0 ? [`${crash} ${names(crashed)}`] : []),
    ...(restarted.length > 0 ? [`${restart} ${names(restarted)}`] : []),
    ...(groups === undefined ? [] : [network(groups)]),
  ];
}

/** The sentence about a step of the test, or about what a node did. */
export function newsSentence(
  news: TestStep | NodeNews | undefined,
  nameOf: NameOfNode,
): SentenceParts {
  if (news === undefined || news.type === "start") return ["The cluster starts.", ""];
  if ("node" in news) return nodeSentence(news, nameOf(news.node), nameOf);

  if (news.type === "faults") {
    const verbs = ["crashed", "restarted", "healed the network", "cut off", "split"] as const;
    return [`The test ${listOf(faultWords(news, nameOf, verbs))}.`, ""];
  }

  if (!("text" in news)) return ["The test passed.", ""];
  const said = displayText(news.text, 100);
  if (news.type === "failed") return [`The test failed${said === "" ? "." : ":"}`, said];
  if (news.passed === undefined) return ["The test’s next step:", said];

  return [news.passed ? "A check passed:" : "A check did not pass:", said];
}

export function messageSentence(
  { source, target, kind, isLost }: SentMessage,
  nameOf: NameOfNode,
): SentenceParts {
  const what = isReply(kind)
    ? `answered ${nameOf(target)}’s ${paperNameOf(requestKindOf(kind))}`
    : `sent ${paperNameOf(kind)} to ${nameOf(target)}`;
  return [`${nameOf(source)} ${what}${isLost ? ":" : "."}`, isLost ? "the message was lost." : ""];
}

function nodeSentence(news: NodeNews, name: string, nameOf: NameOfNode): SentenceParts {
  const inTerm = "term" in news && news.term !== undefined ? ` in term ${news.term}` : "";
  if (news.type === "role") {
    if (news.status === "leader") return [`${name} leads${inTerm}.`, ""];
    if (news.status === "candidate") return [`${name} started an election${inTerm}.`, ""];
    if (news.status === "inactive") return [`${name} is down.`, ""];
    return [`${name} stepped down:`, `it is ${news.status}${inTerm}.`];
  }

  if (news.type === "votes") {
    return [`${listOf(news.voters.map(nameOf))} voted for ${name}${inTerm}.`, ""];
  }

  if (news.type === "refused") {
    const what = news.isVote ? "RequestVote" : "AppendEntries";
    return [`${name} refused ${nameOf(news.asker)}’s ${what}.`, ""];
  }

  if (news.type === "cut") {
    return [`${name}’s log got shorter:`, `it ends at index ${news.to}, not ${news.from}.`];
  }

  if (news.type === "grew") return [`${name}’s log reaches index ${news.index}.`, ""];
  if (news.type !== "applied") return [`${name}’s commit index is ${news.index}.`, ""];

  const command = news.command === undefined ? "" : `command ${displayText(news.command, 60)}.`;
  return [`${name} applied index ${news.index}${command === "" ? "." : ":"}`, command];
}
