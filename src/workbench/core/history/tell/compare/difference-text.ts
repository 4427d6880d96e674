/** Describes the differences between A and B: “node-2 leads in A, node-3 in B”. */
import type { Divergence } from "./difference-search.ts";
import { listOf, countOf } from "#viewer/core/base/index.ts";
import type { NodeComparison, ClusterComparison, ReportedStatus } from "./compare-clusters.ts";

/** The most differences that are listed. Any further ones are only counted. */
const LISTED_LIMIT = 6;
/** The most names in one difference. */
const NAMES = 3;

/** One text for each difference between A and B, without a full stop. */
export function describeDifferences(matrix: ClusterComparison): readonly string[] {
  const { nodes, omittedNodes } = matrix;
  const roles = nodes.filter((line) => hasRoleDifference(line, matrix.leadersDiffer)).map(roleText);
  const all = [...leaderTexts(matrix), ...roles, ...termTexts(nodes)];
  const more = all.length - LISTED_LIMIT;
  return [
    ...all.slice(0, LISTED_LIMIT),
    ...(more > 0 ? [`and in ${countOf(more, "more thing")}`] : []),
    ...(omittedNodes > 0 && all.length > 0 ? [`${omittedNodes} more nodes are not compared`] : []),
  ];
}

/**
 * Describes a divergence. `matrix`: A and B at that instant. Without a full stop, for example
 * “node-2: the leader in A, a follower in B” or “node-3: the same in both again”.
 */
export function describeDivergence(
  { nodes: lines, leadersDiffer }: ClusterComparison,
  change: Omit<Divergence, "at">,
): string {
  const nodes = change.uuids.flatMap((uuid) => {
    const line = lines.find((other) => other.uuid === uuid);
    return line === undefined ? [] : [`${line.name}: ${nodeChangeText(line)}`];
  });

  const unnamed = change.uuids.length - nodes.length + change.more;
  if (nodes.length > 0) {
    return [...nodes, ...(unnamed > 0 ? [`and ${unnamed} more`] : [])].join("; ");
  }

  if (unnamed > 0) return `${countOf(unnamed, "node")} in neither any more`;
  return leadersDiffer ? "others lead in A than in B" : "the same lead in both again";
}

function nodeChangeText({ differs, reports: [a, b] }: NodeComparison): string {
  if (!differs) return "the same in both again";
  if (a?.status !== b?.status) return `${roleOf(a)} in A, ${roleOf(b)} in B`;
  return `in term ${a?.term} in A, ${b?.term} in B`;
}

function leaderTexts({ leaders: [a, b], leadersDiffer }: ClusterComparison): readonly string[] {
  if (!leadersDiffer || a === undefined || b === undefined) return [];
  return [`${listed(a)} ${a.length > 1 ? "lead" : "leads"} in A, ${listed(b)} in B`];
}

/**
 * Whether a node's role needs a text of its own. Leader against follower needs none if the leaders
 * differ, because the text about the leaders already says so.
 */
function hasRoleDifference({ reports: [a, b] }: NodeComparison, leadersDiffer: boolean): boolean {
  if (a === undefined || b === undefined || a.status === b.status) return false;
  const roles = new Set([a.status, b.status]);
  return !(leadersDiffer && roles.has("leader") && roles.has("follower"));
}

function roleText({ name, reports: [a, b] }: NodeComparison): string {
  return `${name} is ${roleOf(a)} in A, ${roleOf(b)} in B`;
}

const STATUS_TEXTS: Partial<Record<ReportedStatus["status"], string>> = {
  leader: "the leader",
  inactive: "down",
  missing: "no node",
};

function roleOf(report: ReportedStatus | undefined): string {
  if (report === undefined) return "not reported";
  return STATUS_TEXTS[report.status] ?? `a ${report.status}`;
}

/** Describes differing terms, with one text for all nodes that have the same pair of terms. */
function termTexts(lines: readonly NodeComparison[]): readonly string[] {
  const names = new Map<string, string[]>();
  for (const { name, reports } of lines) {
    const [a, b] = reports.map((report) => report?.term);
    if (a === undefined || b === undefined || a === b) continue;
    const terms = `in term ${a} in A, ${b} in B`;
    names.set(terms, [...(names.get(terms) ?? []), name]);
  }

  return [...names].map(
    ([terms, who]) => `${listed(who)} ${who.length > 1 ? "are" : "is"} ${terms}`,
  );
}

function listed(names: readonly string[]): string {
  if (names.length === 0) return "nobody";
  const named = names.length > NAMES ? names.slice(0, NAMES - 1) : names;
  const more = names.length - named.length;
  return listOf(more > 0 ? [...named, `${more} more`] : named);
}
