/** Finds the votes that the picture draws without their word, which the legend must then explain. */
import type { VoteOutcome } from "../overlays/index.ts";
import { votePacketKind } from "./compose-packets.ts";
import type { Scene } from "./scene.ts";

const OUTCOMES = ["granted", "refused"] as const;

/** One label that spells an outcome out explains all its marks and packets, and so does a voter. */
export function bareVotesOf({ plates, packets, votes }: Scene): readonly VoteOutcome[] {
  const flying = packets.kind.subarray(0, packets.count);

  return OUTCOMES.filter((outcome) => {
    if (outcome === "granted" && votes.size > 0) return false;

    const marks = plates.filter(({ vote }) => vote === outcome);
    const isDrawn = marks.length > 0 || flying.includes(votePacketKind(outcome));
    return isDrawn && marks.every(({ text }) => text === "");
  });
}
