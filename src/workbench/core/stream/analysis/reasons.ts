/**
 * Phrases that several texts share: the cause of an outage, lists of problems, and who is involved.
 */
import {
  capital,
  compareNames,
  countOf,
  displayText,
  groupBy,
  listOf,
} from "#viewer/core/base/index.ts";
import { type Cluster, type ClusterNode, isFrozen, nameOf } from "#viewer/core/cluster/index.ts";
import { type Problem, originTraits } from "#viewer/core/protocol/index.ts";
import type { Cause } from "./causes.ts";

/** Words a cause: “a went down”. */
export function causeText(cause: Cause, { origin }: Cluster): string {
  if (cause.type === "rivals") return "Only a leader of the newest term can commit";
  if (cause.type === "same-term") {
    return `They claim to lead the same term, ${cause.term}: Raft allows one leader a term`;
  }
  const { type, node } = cause;
  // A demo's remark says how the failure was staged, so that nobody takes it for a fault.
  const remark = type === "down" && originTraits(origin).isDemo && node.otherWords[0];
  if (remark && isFrozen(node)) return `${nameOf(node)} is frozen`;
  return `${nameOf(node)} ${CAUSE_TEXTS[type]}${remark ? ` (${displayText(remark)})` : ""}`;
}

const CAUSE_TEXTS = {
  "successor-down": "was the newer leader, but went down",
  down: "went down",
  unreachable: "stopped answering",
  silent: "fell silent",
  deposed: "was deposed",
  "cut-off": "is cut off",
  "cut-off-rival": "is cut off and can't commit",
  "older-term": "has the older term and can't commit",
} as const;

/**
 * Removes the headline `shown` from the start of a source's sentence, so that it isn't said twice.
 */
export function sentenceAfter(shown: string, sentence: string): string {
  return sentence.startsWith(`${shown}. `) ? sentence.slice(shown.length + 2) : sentence;
}

/** Says that these nodes are in the state `how`: “a and b are down”, “3 nodes are cut off”. */
export function absenceClause(names: readonly string[], how: string): string {
  const who = names.length > 2 ? `${names.length} nodes` : names.join(" and ");
  return `${who} ${names.length > 1 ? "are" : "is"} ${how}`;
}

/**
 * The most characters for two problems in the header. If they need more, only the first is named.
 */
const BOTH_LENGTH = 64;
const BRIEF_LENGTH = 120;

/**
 * Describes each problem in a clause. Members in the same state share one: “a and c are probably
 * down”.
 */
export function clausesOf(problems: readonly Problem[], cluster: Cluster): readonly string[] {
  const nameIn = ({ members: [uuid = "", second], label, brief }: Problem): string | undefined => {
    const node = second === undefined ? cluster.nodes.get(uuid) : undefined;
    // Only clauses that are made of a name and a label can be combined.
    return node && brief === clauseOf(nameOf(node), "is", label) ? nameOf(node) : undefined;
  };

  const alike = groupBy(problems, (each) => (nameIn(each) === undefined ? each.brief : each.label));
  return [...alike.values()].map((same) => {
    const names = [...new Set(same.flatMap((each) => nameIn(each) ?? []))].toSorted(compareNames);
    const who = names.length > 3 ? `${names.length} members` : listOf(names);
    const [{ brief, label }] = same;
    return displayText(names.length > 1 ? clauseOf(who, "are", label) : brief, BRIEF_LENGTH);
  });
}

/** A label that ends in “it” has the name there: “no heartbeat reaches a or b”. */
function clauseOf(who: string, verb: string, label: string): string {
  if (!endsInName(label)) return `${who} ${verb} ${label}`;
  return label.slice(0, -"it".length) + who.replace(" and ", " or ");
}

function endsInName(label = ""): boolean {
  return label.endsWith(" it");
}

/** Sums up the problems in one line for the header: “a's disk is full; c is unreachable”. */
export function briefsOf(problems: readonly Problem[], cluster: Cluster): string {
  const briefs = [...clausesOf(problems, cluster)];
  // Capitalise the first clause, unless it may begin with a member's name.
  const capitalised = capital(briefs[0] ?? "");
  const [one] = problems;
  if (
    one?.effect === "split" ||
    endsInName(one?.label) ||
    (one?.members.length === 0 && one.title !== one.brief) ||
    one?.title === capitalised
  ) {
    briefs[0] = capitalised;
  }

  const named = briefs.slice(0, briefs.join("").length > BOTH_LENGTH || briefs.length > 2 ? 1 : 2);
  const more = briefs.length - named.length;
  return `${named.join("; ")}${more > 0 ? `, and ${countOf(more, "more problem")}` : ""}`;
}

/** Says who is asking for votes. */
export function candidatesText(candidates: readonly ClusterNode[]): string {
  return absenceClause(candidates.map(nameOf), "asking for votes");
}

/**
 * The headline for several leaders: “Two leaders: node-1, node-2”, “4 leaders: node-1, node-2 and 2
 * more”.
 */
export function leadersText(names: readonly string[]): string {
  const count = names.length === 2 ? "Two" : `${names.length}`;
  const listed =
    names.length > 3
      ? `${names.slice(0, 2).join(", ")} and ${names.length - 2} more`
      : names.join(", ");
  return `${count} leaders: ${listed}`;
}
