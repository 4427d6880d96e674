/** The votes that the classroom draws as rings: those of candidates, and of a recent winner. */
import { createContext, useEffect, useState } from "react";
import type { RingVotes } from "#viewer/core/picture/theme/index.ts";
import { majorityOf } from "#viewer/core/cluster/index.ts";
import {
  type DrawnCluster,
  type DrawnServer,
  statusOfServer,
  voterCount,
} from "./server-status.ts";

/** How long a winner keeps its ring, in real time, so that it also goes while the run is paused. */
const WINNER_MS = 3_000;

interface ServerVotes extends RingVotes {
  readonly id: DrawnServer["id"];
  readonly term: number | undefined;
  readonly hasWon: boolean;
}

/** The votes in view, for the drawing and for the labels, whose values give way to them. */
export const ShownVotes = createContext<readonly ServerVotes[]>([]);

export function useRingVotes(state: DrawnCluster): readonly ServerVotes[] {
  const [shown, setShown] = useState<readonly ServerVotes[]>([]);
  const votes = state.nodes.flatMap((node) => votesOf(node) ?? winOf(node, shown, state) ?? []);
  if (JSON.stringify(votes) !== JSON.stringify(shown)) setShown(votes);
  const wonTerms = shown.flatMap(({ hasWon, term }) => (hasWon ? [term] : [])).join();

  useEffect(() => {
    if (wonTerms === "") return undefined;
    const timer = setTimeout(() => setShown([]), WINNER_MS);
    return () => clearTimeout(timer);
  }, [wonTerms]);

  return shown;
}

function votesOf(node: DrawnServer): ServerVotes | undefined {
  const { id, term, ballot, members } = node;
  if (ballot === undefined) return undefined;

  // A server that is being removed may stand, but its own vote isn't one of the voters'.
  const voters = members?.voters.includes(id) ? voterCount(node) : undefined;
  return {
    id,
    term,
    granted: ballot.granted.length,
    refused: ballot.refused.length,
    voters,
    hasWon: false,
  };
}

/**
 * The votes of a candidate that now leads. A leader forgets them, but it has won with the vote that
 * completed its majority. With a rule switched off, that isn't certain.
 */
function winOf(
  node: DrawnServer,
  shown: readonly ServerVotes[],
  { brokenRules }: DrawnCluster,
): ServerVotes | undefined {
  if (statusOfServer(node) !== "leader" || brokenRules?.length !== 0) return undefined;
  const last = shown.find(({ id, term }) => id === node.id && term === node.term);
  if (last?.voters === undefined) return undefined;
  return { ...last, granted: majorityOf({ voters: last.voters }), hasWon: true };
}
