/** The slide of a write's step: the members at its cut, and who of them has the entry. */
import { isLearner } from "#viewer/core/cluster/index.ts";
import type { VoteTally } from "#viewer/core/picture/overlays/index.ts";
import { type WriteFacts, nameKey, termInRuns } from "../../../stream/replicated-log/index.ts";
import { type ConsistentCut, type Slide, type SlideSource, slideAt } from "../slide/index.ts";
import type { Told } from "./write-cut.ts";

export interface WriteSlide extends Slide {
  /** The members that have the entry: by their drawn logs or, where those don't say, as told. */
  readonly holders: readonly string[];
}

/** The entry has its name from the first step on, even if only a later message gave it. */
export function drawWrite(
  cut: ConsistentCut,
  facts: WriteFacts,
  told: Told,
  source: SlideSource,
): WriteSlide {
  const { index, term, kind, label, ordinal } = facts;
  const { logs, ...slide } = slideAt(cut, source);
  const name = { ...(kind && { kind }), ...(label && { label }), ...(ordinal && { ordinal }) };
  const names = new Map(logs.names).set(nameKey(facts), name);

  const members = new Map(logs.members);
  const holders = new Set(told.holders);
  for (const [member, log] of members) {
    members.set(member, { ...log, incomingIndex: told.awaiting.has(member) ? index : 0 });
    const held = termInRuns(log.runs, index);
    if (held === term) holders.add(member);
    else if (held !== undefined) holders.delete(member);
  }

  return { ...slide, logs: { ...logs, members, names }, holders: [...holders] };
}

/** The ring around the newest leader that has the entry. It is left out where it would mislead. */
export function countCopies(
  { holders, cluster }: WriteSlide,
  { voters }: WriteFacts,
  { leader, informed }: Told,
): readonly VoteTally[] {
  const drawn = [...cluster.nodes.values()].filter((node) => node.isDescribed && !isLearner(node));
  const hasSameVoters =
    drawn.length === voters.length && drawn.every(({ uuid }) => voters.includes(uuid));
  const copies = holders.filter((member) => voters.includes(member));
  const granted = copies.length;

  // If a committed entry seems to lack a majority, the source has missed copies.
  const isPart = informed.size > 0 && granted <= voters.length / 2;
  if (leader === undefined || !holders.includes(leader) || !hasSameVoters || isPart) return [];

  const ballots = [
    ...copies.map((voter) => ({ voter, vote: "granted" as const })),
    ...voters.filter((voter) => !copies.includes(voter)).map((voter) => ({ voter })),
  ];

  const text = `${granted} of ${voters.length} ${granted === 1 ? "has" : "have"} it`;
  return [{ candidate: leader, ballots, granted, text }];
}
