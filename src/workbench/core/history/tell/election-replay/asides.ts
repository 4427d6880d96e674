/**
 * Keeps the campaigns of a member that is cut off from taking over another side's election. They are
 * no rounds of it, and are not told. Their single steps stay where they are, because links count and
 * name them.
 */
import type { Election } from "../../explain/index.ts";
import type { Campaign } from "./campaigns.ts";

/** The campaigns of the members that were cut off from the winner's majority, and stayed unheard. */
export function findAsides(
  campaigns: readonly Campaign[],
  { partitions, winner = "", to }: Election,
): readonly Campaign[] {
  const isApart = (campaign: Campaign, partition: Election["partitions"][number]): boolean => {
    const { node, first, answers } = campaign;
    const { sides, confidence } = partition.problem;
    const majority = sides.find((side) => side.includes(winner)) ?? [];

    return (
      confidence === "proven" &&
      first.at >= partition.begin &&
      (to ?? Infinity) <= (partition.end ?? Infinity) &&
      2 * majority.length > sides.flat().length &&
      sides.some((side) => side !== majority && side.includes(node)) &&
      answers.every(({ reply }) => !majority.includes(reply.source))
    );
  };

  return campaigns.filter((each) => partitions.some((partition) => isApart(each, partition)));
}
