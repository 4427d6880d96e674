/** Finds followers that run but are far behind, by how long they have lacked committed entries. */
import { isFarBehind } from "../../../src/core/stream/analysis/index.ts";
import { type ClusterFacts, type MemberFacts, type Symptom, isLeader } from "../cluster-facts.ts";
import { HOLD_MS, answers } from "./symptoms.ts";

/** The commit index is noted this often, for a minute. */
const NOTE_EVERY_MS = 500;
const NOTES_LIMIT = 120;
/** RabbitMQ's figures of a member may be this old. */
const FIGURES_AGE_MS = 10_000;

export function createLagWatch(): (facts: ClusterFacts) => readonly Symptom[] {
  let notes: { readonly at: number; readonly committed: number }[] = [];
  /** Since when the leader has reported a lag of each member without a break. */
  let laggingSince: ReadonlyMap<string, number> = new Map();
  return ({ at, members, program }) => {
    const lagging = members.filter(({ lag }) => lag !== undefined);
    laggingSince = new Map(lagging.map(({ id }) => [id, laggingSince.get(id) ?? at]));
    const [leader, second] = members.filter(isLeader);
    if (leader === undefined || second !== undefined) return [];
    const indexes = members.filter(answers).map(({ commitIndex = 0 }) => commitIndex);
    const committed = leader.writes ?? Math.max(0, ...indexes);
    // A restored cluster starts again at a lower index.
    if (committed < (notes.at(-1)?.committed ?? 0))
      notes = notes.filter((note) => note.committed <= committed);
    if (at - (notes.at(-1)?.at ?? -Infinity) >= NOTE_EVERY_MS)
      notes = [...notes.slice(1 - NOTES_LIMIT), { at, committed }];
    return members.flatMap((member): readonly Symptom[] => {
      const position = member === leader ? undefined : positionOf(member, leader, committed);
      if (position === undefined || position.has >= committed) return [];
      const { has, text } = position;
      const lacked = notes.find((note) => note.committed > has);
      const since = Math.max(lacked?.at ?? at, laggingSince.get(member.id) ?? -Infinity);
      const lateMs = at - since - (program === "rabbitmq" ? FIGURES_AGE_MS : 0);
      if (!isFarBehind(has, committed, lateMs)) return [];
      const about = { members: [member.id], amount: committed - has, holdMs: HOLD_MS };
      const evidence = [{ text, note: `${member.name}, whose leader is ${leader.name}` }];
      return [{ kind: "behind", ...about, confidence: "proven", evidence }];
    });
  };
}

/** How much of the log a running member is known to have. */
export function positionOf(
  member: MemberFacts,
  leader: MemberFacts,
  committed: number,
): { readonly has: number; readonly text: string } | undefined {
  const { id, condition, lag, term, lastLogIndex, commitIndex } = member;
  const runs = condition === "running" || (condition === undefined && answers(member));
  if (!runs) return undefined;
  if (lag !== undefined) return { has: committed - lag, text: `current: false, lag: ${lag}` };
  const match = answers(leader) ? leader.progress?.get(id)?.match : undefined;
  // Figures without a term are old ones.
  const own = answers(member) && term !== undefined ? (lastLogIndex ?? commitIndex) : undefined;
  if (match === undefined && own === undefined) return undefined;
  const has = Math.max(match ?? 0, own ?? 0);
  return { has, text: `${has === match ? "match" : "index"}: ${has}, commit: ${committed}` };
}
